# While the mirror was paused, retention on east removed 400,000 records that west never got and the group never read.
# Expected: Q3 counts 400,000 skipped (records below where the group goes on that it had not read), the gap is told,
# and the exit status is 1.
plan: report-retention-passed-the-mirror
clusters: {east: {}, west: {}}
mirrors:
  dr: {from: east, to: west}
topics:
  orders:
    mirror: dr
    partitions:
      0:
        east: {replicas: [1, 2, 3], log-start: 5000400000, end: 5001000000}
        west: {replicas: [11, 12, 13], log-start: 4999000000, end: 5000000000}
        state: PAUSED
        lag: 1000000
groups:
  billing: {reset: earliest, offsets: {orders: {0: {east: 5000000000, west: 5000000000}}}}
producers: {}
ask: [Q1, Q3]
steps:
- resume: {mirror: dr}
- wait-for-lag: {mirror: dr}
- wait: 2m
- stop: {mirror: dr}
- wait-for-state: {mirror: dr, state: STOPPED}
- move-groups: {to: west}
