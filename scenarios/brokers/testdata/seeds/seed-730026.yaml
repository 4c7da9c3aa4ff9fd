schema: mirrorsim.evidence/1
scenario: seed-730026
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    faults: [wrong-state]
    steps:
      - do: reset-offset g A/t-0 to=2
        A/t-0 group g: "2"
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: elect A/t-0
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 2
        A/t-0 log: 0-1:k9@1
        A/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 group g: "2"
        B/t-0 log: 0-1:k9@1
        B/t-0 offsets: start=0 lso=2 hw=2
      - do: reset-offset g A/t-0 to=3
        A/t-0 group g: "3"
      - do: start t in toA
        A/t-0 group g: "2"
        A/t-0 state: FAILED
      - do: stop t in toB
        A/t-0 log: 0-1:k9@1 2:reset@342
        A/t-0 offsets: start=0 lso=3 hw=3
        A/t-0 state: MIRRORING
        B/t-0 lme: '@1'
        B/t-0 log: 0-1:k9@1 2:reset@342
        B/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 state: STOPPED
      - do: reset-offset g B/t-0 to=0
        A/t-0 group g: "0"
        B/t-0 group g: "0"
      - do: produce pB B/t-0 1
        A/t-0 log: 0-1:k9@1 2:reset@342 3:k10@342
        A/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 log: 0-1:k9@1 2:reset@342 3:k10@342
        B/t-0 offsets: start=0 lso=4 hw=4
      - do: produce txA A/t-0 2
        result: READ_ONLY_TOPIC
      - do: commit txA
        result: READ_ONLY_TOPIC
      - do: start t in toA
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: produce pB B/t-0 2 batch=2
        A/t-0 log: 0-1:k9@1 2:reset@342 3-5:k10@342
        A/t-0 offsets: start=0 lso=6 hw=6
        B/t-0 log: 0-1:k9@1 2:reset@342 3-5:k10@342
        B/t-0 offsets: start=0 lso=6 hw=6
      - do: pause t in toA
        A/t-0 state: PAUSED
      - do: config t on B retention.ms=
      - do: config t on B retention.ms=86400000
        B/t retention.ms: "86400000"
      - do: resume t in toA
        A/t retention.ms: "86400000"
        A/t-0 state: MIRRORING
      - do: stop t in toA
        A/t-0 lme: '@342'
        A/t-0 log: 0-1:k9@1 2:reset@342 3-5:k10@342 6:reset@353
        A/t-0 offsets: start=0 lso=7 hw=7
        A/t-0 state: STOPPED
      - do: config t on A retention.ms=172800000
      - do: produce pB B/t-0 2
        B/t-0 log: 0-1:k9@1 2:reset@342 3-7:k10@342
        B/t-0 offsets: start=0 lso=8 hw=8
      - do: pause t in toA
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: start t in toB
        B/t-0 log: 0-1:k9@1 2:reset@342 3-5:k10@342 6:reset@353
        B/t-0 offsets: start=0 lso=7 hw=7
        B/t-0 state: MIRRORING
      - do: consume g A/t-0
        A/t-0 group g: "7"
        B/t-0 group g: "7"
        g reads: "5"
      - do: leave g
      - do: produce pA A/t-0 3 batch=2
        A/t-0 log: 0-1:k9@1 2:reset@342 3-5:k10@342 6:reset@353 7-9:k9@353
        A/t-0 offsets: start=0 lso=10 hw=10
        B/t-0 log: 0-1:k9@1 2:reset@342 3-5:k10@342 6:reset@353 7-9:k9@353
        B/t-0 offsets: start=0 lso=10 hw=10
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: stop t in toB
      - do: produce pB B/t-0 1
        result: READ_ONLY_TOPIC
      - do: elect A/t-0
      - do: elect A/t-0
      - do: wait 5s
