# A job that writes twice a day was idle when the rates were measured. No step stops or moves it.
plan: idle-job
protocol: aligned
measured: 5s
clusters: {old: {}, new: {}}
mirrors:
  move: {from: old, to: new}
topics:
  orders:
    mirror: move
    partitions:
      0:
        old: {replicas: [1, 2, 3], log-start: 0, end: 90000, epochs: {0: 0}}
        new: {replicas: [11, 12, 13], log-start: 0, end: 90000}
        state: MIRRORING
groups: {}
producers:
  shop: {cluster: old, topics: [orders], rate: 40}
  export-job: {cluster: old, topics: [orders], rate: 0}
steps:
  - stop-producers: shop
  - wait-for-lag: {mirror: move}
  - stop: {mirror: move}
  - wait-for-state: {mirror: move, state: STOPPED}
  - wait: 2s
  - move-producers: {producers: shop, to: new}
