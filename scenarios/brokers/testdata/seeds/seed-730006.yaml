schema: mirrorsim.evidence/1
scenario: seed-730006
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: elect A/t-0
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: delete-records A/t-0
      - do: produce pB B/t-0 3 batch=2
        result: READ_ONLY_TOPIC
      - do: produce pB B/t-0 3 batch=2
        result: READ_ONLY_TOPIC
      - do: stop t in toB
        B/t-0 log: 0:reset@12
        B/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 state: STOPPED
      - do: consume g B/t-0
        B/t-0 group g: "1"
      - do: leave g on B
      - do: consume g A/t-0
        A/t-0 group g: "0"
      - do: leave g
      - do: start t in toA
        A/t-0 group g: "1"
        A/t-0 log: 0:reset@12
        A/t-0 offsets: start=0 lso=1 hw=1
        A/t-0 state: MIRRORING
      - do: produce txB B/t-0 1
        A/t-0 log: 0:reset@12 1:k12@12
        A/t-0 offsets: start=0 lso=1 hw=2
        B/t-0 log: 0:reset@12 1:k12@12
        B/t-0 offsets: start=0 lso=1 hw=2
      - do: produce pB B/t-0 1
        A/t-0 log: 0:reset@12 1:k12@12 2:k10@12
        A/t-0 offsets: start=0 lso=1 hw=3
        B/t-0 log: 0:reset@12 1:k12@12 2:k10@12
        B/t-0 offsets: start=0 lso=1 hw=3
      - do: pause t in toA
        A/t-0 state: PAUSED
      - do: reset-offset g B/t-0 to=3
        B/t-0 group g: "3"
      - do: delete-records B/t-0
        B/t-0 log: empty
        B/t-0 offsets: start=3 lso=3 hw=3
      - do: resume t in toA
        A/t-0 group g: "3"
        A/t-0 log: empty
        A/t-0 offsets: start=3 lso=3 hw=3
        A/t-0 state: MIRRORING
      - do: produce pA A/t-0 1
        result: READ_ONLY_TOPIC
      - do: stop t in toA
        A/t-0 lme: '@12'
        A/t-0 log: 3:abort@23 4:reset@23
        A/t-0 offsets: start=3 lso=5 hw=5
        A/t-0 state: STOPPED
      - do: produce txA A/t-0 2
        A/t-0 log: 3:abort@23 4:reset@23 5-6:k11@23
        A/t-0 offsets: start=3 lso=5 hw=7
      - do: produce pA A/t-0 1 batch=2
        A/t-0 log: 3:abort@23 4:reset@23 5-6:k11@23 7:k9@23
        A/t-0 offsets: start=3 lso=5 hw=8
      - do: produce pB B/t-0 3 batch=2
        B/t-0 log: 3-5:k10@12
        B/t-0 offsets: start=3 lso=3 hw=6
      - do: abort txB
        B/t-0 log: 3-5:k10@12 6:abort@12
        B/t-0 offsets: start=3 lso=7 hw=7
      - do: start t in toB
        B/t-0 log: 3:abort@23 4:reset@23 5-6:k11@23 7:k9@23
        B/t-0 offsets: start=3 lso=5 hw=8
        B/t-0 state: MIRRORING
      - do: abort txA
        A/t-0 log: 3:abort@23 4:reset@23 5-6:k11@23 7:k9@23 8:abort@23
        A/t-0 offsets: start=3 lso=9 hw=9
        B/t-0 log: 3:abort@23 4:reset@23 5-6:k11@23 7:k9@23 8:abort@23
        B/t-0 offsets: start=3 lso=9 hw=9
      - do: elect A/t-0
      - do: delete toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: stop t in toB
        B/t-0 lme: '@23'
        B/t-0 log: 3:abort@23 4:reset@23 5-6:k11@23 7:k9@23 8:abort@23 9:reset@34
        B/t-0 offsets: start=3 lso=10 hw=10
        B/t-0 state: STOPPED
      - do: produce txB B/t-0 2
        B/t-0 log: 3:abort@23 4:reset@23 5-6:k11@23 7:k9@23 8:abort@23 9:reset@34
          10-11:k12@34
        B/t-0 offsets: start=3 lso=10 hw=12
      - do: produce pB B/t-0 4 batch=2
        B/t-0 log: 3:abort@23 4:reset@23 5-6:k11@23 7:k9@23 8:abort@23 9:reset@34
          10-11:k12@34 12-15:k10@34
        B/t-0 offsets: start=3 lso=10 hw=16
      - do: produce pA A/t-0 2
        A/t-0 log: 3:abort@23 4:reset@23 5-6:k11@23 7:k9@23 8:abort@23 9-10:k9@24
        A/t-0 offsets: start=3 lso=11 hw=11
      - do: start t in toA
        A/t-0 log: 3:abort@23 4:reset@23 5-6:k11@23 7:k9@23 8:abort@23 9:reset@34
          10-11:k12@34 12-15:k10@34
        A/t-0 offsets: start=3 lso=10 hw=16
        A/t-0 state: MIRRORING
      - do: abort txB on B
        A/t-0 log: 3:abort@23 4:reset@23 5-6:k11@23 7:k9@23 8:abort@23 9:reset@34
          10-11:k12@34 12-15:k10@34 16:abort@34
        A/t-0 offsets: start=3 lso=17 hw=17
        B/t-0 log: 3:abort@23 4:reset@23 5-6:k11@23 7:k9@23 8:abort@23 9:reset@34
          10-11:k12@34 12-15:k10@34 16:abort@34
        B/t-0 offsets: start=3 lso=17 hw=17
      - do: wait 5s
