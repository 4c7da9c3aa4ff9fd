# Written by mirrorsim plan import. It could not learn:
#   - consumer-groups-describe.stderr.txt, describe-producers-mixed-0.txt, dump-log-compacted-0.txt, dump-log-mixed-0.txt, dump-log-new-epoch-0.txt and 7 more: skipped, not the output of a known tool
#   - brokers that are down, unless kafka-topics prints Offline: add down
#   - compacted-0, mixed-0, new-epoch-0, same-epoch-0, trimmed-0: the failover offset, mirrored-end; mirrorsim audit finds it in the logs
#   - audit, billing, live: auto.offset.reset, which brokers do not know, so the plan allows for earliest and latest: add reset
plan: imported
protocol: aligned # the revision closest to real brokers
unknown: # there is no GO until you settle and delete these
  - "records above the high watermark, which kafka-get-offsets does not show: correct end"
  - "source, mirror: streams groups (Kafka 4.1 and later), which kafka-consumer-groups omits: add the output of kafka-streams-groups --describe --all-groups --verbose"
  - "ACLs may hide groups and topics, since Kafka's tools silently omit those that their user may not describe: check that the output is from a user with Describe on all groups and topics"
  - "compacted-0, mixed-0, new-epoch-0, same-epoch-0, trimmed-0: leader epochs: add leader-epoch-checkpoint files, or read the running clusters"
  - "transactions, which saved output does not show: check transactional, and add last-stable-offset"
  - "audit, billing: the group has no members and is taken to be stopped, but a consumer that assigns its own partitions is never a member: set active: true if one runs"
  - "which groups the mirror syncs, taken to be all: add groups and exclude-groups"
  - "billing: the group may never have moved to the mirror: check its cluster"
  - "producers and their rates: add producers, or producers: {} for none"
  - "the time from these readings to the first request, and the length of each step: add measured and takes"
clusters: {source: {}, mirror: {}}
mirrors:
  forward: {name: "dr", from: source, to: mirror}
  back: {name: "dr", from: mirror, to: source}
topics:
  "compacted":
    mirror: forward
    configs:
      source: {min.insync.replicas: "1", cleanup.policy: "compact", retention.ms: "-1"}
      mirror: {min.insync.replicas: "1", cleanup.policy: "compact", retention.ms: "-1"}
    partitions:
      0:
        source: {replicas: [1], log-start: 0, end: 128}
        mirror: {replicas: [1], log-start: 0, end: 68}
        state: STOPPED
        mirrored-end: unknown
  "mixed":
    mirror: forward
    configs:
      source: {min.insync.replicas: "1", retention.ms: "-1"}
      mirror: {min.insync.replicas: "1", retention.ms: "-1"}
    partitions:
      0:
        source: {replicas: [1], log-start: 0, end: 67}
        mirror: {replicas: [1], log-start: 0, end: 60}
        state: STOPPED
        mirrored-end: unknown
  "new-epoch":
    mirror: forward
    configs:
      source: {min.insync.replicas: "1", retention.ms: "-1"}
      mirror: {min.insync.replicas: "1", retention.ms: "-1"}
    partitions:
      0:
        source: {replicas: [1], log-start: 0, end: 29}
        mirror: {replicas: [1], log-start: 0, end: 32}
        state: STOPPED
        mirrored-end: unknown
  "same-epoch":
    mirror: forward
    configs:
      source: {min.insync.replicas: "1", retention.ms: "-1"}
      mirror: {min.insync.replicas: "1", retention.ms: "-1"}
    partitions:
      0:
        source: {replicas: [1], log-start: 0, end: 26}
        mirror: {replicas: [1], log-start: 0, end: 26}
        state: STOPPED
        mirrored-end: unknown
  "trimmed":
    mirror: forward
    configs:
      source: {min.insync.replicas: "1", retention.ms: "-1"}
      mirror: {min.insync.replicas: "1", retention.ms: "-1"}
    partitions:
      0:
        source: {replicas: [1], log-start: 22, end: 40}
        mirror: {replicas: [1], log-start: 0, end: 40}
        state: STOPPED
        mirrored-end: unknown
groups:
  "audit":
    cluster: mirror
    active: false
    offsets:
      "trimmed":
        0: {source: 5, mirror: 5}
  "billing":
    cluster: mirror
    active: false
    offsets:
      "new-epoch":
        0: {source: 27, mirror: 20}
      "same-epoch":
        0: {source: 23, mirror: 13}
  "live":
    cluster: source
    active: true
    offsets:
      "mixed":
        0: {source: 62, mirror: none}
steps: # a failback
  - start: {mirror: back}
  - wait-for-state: {mirror: back, state: MIRRORING}
  - wait-for-lag: {mirror: back}
  - stop: {mirror: back}
  - wait-for-state: {mirror: back, state: STOPPED}
  - move-groups: {to: source}
