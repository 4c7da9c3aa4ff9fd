# The offset of billing was synchronised to west before its records were, and east is out of reach now.
plan: offset-ahead-of-the-mirror
clusters: {east: {reachable: false}, west: {}}
mirrors:
  to-west: {from: east, to: west}
topics:
  orders:
    mirror: to-west
    partitions:
      0:
        east: {replicas: [1, 2], log-start: 0, end: 120}
        west: {replicas: [11, 12], log-start: 0, end: 100}
        state: MIRRORING
groups:
  billing: {offsets: {orders: {0: {east: 110, west: {offset: 110, epoch: none}}}}}
producers:
  checkout: {cluster: east, topics: [orders], rate: 20}
ask: [Q1, Q3, Q4, Q5]
steps:
- stop: {mirror: to-west}
- wait-for-state: {mirror: to-west, state: STOPPED}
- move-producers: {to: west}
  takes: 2s
- move-groups: {to: west}
