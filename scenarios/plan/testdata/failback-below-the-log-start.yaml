# West has deleted, by retention, what east has still; then comes the way back.
plan: failback-below-the-log-start
clusters: {east: {}, west: {}}
mirrors:
  to-west: {name: dr, from: east, to: west}
  to-east: {name: dr, from: west, to: east}
topics:
  orders:
    mirror: to-west
    partitions:
      0:
        east: {replicas: [1, 2], leader: 1, log-start: 0, end: 25}
        west: {replicas: [11, 12], leader: 11, log-start: 10, end: 30}
        state: STOPPED
        mirrored-end: 20
        last-mirrored-epoch: 0
groups: {billing: {offsets: {orders: {0: {east: 0, west: none}}}}}
producers: {}
steps:
  - start: {mirror: to-east}
  - wait-for-state: {mirror: to-east, state: MIRRORING, within: 5m}
  - wait-for-lag: {mirror: to-east, within: 5m}
