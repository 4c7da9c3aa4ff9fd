# Written by mirrorsim plan import. It could not learn:
#   - billing, search: auto.offset.reset, taken to be Kafka's default, latest
#   - which groups the mirror syncs, taken to be all: add groups and exclude-groups
#   - the time from these readings to the first step: add measured
plan: imported
protocol: aligned # the revision closest to real brokers
unknown: # no answer is an all-clear until you settle and delete these
  - "producers and rates come from one sample, widened to half and twice: add producers that were idle, and check peaks and acks"
clusters: {source: {}, mirror: {}}
mirrors:
  forward: {name: "dr", from: source, to: mirror, throughput: [14.64, 1000000000]}
  back: {name: "dr", from: mirror, to: source}
topics:
  "orders":
    mirror: forward
    configs:
      source: {min.insync.replicas: "1", unclean.leader.election.enable: "false", mirror.support.unclean.leader.election: "false", remote.storage.enable: "false", cleanup.policy: "delete"}
      mirror: {min.insync.replicas: "1", unclean.leader.election.enable: "false", mirror.support.unclean.leader.election: "false", remote.storage.enable: "false", cleanup.policy: "delete"}
    partitions:
      0:
        source: {replicas: [0], leader-epoch: 0, log-start: 0, end: 1365, epochs: {0: 0}}
        mirror: {replicas: [0], leader-epoch: 11, log-start: 0, end: 1365, epochs: {0: 0}}
        state: MIRRORING
      1:
        source: {replicas: [0], leader-epoch: 0, log-start: 0, end: 273, epochs: {0: 0}}
        mirror: {replicas: [0], leader-epoch: 11, log-start: 0, end: 273, epochs: {0: 0}}
        state: MIRRORING
  "payments":
    mirror: forward
    transactional: true
    configs:
      source: {min.insync.replicas: "1", unclean.leader.election.enable: "false", mirror.support.unclean.leader.election: "false", remote.storage.enable: "false", cleanup.policy: "delete"}
      mirror: {min.insync.replicas: "1", unclean.leader.election.enable: "false", mirror.support.unclean.leader.election: "false", remote.storage.enable: "false", cleanup.policy: "delete"}
    partitions:
      0:
        source: {replicas: [0], leader-epoch: 0, log-start: 0, end: 367, last-stable-offset: 363, epochs: {0: 0}}
        mirror: {replicas: [0], leader-epoch: 11, log-start: 0, end: 367, last-stable-offset: 363, epochs: {0: 0}}
        state: MIRRORING
groups:
  "billing":
    cluster: source
    active: true
    reset: latest
    offsets:
      "orders":
        0: {source: {offset: 1295, epoch: 0}, mirror: {offset: 990, epoch: 0}}
        1: {source: {offset: 259, epoch: 0}, mirror: {offset: 198, epoch: 0}}
      "payments":
        0: {source: {offset: 340, epoch: 0}, mirror: {offset: 263, epoch: 0}}
  "search":
    cluster: source
    active: true
    reset: latest
    rate: {"orders": {0: [5.66, 22.65], 1: [1.65, 6.63]}}
    offsets:
      "orders":
        0: {source: {offset: 745, epoch: 0}, mirror: {offset: 574, epoch: 0}}
        1: {source: {offset: 206, epoch: 0}, mirror: {offset: 156, epoch: 0}}
producers:
  "orders@source": {cluster: source, topics: ["orders"], rate: {"orders": {0: [9.93, 39.73], 1: [1.98, 7.95]}}}
  "payments@source": {cluster: source, topics: ["payments"], rate: {"payments": {0: [2.71, 10.86]}}, transactional: true}
ask: [Q1, Q3, Q4, Q5]
steps: # an immediate failover
  - stop: {mirror: forward}
  - wait-for-state: {mirror: forward, state: STOPPED}
  - move-producers: {to: mirror}
  - move-groups: {to: mirror}
