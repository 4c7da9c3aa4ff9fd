# The clusters of failover.yaml after the failover and writes on both sides. No offset sync fell within the real failback.
plan: failback
protocol: aligned
clusters: {east: {}, west: {}}
mirrors:
  to-west: {from: east, to: west}
  to-east: {from: west, to: east, next-sync: 50s}
topics:
  orders:
    mirror: to-west
    partitions:
      0: {east: {replicas: [0], log-start: 0, end: 175, epochs: {0: 0}}, state: STOPPED, mirrored-end: 100,
          west: {replicas: [0], log-start: 0, end: 131, epochs: {0: 0, 11: 100}}}
      1: {east: {replicas: [0], log-start: 0, end: 160, epochs: {0: 0}}, state: STOPPED, mirrored-end: 100,
          west: {replicas: [0], log-start: 0, end: 131, epochs: {0: 0, 11: 100}}}
      2: {east: {replicas: [0], log-start: 20, end: 107, epochs: {0: 20}}, state: STOPPED, mirrored-end: 100,
          west: {replicas: [0], log-start: 20, end: 131, epochs: {0: 20, 11: 100}}}
  payments:
    mirror: to-west
    transactional: true
    partitions:
      0: {east: {replicas: [0], log-start: 0, end: 78, epochs: {0: 0}}, state: STOPPED, mirrored-end: 17,
          west: {replicas: [0], log-start: 0, end: 22, epochs: {0: 0, 11: 17}}}
      1: {east: {replicas: [0], log-start: 0, end: 22, epochs: {0: 0}}, state: STOPPED, mirrored-end: 21,
          west: {replicas: [0], log-start: 0, end: 27, epochs: {0: 0, 11: 21}}}
  profiles:
    mirror: to-west
    configs: {east: {cleanup.policy: compact}}
    partitions:
      0: {east: {replicas: [0], log-start: 0, end: 76, epochs: {0: 0}}, state: STOPPED, mirrored-end: 20,
          west: {replicas: [0], log-start: 0, end: 23, epochs: {0: 0, 11: 20}}}
      1: {east: {replicas: [0], log-start: 0, end: 24, epochs: {0: 0}}, state: STOPPED, mirrored-end: 20,
          west: {replicas: [0], log-start: 0, end: 23, epochs: {0: 0, 11: 20}}}
groups:
  billing:
    reset: latest
    offsets: {orders: {0: {east: {offset: 65, epoch: 0}, west: 131}, 1: {east: {offset: 65, epoch: 0}, west: 131}, 2: {east: {offset: 85, epoch: 0}, west: 131}}}
  search:
    reset: latest
    offsets: {orders: {0: {east: {offset: 170, epoch: 0}, west: 131}, 1: {east: {offset: 160, epoch: 0}, west: 131}, 2: {east: {offset: 100, epoch: 0}, west: 131}}}
  stayed: {reset: latest, offsets: {orders: {2: {east: {offset: 107, epoch: 0}, west: none}}}}
producers: {pay: {cluster: west, topics: payments, rate: [0, 0.2], transactional: true}}
steps:
  - stop-producers: pay
  - start: {mirror: to-east}
  - wait-for-state: {mirror: to-east, state: MIRRORING}
  - wait-for-lag: {mirror: to-east}
  - stop: {mirror: to-east}
  - wait-for-state: {mirror: to-east, state: STOPPED}
  - move-groups: {to: east}
