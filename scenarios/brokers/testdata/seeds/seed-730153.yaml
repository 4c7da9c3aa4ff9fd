schema: mirrorsim.evidence/1
scenario: seed-730153
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    faults: [unexplained-config]
    steps:
      - do: config t on A retention.ms=86400000
        A/t retention.ms: "86400000"
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: produce txA A/t-0 2
        A/t-0 log: 0-1:k11@0
        A/t-0 offsets: start=0 lso=0 hw=2
      - do: start t in toB
        B/t retention.ms: "86400000"
        B/t-0 isr: "2"
        B/t-0 log: 0-1:k11@0
        B/t-0 offsets: start=0 lso=0 hw=2
        B/t-0 state: MIRRORING
      - do: elect A/t-0
      - do: elect A/t-0
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-1:k11@0 2:abort@11 3:reset@11
        B/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 state: STOPPED
      - do: config t on B retention.ms=172800000
      - do: produce txB B/t-0 2
        B/t-0 log: 0-1:k11@0 2:abort@11 3:reset@11 4-5:k12@11
        B/t-0 offsets: start=0 lso=4 hw=6
      - do: produce pA A/t-0 3 batch=2
        A/t-0 log: 0-1:k11@0 2-4:k9@2
        A/t-0 offsets: start=0 lso=0 hw=5
      - do: start t in toA
        A/t-0 log: 0-1:k11@0 2:abort@11 3:reset@11 4-5:k12@11
        A/t-0 offsets: start=0 lso=4 hw=6
        A/t-0 state: MIRRORING
      - do: abort txB
        A/t-0 log: 0-1:k11@0 2:abort@11 3:reset@11 4-5:k12@11 6:abort@11
        A/t-0 offsets: start=0 lso=7 hw=7
        B/t-0 log: 0-1:k11@0 2:abort@11 3:reset@11 4-5:k12@11 6:abort@11
        B/t-0 offsets: start=0 lso=7 hw=7
      - do: pause t in toA
        A/t-0 state: PAUSED
      - do: produce txB B/t-0 2
        B/t-0 log: 0-1:k11@0 2:abort@11 3:reset@11 4-5:k12@11 6:abort@11 7-8:k12@11
        B/t-0 offsets: start=0 lso=7 hw=9
      - do: produce pB B/t-0 3 batch=2
        B/t-0 log: 0-1:k11@0 2:abort@11 3:reset@11 4-5:k12@11 6:abort@11 7-8:k12@11
          9-11:k10@11
        B/t-0 offsets: start=0 lso=7 hw=12
      - do: resume t in toA
        A/t-0 log: 0-1:k11@0 2:abort@11 3:reset@11 4-5:k12@11 6:abort@11 7-8:k12@11
          9-11:k10@11
        A/t-0 offsets: start=0 lso=7 hw=12
        A/t-0 state: MIRRORING
      - do: stop t in toA
        A/t-0 lme: '@11'
        A/t-0 log: 0-1:k11@0 2:abort@11 3:reset@11 4-5:k12@11 6:abort@11 7-8:k12@11
          9-11:k10@11 12:abort@22 13:reset@22
        A/t-0 offsets: start=0 lso=14 hw=14
        A/t-0 state: STOPPED
      - do: abort txA
        A/t-0 log: 0-1:k11@0 2:abort@11 3:reset@11 4-5:k12@11 6:abort@11 7-8:k12@11
          9-11:k10@11 12:abort@22 13:reset@22 14:abort@22
        A/t-0 offsets: start=0 lso=15 hw=15
      - do: elect A/t-0
      - do: commit txB
        B/t-0 log: 0-1:k11@0 2:abort@11 3:reset@11 4-5:k12@11 6:abort@11 7-8:k12@11
          9-11:k10@11 12:commit@11
        B/t-0 offsets: start=0 lso=13 hw=13
      - do: produce txB B/t-0 1
        B/t-0 log: 0-1:k11@0 2:abort@11 3:reset@11 4-5:k12@11 6:abort@11 7-8:k12@11
          9-11:k10@11 12:commit@11 13:k12@11
        B/t-0 offsets: start=0 lso=13 hw=14
      - do: start t in toB
        B/t-0 log: 0-1:k11@0 2:abort@11 3:reset@11 4-5:k12@11 6:abort@11 7-8:k12@11
          9-11:k10@11 12:abort@22 13:reset@22 14:abort@22
        B/t-0 offsets: start=0 lso=15 hw=15
        B/t-0 state: MIRRORING
      - do: elect A/t-0
      - do: stop t in toB
        B/t-0 lme: '@22'
        B/t-0 log: 0-1:k11@0 2:abort@11 3:reset@11 4-5:k12@11 6:abort@11 7-8:k12@11
          9-11:k10@11 12:abort@22 13:reset@22 14:abort@22 15:reset@34
        B/t-0 offsets: start=0 lso=16 hw=16
        B/t-0 state: STOPPED
      - do: delete-records B/t-0
        B/t-0 log: empty
        B/t-0 offsets: start=16 lso=16 hw=16
      - do: config t on B retention.ms=86400000
      - do: config t on A retention.ms=
      - do: abort txB on B
        B/t-0 log: 16:abort@34
        B/t-0 offsets: start=16 lso=17 hw=17
      - do: wait 5s
