schema: mirrorsim.evidence/1
scenario: seed-730066
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: consume g A/t-0
        A/t-0 group g: "0"
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: leave g
      - do: config t on A retention.ms=
      - do: start t in toB
        B/t-0 group g: "0"
        B/t-0 isr: "2"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 2
        A/t-0 log: 0-1:k9@0
        A/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 log: 0-1:k9@0
        B/t-0 offsets: start=0 lso=2 hw=2
      - do: create-partitions t on A partitions=2
        A/t-1 isr: "2"
        A/t-1 log: empty
        A/t-1 offsets: start=0 lso=0 hw=0
        B/t-1 isr: "2"
        B/t-1 log: empty
        B/t-1 offsets: start=0 lso=0 hw=0
        B/t-1 state: MIRRORING
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-1:k9@0 2:reset@11
        B/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 state: STOPPED
        B/t-1 log: 0:reset@11
        B/t-1 offsets: start=0 lso=1 hw=1
        B/t-1 state: STOPPED
      - do: produce pB B/t-0 3
        B/t-0 log: 0-1:k9@0 2:reset@11 3-5:k10@11
        B/t-0 offsets: start=0 lso=6 hw=6
      - do: config t on B retention.ms=
      - do: consume g A/t-0
        A/t-0 group g: "2"
        g reads: "2"
      - do: leave g
      - do: produce txA A/t-0 2
        A/t-0 log: 0-1:k9@0 2-3:k11@0
        A/t-0 offsets: start=0 lso=2 hw=4
      - do: start t in toA
        A/t-0 group g: "0"
        A/t-0 log: 0-1:k9@0 2:reset@11 3-5:k10@11
        A/t-0 offsets: start=0 lso=6 hw=6
        A/t-0 state: MIRRORING
        A/t-1 log: 0:reset@11
        A/t-1 offsets: start=0 lso=1 hw=1
        A/t-1 state: MIRRORING
      - do: produce pB B/t-0 4 batch=2
        A/t-0 log: 0-1:k9@0 2:reset@11 3-9:k10@11
        A/t-0 offsets: start=0 lso=10 hw=10
        B/t-0 log: 0-1:k9@0 2:reset@11 3-9:k10@11
        B/t-0 offsets: start=0 lso=10 hw=10
      - do: elect B/t-0
      - do: stop t in toA
        A/t-0 lme: '@11'
        A/t-0 log: 0-1:k9@0 2:reset@11 3-9:k10@11 10:reset@22
        A/t-0 offsets: start=0 lso=11 hw=11
        A/t-0 state: STOPPED
        A/t-1 lme: '@11'
        A/t-1 log: 0:reset@11 1:reset@22
        A/t-1 offsets: start=0 lso=2 hw=2
        A/t-1 state: STOPPED
      - do: abort txA
        A/t-0 log: 0-1:k9@0 2:reset@11 3-9:k10@11 10:reset@22 11:abort@22
        A/t-0 offsets: start=0 lso=12 hw=12
      - do: produce pA A/t-0 1
        A/t-0 log: 0-1:k9@0 2:reset@11 3-9:k10@11 10:reset@22 11:abort@22 12:k9@22
        A/t-0 offsets: start=0 lso=13 hw=13
      - do: reset-offset g B/t-0 to=0
      - do: produce pB B/t-0 3
        B/t-0 log: 0-1:k9@0 2:reset@11 3-9:k10@11 10-12:k10@12
        B/t-0 offsets: start=0 lso=13 hw=13
      - do: start t in toB
        B/t-0 log: 0-1:k9@0 2:reset@11 3-9:k10@11 10:reset@22 11:abort@22 12:k9@22
        B/t-0 state: MIRRORING
        B/t-1 log: 0:reset@11 1:reset@22
        B/t-1 offsets: start=0 lso=2 hw=2
        B/t-1 state: MIRRORING
      - do: produce pA A/t-0 3
        A/t-0 log: 0-1:k9@0 2:reset@11 3-9:k10@11 10:reset@22 11:abort@22 12-15:k9@22
        A/t-0 offsets: start=0 lso=16 hw=16
        B/t-0 log: 0-1:k9@0 2:reset@11 3-9:k10@11 10:reset@22 11:abort@22 12-15:k9@22
        B/t-0 offsets: start=0 lso=16 hw=16
      - do: reset-offset g A/t-0 to=1
        A/t-0 group g: "1"
        B/t-0 group g: "1"
      - do: pause t in toB
        B/t-0 state: PAUSED
        B/t-1 state: PAUSED
      - do: consume g A/t-0
        A/t-0 group g: "16"
        g reads: "14"
      - do: leave g
      - do: stop t in toB
      - do: resume t in toB
        B/t-0 group g: "16"
        B/t-0 state: MIRRORING
        B/t-1 state: MIRRORING
      - do: stop t in toB
        B/t-0 lme: '@22'
        B/t-0 log: 0-1:k9@0 2:reset@11 3-9:k10@11 10:reset@22 11:abort@22 12-15:k9@22
          16:reset@33
        B/t-0 offsets: start=0 lso=17 hw=17
        B/t-0 state: STOPPED
        B/t-1 lme: '@22'
        B/t-1 log: 0:reset@11 1:reset@22 2:reset@33
        B/t-1 offsets: start=0 lso=3 hw=3
        B/t-1 state: STOPPED
      - do: produce pB B/t-0 3
        B/t-0 log: 0-1:k9@0 2:reset@11 3-9:k10@11 10:reset@22 11:abort@22 12-15:k9@22
          16:reset@33 17-19:k10@33
        B/t-0 offsets: start=0 lso=20 hw=20
      - do: reset-offset g B/t-0 to=1
        B/t-0 group g: "1"
      - do: produce pA A/t-0 4
        A/t-0 log: 0-1:k9@0 2:reset@11 3-9:k10@11 10:reset@22 11:abort@22 12-19:k9@22
        A/t-0 offsets: start=0 lso=20 hw=20
      - do: reset-offset g A/t-0 to=1
        A/t-0 group g: "1"
      - do: produce txB B/t-0 1
        B/t-0 log: 0-1:k9@0 2:reset@11 3-9:k10@11 10:reset@22 11:abort@22 12-15:k9@22
          16:reset@33 17-19:k10@33 20:k12@33
        B/t-0 offsets: start=0 lso=20 hw=21
      - do: abort txB on B
        B/t-0 log: 0-1:k9@0 2:reset@11 3-9:k10@11 10:reset@22 11:abort@22 12-15:k9@22
          16:reset@33 17-19:k10@33 20:k12@33 21:abort@33
        B/t-0 offsets: start=0 lso=22 hw=22
      - do: wait 5s
