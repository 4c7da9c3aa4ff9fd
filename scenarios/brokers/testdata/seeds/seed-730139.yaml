schema: mirrorsim.evidence/1
scenario: seed-730139
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce pA A/t-0 4 batch=2
        A/t-0 isr: "2"
        A/t-0 log: 0-3:k9@0
        A/t-0 offsets: start=0 lso=4 hw=4
      - do: elect A/t-0
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-3:k9@0
        B/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 state: MIRRORING
      - do: produce txA A/t-0 1
        A/t-0 log: 0-3:k9@0 4:k11@1
        A/t-0 offsets: start=0 lso=4 hw=5
        B/t-0 log: 0-3:k9@0 4:k11@1
        B/t-0 offsets: start=0 lso=4 hw=5
      - do: commit txA
        A/t-0 log: 0-3:k9@0 4:k11@1 5:commit@1
        A/t-0 offsets: start=0 lso=6 hw=6
        B/t-0 log: 0-3:k9@0 4:k11@1 5:commit@1
        B/t-0 offsets: start=0 lso=6 hw=6
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: elect A/t-0
      - do: produce txA A/t-0 1
        A/t-0 log: 0-3:k9@0 4:k11@1 5:commit@1 6:k11@2
        A/t-0 offsets: start=0 lso=6 hw=7
      - do: resume t in toB
        B/t-0 log: 0-3:k9@0 4:k11@1 5:commit@1 6:k11@2
        B/t-0 offsets: start=0 lso=6 hw=7
        B/t-0 state: MIRRORING
      - do: stop t in toB
        B/t-0 lme: '@2'
        B/t-0 log: 0-3:k9@0 4:k11@1 5:commit@1 6:k11@2 7:abort@12 8:reset@12
        B/t-0 offsets: start=0 lso=9 hw=9
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 4
        B/t-0 log: 0-3:k9@0 4:k11@1 5:commit@1 6:k11@2 7:abort@12 8:reset@12 9-12:k10@12
        B/t-0 offsets: start=0 lso=13 hw=13
      - do: produce txB B/t-0 1
        B/t-0 log: 0-3:k9@0 4:k11@1 5:commit@1 6:k11@2 7:abort@12 8:reset@12 9-12:k10@12
          13:k12@12
        B/t-0 offsets: start=0 lso=13 hw=14
      - do: produce pA A/t-0 2
        A/t-0 log: 0-3:k9@0 4:k11@1 5:commit@1 6:k11@2 7-8:k9@2
        A/t-0 offsets: start=0 lso=6 hw=9
      - do: start t in toA
        A/t-0 log: 0-3:k9@0 4:k11@1 5:commit@1 6:k11@2 7:abort@12 8:reset@12 9-12:k10@12
          13:k12@12
        A/t-0 offsets: start=0 lso=13 hw=14
        A/t-0 state: MIRRORING
      - do: produce pB B/t-0 2
        A/t-0 log: 0-3:k9@0 4:k11@1 5:commit@1 6:k11@2 7:abort@12 8:reset@12 9-12:k10@12
          13:k12@12 14-15:k10@12
        A/t-0 offsets: start=0 lso=13 hw=16
        B/t-0 log: 0-3:k9@0 4:k11@1 5:commit@1 6:k11@2 7:abort@12 8:reset@12 9-12:k10@12
          13:k12@12 14-15:k10@12
        B/t-0 offsets: start=0 lso=13 hw=16
      - do: config t on B retention.ms=
      - do: stop t in toA
        A/t-0 lme: '@12'
        A/t-0 log: 0-3:k9@0 4:k11@1 5:commit@1 6:k11@2 7:abort@12 8:reset@12 9-12:k10@12
          13:k12@12 14-15:k10@12 16:abort@23 17:reset@23
        A/t-0 offsets: start=0 lso=18 hw=18
        A/t-0 state: STOPPED
      - do: produce pA A/t-0 3 batch=2
        A/t-0 log: 0-3:k9@0 4:k11@1 5:commit@1 6:k11@2 7:abort@12 8:reset@12 9-12:k10@12
          13:k12@12 14-15:k10@12 16:abort@23 17:reset@23 18-20:k9@23
        A/t-0 offsets: start=0 lso=21 hw=21
      - do: elect A/t-0
      - do: commit txB
        B/t-0 log: 0-3:k9@0 4:k11@1 5:commit@1 6:k11@2 7:abort@12 8:reset@12 9-12:k10@12
          13:k12@12 14-15:k10@12 16:commit@12
        B/t-0 offsets: start=0 lso=17 hw=17
      - do: produce txB B/t-0 1
        B/t-0 log: 0-3:k9@0 4:k11@1 5:commit@1 6:k11@2 7:abort@12 8:reset@12 9-12:k10@12
          13:k12@12 14-15:k10@12 16:commit@12 17:k12@12
        B/t-0 offsets: start=0 lso=17 hw=18
      - do: abort txA on A
        A/t-0 log: 0-3:k9@0 4:k11@1 5:commit@1 6:k11@2 7:abort@12 8:reset@12 9-12:k10@12
          13:k12@12 14-15:k10@12 16:abort@23 17:reset@23 18-20:k9@23 21:abort@24
        A/t-0 offsets: start=0 lso=22 hw=22
      - do: abort txB on B
        B/t-0 log: 0-3:k9@0 4:k11@1 5:commit@1 6:k11@2 7:abort@12 8:reset@12 9-12:k10@12
          13:k12@12 14-15:k10@12 16:commit@12 17:k12@12 18:abort@12
        B/t-0 offsets: start=0 lso=19 hw=19
      - do: wait 5s
