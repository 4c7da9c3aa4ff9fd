schema: mirrorsim.evidence/1
scenario: seed-730082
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
      - do: consume g A/t-0
        A/t-0 group g: "2"
        B/t-0 group g: "2"
        g reads: "2"
      - do: leave g
      - do: produce pA A/t-0 1 batch=2
        A/t-0 log: 0-2:k9@0
        A/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 log: 0-2:k9@0
        B/t-0 offsets: start=0 lso=3 hw=3
      - do: resume t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-2:k9@0 3:reset@11
        B/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 state: STOPPED
      - do: elect B/t-0
      - do: produce pA A/t-0 2
        A/t-0 log: 0-4:k9@0
        A/t-0 offsets: start=0 lso=5 hw=5
      - do: wait 5s
