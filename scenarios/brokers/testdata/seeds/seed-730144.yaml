schema: mirrorsim.evidence/1
scenario: seed-730144
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce txA A/t-0 2
        A/t-0 isr: "2"
        A/t-0 log: 0-1:k11@0
        A/t-0 offsets: start=0 lso=0 hw=2
      - do: abort txA
        A/t-0 log: 0-1:k11@0 2:abort@0
        A/t-0 offsets: start=0 lso=3 hw=3
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-1:k11@0 2:abort@0
        B/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 state: MIRRORING
      - do: elect A/t-0
      - do: produce pA A/t-0 2
        A/t-0 log: 0-1:k11@0 2:abort@0 3-4:k9@1
        A/t-0 offsets: start=0 lso=5 hw=5
        B/t-0 log: 0-1:k11@0 2:abort@0 3-4:k9@1
        B/t-0 offsets: start=0 lso=5 hw=5
      - do: stop t in toB
        B/t-0 lme: '@1'
        B/t-0 log: 0-1:k11@0 2:abort@0 3-4:k9@1 5:reset@11
        B/t-0 offsets: start=0 lso=6 hw=6
        B/t-0 state: STOPPED
      - do: consume g B/t-0
        B/t-0 group g: "6"
        g reads: "4"
      - do: leave g on B
      - do: produce txB B/t-0 1
        B/t-0 log: 0-1:k11@0 2:abort@0 3-4:k9@1 5:reset@11 6:k12@11
        B/t-0 offsets: start=0 lso=6 hw=7
      - do: config t on A retention.ms=86400000
        A/t retention.ms: "86400000"
        B/t retention.ms: "86400000"
      - do: produce pA A/t-0 4
        A/t-0 log: 0-1:k11@0 2:abort@0 3-8:k9@1
        A/t-0 offsets: start=0 lso=9 hw=9
      - do: start t in toA
        A/t-0 group g: "6"
        A/t-0 log: 0-1:k11@0 2:abort@0 3-4:k9@1 5:reset@11 6:k12@11
        A/t-0 offsets: start=0 lso=6 hw=7
        A/t-0 state: MIRRORING
      - do: delete-records B/t-0
        A/t-0 group g: "7"
        A/t-0 log: empty
        A/t-0 offsets: start=7 lso=7 hw=7
        B/t-0 log: empty
        B/t-0 offsets: start=7 lso=7 hw=7
      - do: produce pB B/t-0 4
        A/t-0 log: 7-10:k10@11
        A/t-0 offsets: start=7 lso=7 hw=11
        B/t-0 log: 7-10:k10@11
        B/t-0 offsets: start=7 lso=7 hw=11
      - do: start t in toA
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: stop t in toA
        A/t-0 lme: '@11'
        A/t-0 log: 7-10:k10@11 11:abort@22 12:reset@22
        A/t-0 offsets: start=7 lso=13 hw=13
        A/t-0 state: STOPPED
      - do: produce txA A/t-0 2
        A/t-0 log: 7-10:k10@11 11:abort@22 12:reset@22 13-14:k11@22
        A/t-0 offsets: start=7 lso=13 hw=15
      - do: delete-records A/t-0
        A/t-0 log: empty
        A/t-0 offsets: start=15 lso=15 hw=15
      - do: delete-records B/t-0
        B/t-0 log: empty
        B/t-0 offsets: start=11 lso=11 hw=11
      - do: config t on B retention.ms=
      - do: start t in toB
        B/t-0 offsets: start=15 lso=15 hw=15
        B/t-0 state: MIRRORING
      - do: commit txA
        A/t-0 log: 15:commit@22
        A/t-0 offsets: start=15 lso=16 hw=16
        B/t-0 group g: "15"
        B/t-0 log: 15:commit@22
        B/t-0 offsets: start=15 lso=16 hw=16
      - do: config t on A retention.ms=
      - do: stop t in toB
        B/t-0 lme: '@22'
        B/t-0 log: 15:commit@22 16:reset@33
        B/t-0 offsets: start=15 lso=17 hw=17
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 1
        B/t-0 log: 15:commit@22 16:reset@33 17:k10@33
        B/t-0 offsets: start=15 lso=18 hw=18
      - do: produce pB B/t-0 2
        B/t-0 log: 15:commit@22 16:reset@33 17-19:k10@33
        B/t-0 offsets: start=15 lso=20 hw=20
      - do: produce pA A/t-0 1 batch=2
        A/t-0 log: 15:commit@22 16:k9@22
        A/t-0 offsets: start=15 lso=17 hw=17
      - do: delete toB
        B/t-0 lme: ""
        B/t-0 state: ""
      - do: abort txB on B
      - do: wait 5s
