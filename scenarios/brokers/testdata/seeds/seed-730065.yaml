schema: mirrorsim.evidence/1
scenario: seed-730065
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    faults: [unexplained-config]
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
      - do: produce pA A/t-0 1 batch=2
        A/t-0 log: 0:k9@1
        A/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 log: 0:k9@1
        B/t-0 offsets: start=0 lso=1 hw=1
      - do: produce pA A/t-0 1
        A/t-0 log: 0-1:k9@1
        A/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 log: 0-1:k9@1
        B/t-0 offsets: start=0 lso=2 hw=2
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: consume g A/t-0
        A/t-0 group g: "2"
        g reads: "2"
      - do: leave g
      - do: produce pA A/t-0 2 batch=2
        A/t-0 log: 0-3:k9@1
        A/t-0 offsets: start=0 lso=4 hw=4
      - do: resume t in toB
        B/t-0 group g: "2"
        B/t-0 log: 0-3:k9@1
        B/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 state: MIRRORING
      - do: stop t in toB
        B/t-0 lme: '@1'
        B/t-0 log: 0-3:k9@1 4:reset@12
        B/t-0 offsets: start=0 lso=5 hw=5
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 4
        B/t-0 log: 0-3:k9@1 4:reset@12 5-8:k10@12
        B/t-0 offsets: start=0 lso=9 hw=9
      - do: config t on A retention.ms=172800000
        A/t retention.ms: "172800000"
        B/t retention.ms: "172800000"
      - do: produce pA A/t-0 3 batch=2
        A/t-0 log: 0-6:k9@1
        A/t-0 offsets: start=0 lso=7 hw=7
      - do: wait 5s
