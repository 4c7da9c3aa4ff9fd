schema: mirrorsim.evidence/1
scenario: group-that-reads-on-at-the-source
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 3
    steps:
      - do: produce p A/t-0 3
        A/t-0 isr: "2"
        A/t-0 log: 0-2:k9@0
        A/t-0 offsets: start=0 lso=3 hw=3
      - do: start t in B/m
        B/t-0 isr: "2"
        B/t-0 log: 0-2:k9@0
        B/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 state: MIRRORING
      - do: stop t in B/m
        B/t-0 lme: '@0'
        B/t-0 log: 0-2:k9@0 3:reset@10
        B/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 state: STOPPED
      - do: produce q B/t-0 1
        B/t-0 log: 0-2:k9@0 3:reset@10 4:k10@10
        B/t-0 offsets: start=0 lso=5 hw=5
      - do: elect B/t-0
      - do: wait 1s
      - do: produce q B/t-0 1
        B/t-0 log: 0-2:k9@0 3:reset@10 4:k10@10 5:k10@11
        B/t-0 offsets: start=0 lso=6 hw=6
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
      - do: produce p A/t-0 2
        A/t-0 log: 0-2:k9@0 3-4:k9@11
        A/t-0 offsets: start=0 lso=5 hw=5
      - do: consume g A/t-0
        A/t-0 group g: "5"
        g reads: "5"
      - do: leave g
      - do: start t in A/m
        A/t-0 log: 0-2:k9@0 3:reset@10 4:k10@10 5:k10@11
        A/t-0 offsets: start=0 lso=6 hw=6
        A/t-0 state: MIRRORING
      - do: consume g A/t-0
        A/t-0 group g: "6"
        g reads: "6"
      - do: wait 5s
