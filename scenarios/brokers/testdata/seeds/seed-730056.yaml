schema: mirrorsim.evidence/1
scenario: seed-730056
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce pA A/t-0 2 batch=2
        A/t-0 isr: "2"
        A/t-0 log: 0-1:k9@0
        A/t-0 offsets: start=0 lso=2 hw=2
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-1:k9@0
        B/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 state: MIRRORING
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
      - do: produce pB B/t-0 1
        B/t-0 log: 0-1:k9@0 2:k11@0 3:abort@11 4:reset@11 5:k10@12
        B/t-0 offsets: start=0 lso=6 hw=6
      - do: reset-offset g A/t-0 to=0
        A/t-0 group g: "0"
      - do: produce txB B/t-0 2
        B/t-0 log: 0-1:k9@0 2:k11@0 3:abort@11 4:reset@11 5:k10@12 6-7:k12@12
        B/t-0 offsets: start=0 lso=6 hw=8
      - do: delete-records B/t-0
        B/t-0 log: empty
        B/t-0 offsets: start=8 lso=8 hw=8
      - do: start t in toB
        B/t-0 group g: "0"
        B/t-0 log: 0-1:k9@0 2:k11@0
        B/t-0 offsets: start=0 lso=2 hw=3
        B/t-0 state: MIRRORING
      - do: config t on A retention.ms=
      - do: stop t in toB
        B/t-0 log: 0-1:k9@0 2:k11@0 3:abort@12 4:reset@12
        B/t-0 offsets: start=0 lso=5 hw=5
        B/t-0 state: STOPPED
      - do: consume g B/t-0
        B/t-0 group g: "5"
        g reads: "3"
      - do: leave g on B
      - do: reset-offset g A/t-0 to=1
        A/t-0 group g: "1"
      - do: produce pB B/t-0 1
        B/t-0 log: 0-1:k9@0 2:k11@0 3:abort@12 4:reset@12 5:k10@12
        B/t-0 offsets: start=0 lso=6 hw=6
      - do: abort txB
        B/t-0 log: 0-1:k9@0 2:k11@0 3:abort@12 4:reset@12 5:k10@12 6:abort@12
        B/t-0 offsets: start=0 lso=7 hw=7
      - do: abort txA on A
        A/t-0 log: 0-1:k9@0 2:k11@0 3:abort@0
        A/t-0 offsets: start=0 lso=4 hw=4
      - do: wait 5s
