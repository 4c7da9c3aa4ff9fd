plan: never-committed
protocol: aligned
clusters: {east: {}, west: {}}
mirrors:
  to-west: {name: dr, from: east, to: west}
topics:
  orders:
    mirror: to-west
    partitions:
      0:
        east: {replicas: [1, 2, 3], log-start: 0, end: 5659185}
        west: {replicas: [11, 12, 13], log-start: 0, end: 5659185}
        state: MIRRORING
producers:
  shop: {cluster: east, topics: [orders], rate: 40}
groups:
  load-test: {active: true, rate: 1000000, reset: latest, offsets: {orders: {0: {east: none, west: none}}}}
steps:
  - stop-producers: shop
  - wait-for-lag: {mirror: to-west}
  - wait: 2m
  - stop: {mirror: to-west}
  - wait-for-state: {mirror: to-west, state: STOPPED}
  - move-producers: {producers: shop, to: west}
  - wait: 30s
  - move-groups: {to: west}
