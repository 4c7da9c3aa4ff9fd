schema: mirrorsim.evidence/1
scenario: seed-730017
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    faults: [wrong-state, wrongly-accepted]
    steps:
      - do: produce txA A/t-0 1
        A/t-0 isr: "2"
        A/t-0 log: 0:k11@0
        A/t-0 offsets: start=0 lso=0 hw=1
      - do: produce pA A/t-0 2
        A/t-0 log: 0:k11@0 1-2:k9@0
        A/t-0 offsets: start=0 lso=0 hw=3
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0:k11@0 1-2:k9@0
        B/t-0 offsets: start=0 lso=0 hw=3
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 1 batch=2
        A/t-0 log: 0:k11@0 1-3:k9@0
        A/t-0 offsets: start=0 lso=0 hw=4
        B/t-0 log: 0:k11@0 1-3:k9@0
        B/t-0 offsets: start=0 lso=0 hw=4
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: commit txA
        A/t-0 log: 0:k11@0 1-3:k9@0 4:commit@0
        A/t-0 offsets: start=0 lso=5 hw=5
      - do: resume t in toB
        B/t-0 log: 0:k11@0 1-3:k9@0 4:commit@0
        B/t-0 offsets: start=0 lso=5 hw=5
        B/t-0 state: MIRRORING
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0:k11@0 1-3:k9@0 4:commit@0 5:reset@11
        B/t-0 offsets: start=0 lso=6 hw=6
        B/t-0 state: STOPPED
      - do: elect B/t-0
      - do: produce txA A/t-0 2
        A/t-0 log: 0:k11@0 1-3:k9@0 4:commit@0 5-6:k11@0
        A/t-0 offsets: start=0 lso=5 hw=7
      - do: commit txA
        A/t-0 log: 0:k11@0 1-3:k9@0 4:commit@0 5-6:k11@0 7:commit@0
        A/t-0 offsets: start=0 lso=8 hw=8
      - do: start t in toA
        A/t-0 log: 0:k11@0 1-3:k9@0 4:commit@0 5:reset@11
        A/t-0 offsets: start=0 lso=6 hw=6
        A/t-0 state: MIRRORING
      - do: reset-offset g B/t-0 to=0
        A/t-0 group g: "0"
        B/t-0 group g: "0"
      - do: stop t in toA
        A/t-0 lme: '@11'
        A/t-0 log: 0:k11@0 1-3:k9@0 4:commit@0 5:reset@11 6:reset@23
        A/t-0 offsets: start=0 lso=7 hw=7
        A/t-0 state: STOPPED
      - do: produce txA A/t-0 1
        A/t-0 log: 0:k11@0 1-3:k9@0 4:commit@0 5:reset@11 6:reset@23 7:k11@23
        A/t-0 offsets: start=0 lso=7 hw=8
      - do: elect B/t-0
      - do: delete toA
        A/t-0 lme: ""
        A/t-0 state: ""
      - do: start t in toB
        B/t-0 log: 0:k11@0 1-3:k9@0 4:commit@0 5:reset@11 6:reset@23 7:k11@23
        B/t-0 offsets: start=0 lso=7 hw=8
        B/t-0 state: MIRRORING
      - do: commit txA
      - do: delete-records A/t-0
        A/t-0 log: empty
        A/t-0 offsets: start=8 lso=8 hw=8
        B/t-0 group g: "8"
        B/t-0 log: empty
        B/t-0 offsets: start=8 lso=8 hw=8
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: elect A/t-0
      - do: produce txA A/t-0 2
        result: REQUEST_TIMED_OUT
      - do: consume g B/t-0
      - do: leave g on B
      - do: delete-records B/t-0
      - do: resume t in toB
        B/t-0 state: MIRRORING
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: stop t in toB
      - do: produce txB B/t-0 2
        result: READ_ONLY_TOPIC
      - do: abort txB
      - do: produce pA A/t-0 2 batch=2
        result: READ_ONLY_TOPIC
      - do: produce pA A/t-0 1 batch=2
        result: READ_ONLY_TOPIC
      - do: abort txA on A
      - do: wait 5s
