schema: mirrorsim.evidence/1
scenario: seed-730049
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce pA A/t-0 3
        A/t-0 isr: "2"
        A/t-0 log: 0-2:k9@0
        A/t-0 offsets: start=0 lso=3 hw=3
      - do: elect A/t-0
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-2:k9@0
        B/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 1 batch=2
        A/t-0 log: 0-2:k9@0 3:k9@1
        A/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 log: 0-2:k9@0 3:k9@1
        B/t-0 offsets: start=0 lso=4 hw=4
      - do: stop t in toB
        B/t-0 lme: '@1'
        B/t-0 log: 0-2:k9@0 3:k9@1 4:reset@12
        B/t-0 offsets: start=0 lso=5 hw=5
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 2
        B/t-0 log: 0-2:k9@0 3:k9@1 4:reset@12 5-6:k10@12
        B/t-0 offsets: start=0 lso=7 hw=7
      - do: consume g B/t-0
        B/t-0 group g: "7"
        g reads: "6"
      - do: leave g on B
      - do: produce txA A/t-0 2
        A/t-0 log: 0-2:k9@0 3:k9@1 4-5:k11@1
        A/t-0 offsets: start=0 lso=4 hw=6
      - do: elect A/t-0
      - do: stop t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: start t in toA
        A/t-0 group g: "7"
        A/t-0 log: 0-2:k9@0 3:k9@1 4:reset@12 5-6:k10@12
        A/t-0 offsets: start=0 lso=7 hw=7
        A/t-0 state: MIRRORING
      - do: produce txB B/t-0 2
        A/t-0 log: 0-2:k9@0 3:k9@1 4:reset@12 5-6:k10@12 7-8:k12@12
        A/t-0 offsets: start=0 lso=7 hw=9
        B/t-0 log: 0-2:k9@0 3:k9@1 4:reset@12 5-6:k10@12 7-8:k12@12
        B/t-0 offsets: start=0 lso=7 hw=9
      - do: produce pB B/t-0 1 batch=2
        A/t-0 log: 0-2:k9@0 3:k9@1 4:reset@12 5-6:k10@12 7-8:k12@12 9:k10@12
        A/t-0 offsets: start=0 lso=7 hw=10
        B/t-0 log: 0-2:k9@0 3:k9@1 4:reset@12 5-6:k10@12 7-8:k12@12 9:k10@12
        B/t-0 offsets: start=0 lso=7 hw=10
      - do: stop t in toA
        A/t-0 lme: '@12'
        A/t-0 log: 0-2:k9@0 3:k9@1 4:reset@12 5-6:k10@12 7-8:k12@12 9:k10@12 10:abort@23
          11:reset@23
        A/t-0 offsets: start=0 lso=12 hw=12
        A/t-0 state: STOPPED
      - do: delete-records A/t-0
        A/t-0 log: empty
        A/t-0 offsets: start=12 lso=12 hw=12
      - do: abort txA
        A/t-0 log: 12:abort@23
        A/t-0 offsets: start=12 lso=13 hw=13
      - do: commit txB
        B/t-0 log: 0-2:k9@0 3:k9@1 4:reset@12 5-6:k10@12 7-8:k12@12 9:k10@12 10:commit@12
        B/t-0 offsets: start=0 lso=11 hw=11
      - do: wait 5s
