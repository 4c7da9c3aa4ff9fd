schema: mirrorsim.evidence/1
scenario: seed-730077
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce pA A/t-0 3
        A/t-0 isr: "2"
        A/t-0 log: 0-2:k9@0
        A/t-0 offsets: start=0 lso=3 hw=3
      - do: elect A/t-0
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-2:k9@0
        B/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 3 batch=2
        A/t-0 log: 0-2:k9@0 3-5:k9@1
        A/t-0 offsets: start=0 lso=6 hw=6
        B/t-0 log: 0-2:k9@0 3-5:k9@1
        B/t-0 offsets: start=0 lso=6 hw=6
      - do: produce pB B/t-0 2 batch=2
        result: READ_ONLY_TOPIC
      - do: stop t in toB
        B/t-0 lme: '@1'
        B/t-0 log: 0-2:k9@0 3-5:k9@1 6:reset@12
        B/t-0 offsets: start=0 lso=7 hw=7
        B/t-0 state: STOPPED
      - do: consume g B/t-0
        B/t-0 group g: "7"
        g reads: "6"
      - do: leave g on B
      - do: produce pA A/t-0 4 batch=2
        A/t-0 log: 0-2:k9@0 3-9:k9@1
        A/t-0 offsets: start=0 lso=10 hw=10
      - do: start t in toA
        A/t-0 group g: "7"
        A/t-0 log: 0-2:k9@0 3-5:k9@1 6:reset@12
        A/t-0 offsets: start=0 lso=7 hw=7
        A/t-0 state: MIRRORING
      - do: produce txB B/t-0 1
        A/t-0 log: 0-2:k9@0 3-5:k9@1 6:reset@12 7:k12@12
        A/t-0 offsets: start=0 lso=7 hw=8
        B/t-0 log: 0-2:k9@0 3-5:k9@1 6:reset@12 7:k12@12
        B/t-0 offsets: start=0 lso=7 hw=8
      - do: produce pB B/t-0 2
        A/t-0 log: 0-2:k9@0 3-5:k9@1 6:reset@12 7:k12@12 8-9:k10@12
        A/t-0 offsets: start=0 lso=7 hw=10
        B/t-0 log: 0-2:k9@0 3-5:k9@1 6:reset@12 7:k12@12 8-9:k10@12
        B/t-0 offsets: start=0 lso=7 hw=10
      - do: pause t in toA
        A/t-0 state: PAUSED
      - do: stop t in toA
      - do: consume g A/t-0
        A/t-0 group g: "10"
        g reads: "9"
      - do: leave g
      - do: abort txB
        B/t-0 log: 0-2:k9@0 3-5:k9@1 6:reset@12 7:k12@12 8-9:k10@12 10:abort@12
        B/t-0 offsets: start=0 lso=11 hw=11
      - do: consume g B/t-0
        B/t-0 group g: "11"
        g reads: "12"
      - do: leave g on B
      - do: delete-topics t on B
        B/t-0 group g: ""
        B/t-0 isr: ""
        B/t-0 lme: ""
        B/t-0 log: ""
        B/t-0 offsets: ""
        B/t-0 state: ""
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 lme: '@1'
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: FAILED
      - do: produce pA A/t-0 2
        result: READ_ONLY_TOPIC
      - do: delete-topics t on A
        A/t-0 group g: ""
        A/t-0 isr: ""
        A/t-0 log: ""
        A/t-0 offsets: ""
        A/t-0 state: ""
      - do: stop t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: produce pB B/t-0 4 batch=2
        result: READ_ONLY_TOPIC
      - do: produce pB B/t-0 2
        result: READ_ONLY_TOPIC
      - do: delete-records A/t-0
        result: REQUEST_TIMED_OUT
      - do: produce pA A/t-0 1
        result: REQUEST_TIMED_OUT
      - do: stop t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: wait 5s
