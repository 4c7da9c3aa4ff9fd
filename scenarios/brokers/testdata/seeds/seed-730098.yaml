schema: mirrorsim.evidence/1
scenario: seed-730098
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    faults: [stuck-last-stable-offset, wrong-state]
    steps:
      - do: reset-offset g A/t-0 to=3
        A/t-0 group g: "3"
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: produce txA A/t-0 2
        A/t-0 log: 0-1:k11@0
        A/t-0 offsets: start=0 lso=0 hw=2
        B/t-0 group g: "2"
        B/t-0 log: 0-1:k11@0
        B/t-0 offsets: start=0 lso=0 hw=2
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: stop t in toB
      - do: reset-offset g B/t-0 to=0
        B/t-0 group g: "0"
      - do: produce txB B/t-0 1
        result: READ_ONLY_TOPIC
      - do: config t on A retention.ms=
      - do: config t on A retention.ms=
      - do: start t in toA
        A/t-0 group g: "0"
        A/t-0 state: FAILED
      - do: commit txB
        result: READ_ONLY_TOPIC
      - do: produce pB B/t-0 3
        result: READ_ONLY_TOPIC
      - do: stop t in toA
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: produce pA A/t-0 2
        result: READ_ONLY_TOPIC
      - do: produce pB B/t-0 4
        result: READ_ONLY_TOPIC
      - do: abort txA on A
      - do: wait 5s
