groups:
- name: crossdock
  rules:
  - alert: CrossdockNoLeader
    expr: sum(crossdock_operator_leader) == 0 or absent(crossdock_operator_leader)
    for: 2m
    labels: {severity: warning}
    annotations:
      runbook_url: docs/guides/operations.md#crossdocknoleader
      summary: No operator replica is the leader
      description: Changes to resources have no effect. Documents keep flowing with the active plans.
  - alert: CrossdockReconcileErrors
    expr: sum(rate(crossdock_operator_reconciles_total{result="error"}[5m])) > 0
    for: 10m
    labels: {severity: warning}
    annotations:
      runbook_url: docs/guides/operations.md#crossdockreconcileerrors
      summary: The operator keeps failing to reconcile a namespace
      description: Check the conditions (kubectl get crossdock -A) and the operator's log.
  - alert: CrossdockBrokerUnhealthy
    expr: min by (namespace) (crossdock_broker_healthy) == 0
    for: 2m
    labels: {severity: critical}
    annotations:
      runbook_url: docs/guides/operations.md#crossdockbrokerunhealthy
      summary: A runtime of {{ $labels.namespace }} cannot reach the broker, or the broker does not accept messages
      description: Senders are refused, and nothing is lost. Check RabbitMQ for memory and disk alarms.
  - alert: CrossdockNoRuntime
    expr: sum by (namespace) (kube_deployment_status_replicas_ready{deployment="crossdock-runtime"}) == 0
    for: 2m
    labels: {severity: critical}
    annotations:
      runbook_url: docs/guides/operations.md#crossdocknoruntime
      summary: No runtime of {{ $labels.namespace }} is ready
      description: Documents wait in their queues. Check the pods of the Deployment crossdock-runtime.
  - alert: CrossdockDocumentsOld
    expr: max by (namespace, queue) (crossdock_queue_age_seconds) > 3600
    # Longer than a single document's age is reported, because one replayed letter is not a backlog.
    for: 20m
    labels: {severity: warning}
    annotations:
      runbook_url: docs/guides/operations.md#crossdockdocumentsold
      summary: Documents in {{ $labels.namespace }}/{{ $labels.queue }} are more than an hour old when they are processed
      description: 'A destination is slow or down. To see which one: kubectl exec -n {{ $labels.namespace }} deploy/crossdock-tracker -- crossdock status'
  - alert: CrossdockRetriesOld
    expr: max by (namespace) (crossdock_retries_oldest_seconds) > 3600
    for: 5m
    labels: {severity: warning}
    annotations:
      runbook_url: docs/guides/operations.md#crossdockretriesold
      summary: A document of {{ $labels.namespace }} has been retried for more than an hour
      description: 'A destination is down or refuses documents. To see which one: kubectl exec -n {{ $labels.namespace }} deploy/crossdock-tracker -- crossdock status'
  - alert: CrossdockOrderBlocked
    expr: max by (namespace, integration, destination) (crossdock_order_blocked_seconds) > 900
    for: 1m
    labels: {severity: warning}
    annotations:
      runbook_url: docs/guides/operations.md#crossdockorderblocked
      summary: A failing document has blocked its ordering key for more than 15 minutes in {{ $labels.namespace }}/{{ $labels.integration }}
      description: The Integration's Degraded condition names the document, its key and the error.
  - alert: CrossdockPublishingBlocked
    expr: max by (namespace) (crossdock_publish_blocked) == 1
    for: 1m
    labels: {severity: critical}
    annotations:
      runbook_url: docs/guides/operations.md#crossdockpublishingblocked
      summary: The broker of {{ $labels.namespace }} does not accept messages because of an alarm
      description: Senders get 503, and nothing is lost. Free memory or disk space in RabbitMQ.
  - alert: CrossdockDeadLetteringStuck
    expr: max by (namespace, queue) (crossdock_queue_messages{state="dead_lettering"}) > 0
    for: 15m
    labels: {severity: critical}
    annotations:
      runbook_url: docs/guides/operations.md#crossdockdeadletteringstuck
      summary: Messages of {{ $labels.namespace }}/{{ $labels.queue }} cannot be moved to their target queue
      description: They are not lost, but count as neither ready nor unacknowledged. The target queue is unavailable or full.
  - alert: CrossdockLost
    expr: max by (namespace) (crossdock_queue_messages{queue="lost",state="ready"}) > 0
    for: 5m
    labels: {severity: critical}
    annotations:
      runbook_url: docs/guides/operations.md#crossdocklost
      summary: Messages of {{ $labels.namespace }} returned from a retry delay, but their queue no longer exists
      description: They are kept in the queue named lost. Their queue or its binding was deleted.
  - alert: CrossdockDeadLetters
    expr: max by (namespace) (crossdock_documents{state="DeadLettered"}) > 0
    for: 15m
    labels: {severity: warning}
    annotations:
      runbook_url: docs/guides/operations.md#crossdockdeadletters
      summary: Documents of {{ $labels.namespace }} have failed and need attention
      description: 'To list them by cause: kubectl exec -n {{ $labels.namespace }} deploy/crossdock-tracker -- crossdock dlq groups'
  - alert: CrossdockTopologyDrift
    expr: max by (namespace, kind) (crossdock_topology_drift) > 0
    for: 2m
    labels: {severity: critical}
    annotations:
      runbook_url: docs/guides/operations.md#crossdocktopologydrift
      summary: Queues of {{ $labels.namespace }} differ from their declaration ({{ $labels.kind }})
      description: Messages may not be protected against loss. The Programmed condition of the affected Integrations has the details.
  - alert: CrossdockControlPlaneLag
    expr: max(crossdock_operator_lag_seconds) > 60
    for: 5m
    labels: {severity: warning}
    annotations:
      runbook_url: docs/guides/operations.md#crossdockcontrolplanelag
      summary: A change to a resource has not taken effect after more than a minute
      description: Documents keep flowing with the active plans. Check the operator's log, and the response times of the API server and RabbitMQ.
  - alert: CrossdockJournalBehind
    expr: max by (namespace) (crossdock_journal_lag_seconds) > 300
    for: 10m
    labels: {severity: warning}
    annotations:
      runbook_url: docs/guides/operations.md#crossdockjournalbehind
      summary: Accounts of {{ $labels.namespace }} lag behind their journal
      description: Accounts are delayed but correct. Check PostgreSQL and the tracker's pod.
  - alert: CrossdockJournalNotFollowed
    expr: |-
      max by (namespace) (crossdock_journal_following) == 0
        or max by (namespace) (kube_deployment_status_replicas_ready{deployment="crossdock-tracker"}) == 0
    for: 10m
    labels: {severity: warning}
    annotations:
      runbook_url: docs/guides/operations.md#crossdockjournalnotfollowed
      summary: No tracker is processing the journal of {{ $labels.namespace }}
      description: Accounts are not updated, and will catch up later. The tracker's readiness check gives the reason, usually that PostgreSQL or RabbitMQ is down.
  - alert: CrossdockJournalCutOffSoon
    expr: min by (namespace) (crossdock_journal_cut_off_seconds) < 14400 and on (namespace) max by (namespace) (crossdock_journal_lag_seconds) > 300
    for: 5m
    labels: {severity: critical}
    annotations:
      runbook_url: docs/guides/operations.md#crossdockjournalcutoffsoon
      summary: The journal of {{ $labels.namespace }} will drop unprocessed entries in {{ $value | humanizeDuration }}
      description: The accounts would then be incomplete, but no document is lost. Check PostgreSQL and the tracker's pod now.
  - alert: CrossdockJournalGap
    expr: time() - max by (namespace) (crossdock_journal_gap_timestamp_seconds) < 3600
    labels: {severity: critical}
    annotations:
      runbook_url: docs/guides/operations.md#crossdockjournalgap
      summary: The journal of {{ $labels.namespace }} had a gap
      description: Accounts for that period may be incomplete. No document is lost.
  - alert: CrossdockNobodyTold
    expr: max by (namespace, policy) (crossdock_notifications_waiting) > 0
    for: 15m
    labels: {severity: warning}
    annotations:
      runbook_url: docs/guides/operations.md#crossdocknobodytold
      summary: Notifications of SLAPolicy {{ $labels.namespace }}/{{ $labels.policy }} cannot be delivered
      description: Late orders are detected, but the recipients are not notified. Check the policy's Degraded condition.
  - alert: CrossdockCertificateEnds
    expr: min by (namespace, connector) (crossdock_certificate_end_timestamp_seconds) - time() < 14 * 86400
    for: 5m
    labels: {severity: warning}
    annotations:
      runbook_url: docs/guides/operations.md#crossdockcertificateends
      summary: The partner's certificate in Connector {{ $labels.namespace }}/{{ $labels.connector }} expires in {{ $value | humanizeDuration }}
      description: After that, no AS2 messages can be exchanged with the partner. Ask for the new certificate and add it.
