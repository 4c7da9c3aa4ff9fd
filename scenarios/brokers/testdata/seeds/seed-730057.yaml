schema: mirrorsim.evidence/1
scenario: seed-730057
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
      - do: produce txA A/t-0 2
        A/t-0 log: 0:k9@0 1-2:k11@0
        A/t-0 offsets: start=0 lso=1 hw=3
        B/t-0 log: 0:k9@0 1-2:k11@0
        B/t-0 offsets: start=0 lso=1 hw=3
      - do: produce pA A/t-0 1
        A/t-0 log: 0:k9@0 1-2:k11@0 3:k9@0
        A/t-0 offsets: start=0 lso=1 hw=4
        B/t-0 log: 0:k9@0 1-2:k11@0 3:k9@0
        B/t-0 offsets: start=0 lso=1 hw=4
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0:k9@0 1-2:k11@0 3:k9@0 4:abort@11 5:reset@11
        B/t-0 offsets: start=0 lso=6 hw=6
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 2 batch=2
        B/t-0 log: 0:k9@0 1-2:k11@0 3:k9@0 4:abort@11 5:reset@11 6-7:k10@11
        B/t-0 offsets: start=0 lso=8 hw=8
      - do: consume g A/t-0
        A/t-0 group g: "4"
        g reads: "4"
      - do: leave g
      - do: config t on A retention.ms=
      - do: elect B/t-0
      - do: produce txB B/t-0 2
        B/t-0 log: 0:k9@0 1-2:k11@0 3:k9@0 4:abort@11 5:reset@11 6-7:k10@11 8-9:k12@12
        B/t-0 offsets: start=0 lso=8 hw=10
      - do: abort txA on A
        A/t-0 log: 0:k9@0 1-2:k11@0 3:k9@0 4:abort@0
        A/t-0 offsets: start=0 lso=5 hw=5
      - do: abort txB on B
        B/t-0 log: 0:k9@0 1-2:k11@0 3:k9@0 4:abort@11 5:reset@11 6-7:k10@11 8-9:k12@12
          10:abort@12
        B/t-0 offsets: start=0 lso=11 hw=11
      - do: wait 5s
