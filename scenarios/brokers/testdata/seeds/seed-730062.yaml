schema: mirrorsim.evidence/1
scenario: seed-730062
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce txA A/t-0 2
        A/t-0 isr: "2"
        A/t-0 log: 0-1:k11@0
        A/t-0 offsets: start=0 lso=0 hw=2
      - do: elect A/t-0
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-1:k11@0
        B/t-0 offsets: start=0 lso=0 hw=2
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 2 batch=2
        A/t-0 log: 0-1:k11@0 2-3:k9@1
        A/t-0 offsets: start=0 lso=0 hw=4
        B/t-0 log: 0-1:k11@0 2-3:k9@1
        B/t-0 offsets: start=0 lso=0 hw=4
      - do: abort txA
        A/t-0 log: 0-1:k11@0 2-3:k9@1 4:abort@1
        A/t-0 offsets: start=0 lso=5 hw=5
        B/t-0 log: 0-1:k11@0 2-3:k9@1 4:abort@1
        B/t-0 offsets: start=0 lso=5 hw=5
      - do: stop t in toB
        B/t-0 lme: '@1'
        B/t-0 log: 0-1:k11@0 2-3:k9@1 4:abort@1 5:reset@12
        B/t-0 offsets: start=0 lso=6 hw=6
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 1 batch=2
        B/t-0 log: 0-1:k11@0 2-3:k9@1 4:abort@1 5:reset@12 6:k10@12
        B/t-0 offsets: start=0 lso=7 hw=7
      - do: consume g A/t-0
        A/t-0 group g: "5"
        g reads: "4"
      - do: leave g
      - do: start t in toA
        A/t-0 log: 0-1:k11@0 2-3:k9@1 4:abort@1 5:reset@12 6:k10@12
        A/t-0 offsets: start=0 lso=7 hw=7
        A/t-0 state: MIRRORING
      - do: start t in toB
        B/t-0 group g: "5"
        B/t-0 state: FAILED
      - do: produce pA A/t-0 1 batch=2
        result: READ_ONLY_TOPIC
      - do: produce pA A/t-0 3 batch=2
        result: READ_ONLY_TOPIC
      - do: stop t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: elect B/t-0
      - do: reset-offset g A/t-0 to=1
      - do: wait 5s
        A/t-0 state: FAILED
        B/t-0 state: MIRRORING
