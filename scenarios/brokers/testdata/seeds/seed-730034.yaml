schema: mirrorsim.evidence/1
scenario: seed-730034
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    faults: [unexplained-config]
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
      - do: config t on A retention.ms=
        A/t retention.ms: ""
      - do: produce pA A/t-0 3
        A/t-0 log: 0-2:k9@0
        A/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 log: 0-2:k9@0
        B/t-0 offsets: start=0 lso=3 hw=3
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: config t on A retention.ms=86400000
        A/t retention.ms: "86400000"
      - do: resume t in toB
        B/t retention.ms: "86400000"
        B/t-0 state: MIRRORING
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-2:k9@0 3:reset@11
        B/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 state: STOPPED
      - do: elect B/t-0
      - do: produce pB B/t-0 3
        B/t-0 log: 0-2:k9@0 3:reset@11 4-6:k10@12
        B/t-0 offsets: start=0 lso=7 hw=7
      - do: produce pA A/t-0 2 batch=2
        A/t-0 log: 0-4:k9@0
        A/t-0 offsets: start=0 lso=5 hw=5
      - do: start t in toA
        A/t-0 log: 0-2:k9@0 3:reset@11 4-6:k10@12
        A/t-0 offsets: start=0 lso=7 hw=7
        A/t-0 state: MIRRORING
      - do: produce txB B/t-0 1
        A/t-0 log: 0-2:k9@0 3:reset@11 4-6:k10@12 7:k12@12
        A/t-0 offsets: start=0 lso=7 hw=8
        B/t-0 log: 0-2:k9@0 3:reset@11 4-6:k10@12 7:k12@12
        B/t-0 offsets: start=0 lso=7 hw=8
      - do: produce pB B/t-0 3 batch=2
        A/t-0 log: 0-2:k9@0 3:reset@11 4-6:k10@12 7:k12@12 8-10:k10@12
        A/t-0 offsets: start=0 lso=7 hw=11
        B/t-0 log: 0-2:k9@0 3:reset@11 4-6:k10@12 7:k12@12 8-10:k10@12
        B/t-0 offsets: start=0 lso=7 hw=11
      - do: pause t in toA
        A/t-0 state: PAUSED
      - do: produce pB B/t-0 3
        B/t-0 log: 0-2:k9@0 3:reset@11 4-6:k10@12 7:k12@12 8-13:k10@12
        B/t-0 offsets: start=0 lso=7 hw=14
      - do: resume t in toA
        A/t-0 log: 0-2:k9@0 3:reset@11 4-6:k10@12 7:k12@12 8-13:k10@12
        A/t-0 offsets: start=0 lso=7 hw=14
        A/t-0 state: MIRRORING
      - do: stop t in toA
        A/t-0 lme: '@12'
        A/t-0 log: 0-2:k9@0 3:reset@11 4-6:k10@12 7:k12@12 8-13:k10@12 14:abort@23
          15:reset@23
        A/t-0 offsets: start=0 lso=16 hw=16
        A/t-0 state: STOPPED
      - do: delete-records A/t-0
        A/t-0 log: empty
        A/t-0 offsets: start=16 lso=16 hw=16
      - do: config t on B retention.ms=172800000
      - do: abort txB on B
        B/t-0 log: 0-2:k9@0 3:reset@11 4-6:k10@12 7:k12@12 8-13:k10@12 14:abort@12
        B/t-0 offsets: start=0 lso=15 hw=15
      - do: wait 5s
