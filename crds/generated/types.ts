/** Types of the resources of `crossdock.dev/v1alpha1`. GENERATED from crds/manifests by `make generate`. */

export interface Metadata {
  name: string;
  namespace?: string;
  uid?: string;
  generation?: number;
  resourceVersion?: string;
  labels?: Record<string, string>;
  annotations?: Record<string, string>;
  creationTimestamp?: string;
  deletionTimestamp?: string;
  finalizers?: string[];
}
/** The status fields that all kinds share. */
export interface Status {
  observedGeneration?: number;
  conditions?: Condition[];
}
interface Typed<K extends string, S, T extends Status> {
  apiVersion: 'crossdock.dev/v1alpha1';
  kind: K;
  metadata: Metadata;
  spec: S;
  status?: T;
}
/** Acknowledgments between us and the partner. */
export interface Acknowledgments {
  /** Acknowledgment sent for an inbound interchange. Functional: a 997 per X12 group (or a 999, see `x12`), a CONTRL per EDIFACT interchange, and a TA1 for an X12 interchange that is rejected as a whole. Default: None. */
  send?: 'None' | 'Functional';
  /** Which X12 interchanges get a TA1. Errors: only rejected ones. All: every one. An interchange that requests a TA1 in ISA14 always gets one. Default: None. */
  interchange?: 'None' | 'Errors' | 'All';
  /** Which transaction acknowledges groups of X12, `997` or `999`, quoted. Default: `999` for versions from 005010 on, else `997`. */
  x12?: string;
  /** Time within which the partner must acknowledge outbound X12 or EDIFACT, e.g. `24h`. After that, the acknowledgment is overdue. Default: none is expected. */
  expectWithin?: string;
}
/** Namespaces whose resources may reference this one. Default: only its own namespace. */
export interface AllowedNamespaces {
  /** Same: this namespace only. All: every namespace. Selector: namespaces whose labels match the selector. */
  from: 'Same' | 'All' | 'Selector';
  /** Labels that a namespace must have. An empty selector matches no namespace. Only with from: Selector. */
  selector?: {
    /** Labels that the namespace must have, all with these values. */
    matchLabels?: Record<string, string>;
  };
}
/** The working hours of a company. */
export interface Calendar {
  /** Time zone of the IANA database, e.g. `Europe/Berlin`. */
  timeZone?: string;
  /** Shifts. Overlapping time counts once. */
  workingHours?: ({
    /** Days on which the shift begins. */
    days: ('Mon' | 'Tue' | 'Wed' | 'Thu' | 'Fri' | 'Sat' | 'Sun')[];
    /** Local time at which the shift begins, quoted: `"08:00"`. */
    from: string;
    /** Local time at which the shift ends, quoted. A time earlier than `from` is on the next day, as for a night shift. */
    to: string;
  })[];
  /** Days on which no shift begins. */
  holidays?: {
    /** Public holidays of this country, ISO 3166, e.g. `DE`. */
    country?: string;
    /** Adds the public holidays of this region: the part of its ISO 3166-2 code after the dash, e.g. `BY` for `DE-BY`. */
    region?: string;
    /** Additional days off, e.g. a plant shutdown. */
    dates?: string[];
  };
  /** A clock that would start at or after this local time starts on the next day. Default: none. */
  cutOff?: string;
}
/** One direction of a channel. */
export interface Channel {
  /** Connector that receives the partner's documents. */
  connectorRef: LocalRef;
}
/** One condition of a status. */
export interface Condition {
  /** Type of the condition. */
  type: string;
  /** Status of the condition. */
  status: 'True' | 'False' | 'Unknown';
  /** Stable, machine-readable reason for the status. */
  reason: string;
  /** Human-readable details: what is wrong, where, and how to fix it. */
  message: string;
  /** Generation of the spec that the condition reflects. */
  observedGeneration?: number;
  /** When status, reason or message changed last. */
  lastTransitionTime: string;
}
/** One credential. Exactly one of apiKey and hmac. */
export interface Credential {
  /** The partner sends the key as `X-API-Key` or `Authorization: Bearer …`. */
  apiKey?: {
    /** Secret key that holds the value. */
    secretKeyRef: SecretKeyRef;
  };
  /**
   * The partner sends its name in `X-Crossdock-Partner` and a signature in `X-Crossdock-Signature`, as `t=<unix seconds>,v1=<hex>`, where v1 is
   * HMAC-SHA-256 over `<t>.` and the raw body. A signature is valid for five minutes and can be used once.
   */
  hmac?: {
    /** Secret key that holds the value. */
    secretKeyRef: SecretKeyRef;
  };
}
/** Retry and timeout settings for all destinations. */
export interface Delivery {
  /** Number of retries before a document becomes a dead letter. With the other defaults, retries span about nine hours (five with `ordering`), to cover an overnight outage. Default: 60. */
  retry?: number;
  /** Exponential: each delay is twice the previous one. Linear: each delay grows by backoffDelay. Default: Exponential. */
  backoffPolicy?: 'Linear' | 'Exponential';
  /** Delay before the first retry, e.g. `1s`. Rounded up to a step of the retry ladder (1s 5s 30s 2m 10m 1h 6h 24h); some documents use the next step, to spread the load. Not rounded with `ordering`. Default: `1s`. */
  backoffDelay?: string;
  /** Longest delay between attempts, e.g. `5m`. Default: `5m`. */
  backoffMax?: string;
  /** Timeout of one attempt, at most 10m. If the Connector's timeout is shorter, that applies. Default: `15s`. */
  timeout?: string;
}
/** One destination. Exactly one of system and partner. */
export interface Destination {
  /** Name within the integration, a DNS label. It is part of the queue name, so renaming creates a new destination. */
  name: string;
  /** JSONata condition over the canonical document. The document goes to this destination if the result is truthy, as in a JSONata `?` condition. Default: always. */
  when?: string;
  /** Mapping from the canonical document to the JSON that the system expects. Default: the canonical document is sent unchanged. */
  mappingRef?: LocalRef;
  /** One of our systems. */
  system?: {
    /** Connector of the system. */
    connectorRef: LocalRef;
    /** The request, for a Connector with http. */
    http?: {
      /** HTTP method. Default: POST. */
      method?: 'POST' | 'PUT' | 'PATCH';
      /** Path appended to the URL of the Connector, starting with /. Default: the URL itself. */
      path?: string;
      /** JSONata over the canonical document that returns the path, beginning with /. */
      pathExpression?: string;
    };
    /** The file, for a Connector with directory. */
    directory?: {
      /** JSONata over the canonical document that returns the file name. Default: the Connector's setting. */
      fileNameExpression?: string;
    };
    /** The file, for a Connector with sftp. */
    sftp?: {
      /** JSONata over the canonical document that returns the file name. Default: the Connector's setting. */
      fileNameExpression?: string;
    };
    /** The message, for a Connector with amqp. */
    amqp?: {
      /** Routing key. Default: the Connector's routing key. */
      routingKey?: string;
      /** JSONata over the canonical document that returns the routing key. */
      routingKeyExpression?: string;
    };
  };
  /** A partner, selected by the identifier that `expression` returns. The partner's terms determine format, mapping and channel. */
  partner?: {
    /** Which kind of identifier the expression returns. */
    identifier: {
      /** Numbering scheme. GLN: GS1 location number. X12: interchange id with qualifier. EDIFACT: UNB party id. DUNS: D&B number. System: a number in one of our own systems. */
      scheme: IdentifierScheme;
      /** X12: the ISA qualifier of two characters, e.g. `ZZ`, required. EDIFACT: code of the numbering agency, optional. */
      qualifier?: string;
      /** Scheme System only: name of our own system whose number this is, e.g. `erp`. */
      system?: string;
    };
    /** JSONata over the canonical document that returns the value of the identifier, e.g. `supplierCode`. */
    expression: string;
  };
  /**
   * Rules that classify the response. The first whose `when` is true applies. Default, by status: 2xx Delivered; 401, 403, 407, 408, 409, 425,
   * 429 and 5xx Retry; others DeadLetter.
   */
  outcomes?: Outcome[];
  /** Publishes the body of the system's response as a new document (an event). */
  reply?: {
    /** Canonical type of the response, after mapping. */
    documentTypeRef: LocalRef;
    /** Mapping from `{request, answer: {status, body}}` to the canonical type, where request is the delivered document. Default: none, the response body is already canonical. */
    mappingRef?: LocalRef;
  };
}
/** Terms of one document type. */
export interface DocumentTerms {
  /** Canonical type of the document. */
  documentTypeRef: LocalRef;
  /** Inbound: the partner sends the document to us. Outbound: we send it to the partner. Default: derived from the Integrations that use the type. */
  direction?: 'Inbound' | 'Outbound';
  /** Exchanges the document as an X12 transaction. */
  x12?: {
    /** Transaction set, three digits, quoted: `850`, `855`, `856`, `810`. */
    transaction: string;
  };
  /** Exchanges the document as an EDIFACT message. */
  edifact?: {
    /** Message type: `ORDERS`, `ORDRSP`, `DESADV`, `INVOIC`. */
    message: string;
    /** Association assigned code of outbound messages, the last part of UNH02, e.g. `EAN008`. Default: none. */
    association?: string;
  };
  /** Exchanges the document in a CSV file. Declares the columns and how rows form documents. */
  csv?: {
    /** DocumentType of the wire format, validated before mapping. Default: none, the mapping reads the rows unvalidated. */
    documentTypeRef?: LocalRef;
    /** Character set of the file: `UTF-8`, `ISO-8859-1`, `Windows-1252`, or `IBM850`, which Excel writes for MS-DOS. Default: UTF-8. */
    encoding?: string;
    /** Field delimiter. Default: `,`. */
    delimiter?: string;
    /** Character that encloses fields containing a delimiter or a line break. It is escaped by doubling. Default: `"`. */
    quote?: string;
    /** Whether the first row names the columns. Default: Present. */
    header?: 'Present' | 'Absent';
    /** Number of the field that holds the record tag. Only with `records`. Default: 1. */
    tagField?: number;
    /** How rows form documents, with `fields`. Row: one document per row. Key: one per run of consecutive rows with the same key, as `{rows: […]}`. File: one for all rows, as `{rows: […]}`. Default: Row. */
    documentPer?: 'Row' | 'Key' | 'File';
    /** Fields whose combined values identify a document. Only with documentPer: Key. */
    key?: string[];
    /** Columns, in file order. If the file has a header, the order does not matter. */
    fields?: ({
      /** Name in the document. */
      name: string;
      /** Name of the column in the header of the file. Default: `name`. */
      header?: string;
      /** Type of the field. In the document every value is a string: a Number has a decimal point, a Date is written as `2026-11-24`. Default: Text. */
      type?: 'Text' | 'Number' | 'Date';
      /** Decimal mark of a Number. The other mark may be used as a thousands separator. Default: Point. */
      decimalMark?: 'Point' | 'Comma';
      /** Number of implied decimal places of a Number: with 2, `1250` is 12.50. Default: none. */
      impliedDecimals?: number;
      /** Format of a Date, built from `YYYY`, `YY`, `MM`, `MMM` (month name) and `DD`, e.g. `DD.MM.YYYY` or `DD-MMM-YYYY`. Without `DD`, the value is a month, such as `2028-03`. Default: `YYYY-MM-DD`. */
      dateFormat?: string;
      /** Whether the field may be empty. Default: Optional. */
      presence?: 'Required' | 'Optional';
    })[];
    /**
     * Record types, for a file that has several, such as header, line and trailer. The first one with scope Document starts a document: `{head:
     * {…}, lines: [{…}, …]}`.
     */
    records?: ({
      /** Name in the document. */
      name: string;
      /** Tag that identifies this record type, e.g. `H` or `LIN`. */
      tag: string;
      /** Parent record type. A record belongs to the most recent record of that type. Default: the document. */
      within?: string;
      /** How often the record may occur in its parent. Many is read as a list. Default: Once. */
      occurs?: 'Once' | 'Many';
      /** File: the record comes before or after all documents, like a file header, and appears under `file` in every document that follows it. Such records are not written to outbound files. Default: Document. */
      scope?: 'Document' | 'File';
      /** Columns, in file order. If the file has a header, the order does not matter. */
      fields: ({
        /** Name in the document. */
        name: string;
        /** Name of the column in the header of the file. Default: `name`. */
        header?: string;
        /** Type of the field. In the document every value is a string: a Number has a decimal point, a Date is written as `2026-11-24`. Default: Text. */
        type?: 'Text' | 'Number' | 'Date';
        /** Decimal mark of a Number. The other mark may be used as a thousands separator. Default: Point. */
        decimalMark?: 'Point' | 'Comma';
        /** Number of implied decimal places of a Number: with 2, `1250` is 12.50. Default: none. */
        impliedDecimals?: number;
        /** Format of a Date, built from `YYYY`, `YY`, `MM`, `MMM` (month name) and `DD`, e.g. `DD.MM.YYYY` or `DD-MMM-YYYY`. Without `DD`, the value is a month, such as `2028-03`. Default: `YYYY-MM-DD`. */
        dateFormat?: string;
        /** Whether the field may be empty. Default: Optional. */
        presence?: 'Required' | 'Optional';
      })[];
    })[];
  };
  /** Exchanges the document in a fixed-width file. */
  fixed?: {
    /** DocumentType of the wire format, validated before mapping. Default: none, the mapping reads the rows unvalidated. */
    documentTypeRef?: LocalRef;
    /** Character set of the file: `UTF-8`, `ISO-8859-1`, `Windows-1252`, or `IBM850`, which Excel writes for MS-DOS. Default: UTF-8. */
    encoding?: string;
    /** Position of the tag that identifies the record type of a line. */
    tag?: {
      /** Position of its first character, from 1. */
      start: number;
      /** Number of characters. */
      length: number;
    };
    /** How rows form documents, with `fields`. Row: one document per row. Key: one per run of consecutive rows with the same key, as `{rows: […]}`. File: one for all rows, as `{rows: […]}`. Default: Row. */
    documentPer?: 'Row' | 'Key' | 'File';
    /** Fields whose combined values identify a document. Only with documentPer: Key. */
    key?: string[];
    /** Fields by their position in the line. */
    fields?: ({
      /** Name in the document. */
      name: string;
      /** Position of its first character in the line, from 1. */
      start: number;
      /** Number of characters. */
      length: number;
      /** Alignment and padding on output. Left: trailing spaces. Right: leading spaces. Zeros: leading zeros. Default: Left, or Zeros for a Number. */
      align?: 'Left' | 'Right' | 'Zeros';
      /** Type of the field. In the document every value is a string: a Number has a decimal point, a Date is written as `2026-11-24`. Default: Text. */
      type?: 'Text' | 'Number' | 'Date';
      /** Decimal mark of a Number. The other mark may be used as a thousands separator. Default: Point. */
      decimalMark?: 'Point' | 'Comma';
      /** Number of implied decimal places of a Number: with 2, `1250` is 12.50. Default: none. */
      impliedDecimals?: number;
      /** How the sign of a Number is encoded. Overpunched: in the last digit, as in COBOL, e.g. `125}` for -1250. Default: Written, a leading or trailing sign. */
      sign?: 'Written' | 'Overpunched';
      /** Format of a Date, built from `YYYY`, `YY`, `MM`, `MMM` (month name) and `DD`, e.g. `DD.MM.YYYY` or `DD-MMM-YYYY`. Without `DD`, the value is a month, such as `2028-03`. Default: `YYYY-MM-DD`. */
      dateFormat?: string;
      /** Whether the field may be empty. Default: Optional. */
      presence?: 'Required' | 'Optional';
    })[];
    /**
     * Record types, for a file that has several, such as header, line and trailer. The first one with scope Document starts a document: `{head:
     * {…}, lines: [{…}, …]}`.
     */
    records?: ({
      /** Name in the document. */
      name: string;
      /** Tag that identifies this record type, e.g. `H` or `LIN`. */
      tag: string;
      /** Parent record type. A record belongs to the most recent record of that type. Default: the document. */
      within?: string;
      /** How often the record may occur in its parent. Many is read as a list. Default: Once. */
      occurs?: 'Once' | 'Many';
      /** File: the record comes before or after all documents, like a file header, and appears under `file` in every document that follows it. Such records are not written to outbound files. Default: Document. */
      scope?: 'Document' | 'File';
      /** Fields by their position in the line. */
      fields: ({
        /** Name in the document. */
        name: string;
        /** Position of its first character in the line, from 1. */
        start: number;
        /** Number of characters. */
        length: number;
        /** Alignment and padding on output. Left: trailing spaces. Right: leading spaces. Zeros: leading zeros. Default: Left, or Zeros for a Number. */
        align?: 'Left' | 'Right' | 'Zeros';
        /** Type of the field. In the document every value is a string: a Number has a decimal point, a Date is written as `2026-11-24`. Default: Text. */
        type?: 'Text' | 'Number' | 'Date';
        /** Decimal mark of a Number. The other mark may be used as a thousands separator. Default: Point. */
        decimalMark?: 'Point' | 'Comma';
        /** Number of implied decimal places of a Number: with 2, `1250` is 12.50. Default: none. */
        impliedDecimals?: number;
        /** How the sign of a Number is encoded. Overpunched: in the last digit, as in COBOL, e.g. `125}` for -1250. Default: Written, a leading or trailing sign. */
        sign?: 'Written' | 'Overpunched';
        /** Format of a Date, built from `YYYY`, `YY`, `MM`, `MMM` (month name) and `DD`, e.g. `DD.MM.YYYY` or `DD-MMM-YYYY`. Without `DD`, the value is a month, such as `2028-03`. Default: `YYYY-MM-DD`. */
        dateFormat?: string;
        /** Whether the field may be empty. Default: Optional. */
        presence?: 'Required' | 'Optional';
      })[];
    })[];
  };
  /** Exchanges the document as XML, such as UBL or cXML. */
  xml?: {
    /** DocumentType of the wire format, validated before mapping. Default: none, the mapping reads the elements unvalidated. */
    documentTypeRef?: LocalRef;
    /** Name of the root element without prefix, e.g. `Invoice`. Distinguishes the file from other XML on the channel. Default: any. */
    root?: string;
    /** JSON pointer to the documents in a file that holds several, e.g. `/ORDERS05/IDOC`. Each is read with its surrounding content, as if it were the only one in the file. Default: the file is one document. */
    each?: string;
    /**
     * Namespaces, keyed by the prefix that the mapping uses, regardless of the prefix in the file, e.g. `cbc:
     * urn:oasis:…:CommonBasicComponents-2`. Use an empty prefix for unprefixed names. Outbound documents declare them on the root element.
     */
    namespaces?: Record<string, string>;
    /** Text written between `<!DOCTYPE` and `>` in outbound documents, for cXML. Default: none. */
    doctype?: string;
    /** Character set of outbound documents, `UTF-8` or `ISO-8859-1`. Inbound documents declare their own. Default: UTF-8. */
    encoding?: string;
    /** Layout of outbound documents: a single line, or one element per line. Default: Compact. */
    layout?: 'Compact' | 'Indented';
  };
  /** Exchanges the document as JSON. */
  json?: {
    /** DocumentType of the wire format, validated before mapping. Default: the canonical type itself. */
    documentTypeRef?: LocalRef;
    /** How the file is split into documents. Line: one document per line (NDJSON). Default: File. */
    documentPer?: 'File' | 'Line';
    /** JSON pointer to the documents in a file that holds several, e.g. `/orders`, or `""` if the file is an array. Each is read with its surrounding content, as if it were the only one in the file. Default: the file is one document. */
    each?: string;
  };
  /** Pattern of the file names that hold this document type, with `*`, `?` and `{a,b}`. Use it if a channel carries several kinds of csv, fixed, json or xml files, or serves several partners. X12 and EDIFACT identify themselves. Default: any. */
  filePattern?: string;
  /** Mapping between the wire format and the canonical type. Required if the two differ. */
  mappingRef?: LocalRef;
  /** Whether documents are exchanged for production or as tests (ISA15 `P` or `T`, or the UNB test indicator). An inbound test is parked if Production is set explicitly, and accepted with a warning if this field is unset. Default: Production. */
  usage?: 'Production' | 'Test';
}
/** How EDIFACT interchanges are read and written. */
export interface EdifactEnvelope {
  /** Directory of outbound messages: `D.96A` (EANCOM 1997) or `D.01B` (EANCOM 2002). Inbound messages declare their own. Default: `D.96A`. */
  directory?: string;
  /** Wraps outbound interchanges into lines of this many bytes, e.g. 80, each ending in CR LF. An interchange that already contains a CR or LF is not wrapped. If unset, nothing is wrapped. */
  lineLength?: number;
  /** Syntax identifier and version of outbound interchanges, which determine the character set: `UNOA:1`, `UNOC:3` (ISO 8859-1), `UNOY:4` (UTF-8). A CONTRL uses the syntax of the interchange that it answers, if possible. Default: `UNOC:3`. */
  syntax?: string;
  /**
   * How wrong counts or references in trailers (UNT, UNE, UNZ) are handled. Reject: the message or interchange is rejected. Warn: its documents
   * pass with a warning in their journal. Accept: they pass. If messages may be missing (no UNZ, or its count is too high), Warn and Accept pass
   * those present with a warning, and a CONTRL requests the interchange again. Default: Warn.
   */
  envelopeErrors?: 'Reject' | 'Warn' | 'Accept';
  /**
   * How unknown, out-of-order or excess segments are handled. Reject: the message is rejected. Warn: its document passes with a warning in its
   * journal. Accept: it passes. A line item that does not fit the structure, or a second BGM, always rejects it. Default: Warn.
   */
  segmentErrors?: 'Reject' | 'Warn' | 'Accept';
}
/** An identifier of a company: value and numbering scheme. */
export interface Identifier {
  /** Numbering scheme. GLN: GS1 location number. X12: interchange id with qualifier. EDIFACT: UNB party id. DUNS: D&B number. System: a number in one of our own systems. */
  scheme: IdentifierScheme;
  /** X12: the ISA qualifier of two characters, e.g. `ZZ`, required. EDIFACT: code of the numbering agency, optional. */
  qualifier?: string;
  /** Scheme System only: name of our own system whose number this is, e.g. `erp`. */
  system?: string;
  /** The identifier, quoted and without padding. Leading zeros are significant. */
  value: string;
  /** Whether interchanges with this identifier are for production or tests. Default: Production. */
  usage?: 'Production' | 'Test';
}
/** Numbering scheme of an identifier. */
export type IdentifierScheme = 'GLN' | 'X12' | 'EDIFACT' | 'DUNS' | 'System';
/** How requests are authenticated. Exactly one of apiKey and hmac. Default: anyone who can reach the endpoint may post. */
export interface InboundAuth {
  /** A key in a header. */
  apiKey?: {
    /** Name of the header. Default: `X-API-Key`. */
    header?: string;
    /** Secret key that holds the value. */
    secretKeyRef: SecretKeyRef;
  };
  /** A signature `t=<unix seconds>,v1=<hex>`, where v1 is HMAC-SHA-256 over `<t>.` and the raw body. A signature is valid for five minutes and can be used once. */
  hmac?: {
    /** Name of the header with the signature. Default: `X-Crossdock-Signature`. */
    header?: string;
    /** Secret key that holds the value. */
    secretKeyRef: SecretKeyRef;
  };
}
/** Where documents come from. Exactly one of partners, http, connector, events and resolutions. */
export interface IntegrationSource {
  /** Canonical documents that partners send, whatever their channel and format. */
  partners?: {
    /** Document types to receive. */
    documentTypeRefs: LocalRef[];
  };
  /** A Crossdock HTTP endpoint that one of our systems posts to. */
  http?: {
    /** Path of the endpoint, starting with /, e.g. `/orders`. Must not be /as2, /documents, /healthz, /metrics, /readyz, /state or /tables, or a path below them. */
    path: string;
    /** How requests are authenticated. Exactly one of apiKey and hmac. Default: anyone who can reach the endpoint may post. */
    auth?: InboundAuth;
  };
  /** A connector that is polled (directory, sftp, http) or subscribed to (amqp). */
  connector?: {
    /** Connector with an inbound directory, a queue, or a list to poll. */
    connectorRef: LocalRef;
  };
  /** Documents that our own systems published, through the http or connector source or the reply of other Integrations. */
  events?: {
    /** Document types to receive. */
    documentTypeRefs: LocalRef[];
  };
  /** Decisions that users make on the exceptions of a BusinessProcess. Each resolution that references this Integration arrives as one document. Repeating a decision on the same figures yields the same document, so it takes effect once. */
  resolutions?: {
    /** The process. */
    businessProcessRef: LocalRef;
  };
  /** Canonical type of incoming documents, after mapping. Only with http, connector or resolutions. */
  documentTypeRef?: LocalRef;
  /** Mapping from incoming data to the canonical type. Only with http, connector or resolutions; required with resolutions. Default: none, the data is already canonical. */
  mappingRef?: LocalRef;
}
/** Name of a resource or Secret in the same namespace. */
export interface LocalRef {
  name: string;
}
/** Exactly one of documentTypeRef, x12, edifact, csv, fixed and xml. */
export interface MappingSide {
  /** A document type: a canonical one, or the JSON of a system or partner. */
  documentTypeRef?: LocalRef;
  /** An X12 transaction as the codec reads or writes it. */
  x12?: {
    /** Transaction set, three digits, quoted: `856`. */
    transaction: string;
    /** Version that the mapping writes, six digits, quoted. A Partner that uses it with another version causes a warning. Default: any. */
    version?: string;
  };
  /** An EDIFACT message as the codec reads or writes it. */
  edifact?: {
    /** Message type: `DESADV`. */
    message: string;
    /** Directory that the mapping writes, which determines the numbers of segment groups, e.g. `D.96A`. A Partner that uses it with another directory causes a warning. Default: any. */
    directory?: string;
  };
  /** Rows of a CSV file, as the terms of a partner declare them. */
  csv?: Record<string, unknown>;
  /** Lines of fixed width, as the terms of a partner declare them. */
  fixed?: Record<string, unknown>;
  /** An XML document as the codec reads or writes it. */
  xml?: {
    /** Name of the root element without prefix: `Invoice`. Default: any. */
    root?: string;
  };
}
/** Exactly one of documentTypeRef, x12, edifact, csv, fixed, xml and resolution. */
export interface MappingSource {
  /** A document type: a canonical one, or the JSON of a system or partner. */
  documentTypeRef?: LocalRef;
  /** An X12 transaction as the codec reads or writes it. */
  x12?: {
    /** Transaction set, three digits, quoted: `856`. */
    transaction: string;
    /** Version that the mapping reads, six digits, quoted. Informational: inbound documents are not checked against it. Default: any. */
    version?: string;
  };
  /** An EDIFACT message as the codec reads or writes it. */
  edifact?: {
    /** Message type: `DESADV`. */
    message: string;
    /** Directory that the mapping reads, which determines the numbers of segment groups, e.g. `D.96A`. Informational: inbound documents are not checked against it. Default: any. */
    directory?: string;
  };
  /** Rows of a CSV file, as the terms of a partner declare them. */
  csv?: Record<string, unknown>;
  /** Lines of fixed width, as the terms of a partner declare them. */
  fixed?: Record<string, unknown>;
  /** An XML document as the codec reads or writes it. */
  xml?: {
    /** Name of the root element without prefix: `Invoice`. Default: any. */
    root?: string;
  };
  /** A user's decision on an exception, with the documents that the match compared: `resolution`, `by`, `reason`, `at`, `key`, `partners`, `exception`, `line`, `documents.ordered` and so on. */
  resolution?: Record<string, unknown>;
}
/** One case. Exactly one of expect and expectError. */
export interface MappingTest {
  /** What the case shows. */
  name: string;
  /** What the expression reads: the document, or an X12 transaction or EDIFACT message as the codec reads it. */
  input: unknown;
  /** Name of the Partner that `$partner` stands for. Default: none. */
  partner?: string;
  /** Expected result. `match` determines whether additional fields are allowed. */
  expect?: unknown;
  /** `Partial`: the result may have fields that are not in `expect`, but lists must have the same length. `Exact`: the result must equal `expect`. Default: Partial. */
  match?: 'Partial' | 'Exact';
  /** Class or code of the expected error, e.g. `ReferenceDataMissing`. */
  expectError?: string;
}
/** One outcome rule. */
export interface Outcome {
  /** JSONata condition over `status`, `headers` and `body` of the response. */
  when: string;
  /** Delivered: the delivery succeeded. Retry: try again later. Park: keep the document for manual attention. DeadLetter: give up and make it a dead letter. */
  result: 'Delivered' | 'Retry' | 'Park' | 'DeadLetter';
  /** Time until the next attempt, rounded up to a step of the retry ladder, e.g. `24h`. Only with result Retry. Default: the backoff set in `delivery`. */
  after?: string;
  /** Who is responsible for the document, e.g. `master-data`. Only with result Park or DeadLetter. Default: no owner. */
  owner?: string;
  /** Releases the document automatically when a ReferenceTable has a given row. Only with result Park. Default: the document must be replayed manually. */
  releaseWhen?: {
    /** The ReferenceTable. */
    tableRef: LocalRef;
    /** JSONata over `status`, `headers` and `body` of the response that returns the key of the row: a value, or a list of values for a multi-column key. */
    keyExpression: string;
  };
}
/** A reference that may point to another namespace if the target's allowedNamespaces permits it. */
export interface Ref {
  name: string;
  namespace?: string;
}
/** Secret key that holds the value. */
export interface SecretKeyRef {
  /** Name of the Secret in this namespace. */
  name: string;
  /** Key in the Secret. */
  key: string;
}
/** Terms of a partner or of a profile. */
export interface Terms {
  /** How X12 interchanges are read and written. */
  x12?: X12Envelope;
  /** How EDIFACT interchanges are read and written. */
  edifact?: EdifactEnvelope;
  /** Acknowledgments between us and the partner. */
  acknowledgments?: Acknowledgments;
  /** Working hours of the partners with this profile, used by SLAPolicies with `clock: WorkingTime`. A Partner can override the calendar field by field. */
  calendar?: Calendar;
  /**
   * Terms for each document type. A Partner's entry overrides the profile's entry for the same document type and direction field by field,
   * except that the format is replaced as a whole.
   */
  documents?: DocumentTerms[];
}
/** How X12 interchanges are read and written. */
export interface X12Envelope {
  /** Version of the transactions, six digits, quoted. Default: `004010`. */
  version?: string;
  /**
   * How wrong counts or control numbers in trailers (SE, GE, IEA) are handled. Reject: the interchange is rejected. Warn: its documents pass
   * with a warning in their journal. Accept: they pass. Default: Warn.
   */
  envelopeErrors?: 'Reject' | 'Warn' | 'Accept';
  /**
   * How unknown, out-of-order or excess segments are handled. Reject: the transaction is rejected. Warn: its document passes with a warning in
   * its journal. Accept: it passes. A line item that does not fit the structure, or a second beginning segment (BEG, BSN), always rejects it.
   * Default: Warn.
   */
  segmentErrors?: 'Reject' | 'Warn' | 'Accept';
  /** Wraps outbound interchanges into lines of this many bytes, e.g. 80, each ending in CR LF. An interchange that already contains a CR or LF, e.g. as a delimiter, is not wrapped. If unset, nothing is wrapped. */
  lineLength?: number;
  /** Delimiters of outbound interchanges. Inbound interchanges declare their own. */
  delimiters?: {
    /** Between elements. Default: `*`. */
    element?: string;
    /** After each segment. Default: `~`. */
    segment?: string;
    /** Between components of an element. Default: `>`. */
    component?: string;
    /** Between repetitions of an element, from version 004020 on. Default: `^`. */
    repetition?: string;
  };
  /** Character set of outbound interchanges: `UTF-8`, `ISO-8859-1`, `Windows-1252`. That of inbound ones is detected. Default: UTF-8. */
  encoding?: string;
}

// --- Broker --------------------------------------------------------------------------------------------------------
/** How to reach the broker, and what happens to its data on deletion. */
export interface BrokerSpec {
  /** How to reach the broker. Exactly one of secretRef and rabbitmqClusterRef. */
  connection: {
    /**
     * Secret with the keys `uri` (`amqp://user:password@host:port` or `amqps://…`), `managementUri` (`http://user:password@host:port` or
     * `https://…`) and, for a private CA, `ca.crt` (PEM). The user needs the administrator tag to create virtual hosts and users.
     */
    secretRef?: LocalRef;
    /**
     * RabbitmqCluster of the RabbitMQ cluster operator. Its status names the Secret of the default user. With TLS, the CA in `ca.crt` of the
     * Secret `spec.tls.secretName` is trusted.
     */
    rabbitmqClusterRef?: Ref;
  };
  /**
   * Fixed virtual host. If set, this Broker serves only its own namespace, and no other namespace may use the virtual host. Immutable. Default:
   * one virtual host per namespace, `crossdock.<namespace>`.
   */
  virtualHost?: string;
  /**
   * What happens to the virtual host and queues when the Broker is deleted. Retain: they are kept. Delete: they are deleted, except for queues
   * that still hold messages, which are listed in an event. Default: Retain.
   */
  deletionPolicy?: 'Retain' | 'Delete';
  /** Namespaces that may use this Broker; each gets its own virtual host and user. A namespace already served by another shared Broker stays there until its Integrations reference this one. Default: this namespace only. */
  allowedNamespaces?: AllowedNamespaces;
}
/** What the operator observed. Written by the operator only. */
export interface BrokerStatus extends Status {
  /** Version last reported by RabbitMQ, e.g. `4.0.5`. */
  version?: string;
  /** Virtual host in use for this namespace. */
  virtualHost?: string;
}
/** A RabbitMQ that carries the documents of a namespace. The Broker named `default` is used where an Integration names none. */
export type Broker = Typed<'Broker', BrokerSpec, BrokerStatus>;

// --- Organization --------------------------------------------------------------------------------------------------
/** Our name, identifiers and calendar. */
export interface OrganizationSpec {
  /** Human-readable name. Default: metadata.name. */
  displayName?: string;
  /** Our working hours, used by objectives with `calendar: Organization` and for partners without a calendar. Requires timeZone and workingHours. */
  calendar?: Calendar;
  /** Our identifiers. Outbound X12 carries the X12 identifier with the matching usage. */
  identifiers: Identifier[];
}
export type OrganizationStatus = Status;
/** An Organization describes our own company: the identifiers by which partners address us and which mark us as the sender of outbound documents. One per namespace. */
export type Organization = Typed<'Organization', OrganizationSpec, OrganizationStatus>;

// --- PartnerProfile ------------------------------------------------------------------------------------------------
/** Terms for each Partner that references this profile, unless the Partner overrides them. */
export interface PartnerProfileSpec extends Terms {
  /** Namespaces whose Partners may reference this profile. Default: this namespace only. */
  allowedNamespaces?: AllowedNamespaces;
}
export type PartnerProfileStatus = Status;
/** A PartnerProfile holds terms that many partners share. A Partner that references it can override it field by field; `crossdock render` shows the result. */
export type PartnerProfile = Typed<'PartnerProfile', PartnerProfileSpec, PartnerProfileStatus>;

// --- Partner -------------------------------------------------------------------------------------------------------
/** Identity, channel, credentials and terms. Terms given here override the profile's. */
export interface PartnerSpec extends Terms {
  /** PartnerProfile that supplies the terms that this Partner does not set. */
  profileRef?: Ref;
  /** Human-readable name. Default: metadata.name. */
  displayName?: string;
  /** Identifiers of the partner in envelopes and in our systems. Two Partners with the same identifier are in conflict. */
  identifiers: Identifier[];
  /** Plants, warehouses or subsidiaries that have their own identifiers. Their documents are attributed to the partner. */
  sites?: {
    /** Name of the site. */
    name: string;
    /** Identifiers of the site. */
    identifiers: Identifier[];
  }[];
  /**
   * How files and messages are exchanged: one connector for both directions, or one for each. Not needed for a partner that only posts to our
   * HTTP endpoint.
   */
  channel?: {
    /** Connector for both directions. */
    connectorRef?: LocalRef;
    /** From the partner to us. */
    inbound?: Channel;
    /** From us to the partner. */
    outbound?: Channel;
  };
  /**
   * Credentials that authenticate the partner on `POST /documents/<document type>`. Any one is sufficient, so a new one can be added before the
   * old one is removed.
   */
  credentials?: Credential[];
}
/** What the operator observed. Written by the operator only. */
export interface PartnerStatus extends Status {
  /** Referenced Secrets that runtimes have read, with the version in use, e.g. `erp (version 4711)`. After a rotation, the new version appears when the Secret is next used. */
  secrets?: string[];
  /** Usage of the document types in the merged terms; Mixed where they differ. */
  usage?: 'Production' | 'Test' | 'Mixed';
  /** Connectors in use, e.g. `acme-mailbox`, `in-box / out-box`, or `HTTP` where it only posts to us. */
  channel?: string;
  /** The active plan. It may come from an earlier generation while the latest one is invalid. */
  plan?: {
    /** Content hash of the plan. */
    hash?: string;
    /** Generation of the spec that the plan was made from. */
    generation?: number;
  };
}
/** A Partner is a company that we exchange documents with: its identity, its channel and its terms. */
export type Partner = Typed<'Partner', PartnerSpec, PartnerStatus>;

// --- Connector -----------------------------------------------------------------------------------------------------
/** How to connect to the system, and the limits to observe. */
export interface ConnectorSpec {
  /** A system that is called by HTTP. */
  http?: {
    /** Base URL to which a destination's path is appended, e.g. `https://erp.example.com/api`. Must not contain a user, password, query or fragment. */
    url: string;
    /** Credentials that each request carries. Exactly one of apiKey, basic, bearer and oauth2. */
    auth?: {
      /** A key in a header. */
      apiKey?: {
        /** Name of the header. Default: `X-API-Key`. */
        header?: string;
        /** Secret key that holds the value. */
        secretKeyRef: SecretKeyRef;
      };
      /** HTTP Basic. */
      basic?: {
        /** Secret with the keys `username` and `password`. */
        secretRef: LocalRef;
      };
      /** A token in `Authorization: Bearer …`. */
      bearer?: {
        /** Secret key that holds the value. */
        secretKeyRef: SecretKeyRef;
      };
      /** An OAuth 2.0 (RFC 6749) access token, sent in `Authorization: Bearer …`. The token is reused across requests and renewed before it expires. */
      oauth2?: {
        /** Token endpoint of the server, e.g. `https://login.example.com/oauth2/token`. Without user, password and fragment. */
        tokenUrl: string;
        /**
         * Secret with the keys `client_id` and `client_secret`, or with `assertion`, `client_id` and `tls.key`. Its annotation `crossdock.dev/hosts`
         * must list the hosts of `tokenUrl` and `url`.
         */
        secretRef: LocalRef;
        /**
         * Grant type. ClientCredentials: a token for the client itself. Password: for the user whose `username` and `password` are also in the Secret.
         * JwtBearer: for the user `assertion.subject`, using only the assertion. Default: ClientCredentials.
         */
        grant?: 'ClientCredentials' | 'Password' | 'JwtBearer';
        /**
         * Authenticates with a signed JWT (RFC 7523) instead of a `client_secret`. The Secret holds the PEM private key as `tls.key`, and identifies
         * it to the server by either a key ID as `kid` or a certificate as `tls.crt`, whose thumbprint is sent as `x5t#S256`.
         */
        assertion?: {
          /** Signing algorithm. PS256 and RS256 need an RSA key, ES256 a P-256 key. Default: PS256. */
          algorithm?: 'PS256' | 'RS256' | 'ES256';
          /** Audience (`aud`) of the assertion, e.g. `https://login.salesforce.com`. Default: `tokenUrl`. */
          audience?: string;
          /** User for whom the token is requested (`sub`), with grant JwtBearer, e.g. `crossdock@shop.example`. */
          subject?: string;
        };
        /** Scopes to request. They are also included in an assertion. Default: the server's default scopes. */
        scopes?: string[];
        /** Audience of the token, for servers that require an `audience` parameter. Default: none is sent. */
        audience?: string;
      };
    };
    /** Additional headers for every request, e.g. `If-Match` or the key of an API gateway. */
    headers?: {
      /** Name of the header. */
      name: string;
      /** Value of the header, in plain text. Anyone who can read the resource can see it. */
      value?: string;
      /** Secret key that holds the value. */
      secretKeyRef?: SecretKeyRef;
    }[];
    /**
     * For systems that require a session's CSRF token, such as SAP. The token is fetched by GET with `X-CSRF-Token: Fetch`, sent with the session
     * cookies, and fetched again when the system requires a new one.
     */
    csrf?: {
      /** Path that returns the token, starting with / and appended to `url`, e.g. the service path `/API_SALES_ORDER_SRV/`. Default: the URL itself. */
      path?: string;
    };
    /**
     * Rules that classify the response to everything sent through this Connector, including documents for a Partner that uses it as a channel.
     * They are checked after the destination's `outcomes`, and the first whose `when` is true applies. Default, by status: as for a destination.
     */
    outcomes?: ({
      /** JSONata condition over `status`, `headers` and `body` of the response. */
      when: string;
      /** Delivered: the delivery succeeded. Retry: try again later. Park: keep the document for manual attention. DeadLetter: give up and make it a dead letter. */
      result: 'Delivered' | 'Retry' | 'Park' | 'DeadLetter';
      /** Time until the next attempt, rounded up to a step of the retry ladder, e.g. `24h`. Only with result Retry. Default: the backoff set in `delivery`. */
      after?: string;
      /** Who is responsible for the document, e.g. `master-data`. Only with result Park or DeadLetter. Default: no owner. */
      owner?: string;
    })[];
    /** Certificates for a private CA and for mTLS. They also apply to `tokenUrl`. */
    tls?: {
      /**
       * Secret, e.g. of type `kubernetes.io/tls`, with `ca.crt` if the server uses a private CA (trusted in addition to the public ones), and with
       * `tls.crt` and `tls.key` if the server requires a client certificate (mTLS).
       */
      secretRef: LocalRef;
    };
    /**
     * A list endpoint to poll by GET, for an Integration that uses this Connector as its source. Each row is a document and is accepted only once.
     * The response is a JSON array of objects or NDJSON.
     */
    poll?: {
      /**
       * Path appended to `url`, starting with /, e.g. `/orders?state=released&updatedSince={cursor}`. If the list does not link to its next page,
       * use `{page}` (1, 2, 3 …), `{pageIndex}` (0, 1, 2 …) or `{offset}` (rows so far); pages are requested until one is empty.
       */
      path: string;
      /** JSON pointer to the array of rows in the response, e.g. `/items`. Default: the response is the array. */
      rows?: string;
      /** JSON pointer to the URL of the next page in the response, e.g. `/@odata.nextLink`. Default: the `Link` header with rel="next". */
      next?: string;
      /**
       * Defines `{cursor}`, the position from which rows have not been read yet. It advances once all rows of a poll are confirmed. A timestamp
       * cursor is set back by ten minutes to catch rows committed late. The list must return the rows with that value or a higher one.
       */
      cursor?: {
        /** Value for the first poll, in the system's format, e.g. `2026-01-01T00:00:00Z` or `"0"`. Changing it reads the list again from the new value. */
        start: string;
        /** JSON pointer to a value in each row that increases with every change, an ISO 8601 time or a number, e.g. `/updatedAt`. Default: the time of the last poll, in UTC. */
        field?: string;
      };
      /** JSON pointers to the values that identify a row, e.g. `[/id, /updatedAt]`. Rows with the same values are the same document, even if other fields differ. Default: the whole content. */
      identity?: string[];
      /**
       * A request sent for each accepted row, so that the system stops listing it. It is sent once RabbitMQ has all rows of the list. A row that is
       * still listed is marked again, but not accepted again.
       */
      mark?: {
        /** HTTP method. Default: `PATCH`. */
        method?: 'POST' | 'PUT' | 'PATCH';
        /** Path appended to `url`, starting with /. JSON pointers in braces insert values from the row, e.g. `/orders/{/id}`. */
        path: string;
        /** Request body as JSON, e.g. `{"exported": true}`. Default: `{}`. */
        body?: string;
      };
      /** Time between two polls. Default: `1m`. */
      interval?: string;
    };
    /** Has no effect; left over from 0.1.0. A system is considered healthy until a delivery fails. */
    healthPath?: string;
  };
  /**
   * Directories in the runtime's file system. A file is picked up once it has been unchanged for one `pollInterval`, and moved to `archive` when
   * its documents are confirmed. Files are written under a temporary name and then renamed.
   */
  directory?: {
    /** Directory that is polled, an absolute path or one relative to the working directory of the runtime. */
    inbound?: string;
    /** Directory that files are written to. */
    outbound?: string;
    /** Directory that processed files are moved to. Default: `.archive` within inbound. */
    archive?: string;
    /** File names to pick up, with `*`, `?` and `{a,b}`. Files that begin with a dot are always ignored. Default: `*`. */
    pattern?: string;
    /** Time between polls, e.g. `5s`. Default: `2s`. */
    pollInterval?: string;
    /** JSONata over the canonical document that returns the file name. Default: the idempotency key with the extension of the format. */
    fileNameExpression?: string;
  };
  /**
   * Directories on an SFTP server. A file is picked up once it has been unchanged for one `pollInterval`, and archived or deleted when its
   * documents are confirmed. Files are written under a temporary name that begins with a dot, and then renamed.
   */
  sftp?: {
    /** Name or address of the server. */
    host: string;
    /** Port. Default: 22. */
    port?: number;
    /** Secret with the key `username`, and `ssh-privatekey` (with `passphrase` where it has one), `password`, or both. */
    secretRef: LocalRef;
    /** Public host keys of the server, as `ssh-keyscan HOST` prints them after the host name. Nothing is sent to a server that has none of them. List several during a key rotation. */
    hostKeys: string[];
    /** Directory that is polled, an absolute path or one relative to the user's login directory. */
    inbound?: string;
    /** Directory that files are written to. */
    outbound?: string;
    /** Whether a processed file is moved to `archive` or deleted. Default: Archive. */
    taken?: 'Archive' | 'Delete';
    /** Directory that processed files are moved to. Default: `.archive` within inbound. */
    archive?: string;
    /** File names to pick up, with `*`, `?` and `{a,b}`. Files that begin with a dot are always ignored. Default: `*`. */
    pattern?: string;
    /** Time between polls, e.g. `1m`. Default: `30s`. */
    pollInterval?: string;
    /** JSONata over the canonical document that returns the file name. Default: the idempotency key with the extension of the format. */
    fileNameExpression?: string;
  };
  /** A queue to consume from or an exchange to publish to on an external RabbitMQ. */
  amqp?: {
    /** Secret with the key `uri` (`amqp://user:password@host:port/vhost` or `amqps://…`). */
    secretRef: LocalRef;
    /** Queue to consume from. For a destination without exchange and routingKey, the queue to publish to. It must exist. */
    queue?: string;
    /** Exchange to publish to. It must exist. Default: the default exchange, whose routing keys are queue names. */
    exchange?: string;
    /** Routing key of published messages, unless the destination sets one. Default: the queue name. */
    routingKey?: string;
  };
  /**
   * A partner that exchanges files by AS2 (RFC 4130): messages are signed, encrypted, sent over HTTP and acknowledged by a signed receipt (MDN).
   * The partner posts to `/as2` on our HTTP service.
   */
  as2?: {
    /** URL at which the partner receives messages. Default: none, the partner only sends. */
    url?: string;
    /** Requests asynchronous receipts (MDNs), which the partner posts to us after responding. A document is delivered once its receipt arrives. Default: receipts are returned in the HTTP response. */
    receipt?: {
      /** URL at which the partner reaches `/as2` on our HTTP service. */
      url: string;
      /** Time within which a receipt must arrive. After that it is overdue and the message is resent, as after any failed attempt. Default: 1h. */
      expectWithin?: string;
    };
    /** Hosts to which the partner may ask us to post receipts, in addition to the host of `url`, e.g. `mdn.acme.example`. */
    receiptHosts?: string[];
    /** Our AS2 name: AS2-From of outbound messages, AS2-To of inbound ones. Case-sensitive, without quotes. */
    from: string;
    /** AS2 name of the partner: AS2-To of outbound messages, AS2-From of inbound ones. */
    to: string;
    /** Secret with our private key and certificate in PEM, as `tls.key` and `tls.crt` (the layout of cert-manager). Each may hold several during a rotation: the first key signs, and all keys decrypt. */
    secretRef: LocalRef;
    /** Certificates of the partner. List several during a rotation: signatures from any of them are accepted, and outbound messages are encrypted for the first valid one. */
    certificates?: string[];
    /** Source of additional partner certificates. Changes there take effect without editing the Connector. */
    certificatesFrom?: {
      /**
       * ConfigMap with the partner's certificate files, in PEM or DER: `kubectl create configmap acme --from-file=2026.cer`. All keys are used, in
       * name order.
       */
      configMap: {
        /** Name of the ConfigMap in this namespace. */
        name: string;
      };
    };
    /** Hash algorithm for signing outbound messages: `SHA-1`, `SHA-256`, `SHA-384` or `SHA-512`. Default: `SHA-256`. */
    signature?: string;
    /** Cipher for outbound messages: `AES128-CBC`, `AES192-CBC`, `AES256-CBC`, `3DES` or `None`. `None` also allows unencrypted inbound messages. Default: `AES128-CBC`. */
    encryption?: string;
    /** Whether outbound messages are compressed (RFC 5402). Compressed inbound messages are always accepted. Default: None. */
    compression?: 'None' | 'ZLIB';
  };
  /** An SMTP server for sending the notifications of SLAPolicies. */
  mail?: {
    /** Name or address of the server. */
    host: string;
    /** Port. Default: 587, or 465 with `tls: Implicit`. */
    port?: number;
    /** StartTLS: the connection must be upgraded to TLS before anything is sent. Implicit: TLS from the start. None: no encryption, and no credentials are sent. Default: StartTLS. */
    tls?: 'StartTLS' | 'Implicit' | 'None';
    /** Secret with the keys `username` and `password`, and `ca.crt` if the server uses a private CA. Default: no login. */
    secretRef?: LocalRef;
    /** Sender, e.g. `Crossdock <crossdock@example.com>`. */
    from: string;
  };
  /** Timeout of one attempt, e.g. `10s`; at most 10m. Default: `10s`. */
  timeout?: string;
  /** Limits on the load on the system, across all pods. */
  limits?: {
    /** Deliveries per second. Default: no limit. */
    ratePerSecond?: number;
    /** Maximum concurrent deliveries; each pod gets at least one. For a source queue, the number of unacknowledged messages per pod. Default: 8 (amqp: 400). */
    concurrency?: number;
  };
  /** Links to the system's web UI. The console shows them on transactions and documents that carry the key. */
  links?: {
    /** Label of the link, e.g. `ERP`. */
    name: string;
    /** Business key (see `spec.keys` of DocumentType) that identifies the page, e.g. `purchaseOrder`. */
    keyName: string;
    /** An http or https URL with `{value}` after the host, which is replaced by the encoded value of the key, e.g. `https://erp.example.com/orders/{value}`. */
    url: string;
  }[];
  /** Has no effect; left over from 0.1.0. A Connector can be referenced only in its own namespace, where its Secrets are. */
  allowedNamespaces?: AllowedNamespaces;
}
/** What the operator observed. Written by the operator only. */
export interface ConnectorStatus extends Status {
  /** Referenced Secrets that runtimes have read, with the version in use, e.g. `erp (version 4711)`. After a rotation, the new version appears when the Secret is next used. */
  secrets?: string[];
  /** Type of the connector: http, directory, sftp, amqp, as2 or mail. */
  connector?: string;
  /** Target of the connector: URL, directories, host and directories, or queue and exchange. Never contains credentials. */
  target?: string;
  /** When the last of the partner's certificates expires. Only with as2. */
  notAfter?: string;
  /** Documents waiting for this Connector, e.g. `12 purchase orders of 3 partners wait, oldest 40 min`. Absent if there are none. Rounded, and updated at most once a minute. */
  impact?: string;
}
/** A Connector describes an external system and how to reach it. Exactly one of http, directory, sftp, amqp, as2 and mail. */
export type Connector = Typed<'Connector', ConnectorSpec, ConnectorStatus>;

// --- DocumentType --------------------------------------------------------------------------------------------------
/** Schema and rules of the document. */
export interface DocumentTypeSpec {
  /** Name without version, e.g. `ship-notice`. Its documents are events of type `<name>.v<version>`. Immutable. */
  name: string;
  /** Version. For a breaking change, create a new DocumentType with the next version. Immutable. */
  version: number;
  /**
   * Required compatibility with the previous version, the next lower one of the same name in this namespace. Backward: readers of this version
   * accept all documents of the previous one. Forward: readers of the previous version accept all documents of this one. Full: both. None: not
   * checked. Default: None.
   */
  compatibility?: 'None' | 'Backward' | 'Forward' | 'Full';
  /** The canonical form. Exactly one of schema and configMapKeyRef. */
  json: {
    /** JSON Schema (2020-12) of the document. In addition to the standard formats, `gtin`, `gln` and `sscc` verify length and check digit. The schema also shapes mapping results: a single-element list stays a list, and a decimal becomes a number where one is required. */
    schema?: Record<string, unknown>;
    /** ConfigMap key that holds the JSON Schema as JSON. */
    configMapKeyRef?: {
      /** Name of the ConfigMap in this namespace. */
      name: string;
      /** Key in the ConfigMap. */
      key: string;
    };
  };
  /** Business keys by which documents are found, joined to processes and traced. */
  keys?: {
    /** Name of the key in camelCase, the same in all types that share it, e.g. `purchaseOrder`. */
    name: string;
    /** JSONata over the document; returns one value or many. */
    expression: string;
  }[];
  /**
   * Treats documents with the same key as revisions of one another. A document with the same key and sequence is dropped as a duplicate, or
   * parked as a conflict if its content differs. One with an older sequence is superseded. Default: every document is independent.
   */
  revision?: {
    /** JSONata that returns the key shared by all revisions, e.g. `shipmentNumber`. A document for which it returns nothing is rejected. */
    keyExpression: string;
    /** JSONata that returns the order of revisions: an integer, or a sortable string such as a timestamp. Default: all have the same sequence, so a repeat is a duplicate. */
    sequenceExpression?: string;
    /** JSONata that returns Create, Replace, Amend, Cancel or Reverse. Default: Create. */
    actionExpression?: string;
  };
  /** Business rules, checked after the schema and before any further mapping. A synchronous sender gets all violations in the response. */
  rules?: ({
    /** Name in CamelCase, used as the code of the rule's violations, e.g. `OrderIsOpen`. */
    name: string;
    /** JSON pointer to a list. The rule is evaluated for each element, with `$document` as the whole document. Nested lists are traversed: `/orders/lines` means all lines of all orders. Default: evaluated once for the document. */
    each?: string;
    /** JSONata condition. The rule is violated if the result is truthy, as in a JSONata `?` condition: `lines[quantity <= 0]` is truthy if there is such a line. */
    when: string;
    /** JSONata that returns the message for the sender. */
    messageExpression: string;
    /** Field that the violation is reported on: a JSON pointer, or a name within the element. Default: the element or document. */
    field?: string;
    /** Reject: the document is refused. Warn: it passes with a warning. Default: Reject. */
    severity?: 'Reject' | 'Warn';
  })[];
  /**
   * Fields to redact in every view, as JSON pointers that traverse lists: `/orders/contact` is the contact of every order. In outbound payloads
   * of any format, the values of these fields are redacted wherever they occur. Values that a mapping derived from them, such as substrings, and
   * values shorter than three characters remain visible. Default: none.
   */
  sensitive?: string[];
  /**
   * How long documents are kept after arrival, with their payloads, journal and accounts, e.g. `400d`. Only finished documents are deleted.
   * Documents of a business transaction are kept while it is open, and for the longest retention among the types of its process. Data that never
   * got a type is kept for the longest retention set on any type. A file with several documents is deleted with the last of them, or with the
   * first whose type has `sensitive` fields. Default: forever.
   */
  retention?: string;
  /** Namespaces whose resources may reference this type. Default: this namespace only. */
  allowedNamespaces?: AllowedNamespaces;
}
/** What the operator observed. Written by the operator only. */
export interface DocumentTypeStatus extends Status {
  /** Event type of its documents, `<name>.v<version>`. */
  type?: string;
}
/** A DocumentType defines one version of a canonical business document: its JSON Schema, business keys and rules. */
export type DocumentType = Typed<'DocumentType', DocumentTypeSpec, DocumentTypeStatus>;

// --- ReferenceTable ------------------------------------------------------------------------------------------------
/** Key and rows. */
export interface ReferenceTableSpec {
  /** Columns that identify a row, in the order in which their values are passed to `$reference`. Immutable. */
  key: string[];
  /** Allows several rows per key, each valid for a period. `$referenceAt("<name>", key, date)` returns the row for that date, `$reference` the row for today (UTC). Static tables only. */
  validity?: {
    /** Column with the first day (or instant) on which a row is valid, in ISO 8601. If unset or empty, the period has no start. */
    from?: string;
    /** Column with the last day (or instant) on which a row is valid, in ISO 8601. If unset or empty, the period has no end. */
    to?: string;
  };
  /** Rows written here. */
  inline?: {
    /** The rows. Each has a value in every key column. */
    rows: Record<string, unknown>[];
  };
  /** Rows from a ConfigMap. */
  configMap?: {
    /** Name of the ConfigMap in this namespace. */
    name: string;
    /** Key that holds CSV with a header line or a JSON array of objects. */
    key: string;
  };
  /** Rows from a file. */
  file?: {
    /** Path, relative to the manifest, of a file with CSV (with a header line) or a JSON array of objects. Only for running or checking a folder; in a cluster, use `configMap`. */
    path: string;
  };
  /**
   * Documents that maintain the rows. A row is computed by applying these expressions in list order and, within one entry, in the order in which
   * the documents were accepted. The result therefore does not depend on the order in which documents arrive, or how often. A revision takes the
   * place of the document that it replaces, and a document with the action Cancel contributes nothing.
   */
  events?: {
    /** Canonical type of the documents, from any sender. */
    documentTypeRef: LocalRef;
    /** JSON pointer to an array whose elements are separate events, e.g. `/orders`, or `/orders/lines` for all lines of all orders. Default: the document is one event. */
    each?: string;
    /** JSONata over the event (`$document` is the whole document) that returns the key of the row: a value, or a list of values for a multi-column key. If it returns nothing, the event affects no row. */
    keyExpression: string;
    /** JSONata over the event that returns the row. `$row` is the current row (undefined if there is none), `$document` the whole document, `$partner` the name of the Partner that sent it. Key columns are added. If it returns nothing, the row is deleted. */
    expression: string;
    /**
     * OnValidated: the event takes effect as soon as its document passes its rules, while the sender waits, and no other document can change the
     * rows that the rules read meanwhile. If two documents claim the last 40 pieces, one is rejected. Default: the event takes effect when the
     * document is accepted.
     */
    reserve?: 'OnValidated';
  }[];
  /** Initial rows that predate the installation, from a system's list endpoint. Read once, and again on demand (`crossdock tables seed`). */
  seed?: {
    /** Connector with http. */
    connectorRef: LocalRef;
    /** The GET request. The response is a JSON array of objects or NDJSON; further pages are found through its `Link` header with rel="next". */
    http?: {
      /** Path appended to the URL of the Connector, starting with /. Default: the URL itself. */
      path?: string;
      /** JSON pointer to the array of rows in the response, e.g. `/items`. Default: the response is the array. */
      rows?: string;
    };
  };
  /** How long a reservation lasts if its document is never accepted, e.g. because the sender disconnected. Default: 15m. */
  reserveFor?: string;
  /** How far out of date the table may be before it becomes unavailable, because events are waiting to be applied or PostgreSQL is down. At least `10s`. Default: rows are used regardless of lag, but not while PostgreSQL is down. */
  staleAfter?: string;
  /**
   * What happens to a document whose rules need the table while it is unavailable. Refuse: HTTP senders get 503 with Retry-After, and files
   * wait. AcceptProvisionally: it is accepted with a warning, and the rules are checked before it is routed. Default: Refuse.
   */
  whenStale?: 'Refuse' | 'AcceptProvisionally';
  /** Lets partners query rows with `GET /tables/<name>` and `GET /tables/<name>/<key>`, using the same credentials as for posting documents. */
  serve?: {
    /** Each partner sees only its own rows. */
    owner?: {
      /** Column that identifies the owner of the row. */
      column: string;
      /** The column holds an identifier of the Partner. Default: it holds the name of the Partner. */
      identifier?: {
        /** Scheme of the identifier. */
        scheme: IdentifierScheme;
        /** Qualifier of the identifier. Default: any. */
        qualifier?: string;
        /** Name of the system, for scheme System. Default: any. */
        system?: string;
      };
    };
    /** Every partner sees every row. */
    everyone?: Record<string, unknown>;
    /** Columns to expose, including all nested content. No other columns are returned. */
    fields: string[];
    /** Requests per second allowed per partner and pod. Further requests get 429. Default: 20. */
    ratePerSecond?: number;
  };
  /** Namespaces whose resources may reference this table. Default: this namespace only. */
  allowedNamespaces?: AllowedNamespaces;
}
/** What the operator observed. Written by the operator only. */
export interface ReferenceTableStatus extends Status {
  /** Number of rows in the active plan. Static tables only. */
  rows?: number;
}
/**
 * A ReferenceTable holds rows that mappings and rules look up with `$reference("<name>", key)`. A static table takes its rows from exactly one
 * of inline, configMap and file. A live table is stored in PostgreSQL and maintained by documents (events) and a list read from a system
 * (seed).
 */
export type ReferenceTable = Typed<'ReferenceTable', ReferenceTableSpec, ReferenceTableStatus>;

// --- Mapping -------------------------------------------------------------------------------------------------------
/** Input, output, expression and tests. */
export interface MappingSpec {
  /** What the expression reads. Exactly one of documentTypeRef, x12, edifact, csv, fixed, xml and resolution. */
  from: MappingSource;
  /** What the expression produces. Exactly one of documentTypeRef, x12, edifact, csv, fixed and xml. With a document type, its schema ensures that a single-element list stays a list. */
  to: MappingSide;
  /** JSONata over the input. `$partner` is the name of the Partner that sent the document or, in a Partner's terms, of that Partner. Additional functions: `$reference(table, key)` and those for decimals (`$decimalAdd` …), units (`$convertUnit`), GS1 numbers (`$gtin` …) and UUIDs. */
  expression: string;
  /** Test cases, run before a plan with this mapping is activated. If one fails, the last good plan stays active. */
  tests?: MappingTest[];
  /** Namespaces whose resources may reference this Mapping. Default: this namespace only. */
  allowedNamespaces?: AllowedNamespaces;
}
export type MappingStatus = Status;
/** A Mapping is a JSONata expression that transforms a document from one form to another, together with its tests. */
export type Mapping = Typed<'Mapping', MappingSpec, MappingStatus>;

// --- Integration ---------------------------------------------------------------------------------------------------
/** Source, destinations, and how deliveries are retried. */
export interface IntegrationSpec {
  /** Where documents come from. Exactly one of partners, http, connector, events and resolutions. */
  source: IntegrationSource;
  /** Where each document goes. Each destination has its own queue, retries and delivery record (account). */
  destinations: Destination[];
  /** Retry and timeout settings for all destinations. */
  delivery?: Delivery;
  /**
   * Delivers documents with the same key to each destination one at a time, in the order in which they were accepted. Different keys are
   * delivered in parallel. A failing document blocks later ones with its key until it is delivered or given up on. Default: no ordering.
   */
  ordering?: {
    /** JSONata over the canonical document that returns its key, e.g. `shipmentNumber`. It must not look up a ReferenceTable. A document without a key becomes a dead letter. */
    keyExpression: string;
  };
  /**
   * Running: receives and delivers. Paused: receives and queues, but does not deliver. Stopped: neither receives nor delivers; queued documents
   * are kept. To stop it manually, create a Hold, which GitOps tools do not revert. Default: Running.
   */
  state?: 'Running' | 'Paused' | 'Stopped';
  /**
   * What happens to the queues when the Integration is deleted. Retain: they are kept until empty. Delete: they are deleted with their messages.
   * Default: Retain.
   */
  deletionPolicy?: 'Retain' | 'Delete';
  /** Broker that carries the documents. Default: the Broker named `default`. */
  brokerRef?: Ref;
  /** RuntimePool in this namespace whose pods route and deliver this Integration's documents and read its source connector. Default: the default pool. */
  runtimePoolRef?: LocalRef;
}
/** What the operator observed. Written by the operator only. */
export interface IntegrationStatus extends Status {
  /** Referenced Secrets that runtimes have read, with the version in use, e.g. `erp (version 4711)`. After a rotation, the new version appears when the Secret is next used. */
  secrets?: string[];
  /** Documents that are waiting or have failed, e.g. `12 purchase orders of 3 partners wait, oldest 40 min`. Absent if there are none. Rounded, and updated at most once a minute. */
  impact?: string;
  /** What `kubectl get` shows. Changes with the spec and with Holds only. */
  summary?: {
    /** State in effect: Running, Paused, Stopped, or Held where a Hold applies. */
    state?: string;
    /** Where documents come from, e.g. `http /orders` or `partners ship-notice-v1`. */
    source?: string;
    /** Names of the destinations, e.g. `erp,wms`. */
    destinations?: string;
  };
  /** The active plan. It may come from an earlier generation while the latest one is invalid. */
  plan?: {
    /** Content hash of the plan. */
    hash?: string;
    /** Generation of the spec that the plan was made from. */
    generation?: number;
  };
}
/** An Integration routes documents from one source to one or more destinations. */
export type Integration = Typed<'Integration', IntegrationSpec, IntegrationStatus>;

// --- BusinessProcess -----------------------------------------------------------------------------------------------
/** Key, documents, milestones and matches. */
export interface BusinessProcessSpec {
  /** Business key (see `spec.keys` of DocumentType) that identifies the transaction, e.g. `purchaseOrder`. Each value is one transaction; a document may belong to several. */
  keyName: string;
  /** The document types that belong to a transaction and how their lines are read. Field names are looked up in the line, then in its enclosing objects, up to the whole document. */
  documents: ({
    /** The document type. */
    documentTypeRef: LocalRef;
    /** Order: states what is ordered, by line. Change: replaces lines of the order, with later sequences taking precedence; a quantity of 0 removes the line. An Order or Change whose `revision` has the action Replace replaces the whole order and discards changes with earlier sequences, so both types need comparable sequences, such as timestamps. Confirmation: states what is promised, by line; the last one for a line applies. Fact: quantities are summed. Return: subtracts from the quantities of the document type in `against`. Default: Fact. */
    role?: 'Order' | 'Change' | 'Confirmation' | 'Fact' | 'Return';
    /** What happens to a document that has no value for `keyName`, nor for the key of any other process that uses its type. Park: it waits for manual attention, and a synchronous sender gets 422. Pass: it is delivered without a transaction, like an invoice without an order; this applies if any process that uses the type sets it. Cancellations, reversals and replies of destinations always pass. Default: Park. */
    withoutKey?: 'Park' | 'Pass';
    /** Document type from whose quantities returns are subtracted. Only with role Return. */
    against?: {
      /** Name of the DocumentType. */
      name: string;
    };
    /** JSON pointer to the lines. Nested lists are traversed: `/orders/lines` means all lines of all orders. */
    lines?: string;
    /** Fields that identify a line: first the transaction's key, then the line's own, e.g. `[orderNumber, orderLine]`. A line without its own key is matched by item. If no line has one, list only the transaction's key. */
    key?: string[];
    /** Field that holds the quantity. If `damaged` is set, this is the undamaged quantity. */
    quantity?: string;
    /** Field that holds the quantity that arrived damaged. */
    damaged?: string;
    /** Field that holds the unit. */
    unit?: string;
    /** Field that holds the item number. */
    item?: string;
    /** Field that holds the unit price. */
    price?: string;
    /** Field that holds the currency of prices. */
    currency?: string;
    /** Field that holds a date or time, for matches with a date tolerance. For an Order, the requested delivery date. */
    date?: string;
    /** Field that holds the delivery location of an Order, such as a warehouse. */
    shipTo?: string;
  })[];
  /** Milestones of a transaction. The transaction is complete when all are reached. */
  milestones: ({
    /** Name, a participle in CamelCase: `Shipped`. */
    name: string;
    /** Reached by accepted documents of this type. */
    documentTypeRef?: LocalRef;
    /** Reached when an integration has delivered all of the transaction's documents for a destination, and there is at least one. */
    delivered?: {
      /** The integration. */
      integrationRef: LocalRef;
      /** Name of its destination. */
      destination: string;
    };
    /** Name of a match of this process. Reached when all lines agree. */
    match?: string;
    /** Order: the first document reaches the milestone. Line: every ordered line must be complete. Default: Order. */
    scope?: 'Order' | 'Line';
    /** When a line is complete. Document: a document mentions it. Quantity: the documents add up to the ordered quantity, including damaged goods and less returns. Default: Document. */
    completeBy?: 'Document' | 'Quantity';
    /** Milestones that must also be reached before this one counts as reached. */
    after?: string[];
  })[];
  /** What must agree between documents, line by line. */
  matches?: ({
    /** Name, e.g. `three-way`. */
    name: string;
    /** The documents to compare. Shipped and received quantities must not exceed the ordered quantity. Received must equal shipped. Invoiced must equal received (or, if that side is not set, shipped or else ordered), at the ordered price and currency. */
    compare: {
      /** What was ordered. Its document type has role Order. */
      ordered: {
        /** A document type listed in `documents`. */
        documentTypeRef: LocalRef;
      };
      /** What was reported as shipped. */
      shipped?: {
        /** A document type listed in `documents`. */
        documentTypeRef: LocalRef;
      };
      /** What was received. Damaged goods raise a separate exception. */
      received?: {
        /** A document type listed in `documents`. */
        documentTypeRef: LocalRef;
      };
      /** What was invoiced. */
      invoiced?: {
        /** A document type listed in `documents`. */
        documentTypeRef: LocalRef;
      };
    };
    /** Field by which shipped and received quantities are paired, in addition to the line, e.g. `shipmentNumber`. Pairs with one side missing are not checked. */
    per?: string;
    /** Allowed deviations. Allowed excesses do not add up: an invoice for more than was received must also be within the tolerance of the ordered quantity. Default: no excess is allowed, and shortfalls are not checked. */
    tolerance?: {
      /** Tolerance for quantities. */
      quantity?: {
        /** Allowed excess, as a decimal (`2`) or a percentage of the expected value (`5%`). Default: none. */
        over?: string;
        /** Allowed shortfall, in the same format as `over`; `0%` allows none. Default: shortfalls are not checked. */
        under?: string;
      };
      /** Tolerance for the unit price. */
      price?: {
        /** Allowed excess, as a decimal (`0.05`) or a percentage of the expected value (`1%`). Default: none. */
        over?: string;
        /** Allowed shortfall, in the same format as `over`; `0%` allows none. Default: shortfalls are not checked. */
        under?: string;
      };
      /** Tolerance for dates. Default: dates are not checked. */
      date?: {
        /** How much later a date may be, e.g. `2d`. Default: later dates are not checked. */
        over?: string;
        /** How much earlier a date may be. Default: earlier dates are not checked. */
        under?: string;
      };
    };
    /** The exception that a mismatch raises. */
    exception?: {
      /** Severity of the exception. Default: Warning. */
      severity?: 'Info' | 'Warning' | 'Critical';
      /** Who is responsible for fixing it, e.g. `procurement`. */
      owner?: string;
      /** Time after opening at which the exception becomes overdue, e.g. `8h`. Default: it is never overdue. */
      due?: string;
      /** Calendar in whose working hours `due` is counted. Partner: that of the transaction's partner, falling back to the Organization's. If this field is unset or there is no calendar, every hour counts. */
      calendar?: 'Partner' | 'Organization';
      /** Decisions that a user can make on the exception, offered by the console and the CLI. Default: `Accept` (Settled) and `Dispute` (Disputed), which notify no system. */
      resolutions?: ({
        /** Name in CamelCase: `ReleaseInvoice`. */
        name: string;
        /** Settled: the match counts as agreed. Disputed: the exception leaves the work list, but the match still disagrees. Both apply to the figures that the user saw; different figures reopen the exception. Default: Settled. */
        result?: 'Settled' | 'Disputed';
        /** Integration with `source.resolutions` that notifies a system of the decision. Default: no system is notified. */
        integrationRef?: LocalRef;
      })[];
    };
  })[];
  /** Table of unit conversions with the columns `from`, `to`, `factor` (one `from` equals `factor` times `to`) and, for item-specific rows, `item`. Quantities are compared in the unit of the order. Pieces, weights, lengths and the like need no row if they use UN/ECE Rec 20, X12 or EDIFACT codes. */
  unitsRef?: LocalRef;
}
/** What the operator observed. Written by the operator only. */
export interface BusinessProcessStatus extends Status {
  /** Number of incomplete transactions. Rounded, and updated at most once a minute. */
  open?: number;
  /** Number of transactions with an overdue exception or a missed deadline. Rounded, and updated at most once a minute. */
  late?: number;
}
/** A BusinessProcess describes a business transaction, such as a purchase order: which documents belong to it, which milestones they reach, and what must agree between them. Exceptions close automatically when their cause is gone. */
export type BusinessProcess = Typed<'BusinessProcess', BusinessProcessSpec, BusinessProcessStatus>;

// --- SLAPolicy -----------------------------------------------------------------------------------------------------
/** Process, partners, objectives and notifications. */
export interface SLAPolicySpec {
  /** BusinessProcess whose milestones the objectives refer to. */
  businessProcessRef: LocalRef;
  /** Selects the partners whose transactions the policy applies to: the recipient of the order, or the sender of one of its documents. Default: every transaction. */
  partnerSelector?: {
    /** Labels that the Partner must have, all with these values. */
    matchLabels: Record<string, string>;
  };
  /** What must have happened by when. */
  objectives: ({
    /** Name in CamelCase: `ConfirmedInADay`. */
    name: string;
    /** Milestone at which the clock starts. */
    from?: string;
    /** Milestone that must be reached. */
    to: string;
    /** Time allowed between `from` and `to`, e.g. `24h`. With clock WorkingTime, both `24h` and `1d` mean 24 working hours. */
    within?: string;
    /** A deadline based on a date in a document. A corrected document moves the deadline. */
    before?: {
      /** Type of the document. */
      documentTypeRef: LocalRef;
      /** JSON pointer to a date or date-time. If lists yield several, the earliest applies. A date without a time means the start of that day in the calendar's time zone, unless `day` says otherwise. */
      field: string;
      /** Whether a date without a time means the start or the end of that day. With Ends, anything that happens on that day is on time, as for a delivery date. Default: Begins. */
      day?: 'Begins' | 'Ends';
      /** How long before that date the deadline falls, e.g. `24h`. Default: `0s`. */
      by?: string;
    };
    /** Elapsed: every hour counts. WorkingTime: only the working hours of the calendar. Default: Elapsed. */
    clock?: 'Elapsed' | 'WorkingTime';
    /** Calendar that provides the time zone and working hours. Partner: that of the transaction's partner, falling back to the Organization's. Without any calendar, UTC is used and every hour counts. Default: Partner. */
    calendar?: 'Partner' | 'Organization';
    /** Percentage of the allowed time after which a warning is raised, e.g. `75%`. Default: no warning. */
    warnAt?: string;
    /** Severity of a breach. Default: Warning. */
    severity?: 'Info' | 'Warning' | 'Critical';
  })[];
  /** Recipients of notifications. Events within a few seconds are combined into one message. A message that cannot be delivered is retried with the same key. */
  notify?: ({
    /** Connector that carries the message: http or mail. */
    connectorRef: LocalRef;
    /** Events to notify about. Warning: a deadline is near. Breach: a deadline has passed. Recovery: a problem reported earlier is over. Default: Breach and Recovery. */
    events?: ('Warning' | 'Breach' | 'Recovery')[];
    /** Interval at which one reminder about all ongoing breaches is sent, e.g. `24h`. Default: no reminders, or `5m` for an Alertmanager. */
    repeatEvery?: string;
    /** Posts a JSON object, with the key in `Idempotency-Key`. This is the default for an http connector. */
    webhook?: {
      /** Path appended to the URL of the connector. Default: none. */
      path?: string;
    };
    /** Sends alerts to the Prometheus Alertmanager (API v2): one per objective and partner, firing while a breach (or a warning, if included in `events`) lasts. */
    alertmanager?: {
      /** Path appended to the URL of the connector. Default: `/api/v2/alerts`. */
      path?: string;
    };
    /** Sends an email. Required with a mail connector, and not allowed with others. */
    mail?: {
      /** Recipients of the email. */
      to: string[];
    };
  })[];
}
/** What the operator observed. Written by the operator only. */
export interface SLAPolicyStatus extends Status {
  /** Number of objectives whose deadline is still ahead, including those near it. Rounded, and updated at most once a minute. */
  open?: number;
  /** Number of objectives near their deadline. Rounded, and updated at most once a minute. */
  warning?: number;
  /** Number of unmet objectives whose deadline has passed. Rounded, and updated at most once a minute. */
  breached?: number;
}
/** An SLAPolicy sets deadlines in a business process and defines who is notified when they are missed. A missing document is detected when its deadline passes, even if nothing else happens. */
export type SLAPolicy = Typed<'SLAPolicy', SLAPolicySpec, SLAPolicyStatus>;

// --- RuntimePool ---------------------------------------------------------------------------------------------------
/** Number, size and placement of the pods. */
export interface RuntimePoolSpec {
  /** Number of pods; `kubectl scale runtimepool` sets it. Default: 2. */
  replicas?: number;
  /**
   * Hands the number of pods over to an autoscaler. The operator no longer sets it, and the current number stays until the autoscaler changes
   * it.
   */
  autoscaling?: {
    /** Minimum number of pods. Default: 1. */
    minReplicas?: number;
    /** Maximum number of pods. */
    maxReplicas: number;
    /**
     * Scales on the number of messages in the queues of the pool's integrations, including those being processed. The operator creates a KEDA
     * ScaledObject, so KEDA must be installed. If unset, point your own autoscaler at the Deployment `crossdock-runtime-<name>`.
     */
    queueDepth?: {
      /** Target number of messages per pod. */
      messagesPerPod: number;
    };
  };
  /** Resource requests and limits of each pod, as Kubernetes quantities. Default: the chart's values. */
  resources?: {
    /** Resources reserved for each pod. */
    requests?: {
      /** CPU, e.g. `500m`. */
      cpu?: string;
      /** Memory, e.g. `256Mi`. */
      memory?: string;
    };
    /** Maximum resources of each pod. A pod that exceeds its memory limit is killed. */
    limits?: {
      /** CPU, e.g. `2`. */
      cpu?: string;
      /** Memory, e.g. `1Gi`. */
      memory?: string;
    };
  };
  /** Number of pods that may be unavailable at once while nodes are drained (PodDisruptionBudget). Default: 1. */
  maxUnavailable?: number;
  /** Node labels (topology keys) across whose values the pods are spread as evenly as possible. Default: `kubernetes.io/hostname`. */
  spreadOver?: string[];
}
/** What the operator observed. Written by the operator only. */
export interface RuntimePoolStatus extends Status {
  /** Current number of pods. */
  replicas?: number;
  /** Label selector of the pods, for autoscalers. */
  selector?: string;
  /** Integrations that run in the pool. */
  integrations?: number;
}
/**
 * A RuntimePool provides dedicated pods for the integrations that reference it (`spec.runtimePoolRef`), so that their routing and delivery
 * neither wait for other integrations nor slow them down. The namespace's default pool needs no resource; it runs all other integrations and
 * the partners' channels, and serves HTTP requests.
 */
export type RuntimePool = Typed<'RuntimePool', RuntimePoolSpec, RuntimePoolStatus>;

// --- Hold ----------------------------------------------------------------------------------------------------------
/** What is held, why, and until when. */
export interface HoldSpec {
  /** What is held. */
  targetRef: {
    /** Kind of the resource. */
    kind: 'Integration' | 'Partner' | 'Connector';
    /** Name of the resource, or `*` for all of that kind. */
    name: string;
  };
  /** Inbound: nothing is received. HTTP senders get 503 with Retry-After, and files stay where they are; if a Partner shares its channel with others, its files are picked up and wait. An Integration whose source is partners or events has no inbound side to hold. Outbound: nothing is delivered, and documents wait in their queue. Default: Both. */
  direction?: 'Inbound' | 'Outbound' | 'Both';
  /** Human-readable reason, e.g. `ERP down for maintenance, CHG-0815`. */
  reason: string;
  /** Time (RFC 3339) at which the Hold expires, e.g. `2026-11-24T06:00:00Z`. Default: it lasts until it is deleted. */
  until?: string;
}
/** What the operator observed. Written by the operator only. */
export interface HoldStatus extends Status {
  /** Direction in effect: Inbound, Outbound or Both. */
  direction?: string;
}
/** A Hold stops its target until the Hold is deleted or expires. It is created from the console or the CLI rather than from Git, so GitOps tools do not revert it. */
export type Hold = Typed<'Hold', HoldSpec, HoldStatus>;

// --- Replay --------------------------------------------------------------------------------------------------------
/** Which documents to replay, why, how fast, and who requested it. Only state and approvals can change after creation. */
export interface ReplaySpec {
  /** Human-readable reason, e.g. `ERP outage of 20 November, INC-4711`. Recorded in the journal of every document that is sent, and in the audit log. */
  reason: string;
  /** The requester, as recorded in the audit log. */
  requestedBy: string;
  /** DryRun: selects documents and reports what would happen to each. Run: sends them. Default: DryRun. */
  mode?: 'DryRun' | 'Run';
  /** Selects the documents. All specified criteria must match. */
  selector: {
    /** Name of the Integration where documents failed, or that delivered them. */
    integration?: string;
    /** Name of one destination of that Integration. Default: all. */
    destination?: string;
    /** Selects dead or parked letters; `{}` selects all dead letters that match the other fields. If unset, delivered documents are selected from the archive. */
    deadLetters?: {
      /** Whether to select dead letters or parked ones. Default: DeadLettered. */
      state?: 'DeadLettered' | 'Parked';
      /** Error class, e.g. `DeliveryFailed`. */
      class?: string;
      /** Code of the error, e.g. `http.503`. */
      code?: string;
      /** Fingerprint of a group of letters with the same cause and location, as shown by `crossdock dlq groups`. */
      fingerprint?: string;
    };
    /** Name of the Partner that sent the documents, or that they went to. */
    partner?: string;
    /** Event type, e.g. `ship-notice.v1`. */
    documentType?: string;
    /** Values of any business key, e.g. order numbers. */
    keys?: string[];
    /** Selects documents that a given version of a Mapping produced for a destination or a partner. `crossdock replay versions` lists the versions. */
    mappingVersion?: {
      /** Name of the Mapping. */
      name: string;
      /** Version of the Mapping, or a prefix of it. Default: every version. */
      hash?: string;
    };
    /** Failed or delivered at this time (RFC 3339) or later. */
    since?: string;
    /** Failed or delivered before this time (RFC 3339). */
    until?: string;
  };
  /** Maximum number of documents sent per second. Default: 20. */
  ratePerSecond?: number;
  /** Maximum number of documents to replay without approval. If more are selected, another person must approve first. Default: 100. */
  limit?: number;
  /** Approvals, required if more documents are selected than `limit`. The requester cannot approve. */
  approvals?: {
    /** The approver. */
    by: string;
    /** The approver's comment. */
    comment?: string;
  }[];
  /** Cancelled: stops sending; documents already sent are not recalled. Deleting the Replay has the same effect. Default: Active. */
  state?: 'Active' | 'Cancelled';
  /** Time after finishing at which the Replay is deleted, e.g. `7d`. Default: it is kept. */
  ttlAfterFinished?: string;
}
/** What the operator observed. Written by the operator only. */
export interface ReplayStatus extends Status {
  /** Mode in effect: DryRun or Run. */
  mode?: string;
  /** Number of selected documents. */
  selected?: number;
  /** Number of documents that were sent and have not failed. */
  done?: number;
  /** Number of documents that could not be sent, or failed again. */
  failed?: number;
  /** When sending started. */
  startedAt?: string;
  /** When the Replay finished. */
  finishedAt?: string;
  /** Some of the documents that failed. `crossdock replay show` shows all. */
  failures?: {
    /** Id of the document. */
    document: string;
    /** Where the document failed: `<integration>/<destination>`, or empty for intake. */
    destination: string;
    /** Human-readable cause of the failure. */
    message: string;
  }[];
}
/** A Replay sends documents again: dead letters to where they failed, and delivered documents from the archive through their integration. Like a Job, it runs once and its request is immutable. Idempotency keys are preserved, so a system that honors them sees no duplicate effect. Create it manually, not from Git. */
export type Replay = Typed<'Replay', ReplaySpec, ReplayStatus>;

export type Resource =
  | Broker
  | Organization
  | PartnerProfile
  | Partner
  | Connector
  | DocumentType
  | ReferenceTable
  | Mapping
  | Integration
  | BusinessProcess
  | SLAPolicy
  | RuntimePool
  | Hold
  | Replay;
export type Kind = Resource['kind'];
