# The configs of a topic are written down as kafka-configs shows them. Scenarios know both of the further keys.
# Expected: the file is taken, nothing is lost, exit status 0.
plan: report-topic-configs
clusters: {east: {}, west: {}}
mirrors:
  dr: {from: east, to: west}
topics:
  orders:
    mirror: dr
    configs:
      east: {min.insync.replicas: 2, retention.ms: 259200000, max.message.bytes: 3145728}
      west: {min.insync.replicas: 2, retention.ms: 259200000, max.message.bytes: 3145728}
    partitions:
      0:
        east: {replicas: [1, 2, 3], log-start: 0, end: 9000}
        west: {replicas: [11, 12, 13], log-start: 0, end: 9000}
        state: MIRRORING
        lag: 0
producers: {}
ask: [Q1, Q5]
steps:
- stop: {mirror: dr}
- wait-for-state: {mirror: dr, state: STOPPED}
