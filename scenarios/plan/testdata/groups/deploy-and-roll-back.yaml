# A group without synced offsets is deployed on the copy, rolled back, and deployed again.
# Nothing is skipped: the group jumps over about 1,000 records at its first move, and reads them after the rollback.
# About 7,600 records are read again, 1,500 on east and 6,100 on west.
plan: deploy-and-roll-back
ask: [Q3, Q5]
protocol: aligned
clusters: {east: {}, west: {}}
mirrors:
  dr: {from: east, to: west, exclude-groups: [billing]}
topics:
  orders:
    mirror: dr
    partitions:
      0:
        east: {replicas: [1, 2, 3], log-start: 0, end: 1000000, epochs: {0: 0}}
        west: {replicas: [11, 12, 13], log-start: 0, end: 1000000}
        state: MIRRORING
groups:
  billing: {active: true, reset: latest, rate: 2000, offsets: {orders: {0: {east: 1000000, west: none}}}}
producers:
  shop: {cluster: east, topics: [orders], rate: 50}
steps:
  - stop-groups: billing
  - wait: 20s
  - move-groups: {groups: billing, to: west}
  - wait: 30s
  - stop-groups: billing
  - move-groups: {groups: billing, to: east}
  - wait: 2m
  - stop-groups: billing
  - move-groups: {groups: billing, to: west}
