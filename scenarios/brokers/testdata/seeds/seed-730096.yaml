schema: mirrorsim.evidence/1
scenario: seed-730096
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    faults: [unexplained-config]
    steps:
      - do: elect A/t-0
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: produce txA A/t-0 1
        A/t-0 log: 0:k11@1
        A/t-0 offsets: start=0 lso=0 hw=1
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0:k11@1
        B/t-0 offsets: start=0 lso=0 hw=1
        B/t-0 state: MIRRORING
      - do: abort txA
        A/t-0 log: 0:k11@1 1:abort@1
        A/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 log: 0:k11@1 1:abort@1
        B/t-0 offsets: start=0 lso=2 hw=2
      - do: stop t in toB
        B/t-0 lme: '@1'
        B/t-0 log: 0:k11@1 1:abort@1 2:reset@12
        B/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 state: STOPPED
      - do: config t on B retention.ms=
      - do: config t on A retention.ms=172800000
        A/t retention.ms: "172800000"
        B/t retention.ms: "172800000"
      - do: produce pA A/t-0 1
        A/t-0 log: 0:k11@1 1:abort@1 2:k9@1
        A/t-0 offsets: start=0 lso=3 hw=3
      - do: wait 5s
