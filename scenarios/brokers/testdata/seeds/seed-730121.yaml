schema: mirrorsim.evidence/1
scenario: seed-730121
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
      - do: start t in toB
        B/t-0 group g: "0"
        B/t-0 isr: "2"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: produce txA A/t-0 1
        A/t-0 log: 0:k11@0
        A/t-0 offsets: start=0 lso=0 hw=1
        B/t-0 log: 0:k11@0
        B/t-0 offsets: start=0 lso=0 hw=1
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0:k11@0 1:abort@11 2:reset@11
        B/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 state: STOPPED
      - do: elect B/t-0
      - do: abort txA
        A/t-0 log: 0:k11@0 1:abort@0
        A/t-0 offsets: start=0 lso=2 hw=2
      - do: start t in toA
        A/t-0 log: 0:k11@0 1:abort@11 2:reset@11
        A/t-0 offsets: start=0 lso=3 hw=3
        A/t-0 state: MIRRORING
      - do: produce pB B/t-0 2 batch=2
        A/t-0 log: 0:k11@0 1:abort@11 2:reset@11 3-4:k10@12
        A/t-0 offsets: start=0 lso=5 hw=5
        B/t-0 log: 0:k11@0 1:abort@11 2:reset@11 3-4:k10@12
        B/t-0 offsets: start=0 lso=5 hw=5
      - do: stop t in toA
        A/t-0 lme: '@12'
        A/t-0 log: 0:k11@0 1:abort@11 2:reset@11 3-4:k10@12 5:reset@23
        A/t-0 offsets: start=0 lso=6 hw=6
        A/t-0 state: STOPPED
      - do: elect A/t-0
      - do: produce pA A/t-0 2
        A/t-0 log: 0:k11@0 1:abort@11 2:reset@11 3-4:k10@12 5:reset@23 6-7:k9@24
        A/t-0 offsets: start=0 lso=8 hw=8
      - do: produce txB B/t-0 2
        B/t-0 log: 0:k11@0 1:abort@11 2:reset@11 3-4:k10@12 5-6:k12@12
        B/t-0 offsets: start=0 lso=5 hw=7
      - do: consume g A/t-0
        A/t-0 group g: "8"
        g reads: "5"
      - do: leave g
      - do: abort txB on B
        B/t-0 log: 0:k11@0 1:abort@11 2:reset@11 3-4:k10@12 5-6:k12@12 7:abort@12
        B/t-0 offsets: start=0 lso=8 hw=8
      - do: wait 5s
