schema: mirrorsim.evidence/1
scenario: seed-730063
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: delete-records A/t-0
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: config t on A retention.ms=86400000
        A/t retention.ms: "86400000"
        B/t retention.ms: "86400000"
      - do: produce pA A/t-0 3
        A/t-0 log: 0-2:k9@0
        A/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 log: 0-2:k9@0
        B/t-0 offsets: start=0 lso=3 hw=3
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: consume g A/t-0
        A/t-0 group g: "3"
        g reads: "3"
      - do: leave g
      - do: reset-offset g A/t-0 to=0
        A/t-0 group g: "0"
      - do: resume t in toB
        B/t-0 group g: "0"
        B/t-0 state: MIRRORING
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-2:k9@0 3:reset@11
        B/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 1 batch=2
        B/t-0 log: 0-2:k9@0 3:reset@11 4:k10@11
        B/t-0 offsets: start=0 lso=5 hw=5
      - do: elect B/t-0
      - do: produce pA A/t-0 3 batch=2
        A/t-0 log: 0-5:k9@0
        A/t-0 offsets: start=0 lso=6 hw=6
      - do: produce txA A/t-0 1
        A/t-0 log: 0-5:k9@0 6:k11@0
        A/t-0 offsets: start=0 lso=6 hw=7
      - do: start t in toA
        A/t-0 log: 0-2:k9@0 3:reset@11 4:k10@11
        A/t-0 offsets: start=0 lso=5 hw=5
        A/t-0 state: MIRRORING
      - do: elect B/t-0
      - do: stop t in toA
        A/t-0 lme: '@11'
        A/t-0 log: 0-2:k9@0 3:reset@11 4:k10@11 5:reset@23
        A/t-0 offsets: start=0 lso=6 hw=6
        A/t-0 state: STOPPED
      - do: produce pA A/t-0 3 batch=2
        A/t-0 log: 0-2:k9@0 3:reset@11 4:k10@11 5:reset@23 6-8:k9@23
        A/t-0 offsets: start=0 lso=9 hw=9
      - do: delete-records A/t-0
        A/t-0 log: empty
        A/t-0 offsets: start=9 lso=9 hw=9
      - do: produce pB B/t-0 3
        B/t-0 log: 0-2:k9@0 3:reset@11 4:k10@11 5-7:k10@13
        B/t-0 offsets: start=0 lso=8 hw=8
      - do: config t on B retention.ms=172800000
      - do: start t in toB
        B/t-0 log: empty
        B/t-0 offsets: start=9 lso=9 hw=9
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 1
        A/t-0 log: 9:k9@23
        A/t-0 offsets: start=9 lso=10 hw=10
        B/t-0 group g: "9"
        B/t-0 log: 9:k9@23
        B/t-0 offsets: start=9 lso=10 hw=10
      - do: produce pA A/t-0 3 batch=2
        A/t-0 log: 9-12:k9@23
        A/t-0 offsets: start=9 lso=13 hw=13
        B/t-0 log: 9-12:k9@23
        B/t-0 offsets: start=9 lso=13 hw=13
      - do: stop t in toB
        B/t-0 lme: '@23'
        B/t-0 log: 9-12:k9@23 13:reset@34
        B/t-0 offsets: start=9 lso=14 hw=14
        B/t-0 state: STOPPED
      - do: produce txB B/t-0 2
        B/t-0 log: 9-12:k9@23 13:reset@34 14-15:k12@34
        B/t-0 offsets: start=9 lso=14 hw=16
      - do: delete-records B/t-0
        B/t-0 log: empty
        B/t-0 offsets: start=16 lso=16 hw=16
      - do: config t on A retention.ms=86400000
      - do: abort txA on A
        A/t-0 log: 9-12:k9@23 13:abort@23
        A/t-0 offsets: start=9 lso=14 hw=14
      - do: abort txB on B
        B/t-0 log: 16:abort@34
        B/t-0 offsets: start=16 lso=17 hw=17
      - do: wait 5s
