apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: partnerprofiles.crossdock.dev
spec:
  group: crossdock.dev
  scope: Namespaced
  names: {kind: PartnerProfile, listKind: PartnerProfileList, plural: partnerprofiles, singular: partnerprofile, shortNames: [pprof], categories: [crossdock]}
  versions:
  - name: v1alpha1
    served: true
    storage: true
    subresources: {status: {}}
    additionalPrinterColumns:
    - {name: Ready, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].status', description: Whether all is as the resource asks}
    - {name: Reason, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].reason', description: Why it is or is not ready}
    - {name: X12, type: string, jsonPath: .spec.x12.version, description: X12 version}
    - {name: Message, type: string, priority: 1, jsonPath: '.status.conditions[?(@.type=="Ready")].message', description: Details of the reason}
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp, description: Time since creation}
    schema:
      openAPIV3Schema:
        type: object
        description: What many partners have in common. A Partner that names it overrides it field by field; `crossdock render` shows the result.
        required: [spec]
        x-kubernetes-validations:
        - rule: self.metadata.name.size() <= 63 && self.metadata.name.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
          message: 'metadata.name must be a DNS label: at most 63 lower case letters, digits and -, no dots'
        properties:
          apiVersion: {type: string, description: 'Always `crossdock.dev/v1alpha1`.'}
          kind: {type: string, description: Always `PartnerProfile`.}
          metadata: {type: object}
          spec:
            type: object
            description: Terms that hold for each partner that names this profile and says nothing else.
            properties:
              x12:
                type: object
                description: How X12 interchanges are read and written.
                properties:
                  version: {type: string, pattern: '^00[3-8][0-9]{3}$', maxLength: 6, description: 'Version of the transactions, six digits, quoted. Default: `004010`.'}
                  envelopeErrors:
                    type: string
                    enum: [Reject, Warn, Accept]
                    description: |-
                      What wrong counts or control numbers in trailers (SE, GE, IEA) lead to. Reject: the interchange is rejected. Warn: its documents pass with a warning
                      in their journal. Accept: they pass. Default: Warn.
                  segmentErrors:
                    type: string
                    enum: [Reject, Warn, Accept]
                    description: |-
                      What segments lead to that are unknown, out of order or too many. Reject: the transaction is rejected. Warn: its document passes with a warning
                      in its journal. Accept: it passes. A line without a place and a second beginning segment (BEG, BSN) always reject it. Default: Warn.
                  lineLength: {type: integer, format: int32, minimum: 40, maximum: 32760, description: 'What we send is wrapped into lines of so many bytes, such as 80, each ended by CR LF. Not where a delimiter is a line break. Without it nothing is wrapped.'}
                  delimiters:
                    type: object
                    description: Delimiters of what we send. What we receive names its own.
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
                  encoding: {type: string, maxLength: 12, pattern: '^(UTF-8|ISO-8859-1|Windows-1252)$', description: 'Character set of what we send: `UTF-8`, `ISO-8859-1`, `Windows-1252`. What we receive tells its own. Default: UTF-8.'}
              edifact:
                type: object
                description: How EDIFACT interchanges are read and written.
                properties:
                  directory: {type: string, pattern: '^D\.[0-9]{2}[A-Z]$', maxLength: 5, description: 'Directory of the messages that we send: `D.96A` (EANCOM 1997) or `D.01B` (EANCOM 2002). What we receive names its own. Default: `D.96A`.'}
                  lineLength: {type: integer, format: int32, minimum: 40, maximum: 32760, description: 'What we send is wrapped into lines of so many bytes, such as 80, each ended by CR LF. Without it nothing is wrapped.'}
                  syntax: {type: string, pattern: '^UNO[A-LWY]:[1-4]$', maxLength: 6, description: 'Syntax identifier and version of what we send, which decide the character set: `UNOA:1`, `UNOC:3` (ISO 8859-1), `UNOY:4` (UTF-8). Default: `UNOC:3`.'}
                  envelopeErrors:
                    type: string
                    enum: [Reject, Warn, Accept]
                    description: |-
                      What wrong counts or references in trailers (UNT, UNE, UNZ) lead to. Reject: the message or interchange is rejected. Warn: its documents pass with a
                      warning in their journal. Accept: they pass. Where messages may be missing (no UNZ, or one that counts more), those that are there pass with a
                      warning under Warn and Accept, and a CONTRL asks for the interchange again. Default: Warn.
                  segmentErrors:
                    type: string
                    enum: [Reject, Warn, Accept]
                    description: |-
                      What segments lead to that are unknown, out of order or too many. Reject: the message is rejected. Warn: its document passes with a warning
                      in its journal. Accept: it passes. A line without a place and a second BGM always reject it. Default: Warn.
              acknowledgments:
                type: object
                description: Acknowledgments between us and the partner.
                properties:
                  send: {type: string, enum: [None, Functional], description: 'What we answer to a received interchange. Functional: a 997 per group of X12 (a 999 where `x12` says so), a CONTRL per interchange of EDIFACT; a TA1 for an X12 interchange that is refused as a whole. Default: None.'}
                  interchange: {type: string, enum: [None, Errors, All], description: 'Whether an X12 interchange is answered with a TA1. Errors: only one that cannot be taken. All: each. What asks for it in its ISA14 is always answered. Default: None.'}
                  x12: {type: string, maxLength: 3, pattern: '^99[79]$', description: 'Which transaction acknowledges groups of X12, `997` or `999`, quoted. Default: `999` for versions from 005010 on, else `997`.'}
                  expectWithin: {type: string, pattern: '^[1-9][0-9]{0,6}(ms|s|m|h|d)$', maxLength: 9, description: 'Time within which the partner acknowledges what we send as X12 or EDIFACT, e.g. `24h`; later it counts as overdue. Default: none is expected.'}
              calendar:
                type: object
                description: 'When partners of this profile work: by it run the clocks of SLAPolicies with `clock: WorkingTime`. A Partner overrides it field by field.'
                properties:
                  timeZone: {type: string, minLength: 1, maxLength: 64, pattern: '^[A-Za-z][A-Za-z0-9_+/-]*$', description: 'Time zone of the IANA database, e.g. `Europe/Berlin`.'}
                  workingHours:
                    type: array
                    minItems: 1
                    maxItems: 14
                    description: Shifts. What overlaps counts once.
                    x-kubernetes-list-type: atomic
                    items:
                      type: object
                      description: One shift, on each of its days.
                      required: [days, from, to]
                      x-kubernetes-validations:
                      - rule: self.from != self.to
                        message: 'a shift cannot end when it begins: write from "00:00" to "24:00" for a whole day'
                      properties:
                        days:
                          type: array
                          minItems: 1
                          maxItems: 7
                          description: Days on which it begins.
                          x-kubernetes-list-type: set
                          items: {type: string, enum: [Mon, Tue, Wed, Thu, Fri, Sat, Sun], description: Day of the week.}
                        from: {type: string, maxLength: 5, pattern: '^([01][0-9]|2[0-3]):[0-5][0-9]$', description: 'Local time at which it begins, quoted: `"08:00"`.'}
                        to: {type: string, maxLength: 5, pattern: '^(([01][0-9]|2[0-3]):[0-5][0-9]|24:00)$', description: 'Local time at which it ends, quoted. Earlier than `from`: on the day after, as a night shift does.'}
                  holidays:
                    type: object
                    description: Days on which no shift begins.
                    x-kubernetes-validations:
                    - rule: '!has(self.region) || has(self.country)'
                      message: 'a region is one of a country: add country'
                    properties:
                      country: {type: string, maxLength: 2, pattern: '^[A-Z]{2}$', description: 'Public holidays of this country, ISO 3166, e.g. `DE`.'}
                      region: {type: string, minLength: 1, maxLength: 8, pattern: '^[A-Z0-9]+$', description: 'And those of this region of it, as ISO 3166-2 has it after the dash, e.g. `BY` of `DE-BY`.'}
                      dates:
                        type: array
                        maxItems: 128
                        description: And these days, e.g. a works holiday.
                        x-kubernetes-list-type: set
                        items: {type: string, maxLength: 10, pattern: '^[0-9]{4}-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01])$', description: 'Date, e.g. `2026-12-24`.'}
                  cutOff: {type: string, maxLength: 5, pattern: '^([01][0-9]|2[0-3]):[0-5][0-9]$', description: 'What begins at or after this local time counts from the next day on. Default: none.'}
              documents:
                type: array
                maxItems: 64
                description: |-
                  Terms per document type: how it travels. A Partner's entry overrides the profile's entry for the same document type and direction, field by field, and the form that it travels in as a whole.
                items:
                  type: object
                  description: Terms of one document type.
                  required: [documentTypeRef]
                  x-kubernetes-validations:
                  - rule: '[has(self.x12), has(self.edifact), has(self.csv), has(self.fixed), has(self.xml), has(self.json)].filter(x, x).size() <= 1'
                    message: 'a document travels one way: set at most one of x12, edifact, csv, fixed, xml, json'
                  properties:
                    documentTypeRef:
                      type: object
                      description: Canonical type of the document.
                      required: [name]
                      properties:
                        name: {type: string, minLength: 1, maxLength: 63, description: Name of the DocumentType.}
                    direction: {type: string, enum: [Inbound, Outbound], description: 'Who sends. Inbound: the partner sends it to us. Outbound: we send it. Default: as the Integrations that use the type need it.'}
                    x12:
                      type: object
                      description: The document travels as an X12 transaction.
                      required: [transaction]
                      properties:
                        transaction: {type: string, pattern: '^[0-9]{3}$', maxLength: 3, description: 'Transaction set, three digits, quoted: `850`, `855`, `856`, `810`.'}
                    edifact:
                      type: object
                      description: The document travels as an EDIFACT message.
                      required: [message]
                      properties:
                        message: {type: string, pattern: '^[A-Z]{6}$', maxLength: 6, description: 'Message type: `ORDERS`, `ORDRSP`, `DESADV`, `INVOIC`.'}
                        association: {type: string, minLength: 1, maxLength: 6, pattern: '^[A-Z0-9]+$', description: 'Association assigned code of what we send, the last part of UNH02: `EAN008`. Default: none.'}
                    csv:
                      type: object
                      description: The document travels in a CSV file. Which columns there are, and what a document is, is declared here.
                      x-kubernetes-validations:
                      - rule: has(self.fields) != has(self.records)
                        message: 'csv needs exactly one of fields, records'
                      - rule: has(self.key) == (has(self.documentPer) && self.documentPer == 'Key')
                        message: 'key belongs to documentPer: Key, and documentPer: Key needs it'
                      - rule: has(self.fields) || !has(self.documentPer)
                        message: 'documentPer belongs to fields: of records, the first one of scope Document begins a document'
                      - rule: '!has(self.records) || !has(self.header)'
                        message: 'header belongs to fields: a file of several kinds of records has none'
                      - rule: has(self.records) || !has(self.tagField)
                        message: 'tagField belongs to records'
                      - rule: '(has(self.delimiter) ? self.delimiter : ",") != (has(self.quote) ? self.quote : "\"")'
                        message: 'delimiter and quote must differ'
                      properties:
                        documentTypeRef:
                          type: object
                          description: 'Type of the form on the wire, checked before mapping. Default: none, the rows are what the mapping reads.'
                          required: [name]
                          properties:
                            name: {type: string, minLength: 1, maxLength: 63, description: Name of the DocumentType.}
                        encoding: {type: string, maxLength: 12, pattern: '^(UTF-8|ISO-8859-1|Windows-1252|IBM850)$', description: 'Character set of the file: `UTF-8`, `ISO-8859-1`, `Windows-1252`, or `IBM850`, which Excel writes for MS-DOS. Default: UTF-8.'}
                        delimiter: {type: string, minLength: 1, maxLength: 1, pattern: '^[^A-Za-z0-9\r\n ]$', description: 'Between fields. Default: `,`.'}
                        quote: {type: string, minLength: 1, maxLength: 1, pattern: '^[^A-Za-z0-9\r\n ]$', description: 'Around fields that hold a delimiter or a line break; doubled within. Default: `"`.'}
                        header: {type: string, enum: [Present, Absent], description: 'Whether the first row names the columns. Default: Present.'}
                        tagField: {type: integer, minimum: 1, maximum: 256, description: 'With records, number of the field that holds the tag. Default: 1.'}
                        documentPer: {type: string, enum: [Row, Key, File], description: 'With fields, what one document is. Row: each row. Key: rows that stand together and have the same key, as `{rows: […]}`. File: all rows, as `{rows: […]}`. Default: Row.'}
                        key:
                          type: array
                          minItems: 1
                          maxItems: 8
                          description: 'Fields whose values together tell documents apart. With documentPer: Key.'
                          items: {type: string, minLength: 1, maxLength: 64, description: Name of a field.}
                        fields:
                          type: array
                          minItems: 1
                          maxItems: 256
                          description: Columns in the order of the file; where the file has a header, in any order.
                          x-kubernetes-list-type: map
                          x-kubernetes-list-map-keys: [name]
                          items:
                            type: object
                            description: One field.
                            required: [name]
                            properties:
                              name: {type: string, minLength: 1, maxLength: 64, pattern: '^[A-Za-z_][A-Za-z0-9_]*$', description: Name in the document.}
                              header: {type: string, minLength: 1, maxLength: 128, description: 'Name of the column in the header of the file. Default: `name`.'}
                              type: {type: string, enum: [Text, Number, Date], description: 'What the field holds. In the document all are text: a Number with a decimal point, a Date as `2026-11-24`. Default: Text.'}
                              decimalMark: {type: string, enum: [Point, Comma], description: 'Decimal mark of a Number; the other one may separate thousands. Default: Point.'}
                              impliedDecimals: {type: integer, minimum: 1, maximum: 9, description: 'Digits of a Number behind a decimal mark that is not written: with 2, `1250` is 12.50. Default: none.'}
                              dateFormat: {type: string, minLength: 4, maxLength: 16, pattern: '^(YYYY|YY|MMM|MM|DD|[^A-Za-z0-9])+$', description: 'How a Date is written, of `YYYY`, `YY`, `MM`, `DD`: `DD.MM.YYYY`, and `MMM` for the name of a month: `DD-MMM-YYYY`. Without `DD` it is a month, `2028-03`. Default: `YYYY-MM-DD`.'}
                              presence: {type: string, enum: [Required, Optional], description: 'Whether it may be empty. Default: Optional.'}
                        records:
                          type: array
                          minItems: 1
                          maxItems: 32
                          description: |-
                            Kinds of records, where a file has several, such as header, line and trailer. The first one of scope Document begins a document:
                            `{head: {…}, lines: [{…}, …]}`.
                          x-kubernetes-list-type: map
                          x-kubernetes-list-map-keys: [name]
                          items:
                            type: object
                            description: One kind of record.
                            required: [name, tag, fields]
                            properties:
                              name: {type: string, minLength: 1, maxLength: 64, pattern: '^[A-Za-z_][A-Za-z0-9_]*$', description: Name in the document.}
                              tag: {type: string, minLength: 1, maxLength: 32, description: 'What tells this kind of record: `H`, `LIN`.'}
                              within: {type: string, minLength: 1, maxLength: 64, description: 'Record that it belongs to: the last one of it that came. Default: the document.'}
                              occurs: {type: string, enum: [Once, Many], description: 'How often it may stand there; Many is read as a list. Default: Once.'}
                              scope: {type: string, enum: [Document, File], description: 'File: it stands before or after all documents, as the head of a file does, and is in every document after it under `file`. Not written. Default: Document.'}
                              fields:
                                type: array
                                minItems: 1
                                maxItems: 256
                                description: Columns in the order of the file; where the file has a header, in any order.
                                x-kubernetes-list-type: map
                                x-kubernetes-list-map-keys: [name]
                                items:
                                  type: object
                                  description: One field.
                                  required: [name]
                                  properties:
                                    name: {type: string, minLength: 1, maxLength: 64, pattern: '^[A-Za-z_][A-Za-z0-9_]*$', description: Name in the document.}
                                    header: {type: string, minLength: 1, maxLength: 128, description: 'Name of the column in the header of the file. Default: `name`.'}
                                    type: {type: string, enum: [Text, Number, Date], description: 'What the field holds. In the document all are text: a Number with a decimal point, a Date as `2026-11-24`. Default: Text.'}
                                    decimalMark: {type: string, enum: [Point, Comma], description: 'Decimal mark of a Number; the other one may separate thousands. Default: Point.'}
                                    impliedDecimals: {type: integer, minimum: 1, maximum: 9, description: 'Digits of a Number behind a decimal mark that is not written: with 2, `1250` is 12.50. Default: none.'}
                                    dateFormat: {type: string, minLength: 4, maxLength: 16, pattern: '^(YYYY|YY|MMM|MM|DD|[^A-Za-z0-9])+$', description: 'How a Date is written, of `YYYY`, `YY`, `MM`, `DD`: `DD.MM.YYYY`, and `MMM` for the name of a month: `DD-MMM-YYYY`. Without `DD` it is a month, `2028-03`. Default: `YYYY-MM-DD`.'}
                                    presence: {type: string, enum: [Required, Optional], description: 'Whether it may be empty. Default: Optional.'}
                    fixed:
                      type: object
                      description: The document travels in a file of lines whose fields have fixed positions.
                      x-kubernetes-validations:
                      - rule: has(self.fields) != has(self.records)
                        message: 'fixed needs exactly one of fields, records'
                      - rule: has(self.key) == (has(self.documentPer) && self.documentPer == 'Key')
                        message: 'key belongs to documentPer: Key, and documentPer: Key needs it'
                      - rule: has(self.fields) || !has(self.documentPer)
                        message: 'documentPer belongs to fields: of records, the first one of scope Document begins a document'
                      - rule: has(self.records) == has(self.tag)
                        message: 'tag says where records tell their kind: records need it, fields have none'
                      properties:
                        documentTypeRef:
                          type: object
                          description: 'Type of the form on the wire, checked before mapping. Default: none, the rows are what the mapping reads.'
                          required: [name]
                          properties:
                            name: {type: string, minLength: 1, maxLength: 63, description: Name of the DocumentType.}
                        encoding: {type: string, maxLength: 12, pattern: '^(UTF-8|ISO-8859-1|Windows-1252|IBM850)$', description: 'Character set of the file: `UTF-8`, `ISO-8859-1`, `Windows-1252`, or `IBM850`, which Excel writes for MS-DOS. Default: UTF-8.'}
                        tag:
                          type: object
                          description: Where a line tells its kind of record.
                          required: [start, length]
                          properties:
                            start: {type: integer, minimum: 1, maximum: 100000, description: 'Position of its first character, from 1.'}
                            length: {type: integer, minimum: 1, maximum: 32, description: Number of characters.}
                        documentPer: {type: string, enum: [Row, Key, File], description: 'With fields, what one document is. Row: each row. Key: rows that stand together and have the same key, as `{rows: […]}`. File: all rows, as `{rows: […]}`. Default: Row.'}
                        key:
                          type: array
                          minItems: 1
                          maxItems: 8
                          description: 'Fields whose values together tell documents apart. With documentPer: Key.'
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
                              align: {type: string, enum: [Left, Right, Zeros], description: 'How it is filled up when written: Left with blanks behind, Right with blanks before, Zeros with zeros before. Default: Left, of a Number Zeros.'}
                              type: {type: string, enum: [Text, Number, Date], description: 'What the field holds. In the document all are text: a Number with a decimal point, a Date as `2026-11-24`. Default: Text.'}
                              decimalMark: {type: string, enum: [Point, Comma], description: 'Decimal mark of a Number; the other one may separate thousands. Default: Point.'}
                              impliedDecimals: {type: integer, minimum: 1, maximum: 9, description: 'Digits of a Number behind a decimal mark that is not written: with 2, `1250` is 12.50. Default: none.'}
                              sign: {type: string, enum: [Written, Overpunched], description: 'Where a Number has its sign. Overpunched: in its last digit, as COBOL writes it, `125}` for -1250. Default: Written, before or behind it.'}
                              dateFormat: {type: string, minLength: 4, maxLength: 16, pattern: '^(YYYY|YY|MMM|MM|DD|[^A-Za-z0-9])+$', description: 'How a Date is written, of `YYYY`, `YY`, `MM`, `DD`: `DD.MM.YYYY`, and `MMM` for the name of a month: `DD-MMM-YYYY`. Without `DD` it is a month, `2028-03`. Default: `YYYY-MM-DD`.'}
                              presence: {type: string, enum: [Required, Optional], description: 'Whether it may be empty. Default: Optional.'}
                        records:
                          type: array
                          minItems: 1
                          maxItems: 32
                          description: |-
                            Kinds of records, where a file has several, such as header, line and trailer. The first one of scope Document begins a document:
                            `{head: {…}, lines: [{…}, …]}`.
                          x-kubernetes-list-type: map
                          x-kubernetes-list-map-keys: [name]
                          items:
                            type: object
                            description: One kind of record.
                            required: [name, tag, fields]
                            properties:
                              name: {type: string, minLength: 1, maxLength: 64, pattern: '^[A-Za-z_][A-Za-z0-9_]*$', description: Name in the document.}
                              tag: {type: string, minLength: 1, maxLength: 32, description: 'What tells this kind of record: `H`, `LIN`.'}
                              within: {type: string, minLength: 1, maxLength: 64, description: 'Record that it belongs to: the last one of it that came. Default: the document.'}
                              occurs: {type: string, enum: [Once, Many], description: 'How often it may stand there; Many is read as a list. Default: Once.'}
                              scope: {type: string, enum: [Document, File], description: 'File: it stands before or after all documents, as the head of a file does, and is in every document after it under `file`. Not written. Default: Document.'}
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
                                    align: {type: string, enum: [Left, Right, Zeros], description: 'How it is filled up when written: Left with blanks behind, Right with blanks before, Zeros with zeros before. Default: Left, of a Number Zeros.'}
                                    type: {type: string, enum: [Text, Number, Date], description: 'What the field holds. In the document all are text: a Number with a decimal point, a Date as `2026-11-24`. Default: Text.'}
                                    decimalMark: {type: string, enum: [Point, Comma], description: 'Decimal mark of a Number; the other one may separate thousands. Default: Point.'}
                                    impliedDecimals: {type: integer, minimum: 1, maximum: 9, description: 'Digits of a Number behind a decimal mark that is not written: with 2, `1250` is 12.50. Default: none.'}
                                    sign: {type: string, enum: [Written, Overpunched], description: 'Where a Number has its sign. Overpunched: in its last digit, as COBOL writes it, `125}` for -1250. Default: Written, before or behind it.'}
                                    dateFormat: {type: string, minLength: 4, maxLength: 16, pattern: '^(YYYY|YY|MMM|MM|DD|[^A-Za-z0-9])+$', description: 'How a Date is written, of `YYYY`, `YY`, `MM`, `DD`: `DD.MM.YYYY`, and `MMM` for the name of a month: `DD-MMM-YYYY`. Without `DD` it is a month, `2028-03`. Default: `YYYY-MM-DD`.'}
                                    presence: {type: string, enum: [Required, Optional], description: 'Whether it may be empty. Default: Optional.'}
                    xml:
                      type: object
                      description: The document travels as XML, such as UBL or cXML.
                      properties:
                        documentTypeRef:
                          type: object
                          description: 'Type of the form on the wire, checked before mapping. Default: none, the elements are what the mapping reads.'
                          required: [name]
                          properties:
                            name: {type: string, minLength: 1, maxLength: 63, description: Name of the DocumentType.}
                        root: {type: string, minLength: 1, maxLength: 64, pattern: '^[A-Za-z_][A-Za-z0-9._-]*$', description: 'Name of the root element without prefix, `Invoice`: tells the file from other XML of the channel. Default: any.'}
                        each: {type: string, maxLength: 512, pattern: '^(/([^~/]|~[01])*)*$', description: 'JSON pointer to the documents of a file that holds several, `/ORDERS05/IDOC`: each is read as if it stood there alone, with what is around it. Default: the file is one document.'}
                        namespaces:
                          type: object
                          maxProperties: 16
                          description: |-
                            Namespaces by the prefix that the mapping uses for them, whatever prefix the file has: `cbc: urn:oasis:…:CommonBasicComponents-2`; an empty prefix for
                            names without one. What we write declares them at its root.
                          additionalProperties: {type: string, minLength: 1, maxLength: 256, description: Namespace.}
                        doctype: {type: string, minLength: 1, maxLength: 256, pattern: '^[^<>]+$', description: 'What we write between `<!DOCTYPE` and `>`, for cXML. Default: none.'}
                        encoding: {type: string, maxLength: 10, pattern: '^(UTF-8|ISO-8859-1)$', description: 'Character set that we write, `UTF-8` or `ISO-8859-1`; what we read names its own. Default: UTF-8.'}
                        layout: {type: string, enum: [Compact, Indented], description: 'How we write it: on one line, or an element per line. Default: Compact.'}
                    json:
                      type: object
                      description: The document travels as JSON.
                      properties:
                        documentTypeRef:
                          type: object
                          description: 'Type of the form on the wire, checked before mapping. Default: the canonical type itself.'
                          required: [name]
                          properties:
                            name: {type: string, minLength: 1, maxLength: 63, description: Name of the DocumentType.}
                        documentPer: {type: string, enum: [File, Line], description: 'What one document is. Line: each line of the file (NDJSON). Default: File.'}
                        each: {type: string, maxLength: 512, pattern: '^(/([^~/]|~[01])*)*$', description: 'JSON pointer to the documents of a file that holds several, `/orders`, of one that is a list itself `""`: each is read as if it stood there alone, with what is around it. Default: the file is one document.'}
                    filePattern: {type: string, minLength: 1, maxLength: 256, description: 'Names of the files that hold it, with `*`, `?` and `{a,b}`: where a channel carries several kinds of csv, fixed, json or xml, or several partners. X12 and EDIFACT name themselves. Default: any.'}
                    mappingRef:
                      type: object
                      description: Mapping between the wire form and the canonical type. Needed where the two differ.
                      required: [name]
                      properties:
                        name: {type: string, minLength: 1, maxLength: 63, description: Name of the Mapping.}
                    usage: {type: string, enum: [Production, Test], description: 'Whether the documents are exchanged for production or as tests (ISA15 `P` or `T`, test indicator of the UNB). A test that comes is parked where Production is written, and taken with a warning where nothing is. Default: Production.'}
              allowedNamespaces:
                type: object
                description: 'Namespaces whose Partners may name this profile. Default: this namespace only.'
                required: [from]
                x-kubernetes-validations:
                - rule: has(self.selector) == (self.from == 'Selector')
                  message: 'allowedNamespaces.selector belongs to from: Selector, and from: Selector needs it'
                properties:
                  from:
                    type: string
                    enum: [Same, All, Selector]
                    description: 'Same: this namespace only. All: every namespace. Selector: namespaces whose labels match the selector.'
                  selector:
                    type: object
                    description: 'Labels that a namespace must have. Only with from: Selector.'
                    properties:
                      matchLabels:
                        type: object
                        maxProperties: 16
                        description: Labels, all of which must be equal on the namespace.
                        additionalProperties: {type: string, maxLength: 63, description: Value of the label.}
          status:
            type: object
            description: What the operator observed. Written by the operator only.
            default: {conditions: [{type: Ready, status: Unknown, reason: Pending, message: The operator has not looked at it yet., lastTransitionTime: '1970-01-01T00:00:00Z'}]}
            properties:
              observedGeneration: {type: integer, format: int64, description: Generation of the spec that this status is about.}
              conditions:
                type: array
                maxItems: 16
                description: 'Verdicts by type: Accepted, ResolvedRefs and their summary Ready.'
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys: [type]
                items:
                  type: object
                  description: One verdict.
                  required: [type, status, reason, message, lastTransitionTime]
                  properties:
                    type: {type: string, maxLength: 64, pattern: '^[A-Z][A-Za-z]*$', description: What the verdict is about.}
                    status: {type: string, enum: ['True', 'False', Unknown], description: Whether it holds.}
                    reason: {type: string, minLength: 1, maxLength: 64, pattern: '^[A-Z][A-Za-z0-9]*$', description: Cause in one stable word.}
                    message: {type: string, maxLength: 4096, description: 'Details for a person: what, where, how to mend.'}
                    observedGeneration: {type: integer, format: int64, description: Generation of the spec that the verdict is about.}
                    lastTransitionTime: {type: string, format: date-time, description: 'When status, reason or message changed last.'}
