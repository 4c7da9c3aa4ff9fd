schema: mirrorsim.evidence/1
scenario: seed-730054
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce pA A/t-0 1 batch=2
        A/t-0 isr: "2"
        A/t-0 log: 0:k9@0
        A/t-0 offsets: start=0 lso=1 hw=1
      - do: produce pA A/t-0 1
        A/t-0 log: 0-1:k9@0
        A/t-0 offsets: start=0 lso=2 hw=2
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-1:k9@0
        B/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 state: MIRRORING
      - do: produce txA A/t-0 1
        A/t-0 log: 0-1:k9@0 2:k11@0
        A/t-0 offsets: start=0 lso=2 hw=3
        B/t-0 log: 0-1:k9@0 2:k11@0
        B/t-0 offsets: start=0 lso=2 hw=3
      - do: produce pA A/t-0 3 batch=2
        A/t-0 log: 0-1:k9@0 2:k11@0 3-5:k9@0
        A/t-0 offsets: start=0 lso=2 hw=6
        B/t-0 log: 0-1:k9@0 2:k11@0 3-5:k9@0
        B/t-0 offsets: start=0 lso=2 hw=6
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: produce pA A/t-0 3
        A/t-0 log: 0-1:k9@0 2:k11@0 3-8:k9@0
        A/t-0 offsets: start=0 lso=2 hw=9
      - do: consume g A/t-0
        A/t-0 group g: "9"
        g reads: "9"
      - do: leave g
      - do: resume t in toB
        B/t-0 group g: "9"
        B/t-0 log: 0-1:k9@0 2:k11@0 3-8:k9@0
        B/t-0 offsets: start=0 lso=2 hw=9
        B/t-0 state: MIRRORING
      - do: config t on B retention.ms=172800000
        B/t retention.ms: "172800000"
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-1:k9@0 2:k11@0 3-8:k9@0 9:abort@11 10:reset@11
        B/t-0 offsets: start=0 lso=11 hw=11
        B/t-0 state: STOPPED
      - do: produce txB B/t-0 2
        B/t-0 log: 0-1:k9@0 2:k11@0 3-8:k9@0 9:abort@11 10:reset@11 11-12:k12@11
        B/t-0 offsets: start=0 lso=11 hw=13
      - do: consume g A/t-0
      - do: leave g
      - do: config t on A retention.ms=86400000
        A/t retention.ms: "86400000"
        B/t retention.ms: "86400000"
      - do: start t in toA
        A/t-0 log: 0-1:k9@0 2:k11@0 3-8:k9@0 9:abort@11 10:reset@11 11-12:k12@11
        A/t-0 offsets: start=0 lso=11 hw=13
        A/t-0 state: MIRRORING
      - do: delete-records B/t-0
        A/t-0 group g: "13"
        A/t-0 log: empty
        A/t-0 offsets: start=13 lso=13 hw=13
        B/t-0 log: empty
        B/t-0 offsets: start=13 lso=13 hw=13
      - do: abort txB
        A/t-0 log: 13:abort@11
        A/t-0 offsets: start=13 lso=14 hw=14
        B/t-0 log: 13:abort@11
        B/t-0 offsets: start=13 lso=14 hw=14
      - do: pause t in toA
        A/t-0 state: PAUSED
      - do: config t on B retention.ms=86400000
      - do: resume t in toA
        A/t-0 state: MIRRORING
      - do: config t on A retention.ms=
      - do: stop t in toA
        A/t-0 lme: '@11'
        A/t-0 log: 13:abort@11 14:reset@22
        A/t-0 offsets: start=13 lso=15 hw=15
        A/t-0 state: STOPPED
      - do: produce pA A/t-0 3 batch=2
        A/t-0 log: 13:abort@11 14:reset@22 15-17:k9@22
        A/t-0 offsets: start=13 lso=18 hw=18
      - do: reset-offset g A/t-0 to=0
        A/t-0 group g: "0"
      - do: produce pB B/t-0 3
        B/t-0 log: 13:abort@11 14-16:k10@11
        B/t-0 offsets: start=13 lso=17 hw=17
      - do: abort txA on A
        A/t-0 log: 13:abort@11 14:reset@22 15-17:k9@22 18:abort@22
        A/t-0 offsets: start=13 lso=19 hw=19
      - do: wait 5s
