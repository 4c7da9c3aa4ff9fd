schema: mirrorsim.evidence/1
scenario: seed-730132
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce txA A/t-0 1
        A/t-0 isr: "2"
        A/t-0 log: 0:k11@0
        A/t-0 offsets: start=0 lso=0 hw=1
      - do: commit txA
        A/t-0 log: 0:k11@0 1:commit@0
        A/t-0 offsets: start=0 lso=2 hw=2
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0:k11@0 1:commit@0
        B/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 state: MIRRORING
      - do: produce txA A/t-0 2
        A/t-0 log: 0:k11@0 1:commit@0 2-3:k11@0
        A/t-0 offsets: start=0 lso=2 hw=4
        B/t-0 log: 0:k11@0 1:commit@0 2-3:k11@0
        B/t-0 offsets: start=0 lso=2 hw=4
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0:k11@0 1:commit@0 2-3:k11@0 4:abort@11 5:reset@11
        B/t-0 offsets: start=0 lso=6 hw=6
        B/t-0 state: STOPPED
      - do: reset-offset g B/t-0 to=1
        B/t-0 group g: "1"
      - do: config t on A retention.ms=86400000
        A/t retention.ms: "86400000"
        B/t retention.ms: "86400000"
      - do: start t in toB
        B/t-0 log: 0:k11@0 1:commit@0 2-3:k11@0
        B/t-0 offsets: start=0 lso=2 hw=4
        B/t-0 state: MIRRORING
      - do: config t on A retention.ms=86400000
      - do: stop t in toB
        B/t-0 log: 0:k11@0 1:commit@0 2-3:k11@0 4:abort@11 5:reset@11
        B/t-0 offsets: start=0 lso=6 hw=6
        B/t-0 state: STOPPED
      - do: produce txB B/t-0 1
        B/t-0 log: 0:k11@0 1:commit@0 2-3:k11@0 4:abort@11 5:reset@11 6:k12@11
        B/t-0 offsets: start=0 lso=6 hw=7
      - do: abort txB
        B/t-0 log: 0:k11@0 1:commit@0 2-3:k11@0 4:abort@11 5:reset@11 6:k12@11 7:abort@11
        B/t-0 offsets: start=0 lso=8 hw=8
      - do: commit txA
        A/t-0 log: 0:k11@0 1:commit@0 2-3:k11@0 4:commit@0
        A/t-0 offsets: start=0 lso=5 hw=5
      - do: start t in toB
        B/t-0 log: 0:k11@0 1:commit@0 2-3:k11@0 4:commit@0
        B/t-0 offsets: start=0 lso=5 hw=5
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 3 batch=2
        A/t-0 log: 0:k11@0 1:commit@0 2-3:k11@0 4:commit@0 5-7:k9@0
        A/t-0 offsets: start=0 lso=8 hw=8
        B/t-0 log: 0:k11@0 1:commit@0 2-3:k11@0 4:commit@0 5-7:k9@0
        B/t-0 offsets: start=0 lso=8 hw=8
      - do: stop t in toB
        B/t-0 log: 0:k11@0 1:commit@0 2-3:k11@0 4:commit@0 5-7:k9@0 8:reset@11
        B/t-0 offsets: start=0 lso=9 hw=9
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 3 batch=2
        B/t-0 log: 0:k11@0 1:commit@0 2-3:k11@0 4:commit@0 5-7:k9@0 8:reset@11 9-11:k10@11
        B/t-0 offsets: start=0 lso=12 hw=12
      - do: elect A/t-0
      - do: wait 5s
