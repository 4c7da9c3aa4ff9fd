schema: mirrorsim.evidence/1
scenario: seed-730105
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    faults: [unexplained-config]
    steps:
      - do: consume g A/t-0
        A/t-0 group g: "0"
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: leave g
      - do: produce pA A/t-0 1 batch=2
        A/t-0 log: 0:k9@0
        A/t-0 offsets: start=0 lso=1 hw=1
      - do: start t in toB
        B/t-0 group g: "0"
        B/t-0 isr: "2"
        B/t-0 log: 0:k9@0
        B/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 2 batch=2
        A/t-0 log: 0-2:k9@0
        A/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 log: 0-2:k9@0
        B/t-0 offsets: start=0 lso=3 hw=3
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-2:k9@0 3:reset@11
        B/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 2
        B/t-0 log: 0-2:k9@0 3:reset@11 4-5:k10@11
        B/t-0 offsets: start=0 lso=6 hw=6
      - do: config t on A retention.ms=172800000
        A/t retention.ms: "172800000"
        B/t retention.ms: "172800000"
      - do: wait 5s
