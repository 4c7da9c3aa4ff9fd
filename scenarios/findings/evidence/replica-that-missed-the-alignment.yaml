schema: mirrorsim.evidence/1
scenario: replica-that-missed-the-alignment
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 3
    faults: [diverged]
    steps:
      - do: produce p A/t-0 1
        A/t-0 isr: "2"
        A/t-0 log: 0:k9@0
        A/t-0 offsets: start=0 lso=1 hw=1
      - do: start t in B/m
        B/t-0 isr: "2"
        B/t-0 log: 0:k9@0
        B/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 state: MIRRORING
      - do: wait 1s
      - do: stop t in B/m
        B/t-0 lme: '@0'
        B/t-0 log: 0:k9@0 1:reset@10
        B/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 state: STOPPED
      - do: elect B/t-0
      - do: wait 1s
      - do: produce q B/t-0 1
        B/t-0 log: 0:k9@0 1:reset@10 2:k10@11
        B/t-0 offsets: start=0 lso=3 hw=3
      - do: elect A/t-0
      - do: elect A/t-0
      - do: elect A/t-0
      - do: elect A/t-0
      - do: elect A/t-0
      - do: elect A/t-0
      - do: elect A/t-0
      - do: elect A/t-0
      - do: elect A/t-0
      - do: elect A/t-0
      - do: elect A/t-0
      - do: produce p A/t-0 1
        A/t-0 log: 0:k9@0 1:k9@11
        A/t-0 offsets: start=0 lso=2 hw=2
      - do: fault crash a0
        A/t-0 isr: "1"
      - do: start t in A/m
        A/t-0 log: 0:k9@0 1:reset@10 2:k10@11
        A/t-0 offsets: start=0 lso=3 hw=3
        A/t-0 state: MIRRORING
      - do: fault heal a0
        A/t-0 follower: 0:k9@0 1:k9@11 2:k10@11
        A/t-0 isr: "2"
      - do: wait 5s
