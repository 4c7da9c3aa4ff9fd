# All of east is gone, the mirror was 1,000,000 records behind 10 minutes ago, and one partition is in a state in passing.
plan: site-lost
measured: 10m
clusters: {east: {down: [1, 2]}, west: {}}
mirrors:
  to-west: {from: east, to: west}
topics:
  orders:
    mirror: to-west
    partitions:
      0:
        east: {replicas: [1, 2], leader: none, log-start: 1000000000, end: 3000000000}
        west: {replicas: [11, 12], log-start: 1000000000, end: 2999000000, age: 0s}
        state: MIRRORING
        lag: 1000000
      1:
        east: {replicas: [2, 1], leader: none, log-start: 0, end: 700}
        west: {replicas: [12, 11], log-start: 0, end: 700}
        state: LOG_ALIGNMENT
producers: {}
ask: [Q1, Q2, Q5]
steps:
- stop: {mirror: to-west}
- wait-for-state: {mirror: to-west, state: STOPPED}
