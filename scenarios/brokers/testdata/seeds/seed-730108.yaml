schema: mirrorsim.evidence/1
scenario: seed-730108
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    faults: [unexplained-config]
    steps:
      - do: produce pA A/t-0 4
        A/t-0 isr: "2"
        A/t-0 log: 0-3:k9@0
        A/t-0 offsets: start=0 lso=4 hw=4
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-3:k9@0
        B/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 state: MIRRORING
      - do: produce txA A/t-0 1
        A/t-0 log: 0-3:k9@0 4:k11@0
        A/t-0 offsets: start=0 lso=4 hw=5
        B/t-0 log: 0-3:k9@0 4:k11@0
        B/t-0 offsets: start=0 lso=4 hw=5
      - do: config t on A retention.ms=86400000
        A/t retention.ms: "86400000"
        B/t retention.ms: "86400000"
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: commit txA
        A/t-0 log: 0-3:k9@0 4:k11@0 5:commit@0
        A/t-0 offsets: start=0 lso=6 hw=6
      - do: delete-records A/t-0
        A/t-0 log: empty
        A/t-0 offsets: start=6 lso=6 hw=6
      - do: resume t in toB
        B/t-0 log: empty
        B/t-0 offsets: start=6 lso=6 hw=6
        B/t-0 state: MIRRORING
      - do: stop t in toB
        B/t-0 log: 6:reset@11
        B/t-0 offsets: start=6 lso=7 hw=7
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 4
        B/t-0 log: 6:reset@11 7-10:k10@11
        B/t-0 offsets: start=6 lso=11 hw=11
      - do: produce pA A/t-0 2 batch=2
        A/t-0 log: 6-7:k9@0
        A/t-0 offsets: start=6 lso=8 hw=8
      - do: start t in toA
        A/t-0 log: 6:reset@11 7-10:k10@11
        A/t-0 offsets: start=6 lso=11 hw=11
        A/t-0 state: MIRRORING
      - do: produce txB B/t-0 2
        A/t-0 log: 6:reset@11 7-10:k10@11 11-12:k12@11
        A/t-0 offsets: start=6 lso=11 hw=13
        B/t-0 log: 6:reset@11 7-10:k10@11 11-12:k12@11
        B/t-0 offsets: start=6 lso=11 hw=13
      - do: config t on B retention.ms=172800000
      - do: stop t in toA
        A/t-0 lme: '@11'
        A/t-0 log: 6:reset@11 7-10:k10@11 11-12:k12@11 13:abort@22 14:reset@22
        A/t-0 offsets: start=6 lso=15 hw=15
        A/t-0 state: STOPPED
      - do: produce txA A/t-0 2
        A/t-0 log: 6:reset@11 7-10:k10@11 11-12:k12@11 13:abort@22 14:reset@22 15-16:k11@22
        A/t-0 offsets: start=6 lso=15 hw=17
      - do: config t on A retention.ms=
      - do: delete-records B/t-0
        B/t-0 log: empty
        B/t-0 offsets: start=13 lso=13 hw=13
      - do: produce pB B/t-0 4 batch=2
        B/t-0 log: 13-16:k10@11
        B/t-0 offsets: start=13 lso=13 hw=17
      - do: start t in toA
        A/t-0 log: 13-16:k10@11
        A/t-0 offsets: start=13 lso=17 hw=17
        A/t-0 state: MIRRORING
      - do: delete-records B/t-0
        A/t-0 log: empty
        A/t-0 offsets: start=17 lso=17 hw=17
        B/t-0 log: empty
        B/t-0 offsets: start=17 lso=17 hw=17
      - do: produce pB B/t-0 2 batch=2
        A/t-0 log: 17-18:k10@11
        A/t-0 offsets: start=17 lso=19 hw=19
        B/t-0 log: 17-18:k10@11
        B/t-0 offsets: start=17 lso=17 hw=19
      - do: stop t in toA
        A/t-0 log: 17-18:k10@11 19:reset@22
        A/t-0 offsets: start=17 lso=20 hw=20
        A/t-0 state: STOPPED
      - do: produce pA A/t-0 1
        A/t-0 log: 17-18:k10@11 19:reset@22 20:k9@22
        A/t-0 offsets: start=17 lso=21 hw=21
      - do: produce pA A/t-0 3 batch=2
        A/t-0 log: 17-18:k10@11 19:reset@22 20-23:k9@22
        A/t-0 offsets: start=17 lso=24 hw=24
      - do: abort txB
        B/t-0 log: 17-18:k10@11 19:abort@11
        B/t-0 offsets: start=17 lso=20 hw=20
      - do: abort txA on A
        A/t-0 log: 17-18:k10@11 19:reset@22 20-23:k9@22 24:abort@22
        A/t-0 offsets: start=17 lso=25 hw=25
      - do: wait 5s
