schema: mirrorsim.evidence/1
scenario: seed-730117
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce pA A/t-0 1
        A/t-0 isr: "2"
        A/t-0 log: 0:k9@0
        A/t-0 offsets: start=0 lso=1 hw=1
      - do: produce txA A/t-0 2
        A/t-0 log: 0:k9@0 1-2:k11@0
        A/t-0 offsets: start=0 lso=1 hw=3
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0:k9@0 1-2:k11@0
        B/t-0 offsets: start=0 lso=1 hw=3
        B/t-0 state: MIRRORING
      - do: commit txA
        A/t-0 log: 0:k9@0 1-2:k11@0 3:commit@0
        A/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 log: 0:k9@0 1-2:k11@0 3:commit@0
        B/t-0 offsets: start=0 lso=4 hw=4
      - do: produce pB B/t-0 3 batch=2
        result: READ_ONLY_TOPIC
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0:k9@0 1-2:k11@0 3:commit@0 4:reset@11
        B/t-0 offsets: start=0 lso=5 hw=5
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 4 batch=2
        B/t-0 log: 0:k9@0 1-2:k11@0 3:commit@0 4:reset@11 5-8:k10@11
        B/t-0 offsets: start=0 lso=9 hw=9
      - do: produce txA A/t-0 1
        A/t-0 log: 0:k9@0 1-2:k11@0 3:commit@0 4:k11@0
        A/t-0 offsets: start=0 lso=4 hw=5
      - do: consume g A/t-0
        A/t-0 group g: "5"
        g reads: "4"
      - do: leave g
      - do: start t in toA
        A/t-0 log: 0:k9@0 1-2:k11@0 3:commit@0 4:reset@11 5-8:k10@11
        A/t-0 offsets: start=0 lso=9 hw=9
        A/t-0 state: MIRRORING
      - do: elect B/t-0
      - do: stop t in toA
        A/t-0 lme: '@11'
        A/t-0 log: 0:k9@0 1-2:k11@0 3:commit@0 4:reset@11 5-8:k10@11 9:reset@22
        A/t-0 offsets: start=0 lso=10 hw=10
        A/t-0 state: STOPPED
      - do: commit txA
        A/t-0 log: 0:k9@0 1-2:k11@0 3:commit@0 4:reset@11 5-8:k10@11 9:reset@22 10:commit@22
        A/t-0 offsets: start=0 lso=11 hw=11
      - do: produce pA A/t-0 1
        A/t-0 log: 0:k9@0 1-2:k11@0 3:commit@0 4:reset@11 5-8:k10@11 9:reset@22 10:commit@22
          11:k9@22
        A/t-0 offsets: start=0 lso=12 hw=12
      - do: produce txB B/t-0 2
        B/t-0 log: 0:k9@0 1-2:k11@0 3:commit@0 4:reset@11 5-8:k10@11 9-10:k12@12
        B/t-0 offsets: start=0 lso=9 hw=11
      - do: reset-offset g B/t-0 to=1
        B/t-0 group g: "1"
      - do: abort txB on B
        B/t-0 log: 0:k9@0 1-2:k11@0 3:commit@0 4:reset@11 5-8:k10@11 9-10:k12@12 11:abort@12
        B/t-0 offsets: start=0 lso=12 hw=12
      - do: wait 5s
