schema: mirrorsim.evidence/1
scenario: partition-added-at-the-old-source
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 3
    steps:
      - do: start t in B/m
        A/t-0 isr: "1"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 isr: "1"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: wait 1s
      - do: stop t in B/m
        B/t-0 log: 0:reset@10
        B/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 state: STOPPED
      - do: create-partitions t on A partitions=2
        A/t-1 isr: "1"
        A/t-1 log: empty
        A/t-1 offsets: start=0 lso=0 hw=0
      - do: produce p A/t-1 2
        A/t-1 log: 0-1:k7@0
        A/t-1 offsets: start=0 lso=2 hw=2
      - do: wait 3s
      - do: start t in A/m
        A/t-0 log: 0:reset@10
        A/t-0 offsets: start=0 lso=1 hw=1
        A/t-0 state: MIRRORING
        A/t-1 log: empty
        A/t-1 offsets: start=0 lso=0 hw=0
        A/t-1 state: FAILED
      - do: wait 2s
      - do: wait 5s
