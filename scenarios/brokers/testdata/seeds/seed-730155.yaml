schema: mirrorsim.evidence/1
scenario: seed-730155
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: config t on A retention.ms=172800000
        A/t retention.ms: "172800000"
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: start t in toB
        B/t retention.ms: "172800000"
        B/t-0 isr: "2"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 2 batch=2
        A/t-0 log: 0-1:k9@0
        A/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 log: 0-1:k9@0
        B/t-0 offsets: start=0 lso=2 hw=2
      - do: produce pA A/t-0 4 batch=2
        A/t-0 log: 0-5:k9@0
        A/t-0 offsets: start=0 lso=6 hw=6
        B/t-0 log: 0-5:k9@0
        B/t-0 offsets: start=0 lso=6 hw=6
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: produce txA A/t-0 2
        A/t-0 log: 0-5:k9@0 6-7:k11@0
        A/t-0 offsets: start=0 lso=6 hw=8
      - do: produce pA A/t-0 4
        A/t-0 log: 0-5:k9@0 6-7:k11@0 8-11:k9@0
        A/t-0 offsets: start=0 lso=6 hw=12
      - do: resume t in toB
        B/t-0 log: 0-5:k9@0 6-7:k11@0 8-11:k9@0
        B/t-0 offsets: start=0 lso=6 hw=12
        B/t-0 state: MIRRORING
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-5:k9@0 6-7:k11@0 8-11:k9@0 12:abort@11 13:reset@11
        B/t-0 offsets: start=0 lso=14 hw=14
        B/t-0 state: STOPPED
      - do: produce txB B/t-0 1
        B/t-0 log: 0-5:k9@0 6-7:k11@0 8-11:k9@0 12:abort@11 13:reset@11 14:k12@11
        B/t-0 offsets: start=0 lso=14 hw=15
      - do: elect B/t-0
      - do: produce pA A/t-0 4
        A/t-0 log: 0-5:k9@0 6-7:k11@0 8-15:k9@0
        A/t-0 offsets: start=0 lso=6 hw=16
      - do: start t in toA
        A/t-0 log: 0-5:k9@0 6-7:k11@0 8-11:k9@0 12:abort@11 13:reset@11 14:k12@11
        A/t-0 offsets: start=0 lso=14 hw=15
        A/t-0 state: MIRRORING
      - do: consume g B/t-0
        A/t-0 group g: "15"
        B/t-0 group g: "15"
        g reads: "13"
      - do: leave g on B
      - do: elect B/t-0
      - do: stop t in toA
        A/t-0 lme: '@11'
        A/t-0 log: 0-5:k9@0 6-7:k11@0 8-11:k9@0 12:abort@11 13:reset@11 14:k12@11
          15:abort@23 16:reset@23
        A/t-0 offsets: start=0 lso=17 hw=17
        A/t-0 state: STOPPED
      - do: config t on A retention.ms=86400000
      - do: produce pB B/t-0 3 batch=2
        B/t-0 log: 0-5:k9@0 6-7:k11@0 8-11:k9@0 12:abort@11 13:reset@11 14:k12@11
          15-17:k10@13
        B/t-0 offsets: start=0 lso=14 hw=18
      - do: start t in toB
        B/t-0 log: 0-5:k9@0 6-7:k11@0 8-11:k9@0 12:abort@11 13:reset@11 14:k12@11
          15:abort@23 16:reset@23
        B/t-0 offsets: start=0 lso=17 hw=17
        B/t-0 state: MIRRORING
      - do: config t on A retention.ms=
      - do: produce pA A/t-0 2 batch=2
        A/t-0 log: 0-5:k9@0 6-7:k11@0 8-11:k9@0 12:abort@11 13:reset@11 14:k12@11
          15:abort@23 16:reset@23 17-18:k9@23
        A/t-0 offsets: start=0 lso=19 hw=19
        B/t-0 log: 0-5:k9@0 6-7:k11@0 8-11:k9@0 12:abort@11 13:reset@11 14:k12@11
          15:abort@23 16:reset@23 17-18:k9@23
        B/t-0 offsets: start=0 lso=19 hw=19
      - do: stop t in toB
        B/t-0 lme: '@23'
        B/t-0 log: 0-5:k9@0 6-7:k11@0 8-11:k9@0 12:abort@11 13:reset@11 14:k12@11
          15:abort@23 16:reset@23 17-18:k9@23 19:reset@34
        B/t-0 offsets: start=0 lso=20 hw=20
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 3 batch=2
        B/t-0 log: 0-5:k9@0 6-7:k11@0 8-11:k9@0 12:abort@11 13:reset@11 14:k12@11
          15:abort@23 16:reset@23 17-18:k9@23 19:reset@34 20-22:k10@34
        B/t-0 offsets: start=0 lso=23 hw=23
      - do: elect A/t-0
      - do: config t on A retention.ms=172800000
      - do: abort txA on A
        A/t-0 log: 0-5:k9@0 6-7:k11@0 8-11:k9@0 12:abort@11 13:reset@11 14:k12@11
          15:abort@23 16:reset@23 17-18:k9@23 19:abort@24
        A/t-0 offsets: start=0 lso=20 hw=20
      - do: abort txB on B
        B/t-0 log: 0-5:k9@0 6-7:k11@0 8-11:k9@0 12:abort@11 13:reset@11 14:k12@11
          15:abort@23 16:reset@23 17-18:k9@23 19:reset@34 20-22:k10@34 23:abort@34
        B/t-0 offsets: start=0 lso=24 hw=24
      - do: wait 5s
