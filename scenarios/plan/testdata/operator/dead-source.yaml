# The same clusters later. East was measured and killed, 80 records ahead on orders-0. Every real stop was refused.
plan: dead-source
protocol: aligned
clusters: {east: {down: all}, west: {}}
mirrors: {to-west: {from: east, to: west}}
topics:
  orders:
    mirror: to-west
    partitions:
      0: {east: {replicas: [0], log-start: 0, end: 212}, west: {replicas: [0], log-start: 0, end: 132}, state: FAILED}
      1: {east: {replicas: [0], log-start: 0, end: 132}, west: {replicas: [0], log-start: 0, end: 132}, state: FAILED}
      2: {east: unknown, west: {replicas: [0], log-start: 20, end: 132}, state: FAILED}
groups: {}
producers: {}
steps:
  - stop: {mirror: to-west}
  - wait: 4m
  - stop: {mirror: to-west}
