schema: mirrorsim.evidence/1
scenario: control-replication
kafka: 4.4.0 1156b2752aaa28ea
runs:
  - count: 1
    steps:
      - do: produce p A/t-0 2
        A/t-0 isr: "2"
        A/t-0 log: 0-1:k5@0
        A/t-0 offsets: start=0 lso=2 hw=2
        A/t-1 isr: "2"
        A/t-1 log: empty
        A/t-1 offsets: start=0 lso=0 hw=0
      - do: produce p A/t-1 1
        A/t-1 log: 0:k5@0
        A/t-1 offsets: start=0 lso=1 hw=1
      - do: fault crash a0
        A/t-0 isr: "1"
        A/t-1 isr: "1"
      - do: config t on A min.insync.replicas=1
        A/t min.insync.replicas: "1"
      - do: produce p A/t-0 1
        A/t-0 log: 0-1:k5@0 2:k5@1
        A/t-0 offsets: start=0 lso=3 hw=3
      - do: fault heal a0
        A/t-0 isr: "2"
        A/t-1 isr: "2"
      - do: wait 5s
