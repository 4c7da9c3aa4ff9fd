schema: mirrorsim.evidence/1
scenario: seed-730087
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce pA A/t-0 1
        A/t-0 isr: "2"
        A/t-0 log: 0:k9@0
        A/t-0 offsets: start=0 lso=1 hw=1
      - do: produce pA A/t-0 3 batch=2
        A/t-0 log: 0-3:k9@0
        A/t-0 offsets: start=0 lso=4 hw=4
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-3:k9@0
        B/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 3 batch=2
        A/t-0 log: 0-6:k9@0
        A/t-0 offsets: start=0 lso=7 hw=7
        B/t-0 log: 0-6:k9@0
        B/t-0 offsets: start=0 lso=7 hw=7
      - do: elect A/t-0
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-6:k9@0 7:reset@11
        B/t-0 offsets: start=0 lso=8 hw=8
        B/t-0 state: STOPPED
      - do: consume g B/t-0
        B/t-0 group g: "8"
        g reads: "7"
      - do: leave g on B
      - do: produce txA A/t-0 2
        A/t-0 log: 0-6:k9@0 7-8:k11@1
        A/t-0 offsets: start=0 lso=7 hw=9
      - do: consume g A/t-0
        A/t-0 group g: "9"
        g reads: "16"
      - do: leave g
      - do: start t in toA
        A/t-0 group g: "8"
        A/t-0 log: 0-6:k9@0 7:reset@11
        A/t-0 offsets: start=0 lso=8 hw=8
        A/t-0 state: MIRRORING
      - do: produce pB B/t-0 4
        A/t-0 log: 0-6:k9@0 7:reset@11 8-11:k10@11
        A/t-0 offsets: start=0 lso=12 hw=12
        B/t-0 log: 0-6:k9@0 7:reset@11 8-11:k10@11
        B/t-0 offsets: start=0 lso=12 hw=12
      - do: stop t in toA
        A/t-0 lme: '@11'
        A/t-0 log: 0-6:k9@0 7:reset@11 8-11:k10@11 12:reset@22
        A/t-0 offsets: start=0 lso=13 hw=13
        A/t-0 state: STOPPED
      - do: consume g A/t-0
        A/t-0 group g: "13"
        g reads: "20"
      - do: leave g
      - do: config t on B retention.ms=
      - do: elect B/t-0
      - do: start t in toB
        B/t-0 group g: "13"
        B/t-0 log: 0-6:k9@0 7:reset@11 8-11:k10@11 12:reset@22
        B/t-0 offsets: start=0 lso=13 hw=13
        B/t-0 state: MIRRORING
      - do: consume g A/t-0
      - do: leave g
      - do: stop t in toB
        B/t-0 lme: '@22'
        B/t-0 log: 0-6:k9@0 7:reset@11 8-11:k10@11 12:reset@22 13:reset@33
        B/t-0 offsets: start=0 lso=14 hw=14
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 2 batch=2
        B/t-0 log: 0-6:k9@0 7:reset@11 8-11:k10@11 12:reset@22 13:reset@33 14-15:k10@33
        B/t-0 offsets: start=0 lso=16 hw=16
      - do: config t on B retention.ms=
      - do: abort txA
        A/t-0 log: 0-6:k9@0 7:reset@11 8-11:k10@11 12:reset@22 13:abort@22
        A/t-0 offsets: start=0 lso=14 hw=14
      - do: consume g A/t-0
        A/t-0 group g: "14"
      - do: leave g
      - do: start t in toB
        B/t-0 group g: "14"
        B/t-0 log: 0-6:k9@0 7:reset@11 8-11:k10@11 12:reset@22 13:abort@22
        B/t-0 offsets: start=0 lso=14 hw=14
        B/t-0 state: MIRRORING
      - do: wait 5s
