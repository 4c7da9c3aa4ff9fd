schema: mirrorsim.evidence/1
scenario: partitions-synced-after-failover-widened
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    faults: [unexplained-partitions]
    steps:
      - do: start bystander0 in B/m
        A/bystander0-0 isr: "1"
        A/bystander0-0 log: empty
        A/bystander0-0 offsets: start=0 lso=0 hw=0
        A/t-0 isr: "1"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
        B/bystander0-0 isr: "1"
        B/bystander0-0 log: empty
        B/bystander0-0 offsets: start=0 lso=0 hw=0
        B/bystander0-0 state: MIRRORING
      - do: start t in m
        B/t-0 isr: "1"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: wait 1s
      - do: stop t in m
        B/t-0 log: 0:reset@11
        B/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 state: STOPPED
      - do: create-partitions t on A partitions=2
        A/t-1 isr: "1"
        A/t-1 log: empty
        A/t-1 offsets: start=0 lso=0 hw=0
        B/t-1 isr: "1"
        B/t-1 log: empty
        B/t-1 offsets: start=0 lso=0 hw=0
      - do: wait 6s
      - do: produce writer0 A/bystander0-0 1
        A/bystander0-0 log: 0:k7@0
        A/bystander0-0 offsets: start=0 lso=1 hw=1
        B/bystander0-0 log: 0:k7@0
        B/bystander0-0 offsets: start=0 lso=1 hw=1
      - do: wait 5s
