schema: mirrorsim.evidence/1
scenario: seed-730156
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce pA A/t-0 4
        A/t-0 isr: "2"
        A/t-0 log: 0-3:k9@0
        A/t-0 offsets: start=0 lso=4 hw=4
      - do: produce pA A/t-0 4
        A/t-0 log: 0-7:k9@0
        A/t-0 offsets: start=0 lso=8 hw=8
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-7:k9@0
        B/t-0 offsets: start=0 lso=8 hw=8
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 1
        A/t-0 log: 0-8:k9@0
        A/t-0 offsets: start=0 lso=9 hw=9
        B/t-0 log: 0-8:k9@0
        B/t-0 offsets: start=0 lso=9 hw=9
      - do: config t on A retention.ms=
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-8:k9@0 9:reset@11
        B/t-0 offsets: start=0 lso=10 hw=10
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 4
        B/t-0 log: 0-8:k9@0 9:reset@11 10-13:k10@11
        B/t-0 offsets: start=0 lso=14 hw=14
      - do: config t on B retention.ms=172800000
        B/t retention.ms: "172800000"
      - do: produce pA A/t-0 1 batch=2
        A/t-0 log: 0-9:k9@0
        A/t-0 offsets: start=0 lso=10 hw=10
      - do: delete-records A/t-0
        A/t-0 log: empty
        A/t-0 offsets: start=10 lso=10 hw=10
      - do: config t on B retention.ms=
        B/t retention.ms: ""
      - do: elect B/t-0
      - do: start t in toA
        A/t-0 log: 9:reset@11 10-13:k10@11
        A/t-0 offsets: start=9 lso=14 hw=14
        A/t-0 state: MIRRORING
      - do: config t on B retention.ms=172800000
        A/t retention.ms: "172800000"
        B/t retention.ms: "172800000"
      - do: elect B/t-0
      - do: stop t in toA
        A/t-0 lme: '@11'
        A/t-0 log: 9:reset@11 10-13:k10@11 14:reset@23
        A/t-0 offsets: start=9 lso=15 hw=15
        A/t-0 state: STOPPED
      - do: produce txA A/t-0 2
        A/t-0 log: 9:reset@11 10-13:k10@11 14:reset@23 15-16:k11@23
        A/t-0 offsets: start=9 lso=15 hw=17
      - do: elect B/t-0
      - do: config t on B retention.ms=
      - do: start t in toB
        B/t-0 log: 9:reset@11 10-13:k10@11 14:reset@23 15-16:k11@23
        B/t-0 offsets: start=9 lso=15 hw=17
        B/t-0 state: MIRRORING
      - do: config t on A retention.ms=86400000
        A/t retention.ms: "86400000"
        B/t retention.ms: "86400000"
      - do: abort txA
        A/t-0 log: 9:reset@11 10-13:k10@11 14:reset@23 15-16:k11@23 17:abort@23
        A/t-0 offsets: start=9 lso=18 hw=18
        B/t-0 log: 9:reset@11 10-13:k10@11 14:reset@23 15-16:k11@23 17:abort@23
        B/t-0 offsets: start=9 lso=18 hw=18
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: consume g A/t-0
        A/t-0 group g: "18"
        g reads: "6"
      - do: leave g
      - do: resume t in toB
        B/t-0 group g: "18"
        B/t-0 state: MIRRORING
      - do: produce pB B/t-0 4 batch=2
        result: READ_ONLY_TOPIC
      - do: stop t in toB
        B/t-0 lme: '@23'
        B/t-0 log: 9:reset@11 10-13:k10@11 14:reset@23 15-16:k11@23 17:abort@23 18:reset@34
        B/t-0 offsets: start=9 lso=19 hw=19
        B/t-0 state: STOPPED
      - do: produce txB B/t-0 1
        B/t-0 log: 9:reset@11 10-13:k10@11 14:reset@23 15-16:k11@23 17:abort@23 18:reset@34
          19:k12@34
        B/t-0 offsets: start=9 lso=19 hw=20
      - do: reset-offset g B/t-0 to=1
        B/t-0 group g: "1"
      - do: produce pA A/t-0 1 batch=2
        A/t-0 log: 9:reset@11 10-13:k10@11 14:reset@23 15-16:k11@23 17:abort@23 18:k9@23
        A/t-0 offsets: start=9 lso=19 hw=19
      - do: abort txB on B
        B/t-0 log: 9:reset@11 10-13:k10@11 14:reset@23 15-16:k11@23 17:abort@23 18:reset@34
          19:k12@34 20:abort@34
        B/t-0 offsets: start=9 lso=21 hw=21
      - do: wait 5s
