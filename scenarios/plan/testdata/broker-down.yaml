# Broker 12 of west is down, and orders wants two in-sync replicas there: the stop cannot append its producer reset.
plan: broker-down
clusters: {east: {}, west: {down: [12]}}
mirrors:
  to-west: {from: east, to: west}
topics:
  orders:
    mirror: to-west
    configs: {west: {min.insync.replicas: 2}}
    partitions:
      0:
        east: {replicas: [1, 2], log-start: 0, end: 100}
        west: {replicas: [11, 12], isr: [11], log-start: 0, end: 100}
        state: MIRRORING
        lag: 0
  users:
    mirror: to-west
    partitions:
      0:
        east: {replicas: [1, 2], log-start: 0, end: 40}
        west: {replicas: [11, 13], log-start: 0, end: 40}
        state: MIRRORING
        lag: 0
producers: {}
ask: [Q1, Q5]
steps:
- stop: {mirror: to-west}
- wait-for-state: {mirror: to-west, state: STOPPED, within: 2m}
