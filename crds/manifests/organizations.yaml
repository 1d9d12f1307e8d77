apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: organizations.crossdock.dev
spec:
  group: crossdock.dev
  scope: Namespaced
  names: {kind: Organization, listKind: OrganizationList, plural: organizations, singular: organization, shortNames: [org], categories: [crossdock]}
  versions:
  - name: v1alpha1
    served: true
    storage: true
    subresources: {status: {}}
    additionalPrinterColumns:
    - {name: Ready, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].status', description: Whether the resource is working as specified}
    - {name: Reason, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].reason', description: Why it is or is not ready}
    - {name: Display, type: string, jsonPath: .spec.displayName, description: Human-readable name}
    - {name: Message, type: string, priority: 1, jsonPath: '.status.conditions[?(@.type=="Ready")].message', description: Details of the reason}
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp, description: Time since creation}
    schema:
      openAPIV3Schema:
        type: object
        description: 'An Organization describes our own company: the identifiers by which partners address us and which mark us as the sender of outbound documents. One per namespace.'
        required: [spec]
        x-kubernetes-validations:
        - rule: self.metadata.name.size() <= 63 && self.metadata.name.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
          message: 'metadata.name must be a DNS label: at most 63 lower case letters, digits and -, no dots'
        properties:
          apiVersion: {type: string, description: 'Always `crossdock.dev/v1alpha1`.'}
          kind: {type: string, description: Always `Organization`.}
          metadata: {type: object}
          spec:
            type: object
            description: Our name, identifiers and calendar.
            required: [identifiers]
            properties:
              displayName: {type: string, minLength: 1, maxLength: 128, description: 'Human-readable name. Default: metadata.name.'}
              calendar:
                type: object
                description: 'Our working hours, used by objectives with `calendar: Organization` and for partners without a calendar. Requires timeZone and workingHours.'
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
              identifiers:
                type: array
                minItems: 1
                maxItems: 32
                description: Our identifiers. Outbound X12 carries the X12 identifier with the matching usage.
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
          status:
            type: object
            description: What the operator observed. Written by the operator only.
            default: {conditions: [{type: Ready, status: Unknown, reason: Pending, message: The operator has not processed this resource yet., lastTransitionTime: '1970-01-01T00:00:00Z'}]}
            properties:
              observedGeneration: {type: integer, format: int64, description: Generation of the spec that this status reflects.}
              conditions:
                type: array
                maxItems: 16
                description: 'Conditions: Accepted, ResolvedRefs, Conflicted and their summary Ready.'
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
