schema: mirrorsim.evidence/1
scenario: seed-730058
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: config t on A retention.ms=86400000
        A/t retention.ms: "86400000"
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: produce pA A/t-0 1 batch=2
        A/t-0 log: 0:k9@0
        A/t-0 offsets: start=0 lso=1 hw=1
      - do: start t in toB
        B/t retention.ms: "86400000"
        B/t-0 isr: "2"
        B/t-0 log: 0:k9@0
        B/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 2
        A/t-0 log: 0-2:k9@0
        A/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 log: 0-2:k9@0
        B/t-0 offsets: start=0 lso=3 hw=3
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: produce pA A/t-0 4 batch=2
        A/t-0 log: 0-6:k9@0
        A/t-0 offsets: start=0 lso=7 hw=7
      - do: produce pA A/t-0 2
        A/t-0 log: 0-8:k9@0
        A/t-0 offsets: start=0 lso=9 hw=9
      - do: resume t in toB
        B/t-0 log: 0-8:k9@0
        B/t-0 offsets: start=0 lso=9 hw=9
        B/t-0 state: MIRRORING
      - do: start t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-8:k9@0 9:reset@11
        B/t-0 offsets: start=0 lso=10 hw=10
        B/t-0 state: STOPPED
      - do: config t on B retention.ms=172800000
      - do: produce pA A/t-0 2
        A/t-0 log: 0-10:k9@0
        A/t-0 offsets: start=0 lso=11 hw=11
      - do: delete toB
        B/t-0 lme: ""
        B/t-0 state: ""
      - do: wait 5s
