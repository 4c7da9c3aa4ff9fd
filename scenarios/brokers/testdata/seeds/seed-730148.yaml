schema: mirrorsim.evidence/1
scenario: seed-730148
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    faults: [unexplained-config]
    steps:
      - do: produce pA A/t-0 3
        A/t-0 isr: "2"
        A/t-0 log: 0-2:k9@0
        A/t-0 offsets: start=0 lso=3 hw=3
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-2:k9@0
        B/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 state: MIRRORING
      - do: elect A/t-0
      - do: produce txA A/t-0 2
        A/t-0 log: 0-2:k9@0 3-4:k11@1
        A/t-0 offsets: start=0 lso=3 hw=5
        B/t-0 log: 0-2:k9@0 3-4:k11@1
        B/t-0 offsets: start=0 lso=3 hw=5
      - do: stop t in toB
        B/t-0 lme: '@1'
        B/t-0 log: 0-2:k9@0 3-4:k11@1 5:abort@11 6:reset@11
        B/t-0 offsets: start=0 lso=7 hw=7
        B/t-0 state: STOPPED
      - do: consume g B/t-0
        B/t-0 group g: "7"
        g reads: "5"
      - do: leave g on B
      - do: config t on A retention.ms=172800000
        A/t retention.ms: "172800000"
        B/t retention.ms: "172800000"
      - do: delete toB
        B/t-0 lme: ""
        B/t-0 state: ""
      - do: abort txA on A
        A/t-0 log: 0-2:k9@0 3-4:k11@1 5:abort@1
        A/t-0 offsets: start=0 lso=6 hw=6
      - do: wait 5s
