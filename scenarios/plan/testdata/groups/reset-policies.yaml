plan: reset-policies
protocol: aligned
clusters: {east: {}, west: {}}
mirrors:
  to-west: {name: dr, from: east, to: west}
topics:
  orders:
    mirror: to-west
    partitions:
      0:
        east: {replicas: [1, 2, 3], log-start: 0, end: 5000}
        west: {replicas: [11, 12, 13], log-start: 0, end: 5000}
        state: MIRRORING
producers: {}
groups:
  billing: {active: false, reset: none, offsets: {orders: {0: {east: 4900, west: 4900}}}}
  search: {active: false, reset: "by_duration:PT1H", offsets: {orders: {0: {east: 5000, west: 5000}}}}
steps:
  - stop: {mirror: to-west}
  - wait-for-state: {mirror: to-west, state: STOPPED}
  - move-groups: {to: west}
