schema: mirrorsim.evidence/1
scenario: seed-730113
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    faults: [wrong-state]
    steps:
      - do: config t on A retention.ms=172800000
        A/t retention.ms: "172800000"
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: config t on A retention.ms=86400000
        A/t retention.ms: "86400000"
      - do: start t in toB
        B/t retention.ms: "86400000"
        B/t-0 isr: "2"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 3 batch=2
        A/t-0 log: 0-2:k9@0
        A/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 log: 0-2:k9@0
        B/t-0 offsets: start=0 lso=3 hw=3
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: config t on A retention.ms=86400000
      - do: produce pB B/t-0 2
        result: READ_ONLY_TOPIC
      - do: produce pB B/t-0 4
        result: READ_ONLY_TOPIC
      - do: resume t in toB
        B/t-0 state: MIRRORING
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: stop t in toB
      - do: produce pB B/t-0 4
        result: READ_ONLY_TOPIC
      - do: produce txB B/t-0 2
        result: READ_ONLY_TOPIC
      - do: produce txA A/t-0 2
        A/t-0 log: 0-2:k9@0 3-4:k11@0
        A/t-0 offsets: start=0 lso=3 hw=5
      - do: config t on A retention.ms=
        A/t retention.ms: ""
      - do: abort txB on B
      - do: abort txA on A
        A/t-0 log: 0-2:k9@0 3-4:k11@0 5:abort@0
        A/t-0 offsets: start=0 lso=6 hw=6
      - do: wait 5s
