schema: mirrorsim.evidence/1
scenario: seed-1730018
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 1
    faults: [aborted-read, transaction-index]
    steps:
      - do: config t on A retention.ms=
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: produce pA A/t-0 1
        A/t-0 log: 0:k9@0
        A/t-0 offsets: start=0 lso=1 hw=1
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0:k9@0
        B/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 state: MIRRORING
      - do: produce txA A/t-0 1
        A/t-0 log: 0:k9@0 1:k11@0
        A/t-0 offsets: start=0 lso=1 hw=2
        B/t-0 log: 0:k9@0 1:k11@0
        B/t-0 offsets: start=0 lso=1 hw=2
      - do: config t on A retention.ms=
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0:k9@0 1:k11@0 2:abort@10 3:reset@10
        B/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 state: STOPPED
      - do: consume g B/t-0
        B/t-0 group g: "4"
        g reads: "2"
      - do: leave g on B
      - do: config t on A retention.ms=86400000
        A/t retention.ms: "86400000"
      - do: start t in toA
        A/t-0 group g: "4"
        A/t-0 log: 0:k9@0 1:k11@0 2:abort@10 3:reset@10
        A/t-0 offsets: start=0 lso=4 hw=4
        A/t-0 state: MIRRORING
      - do: consume g B/t-0
      - do: leave g on B
      - do: pause t in toA
        A/t-0 state: PAUSED
      - do: produce txB B/t-0 1
        B/t-0 log: 0:k9@0 1:k11@0 2:abort@10 3:reset@10 4:k12@10
        B/t-0 offsets: start=0 lso=4 hw=5
      - do: produce pB B/t-0 4 batch=2
        B/t-0 log: 0:k9@0 1:k11@0 2:abort@10 3:reset@10 4:k12@10 5-8:k10@10
        B/t-0 offsets: start=0 lso=4 hw=9
      - do: resume t in toA
        A/t-0 log: 0:k9@0 1:k11@0 2:abort@10 3:reset@10 4:k12@10 5-8:k10@10
        A/t-0 offsets: start=0 lso=4 hw=9
        A/t-0 state: MIRRORING
      - do: pause t in toA
        A/t-0 state: PAUSED
      - do: stop t in toA
        A/t-0 lme: '@10'
        A/t-0 log: 0:k9@0 1:k11@0 2:abort@10 3:reset@10 4:k12@10 5-8:k10@10 9:abort@20
          10:reset@20
        A/t-0 offsets: start=0 lso=11 hw=11
        A/t-0 state: STOPPED
      - do: reset-offset g A/t-0 to=0
        A/t-0 group g: "0"
      - do: config t on A retention.ms=
        A/t retention.ms: ""
      - do: consume g B/t-0
        B/t-0 group g: "9"
        g reads: "7"
      - do: leave g on B
      - do: start t in toA
        A/t-0 group g: "9"
        A/t-0 log: 0:k9@0 1:k11@0 2:abort@10 3:reset@10 4:k12@10 5-8:k10@10
        A/t-0 offsets: start=0 lso=4 hw=9
        A/t-0 state: MIRRORING
      - do: commit txB
        A/t-0 log: 0:k9@0 1:k11@0 2:abort@10 3:reset@10 4:k12@10 5-8:k10@10 9:commit@10
        A/t-0 offsets: start=0 lso=10 hw=10
        B/t-0 log: 0:k9@0 1:k11@0 2:abort@10 3:reset@10 4:k12@10 5-8:k10@10 9:commit@10
        B/t-0 offsets: start=0 lso=10 hw=10
      - do: pause t in toA
        A/t-0 state: PAUSED
      - do: produce pB B/t-0 2 batch=2
        B/t-0 log: 0:k9@0 1:k11@0 2:abort@10 3:reset@10 4:k12@10 5-8:k10@10 9:commit@10
          10-11:k10@10
        B/t-0 offsets: start=0 lso=12 hw=12
      - do: consume g B/t-0
        B/t-0 group g: "12"
        g reads: "9"
      - do: leave g on B
      - do: config t on A retention.ms=
      - do: produce pA A/t-0 2
        result: READ_ONLY_TOPIC
      - do: resume t in toA
        A/t-0 group g: "12"
        A/t-0 log: 0:k9@0 1:k11@0 2:abort@10 3:reset@10 4:k12@10 5-8:k10@10 9:commit@10
          10-11:k10@10
        A/t-0 offsets: start=0 lso=12 hw=12
        A/t-0 state: MIRRORING
      - do: stop t in toA
        A/t-0 log: 0:k9@0 1:k11@0 2:abort@10 3:reset@10 4:k12@10 5-8:k10@10 9:commit@10
          10-11:k10@10 12:reset@20
        A/t-0 offsets: start=0 lso=13 hw=13
        A/t-0 state: STOPPED
      - do: stop t in toA
        result: refused
      - do: elect A/t-0
      - do: produce pA A/t-0 4 batch=2
        A/t-0 log: 0:k9@0 1:k11@0 2:abort@10 3:reset@10 4:k12@10 5-8:k10@10 9:commit@10
          10-11:k10@10 12:reset@20 13-16:k9@21
        A/t-0 offsets: start=0 lso=17 hw=17
      - do: delete-records B/t-0
        B/t-0 log: empty
        B/t-0 offsets: start=12 lso=12 hw=12
      - do: produce pB B/t-0 2 batch=2
        B/t-0 log: 12-13:k10@10
        B/t-0 offsets: start=12 lso=14 hw=14
      - do: abort txA on A
        A/t-0 log: 0:k9@0 1:k11@0 2:abort@10 3:reset@10 4:k12@10 5-8:k10@10 9:commit@10
          10-11:k10@10 12:reset@20 13-16:k9@21 17:abort@21
        A/t-0 offsets: start=0 lso=18 hw=18
      - do: wait 5s
