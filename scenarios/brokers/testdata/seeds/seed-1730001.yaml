schema: mirrorsim.evidence/1
scenario: seed-1730001
kafka: 4.2.0-SNAPSHOT d9454425e8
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
      - do: config t on A retention.ms=172800000
        A/t retention.ms: "172800000"
        B/t retention.ms: "172800000"
      - do: produce txB B/t-0 1
        result: READ_ONLY_TOPIC
      - do: produce pB B/t-0 3
        result: READ_ONLY_TOPIC
      - do: stop t in toB
        B/t-0 log: 0:reset@10
        B/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 1 batch=2
        B/t-0 log: 0:reset@10 1:k10@10
        B/t-0 offsets: start=0 lso=2 hw=2
      - do: commit txB
        B/t-0 log: 0:reset@10 1:k10@10 2:abort@10
        B/t-0 offsets: start=0 lso=3 hw=3
        result: READ_ONLY_TOPIC
      - do: produce txA A/t-0 2
        A/t-0 log: 0-1:k11@0
        A/t-0 offsets: start=0 lso=0 hw=2
      - do: start t in toA
        A/t-0 log: 0:reset@10 1:k10@10 2:abort@10
        A/t-0 offsets: start=0 lso=3 hw=3
        A/t-0 state: MIRRORING
      - do: produce pB B/t-0 3
        A/t-0 log: 0:reset@10 1:k10@10 2:abort@10 3-5:k10@10
        A/t-0 offsets: start=0 lso=6 hw=6
        B/t-0 log: 0:reset@10 1:k10@10 2:abort@10 3-5:k10@10
        B/t-0 offsets: start=0 lso=6 hw=6
      - do: produce pA A/t-0 3
        result: READ_ONLY_TOPIC
      - do: stop t in toA
        A/t-0 lme: '@10'
        A/t-0 log: 0:reset@10 1:k10@10 2:abort@10 3-5:k10@10 6:reset@20
        A/t-0 offsets: start=0 lso=7 hw=7
        A/t-0 state: STOPPED
      - do: produce pA A/t-0 2 batch=2
        A/t-0 log: 0:reset@10 1:k10@10 2:abort@10 3-5:k10@10 6:reset@20 7-8:k9@20
        A/t-0 offsets: start=0 lso=9 hw=9
      - do: produce pA A/t-0 3
        A/t-0 log: 0:reset@10 1:k10@10 2:abort@10 3-5:k10@10 6:reset@20 7-11:k9@20
        A/t-0 offsets: start=0 lso=12 hw=12
      - do: produce txB B/t-0 2
        B/t-0 log: 0:reset@10 1:k10@10 2:abort@10 3-5:k10@10 6-7:k12@10
        B/t-0 offsets: start=0 lso=6 hw=8
      - do: consume g B/t-0
        B/t-0 group g: "8"
        g reads: "6"
      - do: leave g on B
      - do: start t in toB
        B/t-0 group g: "0"
        B/t-0 log: 0:reset@10 1:k10@10 2:abort@10 3-5:k10@10 6:reset@20 7-11:k9@20
        B/t-0 offsets: start=0 lso=12 hw=12
        B/t-0 state: MIRRORING
      - do: abort txA
        A/t-0 log: 0:reset@10 1:k10@10 2:abort@10 3-5:k10@10 6:reset@20 7-11:k9@20
          12:abort@20
        A/t-0 offsets: start=0 lso=13 hw=13
        B/t-0 log: 0:reset@10 1:k10@10 2:abort@10 3-5:k10@10 6:reset@20 7-11:k9@20
          12:abort@20
        B/t-0 offsets: start=0 lso=13 hw=13
      - do: resume t in toB
        result: refused
      - do: stop t in toB
        B/t-0 lme: '@20'
        B/t-0 log: 0:reset@10 1:k10@10 2:abort@10 3-5:k10@10 6:reset@20 7-11:k9@20
          12:abort@20 13:reset@30
        B/t-0 offsets: start=0 lso=14 hw=14
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 1
        B/t-0 log: 0:reset@10 1:k10@10 2:abort@10 3-5:k10@10 6:reset@20 7-11:k9@20
          12:abort@20 13:reset@30 14:k10@30
        B/t-0 offsets: start=0 lso=15 hw=15
      - do: config t on A retention.ms=86400000
        A/t retention.ms: "86400000"
      - do: pause t in toB
        result: refused
      - do: abort txB on B
        B/t-0 log: 0:reset@10 1:k10@10 2:abort@10 3-5:k10@10 6:reset@20 7-11:k9@20
          12:abort@20 13:reset@30 14:k10@30 15:abort@30
        B/t-0 offsets: start=0 lso=16 hw=16
      - do: wait 5s
