# The source has gained a partition that the mirror has not created yet. The failover comes before the next sync.
# Right: Q1 is CERTAIN, with 250 records of orders-1 lost.
plan: partition-not-on-the-mirror
protocol: aligned
clusters: {east: {}, west: {}}
mirrors:
  dr: {from: east, to: west}
topics:
  orders:
    mirror: dr
    partitions:
      0:
        east: {replicas: [1, 2, 3], log-start: 0, end: 4000}
        west: {replicas: [11, 12, 13], log-start: 0, end: 4000}
        state: MIRRORING
      1:
        east: {replicas: [1, 2, 3], log-start: 0, end: 250}
        state: UNKNOWN
groups: {}
producers: {}
ask: [Q1]
steps:
- stop: {mirror: dr}
- wait-for-state: {mirror: dr, state: STOPPED}
