# Written by mirrorsim plan import. It could not learn:
#   - orders-0, orders-1, payments-0: the failover offset: mirrored-end is where the mirror's first own epoch starts
#   - billing, search: auto.offset.reset, taken to be Kafka's default, latest
#   - which groups the mirror syncs, taken to be all: add groups and exclude-groups
#   - the time from these readings to the first step: add measured
plan: imported
protocol: aligned # the revision closest to real brokers
unknown: # no answer is an all-clear until you settle and delete these
  - "producers and rates come from one sample, widened to half and twice: add producers that were idle, and check peaks and acks"
clusters: {source: {}, mirror: {}}
mirrors:
  forward: {name: "dr", from: source, to: mirror}
  back: {name: "dr", from: mirror, to: source}
topics:
  "orders":
    mirror: forward
    configs:
      source: {min.insync.replicas: "1", unclean.leader.election.enable: "false", mirror.support.unclean.leader.election: "false", remote.storage.enable: "false", cleanup.policy: "delete"}
      mirror: {min.insync.replicas: "1", unclean.leader.election.enable: "false", mirror.support.unclean.leader.election: "false", remote.storage.enable: "false", cleanup.policy: "delete"}
    partitions:
      0:
        source: {replicas: [0], leader-epoch: 0, log-start: 0, end: 1970, epochs: {0: 0}}
        mirror: {replicas: [0], leader-epoch: 11, log-start: 0, end: 2431, epochs: {0: 0, 11: 1390}}
        state: STOPPED
        mirrored-end: 1390
      1:
        source: {replicas: [0], leader-epoch: 0, log-start: 0, end: 394, epochs: {0: 0}}
        mirror: {replicas: [0], leader-epoch: 11, log-start: 0, end: 487, epochs: {0: 0, 11: 278}}
        state: STOPPED
        mirrored-end: 278
  "payments":
    mirror: forward
    transactional: true
    configs:
      source: {min.insync.replicas: "1", unclean.leader.election.enable: "false", mirror.support.unclean.leader.election: "false", remote.storage.enable: "false", cleanup.policy: "delete"}
      mirror: {min.insync.replicas: "1", unclean.leader.election.enable: "false", mirror.support.unclean.leader.election: "false", remote.storage.enable: "false", cleanup.policy: "delete"}
    partitions:
      0:
        source: {replicas: [0], leader-epoch: 0, log-start: 0, end: 539, last-stable-offset: 539, epochs: {0: 0}}
        mirror: {replicas: [0], leader-epoch: 11, log-start: 0, end: 652, last-stable-offset: 650, epochs: {0: 0, 11: 373}}
        state: STOPPED
        mirrored-end: 373
groups:
  "billing":
    cluster: mirror
    active: true
    reset: latest
    offsets:
      "orders":
        0: {source: {offset: 1970, epoch: 0}, mirror: {offset: 2366, epoch: 11}}
        1: {source: {offset: 394, epoch: 0}, mirror: {offset: 474, epoch: 11}}
      "payments":
        0: {source: {offset: 538, epoch: 0}, mirror: {offset: 627, epoch: 11}}
  "search":
    cluster: mirror
    active: true
    reset: latest
    rate: {"orders": {0: [5.37, 21.5], 1: [1.99, 7.97]}}
    offsets:
      "orders":
        0: {source: {offset: 1285, epoch: 0}, mirror: {offset: 967, epoch: 0}}
        1: {source: {offset: 382, epoch: 0}, mirror: {offset: 276, epoch: 0}}
producers:
  "orders@mirror": {cluster: mirror, topics: ["orders"], rate: {"orders": {0: [9.95, 39.81], 1: [1.99, 7.97]}}}
  "payments@mirror": {cluster: mirror, topics: ["payments"], rate: {"payments": {0: [2.72, 10.89]}}, transactional: true}
steps: # a failback
  - start: {mirror: back}
  - wait-for-state: {mirror: back, state: MIRRORING}
  - stop-producers: ["orders@mirror", "payments@mirror"]
  - wait-for-lag: {mirror: back}
  - stop: {mirror: back}
  - wait-for-state: {mirror: back, state: STOPPED}
  - move-producers: {to: source}
  - move-groups: {to: source}
