# The mirror is 600 million records behind and copies 5,000 a second.
# Right: with the rate, the wait times out and 598,500,000 records are lost. Without it, Q1 is open (exit 4), not NEVER.
plan: far-behind
protocol: aligned
clusters: {east: {}, west: {}}
mirrors:
  dr: {from: east, to: west}
topics:
  orders:
    mirror: dr
    partitions:
      0:
        east: {replicas: [1, 2, 3], log-start: 0, end: 650000000}
        west: {replicas: [11, 12, 13], log-start: 0, end: 50000000}
        state: MIRRORING
groups: {}
producers: {}
ask: [Q1, Q5]
steps:
- wait-for-lag: {mirror: dr, within: 5m}
- stop: {mirror: dr}
- wait-for-state: {mirror: dr, state: STOPPED}
