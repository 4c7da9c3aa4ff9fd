schema: mirrorsim.evidence/1
scenario: seed-730069
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce pA A/t-0 1 batch=2
        A/t-0 isr: "2"
        A/t-0 log: 0:k9@0
        A/t-0 offsets: start=0 lso=1 hw=1
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0:k9@0
        B/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 state: MIRRORING
      - do: config t on A retention.ms=86400000
        A/t retention.ms: "86400000"
        B/t retention.ms: "86400000"
      - do: config t on A retention.ms=
        A/t retention.ms: ""
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: produce txA A/t-0 2
        A/t-0 log: 0:k9@0 1-2:k11@0
        A/t-0 offsets: start=0 lso=1 hw=3
      - do: produce pA A/t-0 3
        A/t-0 log: 0:k9@0 1-2:k11@0 3-5:k9@0
        A/t-0 offsets: start=0 lso=1 hw=6
      - do: resume t in toB
        B/t-0 log: 0:k9@0 1-2:k11@0 3-5:k9@0
        B/t-0 offsets: start=0 lso=1 hw=6
        B/t-0 state: MIRRORING
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0:k9@0 1-2:k11@0 3-5:k9@0 6:abort@11 7:reset@11
        B/t-0 offsets: start=0 lso=8 hw=8
        B/t-0 state: STOPPED
      - do: produce txB B/t-0 1
        B/t-0 log: 0:k9@0 1-2:k11@0 3-5:k9@0 6:abort@11 7:reset@11 8:k12@11
        B/t-0 offsets: start=0 lso=8 hw=9
      - do: produce pB B/t-0 2
        B/t-0 log: 0:k9@0 1-2:k11@0 3-5:k9@0 6:abort@11 7:reset@11 8:k12@11 9-10:k10@11
        B/t-0 offsets: start=0 lso=8 hw=11
      - do: produce pA A/t-0 2 batch=2
        A/t-0 log: 0:k9@0 1-2:k11@0 3-7:k9@0
        A/t-0 offsets: start=0 lso=1 hw=8
      - do: start t in toB
        B/t-0 log: 0:k9@0 1-2:k11@0 3-7:k9@0
        B/t-0 offsets: start=0 lso=1 hw=8
        B/t-0 state: MIRRORING
      - do: delete-records A/t-0
        A/t-0 log: empty
        A/t-0 offsets: start=8 lso=8 hw=8
        B/t-0 log: empty
        B/t-0 offsets: start=8 lso=8 hw=8
      - do: stop t in toB
        B/t-0 log: 8:abort@11 9:reset@11
        B/t-0 offsets: start=8 lso=10 hw=10
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 4
        B/t-0 log: 8:abort@11 9:reset@11 10-13:k10@11
        B/t-0 offsets: start=8 lso=14 hw=14
      - do: produce pB B/t-0 4
        B/t-0 log: 8:abort@11 9:reset@11 10-17:k10@11
        B/t-0 offsets: start=8 lso=18 hw=18
      - do: config t on A retention.ms=
      - do: start t in toA
        A/t retention.ms: "86400000"
        A/t-0 log: 8:abort@11 9:reset@11 10-17:k10@11
        A/t-0 offsets: start=8 lso=18 hw=18
        A/t-0 state: MIRRORING
      - do: produce pB B/t-0 2 batch=2
        A/t-0 log: 8:abort@11 9:reset@11 10-19:k10@11
        A/t-0 offsets: start=8 lso=20 hw=20
        B/t-0 log: 8:abort@11 9:reset@11 10-19:k10@11
        B/t-0 offsets: start=8 lso=20 hw=20
      - do: pause t in toA
        A/t-0 state: PAUSED
      - do: elect B/t-0
      - do: abort txB
        B/t-0 log: 8:abort@11 9:reset@11 10-19:k10@11 20:abort@12
        B/t-0 offsets: start=8 lso=21 hw=21
      - do: elect A/t-0
      - do: resume t in toA
        A/t-0 log: 8:abort@11 9:reset@11 10-19:k10@11 20:abort@12
        A/t-0 offsets: start=8 lso=21 hw=21
        A/t-0 state: MIRRORING
      - do: stop t in toA
        A/t-0 lme: '@12'
        A/t-0 log: 8:abort@11 9:reset@11 10-19:k10@11 20:abort@12 21:reset@23
        A/t-0 offsets: start=8 lso=22 hw=22
        A/t-0 state: STOPPED
      - do: produce pA A/t-0 2 batch=2
        A/t-0 log: 8:abort@11 9:reset@11 10-19:k10@11 20:abort@12 21:reset@23 22-23:k9@23
        A/t-0 offsets: start=8 lso=24 hw=24
      - do: elect B/t-0
      - do: elect B/t-0
      - do: start t in toA
        A/t-0 log: 8:abort@11 9:reset@11 10-19:k10@11 20:abort@12
        A/t-0 offsets: start=8 lso=21 hw=21
        A/t-0 state: MIRRORING
      - do: abort txA on A
      - do: wait 5s
