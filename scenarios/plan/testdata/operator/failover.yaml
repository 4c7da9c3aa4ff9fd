# Two one-broker clusters of the July 2026 prototype, measured just before a real failover. The mirror's fetches were held back.
plan: failover
protocol: aligned
clusters: {east: {}, west: {}}
mirrors: {to-west: {from: east, to: west}}
topics:
  orders:
    mirror: to-west
    partitions:
      0: {east: {replicas: [0], log-start: 0, end: 170}, west: {replicas: [0], log-start: 0, end: 100}, state: MIRRORING}
      1: {east: {replicas: [0], log-start: 0, end: 160}, west: {replicas: [0], log-start: 0, end: 100}, state: MIRRORING}
      2: {east: {replicas: [0], log-start: 20, end: 100}, west: {replicas: [0], log-start: 20, end: 100}, state: MIRRORING}
  payments:
    mirror: to-west
    transactional: true
    partitions:
      0: {east: {replicas: [0], log-start: 0, end: 78}, west: {replicas: [0], log-start: 0, end: 17, last-stable-offset: 17}, state: MIRRORING}
      1: {east: {replicas: [0], log-start: 0, end: 22}, west: {replicas: [0], log-start: 0, end: 21, last-stable-offset: 17}, state: MIRRORING}
  profiles:
    mirror: to-west
    configs: {east: {cleanup.policy: compact}}
    partitions:
      0: {east: {replicas: [0], log-start: 0, end: 75}, west: {replicas: [0], log-start: 0, end: 20}, state: MIRRORING}
      1: {east: {replicas: [0], log-start: 0, end: 20}, west: {replicas: [0], log-start: 0, end: 20}, state: MIRRORING}
groups:
  billing: {reset: latest, offsets: {orders: {0: {east: 65, west: 40}, 1: {east: 65, west: 40}, 2: {east: 85, west: 60}}}}
  search: {reset: latest, offsets: {orders: {0: {east: 170, west: 100}, 1: {east: 160, west: 100}, 2: {east: 100, west: 100}}}}
producers: {}
steps:
  - stop: {mirror: to-west}
  - wait-for-state: {mirror: to-west, state: STOPPED}
  - move-groups: {to: west}
