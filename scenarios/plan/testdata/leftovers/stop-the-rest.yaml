# The last stop is refused as a whole, because sales is already stopped.
plan: stop-the-rest
protocol: aligned
clusters: {old: {}, new: {}}
mirrors:
  move: {from: old, to: new}
topics:
  sales:
    mirror: move
    partitions:
      0: &p
        old: {replicas: [1], log-start: 0, end: 9000, epochs: {0: 0}}
        new: {replicas: [4], log-start: 0, end: 9000}
        state: MIRRORING
  people:
    mirror: move
    partitions:
      0: *p
groups: {}
producers:
  shop: {cluster: old, topics: [sales], rate: 10}
steps:
  - stop-producers: shop
  - wait-for-lag: {mirror: move}
  - stop: {mirror: move, topics: [sales]}
  - wait-for-state: {mirror: move, topics: [sales], state: STOPPED}
  - move-producers: {producers: shop, to: new}
  - wait: 2m
  - stop: {mirror: move}
  - wait-for-state: {mirror: move, state: STOPPED}
