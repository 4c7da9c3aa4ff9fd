schema: mirrorsim.evidence/1
scenario: seed-730147
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce pA A/t-0 2 batch=2
        A/t-0 isr: "2"
        A/t-0 log: 0-1:k9@0
        A/t-0 offsets: start=0 lso=2 hw=2
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-1:k9@0
        B/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 4
        A/t-0 log: 0-5:k9@0
        A/t-0 offsets: start=0 lso=6 hw=6
        B/t-0 log: 0-5:k9@0
        B/t-0 offsets: start=0 lso=6 hw=6
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-5:k9@0 6:reset@11
        B/t-0 offsets: start=0 lso=7 hw=7
        B/t-0 state: STOPPED
      - do: stop t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: elect B/t-0
      - do: consume g B/t-0
        B/t-0 group g: "7"
        g reads: "6"
      - do: leave g on B
      - do: produce pA A/t-0 4
        A/t-0 log: 0-9:k9@0
        A/t-0 offsets: start=0 lso=10 hw=10
      - do: pause t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: wait 5s
