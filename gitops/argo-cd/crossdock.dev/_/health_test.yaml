tests:
- healthStatus:
    status: Progressing
    message: "The operator has not processed this resource yet"
  inputPath: testdata/new.yaml
- healthStatus:
    status: Healthy
    message: "All conditions are as they should be."
  inputPath: testdata/ready.yaml
- healthStatus:
    status: Healthy
    message: "PodFailing: OOMKilled: pod a: killed; 1 other pods work"
  inputPath: testdata/pod-failing.yaml
- healthStatus:
    status: Degraded
    message: "InvalidExpression: spec.expression: Expected }"
  inputPath: testdata/broken-mapping.yaml
- healthStatus:
    status: Suspended
    message: "Paused: It receives and keeps."
  inputPath: testdata/paused.yaml
- healthStatus:
    status: Suspended
    message: "Held: Hold erp-down: maintenance"
  inputPath: testdata/held.yaml
- healthStatus:
    status: Progressing
    message: "BrokerUnavailable: connection refused"
  inputPath: testdata/broker-away.yaml
- healthStatus:
    status: Progressing
    message: "It is being deleted"
  inputPath: testdata/deleted.yaml
