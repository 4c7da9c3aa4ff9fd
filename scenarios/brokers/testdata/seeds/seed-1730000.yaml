schema: mirrorsim.evidence/1
scenario: seed-1730000
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 1
    steps:
      - do: produce txA A/t-0 1
        A/t-0 isr: "2"
        A/t-0 log: 0:k11@0
        A/t-0 offsets: start=0 lso=0 hw=1
      - do: consume g A/t-0
        A/t-0 group g: "1"
        g reads: "1"
      - do: leave g
      - do: start t in toB
        B/t-0 group g: "1"
        B/t-0 isr: "2"
        B/t-0 log: 0:k11@0
        B/t-0 offsets: start=0 lso=0 hw=1
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 4 batch=2
        A/t-0 log: 0:k11@0 1-4:k9@0
        A/t-0 offsets: start=0 lso=0 hw=5
        B/t-0 log: 0:k11@0 1-4:k9@0
        B/t-0 offsets: start=0 lso=0 hw=5
      - do: produce pB B/t-0 4 batch=2
        result: READ_ONLY_TOPIC
      - do: consume g B/t-0
        B/t-0 group g: "5"
        g reads: "5"
      - do: leave g on B
        B/t-0 group g: "1"
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0:k11@0 1-4:k9@0 5:abort@10 6:reset@10
        B/t-0 offsets: start=0 lso=7 hw=7
        B/t-0 state: STOPPED
      - do: consume g B/t-0
        B/t-0 group g: "7"
        g reads: "9"
      - do: leave g on B
      - do: produce pB B/t-0 3 batch=2
        B/t-0 log: 0:k11@0 1-4:k9@0 5:abort@10 6:reset@10 7-9:k10@10
        B/t-0 offsets: start=0 lso=10 hw=10
      - do: abort txA
        A/t-0 log: 0:k11@0 1-4:k9@0 5:abort@0
        A/t-0 offsets: start=0 lso=6 hw=6
      - do: start t in toA
        A/t-0 group g: "7"
        A/t-0 log: 0:k11@0 1-4:k9@0 5:abort@10 6:reset@10 7-9:k10@10
        A/t-0 offsets: start=0 lso=10 hw=10
        A/t-0 state: MIRRORING
      - do: produce pB B/t-0 1
        A/t-0 log: 0:k11@0 1-4:k9@0 5:abort@10 6:reset@10 7-10:k10@10
        A/t-0 offsets: start=0 lso=11 hw=11
        B/t-0 log: 0:k11@0 1-4:k9@0 5:abort@10 6:reset@10 7-10:k10@10
        B/t-0 offsets: start=0 lso=11 hw=11
      - do: stop t in toA
        A/t-0 lme: '@10'
        A/t-0 log: 0:k11@0 1-4:k9@0 5:abort@10 6:reset@10 7-10:k10@10 11:reset@20
        A/t-0 offsets: start=0 lso=12 hw=12
        A/t-0 state: STOPPED
      - do: produce pA A/t-0 2
        A/t-0 log: 0:k11@0 1-4:k9@0 5:abort@10 6:reset@10 7-10:k10@10 11:reset@20
          12-13:k9@20
        A/t-0 offsets: start=0 lso=14 hw=14
      - do: elect A/t-0
      - do: consume g B/t-0
        B/t-0 group g: "11"
        g reads: "13"
      - do: leave g on B
      - do: produce pB B/t-0 2
        B/t-0 log: 0:k11@0 1-4:k9@0 5:abort@10 6:reset@10 7-12:k10@10
        B/t-0 offsets: start=0 lso=13 hw=13
      - do: start t in toB
        B/t-0 group g: "7"
        B/t-0 log: 0:k11@0 1-4:k9@0 5:abort@10 6:reset@10 7-10:k10@10 11:reset@20
          12-13:k9@20
        B/t-0 offsets: start=0 lso=14 hw=14
        B/t-0 state: MIRRORING
      - do: start t in toA
        A/t-0 state: FAILED
      - do: produce txB B/t-0 1
        result: READ_ONLY_TOPIC
      - do: stop t in toA
        A/t-0 state: STOPPED
      - do: elect A/t-0
      - do: produce pA A/t-0 1 batch=2
        A/t-0 log: 0:k11@0 1-4:k9@0 5:abort@10 6:reset@10 7-10:k10@10 11:reset@20
          12-13:k9@20 14:k9@142
        A/t-0 offsets: start=0 lso=15 hw=15
        B/t-0 log: 0:k11@0 1-4:k9@0 5:abort@10 6:reset@10 7-10:k10@10 11:reset@20
          12-13:k9@20 14:k9@142
        B/t-0 offsets: start=0 lso=15 hw=15
      - do: abort txB
      - do: wait 5s
