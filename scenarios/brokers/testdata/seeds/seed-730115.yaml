schema: mirrorsim.evidence/1
scenario: seed-730115
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: config t on A retention.ms=
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: elect A/t-0
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: elect A/t-0
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: elect A/t-0
      - do: resume t in toB
        B/t-0 state: MIRRORING
      - do: stop t in toB
        B/t-0 log: 0:reset@12
        B/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 3 batch=2
        B/t-0 log: 0:reset@12 1-3:k10@12
        B/t-0 offsets: start=0 lso=4 hw=4
      - do: consume g B/t-0
        B/t-0 group g: "4"
        g reads: "3"
      - do: leave g on B
      - do: produce pA A/t-0 2
        A/t-0 log: 0-1:k9@3
        A/t-0 offsets: start=0 lso=2 hw=2
      - do: elect A/t-0
      - do: start t in toA
        A/t-0 group g: "4"
        A/t-0 log: 0:reset@12 1-3:k10@12
        A/t-0 offsets: start=0 lso=4 hw=4
        A/t-0 state: MIRRORING
      - do: delete-records B/t-0
        A/t-0 log: empty
        A/t-0 offsets: start=4 lso=4 hw=4
        B/t-0 log: empty
        B/t-0 offsets: start=4 lso=4 hw=4
      - do: stop t in toA
        A/t-0 lme: '@12'
        A/t-0 log: 4:reset@23
        A/t-0 offsets: start=4 lso=5 hw=5
        A/t-0 state: STOPPED
      - do: produce pA A/t-0 2 batch=2
        A/t-0 log: 4:reset@23 5-6:k9@23
        A/t-0 offsets: start=4 lso=7 hw=7
      - do: produce txA A/t-0 1
        A/t-0 log: 4:reset@23 5-6:k9@23 7:k11@23
        A/t-0 offsets: start=4 lso=7 hw=8
      - do: produce pB B/t-0 2
        B/t-0 log: 4-5:k10@12
        B/t-0 offsets: start=4 lso=6 hw=6
      - do: produce txB B/t-0 2
        B/t-0 log: 4-5:k10@12 6-7:k12@12
        B/t-0 offsets: start=4 lso=6 hw=8
      - do: abort txA on A
        A/t-0 log: 4:reset@23 5-6:k9@23 7:k11@23 8:abort@23
        A/t-0 offsets: start=4 lso=9 hw=9
      - do: abort txB on B
        B/t-0 log: 4-5:k10@12 6-7:k12@12 8:abort@12
        B/t-0 offsets: start=4 lso=9 hw=9
      - do: wait 5s
