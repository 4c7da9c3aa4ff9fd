# After 10 minutes on west, the rollback only routes the producer to east again.
plan: rollback-by-routing
protocol: aligned
clusters: {east: {}, west: {}}
mirrors:
  out: {name: dr, from: east, to: west, throughput: 5000}
topics:
  orders:
    mirror: out
    partitions:
      0:
        east: {replicas: [1, 2, 3], log-start: 0, end: 50000, epochs: {0: 0}}
        west: {replicas: [4, 5, 6], log-start: 0, end: 50000}
        state: MIRRORING
groups: {}
producers:
  shop: {cluster: east, topics: [orders], rate: 100}
steps:
  - stop-producers: shop
  - wait-for-lag: {mirror: out}
  - stop: {mirror: out}
  - wait-for-state: {mirror: out, state: STOPPED}
  - move-producers: {producers: shop, to: west}
  - wait: 10m
  - move-producers: {producers: shop, to: east}
