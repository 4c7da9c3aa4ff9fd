# A group is idle for 8 days. Kafka drops its offsets after 7 (offsets.retention.minutes), so with reset: latest it skips 500 records.
plan: idle-group
protocol: aligned
clusters: {east: {}, west: {}}
mirrors: {dr: {from: east, to: west}}
topics:
  orders:
    mirror: dr
    configs: {east: {retention.ms: -1}, west: {retention.ms: -1}}
    partitions:
      0:
        east: {replicas: [1], log-start: 0, end: 1000, epochs: {0: 0}}
        west: {replicas: [11], log-start: 0, end: 1000, epochs: {0: 0}}
        state: MIRRORING
groups:
  batch: {active: false, reset: latest, offsets: {orders: {0: {east: 500, west: 500}}}}
producers: {}
steps:
  - stop: {mirror: dr}
  - wait-for-state: {mirror: dr, state: STOPPED}
  - wait: 192h
  - move-groups: {groups: batch, to: west}
