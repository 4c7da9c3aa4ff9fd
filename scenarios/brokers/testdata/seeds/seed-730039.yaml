schema: mirrorsim.evidence/1
scenario: seed-730039
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce pA A/t-0 4 batch=2
        A/t-0 isr: "2"
        A/t-0 log: 0-3:k9@0
        A/t-0 offsets: start=0 lso=4 hw=4
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-3:k9@0
        B/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 state: MIRRORING
      - do: produce txA A/t-0 2
        A/t-0 log: 0-3:k9@0 4-5:k11@0
        A/t-0 offsets: start=0 lso=4 hw=6
        B/t-0 log: 0-3:k9@0 4-5:k11@0
        B/t-0 offsets: start=0 lso=4 hw=6
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: produce pA A/t-0 2
        A/t-0 log: 0-3:k9@0 4-5:k11@0 6-7:k9@0
        A/t-0 offsets: start=0 lso=4 hw=8
      - do: abort txA
        A/t-0 log: 0-3:k9@0 4-5:k11@0 6-7:k9@0 8:abort@0
        A/t-0 offsets: start=0 lso=9 hw=9
      - do: resume t in toB
        B/t-0 log: 0-3:k9@0 4-5:k11@0 6-7:k9@0 8:abort@0
        B/t-0 offsets: start=0 lso=9 hw=9
        B/t-0 state: MIRRORING
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-3:k9@0 4-5:k11@0 6-7:k9@0 8:abort@0 9:reset@11
        B/t-0 offsets: start=0 lso=10 hw=10
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 3 batch=2
        B/t-0 log: 0-3:k9@0 4-5:k11@0 6-7:k9@0 8:abort@0 9:reset@11 10-12:k10@11
        B/t-0 offsets: start=0 lso=13 hw=13
      - do: reset-offset g A/t-0 to=0
        A/t-0 group g: "0"
      - do: consume g A/t-0
        A/t-0 group g: "9"
        g reads: "8"
      - do: leave g
      - do: consume g B/t-0
        B/t-0 group g: "13"
        g reads: "19"
      - do: leave g on B
      - do: produce pB B/t-0 2
        B/t-0 log: 0-3:k9@0 4-5:k11@0 6-7:k9@0 8:abort@0 9:reset@11 10-14:k10@11
        B/t-0 offsets: start=0 lso=15 hw=15
      - do: start t in toA
        A/t-0 group g: "13"
        A/t-0 log: 0-3:k9@0 4-5:k11@0 6-7:k9@0 8:abort@0 9:reset@11 10-14:k10@11
        A/t-0 offsets: start=0 lso=15 hw=15
        A/t-0 state: MIRRORING
      - do: config t on B retention.ms=
      - do: reset-offset g B/t-0 to=2
        A/t-0 group g: "2"
        B/t-0 group g: "2"
      - do: pause t in toA
        A/t-0 state: PAUSED
      - do: produce pB B/t-0 1 batch=2
        B/t-0 log: 0-3:k9@0 4-5:k11@0 6-7:k9@0 8:abort@0 9:reset@11 10-15:k10@11
        B/t-0 offsets: start=0 lso=16 hw=16
      - do: create-partitions t on B partitions=2
        B/t-1 isr: "2"
        B/t-1 log: empty
        B/t-1 offsets: start=0 lso=0 hw=0
      - do: resume t in toA
        A/t-0 log: 0-3:k9@0 4-5:k11@0 6-7:k9@0 8:abort@0 9:reset@11 10-15:k10@11
        A/t-0 offsets: start=0 lso=16 hw=16
        A/t-0 state: MIRRORING
        A/t-1 isr: "2"
        A/t-1 log: empty
        A/t-1 offsets: start=0 lso=0 hw=0
        A/t-1 state: MIRRORING
      - do: stop t in toA
        A/t-0 lme: '@11'
        A/t-0 log: 0-3:k9@0 4-5:k11@0 6-7:k9@0 8:abort@0 9:reset@11 10-15:k10@11 16:reset@22
        A/t-0 offsets: start=0 lso=17 hw=17
        A/t-0 state: STOPPED
        A/t-1 log: 0:reset@11
        A/t-1 offsets: start=0 lso=1 hw=1
        A/t-1 state: STOPPED
      - do: produce txA A/t-0 2
        A/t-0 log: 0-3:k9@0 4-5:k11@0 6-7:k9@0 8:abort@0 9:reset@11 10-15:k10@11 16:reset@22
          17-18:k11@22
        A/t-0 offsets: start=0 lso=17 hw=19
      - do: commit txA
        A/t-0 log: 0-3:k9@0 4-5:k11@0 6-7:k9@0 8:abort@0 9:reset@11 10-15:k10@11 16:reset@22
          17-18:k11@22 19:commit@22
        A/t-0 offsets: start=0 lso=20 hw=20
      - do: consume g B/t-0
        B/t-0 group g: "16"
        g reads: "31"
      - do: leave g on B
      - do: wait 5s
