# Both source replicas of orders-0 are down, and a third source broker is up.
# Right: Q5 is not YES, exit 1. The partition is FAILED and the stop is refused.
plan: partial-outage
protocol: aligned
clusters: {east: {down: [1, 2]}, west: {}}
mirrors:
  dr: {from: east, to: west}
topics:
  orders:
    mirror: dr
    partitions:
      0:
        east: {replicas: [1, 2], isr: [2], leader: none, log-start: 0, end: 800}
        west: {replicas: [11, 12], log-start: 0, end: 800}
        state: MIRRORING
      1:
        east: {replicas: [2, 3], isr: [3], log-start: 0, end: 70}
        west: {replicas: [11, 12], log-start: 0, end: 70}
        state: MIRRORING
groups: {}
producers: {}
ask: [Q5]
steps:
- stop: {mirror: dr}
- wait-for-state: {mirror: dr, state: STOPPED}
