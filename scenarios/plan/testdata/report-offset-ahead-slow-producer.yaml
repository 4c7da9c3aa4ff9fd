# The group's offset on west is 5,000 beyond west's end. West takes about 620 records before the group comes, so its end is
# about 50,620, and 55,000 is out of range.
# Expected: the group begins at 0 by auto.offset.reset, reads 50,000 again and skips none.
plan: report-offset-ahead-slow-producer
protocol: start-stop
clusters: {east: {down: [1, 2, 3]}, west: {}}
mirrors:
  dr: {from: east, to: west}
topics:
  orders:
    mirror: dr
    partitions:
      0:
        east: {replicas: [1, 2, 3], log-start: 0, end: 55000}
        west: {replicas: [11, 12, 13], log-start: 0, end: 50000}
        state: MIRRORING
        lag: 5000
groups:
  billing: {reset: earliest, offsets: {orders: {0: {east: 55000, west: {offset: 55000, epoch: none}}}}}
producers:
  checkout: {cluster: east, topics: [orders], rate: 10}
ask: [Q3]
steps:
- stop: {mirror: dr}
- wait-for-state: {mirror: dr, state: STOPPED}
- move-producers: {to: west}
- wait: 60s
- move-groups: {to: west}
