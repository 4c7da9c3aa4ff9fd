schema: mirrorsim.evidence/1
scenario: failback-of-two-partitions
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 1
    steps:
      - do: produce p A/t-1 2
        A/t-0 isr: "1"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
        A/t-1 isr: "1"
        A/t-1 log: 0-1:k7@0
        A/t-1 offsets: start=0 lso=2 hw=2
      - do: start t in B/m
        B/t-0 isr: "1"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
        B/t-1 isr: "1"
        B/t-1 log: 0-1:k7@0
        B/t-1 offsets: start=0 lso=2 hw=2
        B/t-1 state: MIRRORING
      - do: stop t in B/m
        B/t-0 log: 0:reset@10
        B/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 state: STOPPED
        B/t-1 lme: '@0'
        B/t-1 log: 0-1:k7@0 2:reset@10
        B/t-1 offsets: start=0 lso=3 hw=3
        B/t-1 state: STOPPED
      - do: produce q B/t-1 1
        B/t-1 log: 0-1:k7@0 2:reset@10 3:k8@10
        B/t-1 offsets: start=0 lso=4 hw=4
      - do: start t in A/m
        A/t-0 log: 0:reset@10
        A/t-0 offsets: start=0 lso=1 hw=1
        A/t-0 state: MIRRORING
        A/t-1 log: 0-1:k7@0 2:reset@10 3:k8@10
        A/t-1 offsets: start=0 lso=4 hw=4
        A/t-1 state: MIRRORING
      - do: wait 5s
