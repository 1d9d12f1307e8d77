# The suppliers. Onboarding one more on a known profile: a Connector, these few lines and a row in `suppliers` (open-orders.yaml).
apiVersion: crossdock.dev/v1alpha1
kind: Partner
metadata: {name: acme-supplies, labels: {tier: gold}}
spec:
  profileRef: {name: x12-4010-mailbox}
  displayName: Acme Supplies GmbH
  identifiers:
  - {scheme: X12, qualifier: ZZ, value: ACME}
  - {scheme: System, system: erp, value: "100345"}       # its supplier number in our ERP
  channel: {connectorRef: {name: acme-mailbox}}
---
apiVersion: crossdock.dev/v1alpha1
kind: Partner
metadata: {name: nordic-parts, labels: {tier: silver}}
spec:
  profileRef: {name: x12-4010-mailbox}
  displayName: Nordic Parts AS
  calendar: {timeZone: Europe/Oslo, workingHours: [{days: [Mon, Tue, Wed, Thu, Fri], from: "07:00", to: "15:00"}], holidays: {country: "NO"}, cutOff: "13:00"}
  identifiers:
  - {scheme: X12, qualifier: ZZ, value: NORDIC}
  - {scheme: System, system: erp, value: "100512"}
  channel: {connectorRef: {name: nordic-mailbox}}
---
apiVersion: crossdock.dev/v1alpha1
kind: Partner
metadata: {name: baltic-tools, labels: {tier: silver}}
spec:
  profileRef: {name: x12-4010-mailbox}
  displayName: Baltic Tools OÜ
  identifiers:
  - {scheme: X12, qualifier: ZZ, value: BALTIC}
  - {scheme: System, system: erp, value: "100678"}
  channel: {connectorRef: {name: baltic-mailbox}}
---
apiVersion: crossdock.dev/v1alpha1
kind: Partner
metadata: {name: sunrise-goods, labels: {tier: gold}}
spec:
  profileRef: {name: portal-json}
  displayName: Sunrise Goods Ltd
  identifiers:
  - {scheme: System, system: erp, value: "100701"}
  channel: {outbound: {connectorRef: {name: sunrise-portal}}}
  credentials:
  - apiKey: {secretKeyRef: {name: sunrise-goods, key: inboundApiKey}}
