schema: mirrorsim.evidence/1
scenario: cleaned-before-the-failback
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 3
    faults: [missing-key, unsynced-records]
    steps:
      - do: start t in B/m
        A/t-0 isr: "1"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 isr: "1"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: produce p A/t-0 1
        A/t-0 log: 0:k7@0
        A/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 log: 0:k7@0
        B/t-0 offsets: start=0 lso=1 hw=1
      - do: produce r A/t-0 1
        A/t-0 log: 0:k7@0 1:k8@0
        A/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 log: 0:k7@0 1:k8@0
        B/t-0 offsets: start=0 lso=2 hw=2
      - do: stop t in B/m
        B/t-0 lme: '@0'
        B/t-0 log: 0:k7@0 1:k8@0 2:reset@10
        B/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 state: STOPPED
      - do: produce p A/t-0 2
        A/t-0 log: 0:k7@0 1:k8@0 2-3:k7@0
        A/t-0 offsets: start=0 lso=4 hw=4
      - do: compact A/t-0
        A/t-0 log: 1:k8@0 2-3:k7@0
      - do: start t in A/m
        A/t-0 log: 1:k8@0 2:reset@10
        A/t-0 offsets: start=0 lso=3 hw=3
        A/t-0 state: MIRRORING
      - do: wait 5s
