schema: mirrorsim.evidence/1
scenario: seed-730131
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce pA A/t-0 4 batch=2
        A/t-0 isr: "2"
        A/t-0 log: 0-3:k9@0
        A/t-0 offsets: start=0 lso=4 hw=4
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-3:k9@0
        B/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 state: MIRRORING
      - do: config t on A retention.ms=86400000
        A/t retention.ms: "86400000"
        B/t retention.ms: "86400000"
      - do: consume g A/t-0
        A/t-0 group g: "4"
        B/t-0 group g: "4"
        g reads: "4"
      - do: leave g
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: elect A/t-0
      - do: reset-offset g A/t-0 to=0
        A/t-0 group g: "0"
      - do: resume t in toB
        B/t-0 group g: "0"
        B/t-0 state: MIRRORING
      - do: start t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-3:k9@0 4:reset@11
        B/t-0 offsets: start=0 lso=5 hw=5
        B/t-0 state: STOPPED
      - do: produce txB B/t-0 1
        B/t-0 log: 0-3:k9@0 4:reset@11 5:k12@11
        B/t-0 offsets: start=0 lso=5 hw=6
      - do: consume g A/t-0
        A/t-0 group g: "4"
        g reads: "8"
      - do: leave g
      - do: abort txB on B
        B/t-0 log: 0-3:k9@0 4:reset@11 5:k12@11 6:abort@11
        B/t-0 offsets: start=0 lso=7 hw=7
      - do: wait 5s
