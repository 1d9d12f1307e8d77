# EDIFACT both ways: the profile's directory, the partner's own syntax, GLNs of both sides; and one whose mapping is for another message, and one for whom it is of another directory.
apiVersion: crossdock.dev/v1alpha1
kind: Organization
metadata: {name: us}
spec: {identifiers: [{scheme: GLN, value: "4012345000009"}]}
---
apiVersion: crossdock.dev/v1alpha1
kind: DocumentType
metadata: {name: order-v1}
spec:
  name: order
  version: 1
  json: {schema: {type: object, properties: {number: {type: string}}}}
  keys: [{name: number, expression: number}]
---
apiVersion: crossdock.dev/v1alpha1
kind: DocumentType
metadata: {name: notice-v1}
spec:
  name: notice
  version: 1
  json: {schema: {type: object, properties: {number: {type: string}}}}
  keys: [{name: number, expression: number}]
---
apiVersion: crossdock.dev/v1alpha1
kind: Mapping
metadata: {name: order-to-orders}
spec:
  from: {documentTypeRef: {name: order-v1}}
  to: {edifact: {message: ORDERS, directory: D.01B}}
  expression: '{"BGM": {"BGM01": {"BGM0101": "220"}, "BGM02": {"BGM0201": number}}}'
---
apiVersion: crossdock.dev/v1alpha1
kind: Mapping
metadata: {name: notice-from-desadv}
spec: {from: {edifact: {message: DESADV}}, to: {documentTypeRef: {name: notice-v1}}, expression: '{"number": BGM.BGM02.BGM0201}'}
---
apiVersion: crossdock.dev/v1alpha1
kind: Connector
metadata: {name: mailbox}
spec: {directory: {inbound: /mail/in, outbound: /mail/out}}
---
apiVersion: crossdock.dev/v1alpha1
kind: PartnerProfile
metadata: {name: eancom}
spec:
  edifact: {directory: D.01B, envelopeErrors: Reject, segmentErrors: Accept, lineLength: 80}
  acknowledgments: {send: Functional}
  documents:
  - {documentTypeRef: {name: order-v1}, edifact: {message: ORDERS, association: EAN010}, mappingRef: {name: order-to-orders}}
  - {documentTypeRef: {name: notice-v1}, edifact: {message: DESADV}, mappingRef: {name: notice-from-desadv}}
---
apiVersion: crossdock.dev/v1alpha1
kind: Partner
metadata: {name: muster}
spec:
  profileRef: {name: eancom}
  identifiers: [{scheme: GLN, value: "4098765000005"}]
  edifact: {syntax: "UNOY:4"}
  channel: {connectorRef: {name: mailbox}}
---
apiVersion: crossdock.dev/v1alpha1
kind: Partner
metadata: {name: nameless}
spec:
  profileRef: {name: eancom}
  identifiers: [{scheme: System, system: erp, value: "100345"}]
---
apiVersion: crossdock.dev/v1alpha1
kind: Partner
metadata: {name: other-message}
spec:
  identifiers: [{scheme: EDIFACT, value: OTHER}]
  documents: [{documentTypeRef: {name: notice-v1}, edifact: {message: RECADV}, mappingRef: {name: notice-from-desadv}}]
---
apiVersion: crossdock.dev/v1alpha1
kind: Partner
metadata: {name: without-mapping}
spec:
  identifiers: [{scheme: EDIFACT, qualifier: ZZ, value: BARE}]
  documents: [{documentTypeRef: {name: notice-v1}, edifact: {message: DESADV}}]
---
apiVersion: crossdock.dev/v1alpha1
kind: Partner
metadata: {name: older}
spec:
  profileRef: {name: eancom}
  identifiers: [{scheme: GLN, value: "4098765000012"}]
  edifact: {directory: D.96A}
  channel: {connectorRef: {name: mailbox}}
