schema: mirrorsim.evidence/1
scenario: seed-730083
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    faults: [unexplained-config]
    steps:
      - do: config t on A retention.ms=172800000
        A/t retention.ms: "172800000"
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: start t in toB
        B/t retention.ms: "172800000"
        B/t-0 isr: "2"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 2
        A/t-0 log: 0-1:k9@0
        A/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 log: 0-1:k9@0
        B/t-0 offsets: start=0 lso=2 hw=2
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-1:k9@0 2:reset@11
        B/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 state: STOPPED
      - do: config t on B retention.ms=
      - do: produce txB B/t-0 1
        B/t-0 log: 0-1:k9@0 2:reset@11 3:k12@11
        B/t-0 offsets: start=0 lso=3 hw=4
      - do: produce txA A/t-0 2
        A/t-0 log: 0-1:k9@0 2-3:k11@0
        A/t-0 offsets: start=0 lso=2 hw=4
      - do: commit txA
        A/t-0 log: 0-1:k9@0 2-3:k11@0 4:commit@0
        A/t-0 offsets: start=0 lso=5 hw=5
      - do: abort txB on B
        B/t-0 log: 0-1:k9@0 2:reset@11 3:k12@11 4:abort@11
        B/t-0 offsets: start=0 lso=5 hw=5
      - do: wait 5s
