plan: offsets-set-by-hand
protocol: aligned
clusters: {east: {}, west: {}}
mirrors:
  to-west: {name: dr, from: east, to: west, exclude-groups: billing}
topics:
  orders:
    mirror: to-west
    partitions:
      0:
        east: {replicas: [1, 2, 3], log-start: 0, end: 100000}
        west: {replicas: [11, 12, 13], log-start: 0, end: 100000}
        state: MIRRORING
producers: {}
groups:
  billing: {active: false, reset: latest, offsets: {orders: {0: {east: 99000, west: none}}}}
steps:
  - stop: {mirror: to-west}
  - wait-for-state: {mirror: to-west, state: STOPPED}
  - reset-offsets: {groups: billing, cluster: west, to: {orders: {0: 99000}}}
  - move-groups: {to: west}
