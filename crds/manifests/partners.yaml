apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: partners.crossdock.dev
spec:
  group: crossdock.dev
  scope: Namespaced
  names: {kind: Partner, listKind: PartnerList, plural: partners, singular: partner, shortNames: [ptn], categories: [crossdock]}
  versions:
  - name: v1alpha1
    served: true
    storage: true
    subresources: {status: {}}
    additionalPrinterColumns:
    - {name: Ready, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].status', description: Whether the resource is working as specified}
    - {name: Reason, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].reason', description: Why it is or is not ready}
    - {name: Usage, type: string, jsonPath: .status.usage, description: 'Production, Test, or Mixed where document types differ'}
    - {name: Profile, type: string, jsonPath: .spec.profileRef.name, description: PartnerProfile in use}
    - {name: Channel, type: string, jsonPath: .status.channel, description: Connectors used to reach the partner}
    - {name: Message, type: string, priority: 1, jsonPath: '.status.conditions[?(@.type=="Ready")].message', description: Details of the reason}
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp, description: Time since creation}
    schema:
      openAPIV3Schema:
        type: object
        description: 'A Partner is a company that we exchange documents with: its identity, its channel and its terms.'
        required: [spec]
        x-kubernetes-validations:
        - rule: self.metadata.name.size() <= 63 && self.metadata.name.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
          message: 'metadata.name must be a DNS label: at most 63 lower case letters, digits and -, no dots'
        properties:
          apiVersion: {type: string, description: 'Always `crossdock.dev/v1alpha1`.'}
          kind: {type: string, description: Always `Partner`.}
          metadata: {type: object}
          spec:
            type: object
            description: Identity, channel, credentials and terms. Terms given here override the profile's.
            required: [identifiers]
            properties:
              profileRef:
                type: object
                description: PartnerProfile that supplies the terms that this Partner does not set.
                required: [name]
                properties:
                  name: {type: string, minLength: 1, maxLength: 63, description: Name of the PartnerProfile.}
                  namespace: {type: string, minLength: 1, maxLength: 63, description: 'Namespace of the PartnerProfile, whose allowedNamespaces must admit this one. Default: this namespace.'}
              x12:
                type: object
                description: How X12 interchanges are read and written.
                properties:
                  version: {type: string, pattern: '^00[3-8][0-9]{3}$', maxLength: 6, description: 'Version of the transactions, six digits, quoted. Default: `004010`.'}
                  envelopeErrors:
                    type: string
                    enum: [Reject, Warn, Accept]
                    description: |-
                      How wrong counts or control numbers in trailers (SE, GE, IEA) are handled. Reject: the interchange is rejected. Warn: its documents pass
                      with a warning in their journal. Accept: they pass. Default: Warn.
                  segmentErrors:
                    type: string
                    enum: [Reject, Warn, Accept]
                    description: |-
                      How unknown, out-of-order or excess segments are handled. Reject: the transaction is rejected. Warn: its document passes with a warning in
                      its journal. Accept: it passes. A line item that does not fit the structure, or a second beginning segment (BEG, BSN), always rejects it.
                      Default: Warn.
                  lineLength: {type: integer, format: int32, minimum: 40, maximum: 32760, description: 'Wraps outbound interchanges into lines of this many bytes, e.g. 80, each ending in CR LF. An interchange that already contains a CR or LF, e.g. as a delimiter, is not wrapped. If unset, nothing is wrapped.'}
                  delimiters:
                    type: object
                    description: Delimiters of outbound interchanges. Inbound interchanges declare their own.
                    x-kubernetes-validations:
                    - rule: |-
                        (!has(self.element) || !has(self.segment) || self.element != self.segment) && (!has(self.element) || !has(self.component) || self.element != self.component) &&
                        (!has(self.element) || !has(self.repetition) || self.element != self.repetition) && (!has(self.segment) || !has(self.component) || self.segment != self.component) &&
                        (!has(self.segment) || !has(self.repetition) || self.segment != self.repetition) && (!has(self.component) || !has(self.repetition) || self.component != self.repetition)
                      message: 'delimiters must differ from each other'
                    properties:
                      element: {type: string, minLength: 1, maxLength: 1, pattern: '^[^A-Za-z0-9 ]$', description: 'Between elements. Default: `*`.'}
                      segment: {type: string, minLength: 1, maxLength: 1, pattern: '^[^A-Za-z0-9 ]$', description: 'After each segment. Default: `~`.'}
                      component: {type: string, minLength: 1, maxLength: 1, pattern: '^[^A-Za-z0-9 ]$', description: 'Between components of an element. Default: `>`.'}
                      repetition: {type: string, minLength: 1, maxLength: 1, pattern: '^[^A-Za-z0-9 ]$', description: 'Between repetitions of an element, from version 004020 on. Default: `^`.'}
                  encoding: {type: string, maxLength: 12, pattern: '^(UTF-8|ISO-8859-1|Windows-1252)$', description: 'Character set of outbound interchanges: `UTF-8`, `ISO-8859-1`, `Windows-1252`. That of inbound ones is detected. Default: UTF-8.'}
              edifact:
                type: object
                description: How EDIFACT interchanges are read and written.
                properties:
                  directory: {type: string, pattern: '^D\.[0-9]{2}[A-Z]$', maxLength: 5, description: 'Directory of outbound messages: `D.96A` (EANCOM 1997) or `D.01B` (EANCOM 2002). Inbound messages declare their own. Default: `D.96A`.'}
                  lineLength: {type: integer, format: int32, minimum: 40, maximum: 32760, description: 'Wraps outbound interchanges into lines of this many bytes, e.g. 80, each ending in CR LF. An interchange that already contains a CR or LF is not wrapped. If unset, nothing is wrapped.'}
                  syntax: {type: string, pattern: '^UNO[A-LWY]:[1-4]$', maxLength: 6, description: 'Syntax identifier and version of outbound interchanges, which determine the character set: `UNOA:1`, `UNOC:3` (ISO 8859-1), `UNOY:4` (UTF-8). A CONTRL uses the syntax of the interchange that it answers, if possible. Default: `UNOC:3`.'}
                  envelopeErrors:
                    type: string
                    enum: [Reject, Warn, Accept]
                    description: |-
                      How wrong counts or references in trailers (UNT, UNE, UNZ) are handled. Reject: the message or interchange is rejected. Warn: its documents
                      pass with a warning in their journal. Accept: they pass. If messages may be missing (no UNZ, or its count is too high), Warn and Accept pass
                      those present with a warning, and a CONTRL requests the interchange again. Default: Warn.
                  segmentErrors:
                    type: string
                    enum: [Reject, Warn, Accept]
                    description: |-
                      How unknown, out-of-order or excess segments are handled. Reject: the message is rejected. Warn: its document passes with a warning in its
                      journal. Accept: it passes. A line item that does not fit the structure, or a second BGM, always rejects it. Default: Warn.
              acknowledgments:
                type: object
                description: Acknowledgments between us and the partner.
                properties:
                  send: {type: string, enum: [None, Functional], description: 'Acknowledgment sent for an inbound interchange. Functional: a 997 per X12 group (or a 999, see `x12`), a CONTRL per EDIFACT interchange, and a TA1 for an X12 interchange that is rejected as a whole. Default: None.'}
                  interchange: {type: string, enum: [None, Errors, All], description: 'Which X12 interchanges get a TA1. Errors: only rejected ones. All: every one. An interchange that requests a TA1 in ISA14 always gets one. Default: None.'}
                  x12: {type: string, maxLength: 3, pattern: '^99[79]$', description: 'Which transaction acknowledges groups of X12, `997` or `999`, quoted. Default: `999` for versions from 005010 on, else `997`.'}
                  expectWithin: {type: string, pattern: '^[1-9][0-9]{0,6}(ms|s|m|h|d)$', maxLength: 9, description: 'Time within which the partner must acknowledge outbound X12 or EDIFACT, e.g. `24h`. After that, the acknowledgment is overdue. Default: none is expected.'}
              documents:
                type: array
                maxItems: 64
                description: |-
                  Terms for each document type. A Partner's entry overrides the profile's entry for the same document type and direction field by field,
                  except that the format is replaced as a whole.
                items:
                  type: object
                  description: Terms of one document type.
                  required: [documentTypeRef]
                  x-kubernetes-validations:
                  - rule: '[has(self.x12), has(self.edifact), has(self.csv), has(self.fixed), has(self.xml), has(self.json)].filter(x, x).size() <= 1'
                    message: 'a document has one format: set at most one of x12, edifact, csv, fixed, xml, json'
                  properties:
                    documentTypeRef:
                      type: object
                      description: Canonical type of the document.
                      required: [name]
                      properties:
                        name: {type: string, minLength: 1, maxLength: 63, description: Name of the DocumentType.}
                    direction: {type: string, enum: [Inbound, Outbound], description: 'Inbound: the partner sends the document to us. Outbound: we send it to the partner. Default: derived from the Integrations that use the type.'}
                    x12:
                      type: object
                      description: Exchanges the document as an X12 transaction.
                      required: [transaction]
                      properties:
                        transaction: {type: string, pattern: '^[0-9]{3}$', maxLength: 3, description: 'Transaction set, three digits, quoted: `850`, `855`, `856`, `810`.'}
                    edifact:
                      type: object
                      description: Exchanges the document as an EDIFACT message.
                      required: [message]
                      properties:
                        message: {type: string, pattern: '^[A-Z]{6}$', maxLength: 6, description: 'Message type: `ORDERS`, `ORDRSP`, `DESADV`, `INVOIC`.'}
                        association: {type: string, minLength: 1, maxLength: 6, pattern: '^[A-Z0-9]+$', description: 'Association assigned code of outbound messages, the last part of UNH02, e.g. `EAN008`. Default: none.'}
                    csv:
                      type: object
                      description: Exchanges the document in a CSV file. Declares the columns and how rows form documents.
                      x-kubernetes-validations:
                      - rule: has(self.fields) != has(self.records)
                        message: 'csv needs exactly one of fields, records'
                      - rule: has(self.key) == (has(self.documentPer) && self.documentPer == 'Key')
                        message: 'key is required with documentPer: Key, and not allowed otherwise'
                      - rule: has(self.fields) || !has(self.documentPer)
                        message: 'documentPer is only allowed with fields; with records, the first record of scope Document starts a document'
                      - rule: '!has(self.records) || !has(self.header)'
                        message: 'header is only allowed with fields, because a file with several record types has no header row'
                      - rule: has(self.records) || !has(self.tagField)
                        message: 'tagField is only allowed with records'
                      - rule: '(has(self.delimiter) ? self.delimiter : ",") != (has(self.quote) ? self.quote : "\"")'
                        message: 'delimiter and quote must differ'
                      properties:
                        documentTypeRef:
                          type: object
                          description: 'DocumentType of the wire format, validated before mapping. Default: none, the mapping reads the rows unvalidated.'
                          required: [name]
                          properties:
                            name: {type: string, minLength: 1, maxLength: 63, description: Name of the DocumentType.}
                        encoding: {type: string, maxLength: 12, pattern: '^(UTF-8|ISO-8859-1|Windows-1252|IBM850)$', description: 'Character set of the file: `UTF-8`, `ISO-8859-1`, `Windows-1252`, or `IBM850`, which Excel writes for MS-DOS. Default: UTF-8.'}
                        delimiter: {type: string, minLength: 1, maxLength: 1, pattern: '^[^A-Za-z0-9\r\n ]$', description: 'Field delimiter. Default: `,`.'}
                        quote: {type: string, minLength: 1, maxLength: 1, pattern: '^[^A-Za-z0-9\r\n ]$', description: 'Character that encloses fields containing a delimiter or a line break. It is escaped by doubling. Default: `"`.'}
                        header: {type: string, enum: [Present, Absent], description: 'Whether the first row names the columns. Default: Present.'}
                        tagField: {type: integer, minimum: 1, maximum: 256, description: 'Number of the field that holds the record tag. Only with `records`. Default: 1.'}
                        documentPer: {type: string, enum: [Row, Key, File], description: 'How rows form documents, with `fields`. Row: one document per row. Key: one per run of consecutive rows with the same key, as `{rows: […]}`. File: one for all rows, as `{rows: […]}`. Default: Row.'}
                        key:
                          type: array
                          minItems: 1
                          maxItems: 8
                          description: 'Fields whose combined values identify a document. Only with documentPer: Key.'
                          items: {type: string, minLength: 1, maxLength: 64, description: Name of a field.}
                        fields:
                          type: array
                          minItems: 1
                          maxItems: 256
                          description: Columns, in file order. If the file has a header, the order does not matter.
                          x-kubernetes-list-type: map
                          x-kubernetes-list-map-keys: [name]
                          items:
                            type: object
                            description: One field.
                            required: [name]
                            properties:
                              name: {type: string, minLength: 1, maxLength: 64, pattern: '^[A-Za-z_][A-Za-z0-9_]*$', description: Name in the document.}
                              header: {type: string, minLength: 1, maxLength: 128, description: 'Name of the column in the header of the file. Default: `name`.'}
                              type: {type: string, enum: [Text, Number, Date], description: 'Type of the field. In the document every value is a string: a Number has a decimal point, a Date is written as `2026-11-24`. Default: Text.'}
                              decimalMark: {type: string, enum: [Point, Comma], description: 'Decimal mark of a Number. The other mark may be used as a thousands separator. Default: Point.'}
                              impliedDecimals: {type: integer, minimum: 1, maximum: 9, description: 'Number of implied decimal places of a Number: with 2, `1250` is 12.50. Default: none.'}
                              dateFormat: {type: string, minLength: 4, maxLength: 16, pattern: '^(YYYY|YY|MMM|MM|DD|[^A-Za-z0-9])+$', description: 'Format of a Date, built from `YYYY`, `YY`, `MM`, `MMM` (month name) and `DD`, e.g. `DD.MM.YYYY` or `DD-MMM-YYYY`. Without `DD`, the value is a month, such as `2028-03`. Default: `YYYY-MM-DD`.'}
                              presence: {type: string, enum: [Required, Optional], description: 'Whether the field may be empty. Default: Optional.'}
                        records:
                          type: array
                          minItems: 1
                          maxItems: 32
                          description: |-
                            Record types, for a file that has several, such as header, line and trailer. The first one with scope Document starts a document: `{head:
                            {…}, lines: [{…}, …]}`.
                          x-kubernetes-list-type: map
                          x-kubernetes-list-map-keys: [name]
                          items:
                            type: object
                            description: One record type.
                            required: [name, tag, fields]
                            properties:
                              name: {type: string, minLength: 1, maxLength: 64, pattern: '^[A-Za-z_][A-Za-z0-9_]*$', description: Name in the document.}
                              tag: {type: string, minLength: 1, maxLength: 32, description: 'Tag that identifies this record type, e.g. `H` or `LIN`.'}
                              within: {type: string, minLength: 1, maxLength: 64, description: 'Parent record type. A record belongs to the most recent record of that type. Default: the document.'}
                              occurs: {type: string, enum: [Once, Many], description: 'How often the record may occur in its parent. Many is read as a list. Default: Once.'}
                              scope: {type: string, enum: [Document, File], description: 'File: the record comes before or after all documents, like a file header, and appears under `file` in every document that follows it. Such records are not written to outbound files. Default: Document.'}
                              fields:
                                type: array
                                minItems: 1
                                maxItems: 256
                                description: Columns, in file order. If the file has a header, the order does not matter.
                                x-kubernetes-list-type: map
                                x-kubernetes-list-map-keys: [name]
                                items:
                                  type: object
                                  description: One field.
                                  required: [name]
                                  properties:
                                    name: {type: string, minLength: 1, maxLength: 64, pattern: '^[A-Za-z_][A-Za-z0-9_]*$', description: Name in the document.}
                                    header: {type: string, minLength: 1, maxLength: 128, description: 'Name of the column in the header of the file. Default: `name`.'}
                                    type: {type: string, enum: [Text, Number, Date], description: 'Type of the field. In the document every value is a string: a Number has a decimal point, a Date is written as `2026-11-24`. Default: Text.'}
                                    decimalMark: {type: string, enum: [Point, Comma], description: 'Decimal mark of a Number. The other mark may be used as a thousands separator. Default: Point.'}
                                    impliedDecimals: {type: integer, minimum: 1, maximum: 9, description: 'Number of implied decimal places of a Number: with 2, `1250` is 12.50. Default: none.'}
                                    dateFormat: {type: string, minLength: 4, maxLength: 16, pattern: '^(YYYY|YY|MMM|MM|DD|[^A-Za-z0-9])+$', description: 'Format of a Date, built from `YYYY`, `YY`, `MM`, `MMM` (month name) and `DD`, e.g. `DD.MM.YYYY` or `DD-MMM-YYYY`. Without `DD`, the value is a month, such as `2028-03`. Default: `YYYY-MM-DD`.'}
                                    presence: {type: string, enum: [Required, Optional], description: 'Whether the field may be empty. Default: Optional.'}
                    fixed:
                      type: object
                      description: Exchanges the document in a fixed-width file.
                      x-kubernetes-validations:
                      - rule: has(self.fields) != has(self.records)
                        message: 'fixed needs exactly one of fields, records'
                      - rule: has(self.key) == (has(self.documentPer) && self.documentPer == 'Key')
                        message: 'key is required with documentPer: Key, and not allowed otherwise'
                      - rule: has(self.fields) || !has(self.documentPer)
                        message: 'documentPer is only allowed with fields; with records, the first record of scope Document starts a document'
                      - rule: has(self.records) == has(self.tag)
                        message: 'tag gives the position of the record type: it is required with records, and not allowed with fields'
                      properties:
                        documentTypeRef:
                          type: object
                          description: 'DocumentType of the wire format, validated before mapping. Default: none, the mapping reads the rows unvalidated.'
                          required: [name]
                          properties:
                            name: {type: string, minLength: 1, maxLength: 63, description: Name of the DocumentType.}
                        encoding: {type: string, maxLength: 12, pattern: '^(UTF-8|ISO-8859-1|Windows-1252|IBM850)$', description: 'Character set of the file: `UTF-8`, `ISO-8859-1`, `Windows-1252`, or `IBM850`, which Excel writes for MS-DOS. Default: UTF-8.'}
                        tag:
                          type: object
                          description: Position of the tag that identifies the record type of a line.
                          required: [start, length]
                          properties:
                            start: {type: integer, minimum: 1, maximum: 100000, description: 'Position of its first character, from 1.'}
                            length: {type: integer, minimum: 1, maximum: 32, description: Number of characters.}
                        documentPer: {type: string, enum: [Row, Key, File], description: 'How rows form documents, with `fields`. Row: one document per row. Key: one per run of consecutive rows with the same key, as `{rows: […]}`. File: one for all rows, as `{rows: […]}`. Default: Row.'}
                        key:
                          type: array
                          minItems: 1
                          maxItems: 8
                          description: 'Fields whose combined values identify a document. Only with documentPer: Key.'
                          items: {type: string, minLength: 1, maxLength: 64, description: Name of a field.}
                        fields:
                          type: array
                          minItems: 1
                          maxItems: 256
                          description: Fields by their position in the line.
                          x-kubernetes-list-type: map
                          x-kubernetes-list-map-keys: [name]
                          items:
                            type: object
                            description: One field.
                            required: [name, start, length]
                            properties:
                              name: {type: string, minLength: 1, maxLength: 64, pattern: '^[A-Za-z_][A-Za-z0-9_]*$', description: Name in the document.}
                              start: {type: integer, minimum: 1, maximum: 100000, description: 'Position of its first character in the line, from 1.'}
                              length: {type: integer, minimum: 1, maximum: 10000, description: Number of characters.}
                              align: {type: string, enum: [Left, Right, Zeros], description: 'Alignment and padding on output. Left: trailing spaces. Right: leading spaces. Zeros: leading zeros. Default: Left, or Zeros for a Number.'}
                              type: {type: string, enum: [Text, Number, Date], description: 'Type of the field. In the document every value is a string: a Number has a decimal point, a Date is written as `2026-11-24`. Default: Text.'}
                              decimalMark: {type: string, enum: [Point, Comma], description: 'Decimal mark of a Number. The other mark may be used as a thousands separator. Default: Point.'}
                              impliedDecimals: {type: integer, minimum: 1, maximum: 9, description: 'Number of implied decimal places of a Number: with 2, `1250` is 12.50. Default: none.'}
                              sign: {type: string, enum: [Written, Overpunched], description: 'How the sign of a Number is encoded. Overpunched: in the last digit, as in COBOL, e.g. `125}` for -1250. Default: Written, a leading or trailing sign.'}
                              dateFormat: {type: string, minLength: 4, maxLength: 16, pattern: '^(YYYY|YY|MMM|MM|DD|[^A-Za-z0-9])+$', description: 'Format of a Date, built from `YYYY`, `YY`, `MM`, `MMM` (month name) and `DD`, e.g. `DD.MM.YYYY` or `DD-MMM-YYYY`. Without `DD`, the value is a month, such as `2028-03`. Default: `YYYY-MM-DD`.'}
                              presence: {type: string, enum: [Required, Optional], description: 'Whether the field may be empty. Default: Optional.'}
                        records:
                          type: array
                          minItems: 1
                          maxItems: 32
                          description: |-
                            Record types, for a file that has several, such as header, line and trailer. The first one with scope Document starts a document: `{head:
                            {…}, lines: [{…}, …]}`.
                          x-kubernetes-list-type: map
                          x-kubernetes-list-map-keys: [name]
                          items:
                            type: object
                            description: One record type.
                            required: [name, tag, fields]
                            properties:
                              name: {type: string, minLength: 1, maxLength: 64, pattern: '^[A-Za-z_][A-Za-z0-9_]*$', description: Name in the document.}
                              tag: {type: string, minLength: 1, maxLength: 32, description: 'Tag that identifies this record type, e.g. `H` or `LIN`.'}
                              within: {type: string, minLength: 1, maxLength: 64, description: 'Parent record type. A record belongs to the most recent record of that type. Default: the document.'}
                              occurs: {type: string, enum: [Once, Many], description: 'How often the record may occur in its parent. Many is read as a list. Default: Once.'}
                              scope: {type: string, enum: [Document, File], description: 'File: the record comes before or after all documents, like a file header, and appears under `file` in every document that follows it. Such records are not written to outbound files. Default: Document.'}
                              fields:
                                type: array
                                minItems: 1
                                maxItems: 256
                                description: Fields by their position in the line.
                                x-kubernetes-list-type: map
                                x-kubernetes-list-map-keys: [name]
                                items:
                                  type: object
                                  description: One field.
                                  required: [name, start, length]
                                  properties:
                                    name: {type: string, minLength: 1, maxLength: 64, pattern: '^[A-Za-z_][A-Za-z0-9_]*$', description: Name in the document.}
                                    start: {type: integer, minimum: 1, maximum: 100000, description: 'Position of its first character in the line, from 1.'}
                                    length: {type: integer, minimum: 1, maximum: 10000, description: Number of characters.}
                                    align: {type: string, enum: [Left, Right, Zeros], description: 'Alignment and padding on output. Left: trailing spaces. Right: leading spaces. Zeros: leading zeros. Default: Left, or Zeros for a Number.'}
                                    type: {type: string, enum: [Text, Number, Date], description: 'Type of the field. In the document every value is a string: a Number has a decimal point, a Date is written as `2026-11-24`. Default: Text.'}
                                    decimalMark: {type: string, enum: [Point, Comma], description: 'Decimal mark of a Number. The other mark may be used as a thousands separator. Default: Point.'}
                                    impliedDecimals: {type: integer, minimum: 1, maximum: 9, description: 'Number of implied decimal places of a Number: with 2, `1250` is 12.50. Default: none.'}
                                    sign: {type: string, enum: [Written, Overpunched], description: 'How the sign of a Number is encoded. Overpunched: in the last digit, as in COBOL, e.g. `125}` for -1250. Default: Written, a leading or trailing sign.'}
                                    dateFormat: {type: string, minLength: 4, maxLength: 16, pattern: '^(YYYY|YY|MMM|MM|DD|[^A-Za-z0-9])+$', description: 'Format of a Date, built from `YYYY`, `YY`, `MM`, `MMM` (month name) and `DD`, e.g. `DD.MM.YYYY` or `DD-MMM-YYYY`. Without `DD`, the value is a month, such as `2028-03`. Default: `YYYY-MM-DD`.'}
                                    presence: {type: string, enum: [Required, Optional], description: 'Whether the field may be empty. Default: Optional.'}
                    xml:
                      type: object
                      description: Exchanges the document as XML, such as UBL or cXML.
                      properties:
                        documentTypeRef:
                          type: object
                          description: 'DocumentType of the wire format, validated before mapping. Default: none, the mapping reads the elements unvalidated.'
                          required: [name]
                          properties:
                            name: {type: string, minLength: 1, maxLength: 63, description: Name of the DocumentType.}
                        root: {type: string, minLength: 1, maxLength: 64, pattern: '^[A-Za-z_][A-Za-z0-9._-]*$', description: 'Name of the root element without prefix, e.g. `Invoice`. Distinguishes the file from other XML on the channel. Default: any.'}
                        each: {type: string, maxLength: 512, pattern: '^(/([^~/]|~[01])*)*$', description: 'JSON pointer to the documents in a file that holds several, e.g. `/ORDERS05/IDOC`. Each is read with its surrounding content, as if it were the only one in the file. Default: the file is one document.'}
                        namespaces:
                          type: object
                          maxProperties: 16
                          description: |-
                            Namespaces, keyed by the prefix that the mapping uses, regardless of the prefix in the file, e.g. `cbc:
                            urn:oasis:…:CommonBasicComponents-2`. Use an empty prefix for unprefixed names. Outbound documents declare them on the root element.
                          additionalProperties: {type: string, minLength: 1, maxLength: 256, description: Namespace.}
                        doctype: {type: string, minLength: 1, maxLength: 256, pattern: '^[^<>]+$', description: 'Text written between `<!DOCTYPE` and `>` in outbound documents, for cXML. Default: none.'}
                        encoding: {type: string, maxLength: 10, pattern: '^(UTF-8|ISO-8859-1)$', description: 'Character set of outbound documents, `UTF-8` or `ISO-8859-1`. Inbound documents declare their own. Default: UTF-8.'}
                        layout: {type: string, enum: [Compact, Indented], description: 'Layout of outbound documents: a single line, or one element per line. Default: Compact.'}
                    json:
                      type: object
                      description: Exchanges the document as JSON.
                      properties:
                        documentTypeRef:
                          type: object
                          description: 'DocumentType of the wire format, validated before mapping. Default: the canonical type itself.'
                          required: [name]
                          properties:
                            name: {type: string, minLength: 1, maxLength: 63, description: Name of the DocumentType.}
                        documentPer: {type: string, enum: [File, Line], description: 'How the file is split into documents. Line: one document per line (NDJSON). Default: File.'}
                        each: {type: string, maxLength: 512, pattern: '^(/([^~/]|~[01])*)*$', description: 'JSON pointer to the documents in a file that holds several, e.g. `/orders`, or `""` if the file is an array. Each is read with its surrounding content, as if it were the only one in the file. Default: the file is one document.'}
                    filePattern: {type: string, minLength: 1, maxLength: 256, description: 'Pattern of the file names that hold this document type, with `*`, `?` and `{a,b}`. Use it if a channel carries several kinds of csv, fixed, json or xml files, or serves several partners. X12 and EDIFACT identify themselves. Default: any.'}
                    mappingRef:
                      type: object
                      description: Mapping between the wire format and the canonical type. Required if the two differ.
                      required: [name]
                      properties:
                        name: {type: string, minLength: 1, maxLength: 63, description: Name of the Mapping.}
                    usage: {type: string, enum: [Production, Test], description: 'Whether documents are exchanged for production or as tests (ISA15 `P` or `T`, or the UNB test indicator). An inbound test is parked if Production is set explicitly, and accepted with a warning if this field is unset. Default: Production.'}
              calendar:
                type: object
                description: 'Working hours of the partner, used by SLAPolicies with `clock: WorkingTime`. Overrides the profile''s calendar field by field. The merged calendar must have timeZone and workingHours.'
                properties:
                  timeZone: {type: string, minLength: 1, maxLength: 64, pattern: '^[A-Za-z][A-Za-z0-9_+/-]*$', description: 'Time zone of the IANA database, e.g. `Europe/Berlin`.'}
                  workingHours:
                    type: array
                    minItems: 1
                    maxItems: 14
                    description: Shifts. Overlapping time counts once.
                    x-kubernetes-list-type: atomic
                    items:
                      type: object
                      description: One shift, on each of its days.
                      required: [days, from, to]
                      x-kubernetes-validations:
                      - rule: self.from != self.to
                        message: 'a shift cannot start and end at the same time: write from "00:00" to "24:00" for a whole day'
                      properties:
                        days:
                          type: array
                          minItems: 1
                          maxItems: 7
                          description: Days on which the shift begins.
                          x-kubernetes-list-type: set
                          items: {type: string, enum: [Mon, Tue, Wed, Thu, Fri, Sat, Sun], description: Day of the week.}
                        from: {type: string, maxLength: 5, pattern: '^([01][0-9]|2[0-3]):[0-5][0-9]$', description: 'Local time at which the shift begins, quoted: `"08:00"`.'}
                        to: {type: string, maxLength: 5, pattern: '^(([01][0-9]|2[0-3]):[0-5][0-9]|24:00)$', description: 'Local time at which the shift ends, quoted. A time earlier than `from` is on the next day, as for a night shift.'}
                  holidays:
                    type: object
                    description: Days on which no shift begins.
                    x-kubernetes-validations:
                    - rule: '!has(self.region) || has(self.country)'
                      message: 'region needs a country: add country'
                    properties:
                      country: {type: string, maxLength: 2, pattern: '^[A-Z]{2}$', description: 'Public holidays of this country, ISO 3166, e.g. `DE`.'}
                      region: {type: string, minLength: 1, maxLength: 8, pattern: '^[A-Z0-9]+$', description: 'Adds the public holidays of this region: the part of its ISO 3166-2 code after the dash, e.g. `BY` for `DE-BY`.'}
                      dates:
                        type: array
                        maxItems: 128
                        description: Additional days off, e.g. a plant shutdown.
                        x-kubernetes-list-type: set
                        items: {type: string, maxLength: 10, pattern: '^[0-9]{4}-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01])$', description: 'Date, e.g. `2026-12-24`.'}
                  cutOff: {type: string, maxLength: 5, pattern: '^([01][0-9]|2[0-3]):[0-5][0-9]$', description: 'A clock that would start at or after this local time starts on the next day. Default: none.'}
              displayName: {type: string, minLength: 1, maxLength: 128, description: 'Human-readable name. Default: metadata.name.'}
              identifiers:
                type: array
                minItems: 1
                maxItems: 32
                description: Identifiers of the partner in envelopes and in our systems. Two Partners with the same identifier are in conflict.
                items:
                  type: object
                  description: One identifier.
                  required: [scheme, value]
                  x-kubernetes-validations:
                  - rule: (self.scheme == 'System') == has(self.system)
                    message: 'system is required with scheme System, and not allowed otherwise'
                  - rule: self.scheme != 'X12' || (has(self.qualifier) && self.qualifier.size() == 2)
                    message: 'scheme X12 needs the ISA qualifier of two characters, e.g. ZZ'
                  - rule: self.scheme in ['X12', 'EDIFACT'] || !has(self.qualifier)
                    message: 'qualifier is only allowed with the schemes X12 and EDIFACT'
                  - rule: self.scheme != 'X12' || self.value.size() <= 15
                    message: 'an X12 interchange id has at most 15 characters'
                  - rule: self.scheme != 'GLN' || self.value.matches('^[0-9]{13}$')
                    message: 'a GLN has 13 digits'
                  - rule: self.scheme != 'DUNS' || self.value.matches('^[0-9]{9}$')
                    message: 'a DUNS number has 9 digits'
                  properties:
                    scheme:
                      type: string
                      enum: [GLN, X12, EDIFACT, DUNS, System]
                      description: 'Numbering scheme. GLN: GS1 location number. X12: interchange id with qualifier. EDIFACT: UNB party id. DUNS: D&B number. System: a number in one of our own systems.'
                    qualifier: {type: string, minLength: 1, maxLength: 4, pattern: '^[A-Z0-9]+$', description: 'X12: the ISA qualifier of two characters, e.g. `ZZ`, required. EDIFACT: code of the numbering agency, optional.'}
                    system: {type: string, minLength: 1, maxLength: 63, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?$', description: 'Scheme System only: name of our own system whose number this is, e.g. `erp`.'}
                    value: {type: string, minLength: 1, maxLength: 64, pattern: '^[!-~]([ -~]*[!-~])?$', description: 'The identifier, quoted and without padding. Leading zeros are significant.'}
                    usage: {type: string, enum: [Production, Test], description: 'Whether interchanges with this identifier are for production or tests. Default: Production.'}
              sites:
                type: array
                maxItems: 64
                description: Plants, warehouses or subsidiaries that have their own identifiers. Their documents are attributed to the partner.
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys: [name]
                items:
                  type: object
                  description: One site.
                  required: [name, identifiers]
                  properties:
                    name: {type: string, minLength: 1, maxLength: 63, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?$', description: Name of the site.}
                    identifiers:
                      type: array
                      minItems: 1
                      maxItems: 16
                      description: Identifiers of the site.
                      items:
                        type: object
                        description: One identifier.
                        required: [scheme, value]
                        x-kubernetes-validations:
                        - rule: (self.scheme == 'System') == has(self.system)
                          message: 'system is required with scheme System, and not allowed otherwise'
                        - rule: self.scheme != 'X12' || (has(self.qualifier) && self.qualifier.size() == 2)
                          message: 'scheme X12 needs the ISA qualifier of two characters, e.g. ZZ'
                        - rule: self.scheme in ['X12', 'EDIFACT'] || !has(self.qualifier)
                          message: 'qualifier is only allowed with the schemes X12 and EDIFACT'
                        - rule: self.scheme != 'X12' || self.value.size() <= 15
                          message: 'an X12 interchange id has at most 15 characters'
                        - rule: self.scheme != 'GLN' || self.value.matches('^[0-9]{13}$')
                          message: 'a GLN has 13 digits'
                        - rule: self.scheme != 'DUNS' || self.value.matches('^[0-9]{9}$')
                          message: 'a DUNS number has 9 digits'
                        properties:
                          scheme:
                            type: string
                            enum: [GLN, X12, EDIFACT, DUNS, System]
                            description: 'Numbering scheme. GLN: GS1 location number. X12: interchange id with qualifier. EDIFACT: UNB party id. DUNS: D&B number. System: a number in one of our own systems.'
                          qualifier: {type: string, minLength: 1, maxLength: 4, pattern: '^[A-Z0-9]+$', description: 'X12: the ISA qualifier of two characters, e.g. `ZZ`, required. EDIFACT: code of the numbering agency, optional.'}
                          system: {type: string, minLength: 1, maxLength: 63, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?$', description: 'Scheme System only: name of our own system whose number this is, e.g. `erp`.'}
                          value: {type: string, minLength: 1, maxLength: 64, pattern: '^[!-~]([ -~]*[!-~])?$', description: 'The identifier, quoted and without padding. Leading zeros are significant.'}
                          usage: {type: string, enum: [Production, Test], description: 'Whether interchanges with this identifier are for production or tests. Default: Production.'}
              channel:
                type: object
                description: |-
                  How files and messages are exchanged: one connector for both directions, or one for each. Not needed for a partner that only posts to our
                  HTTP endpoint.
                x-kubernetes-validations:
                - rule: has(self.connectorRef) != (has(self.inbound) || has(self.outbound))
                  message: 'channel needs either one connectorRef for both directions, or separate inbound and outbound'
                properties:
                  connectorRef:
                    type: object
                    description: Connector for both directions.
                    required: [name]
                    properties:
                      name: {type: string, minLength: 1, maxLength: 63, description: Name of the Connector.}
                  inbound:
                    type: object
                    description: From the partner to us.
                    required: [connectorRef]
                    properties:
                      connectorRef:
                        type: object
                        description: Connector that receives the partner's documents.
                        required: [name]
                        properties:
                          name: {type: string, minLength: 1, maxLength: 63, description: Name of the Connector.}
                  outbound:
                    type: object
                    description: From us to the partner.
                    required: [connectorRef]
                    properties:
                      connectorRef:
                        type: object
                        description: Connector that sends documents to the partner.
                        required: [name]
                        properties:
                          name: {type: string, minLength: 1, maxLength: 63, description: Name of the Connector.}
              credentials:
                type: array
                maxItems: 8
                description: |-
                  Credentials that authenticate the partner on `POST /documents/<document type>`. Any one is sufficient, so a new one can be added before the
                  old one is removed.
                items:
                  type: object
                  description: One credential. Exactly one of apiKey and hmac.
                  x-kubernetes-validations:
                  - rule: has(self.apiKey) != has(self.hmac)
                    message: 'a credential needs exactly one of apiKey, hmac'
                  properties:
                    apiKey:
                      type: object
                      description: 'The partner sends the key as `X-API-Key` or `Authorization: Bearer …`.'
                      required: [secretKeyRef]
                      properties:
                        secretKeyRef:
                          type: object
                          description: Secret key that holds the value.
                          required: [name, key]
                          properties:
                            name: {type: string, minLength: 1, maxLength: 253, description: Name of the Secret in this namespace.}
                            key: {type: string, minLength: 1, maxLength: 253, pattern: '^[-._a-zA-Z0-9]+$', description: Key in the Secret.}
                    hmac:
                      type: object
                      description: |-
                        The partner sends its name in `X-Crossdock-Partner` and a signature in `X-Crossdock-Signature`, as `t=<unix seconds>,v1=<hex>`, where v1 is
                        HMAC-SHA-256 over `<t>.` and the raw body. A signature is valid for five minutes and can be used once.
                      required: [secretKeyRef]
                      properties:
                        secretKeyRef:
                          type: object
                          description: Secret key that holds the value.
                          required: [name, key]
                          properties:
                            name: {type: string, minLength: 1, maxLength: 253, description: Name of the Secret in this namespace.}
                            key: {type: string, minLength: 1, maxLength: 253, pattern: '^[-._a-zA-Z0-9]+$', description: Key in the Secret.}
          status:
            type: object
            description: What the operator observed. Written by the operator only.
            default: {conditions: [{type: Ready, status: Unknown, reason: Pending, message: The operator has not processed this resource yet., lastTransitionTime: '1970-01-01T00:00:00Z'}]}
            properties:
              observedGeneration: {type: integer, format: int64, description: Generation of the spec that this status reflects.}
              secrets: {type: array, maxItems: 64, x-kubernetes-list-type: atomic, items: {type: string, maxLength: 512, description: 'Name and version.'}, description: 'Referenced Secrets that runtimes have read, with the version in use, e.g. `erp (version 4711)`. After a rotation, the new version appears when the Secret is next used.'}
              usage: {type: string, enum: [Production, Test, Mixed], description: 'Usage of the document types in the merged terms; Mixed where they differ.'}
              channel: {type: string, maxLength: 256, description: 'Connectors in use, e.g. `acme-mailbox`, `in-box / out-box`, or `HTTP` where it only posts to us.'}
              plan:
                type: object
                description: The active plan. It may come from an earlier generation while the latest one is invalid.
                properties:
                  hash: {type: string, maxLength: 64, description: Content hash of the plan.}
                  generation: {type: integer, format: int64, description: Generation of the spec that the plan was made from.}
              conditions:
                type: array
                maxItems: 16
                description: 'Conditions: Accepted, ResolvedRefs, Conflicted, Programmed, Running, Degraded and their summary Ready.'
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys: [type]
                items:
                  type: object
                  description: One condition.
                  required: [type, status, reason, message, lastTransitionTime]
                  properties:
                    type: {type: string, maxLength: 64, pattern: '^[A-Z][A-Za-z]*$', description: Type of the condition.}
                    status: {type: string, enum: ['True', 'False', Unknown], description: Status of the condition.}
                    reason: {type: string, minLength: 1, maxLength: 64, pattern: '^[A-Z][A-Za-z0-9]*$', description: 'Stable, machine-readable reason for the status.'}
                    message: {type: string, maxLength: 4096, description: 'Human-readable details: what is wrong, where, and how to fix it.'}
                    observedGeneration: {type: integer, format: int64, description: Generation of the spec that the condition reflects.}
                    lastTransitionTime: {type: string, format: date-time, description: 'When status, reason or message changed last.'}
