schema: mirrorsim.evidence/1
scenario: seed-730107
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    faults: [unexplained-config]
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
      - do: produce pA A/t-0 2 batch=2
        A/t-0 log: 0-1:k9@0
        A/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 log: 0-1:k9@0
        B/t-0 offsets: start=0 lso=2 hw=2
      - do: produce txA A/t-0 1
        A/t-0 log: 0-1:k9@0 2:k11@0
        A/t-0 offsets: start=0 lso=2 hw=3
        B/t-0 log: 0-1:k9@0 2:k11@0
        B/t-0 offsets: start=0 lso=2 hw=3
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-1:k9@0 2:k11@0 3:abort@11 4:reset@11
        B/t-0 offsets: start=0 lso=5 hw=5
        B/t-0 state: STOPPED
      - do: elect B/t-0
      - do: produce pB B/t-0 1 batch=2
        B/t-0 log: 0-1:k9@0 2:k11@0 3:abort@11 4:reset@11 5:k10@12
        B/t-0 offsets: start=0 lso=6 hw=6
      - do: delete-records A/t-0
        A/t-0 log: empty
        A/t-0 offsets: start=3 lso=3 hw=3
      - do: start t in toA
        A/t-0 group g: "3"
        A/t-0 log: 3:abort@11 4:reset@11 5:k10@12
        A/t-0 offsets: start=3 lso=6 hw=6
        A/t-0 state: MIRRORING
      - do: produce txB B/t-0 1
        A/t-0 log: 3:abort@11 4:reset@11 5:k10@12 6:k12@12
        A/t-0 offsets: start=3 lso=6 hw=7
        B/t-0 log: 0-1:k9@0 2:k11@0 3:abort@11 4:reset@11 5:k10@12 6:k12@12
        B/t-0 offsets: start=0 lso=6 hw=7
      - do: produce pB B/t-0 4 batch=2
        A/t-0 log: 3:abort@11 4:reset@11 5:k10@12 6:k12@12 7-10:k10@12
        A/t-0 offsets: start=3 lso=6 hw=11
        B/t-0 log: 0-1:k9@0 2:k11@0 3:abort@11 4:reset@11 5:k10@12 6:k12@12 7-10:k10@12
        B/t-0 offsets: start=0 lso=6 hw=11
      - do: pause t in toA
        A/t-0 state: PAUSED
      - do: produce pB B/t-0 4 batch=2
        B/t-0 log: 0-1:k9@0 2:k11@0 3:abort@11 4:reset@11 5:k10@12 6:k12@12 7-14:k10@12
        B/t-0 offsets: start=0 lso=6 hw=15
      - do: produce pB B/t-0 3 batch=2
        B/t-0 log: 0-1:k9@0 2:k11@0 3:abort@11 4:reset@11 5:k10@12 6:k12@12 7-17:k10@12
        B/t-0 offsets: start=0 lso=6 hw=18
      - do: resume t in toA
        A/t-0 log: 3:abort@11 4:reset@11 5:k10@12 6:k12@12 7-17:k10@12
        A/t-0 offsets: start=3 lso=6 hw=18
        A/t-0 state: MIRRORING
      - do: stop t in toA
        A/t-0 lme: '@12'
        A/t-0 log: 3:abort@11 4:reset@11 5:k10@12 6:k12@12 7-17:k10@12 18:abort@23
          19:reset@23
        A/t-0 offsets: start=3 lso=20 hw=20
        A/t-0 state: STOPPED
      - do: elect A/t-0
      - do: config t on A retention.ms=86400000
        A/t retention.ms: "86400000"
        B/t retention.ms: "86400000"
      - do: abort txB
        B/t-0 log: 0-1:k9@0 2:k11@0 3:abort@11 4:reset@11 5:k10@12 6:k12@12 7-17:k10@12
          18:abort@12
        B/t-0 offsets: start=0 lso=19 hw=19
      - do: produce pB B/t-0 1 batch=2
        B/t-0 log: 0-1:k9@0 2:k11@0 3:abort@11 4:reset@11 5:k10@12 6:k12@12 7-17:k10@12
          18:abort@12 19:k10@12
        B/t-0 offsets: start=0 lso=20 hw=20
      - do: abort txA on A
        A/t-0 log: 3:abort@11 4:reset@11 5:k10@12 6:k12@12 7-17:k10@12 18:abort@23
          19:reset@23 20:abort@24
        A/t-0 offsets: start=3 lso=21 hw=21
      - do: wait 5s
