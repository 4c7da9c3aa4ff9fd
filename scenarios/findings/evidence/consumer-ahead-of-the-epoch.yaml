schema: mirrorsim.evidence/1
scenario: consumer-ahead-of-the-epoch
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 3
    steps:
      - do: elect A/t-0
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: elect A/t-0
      - do: elect A/t-0
      - do: elect A/t-0
      - do: elect A/t-0
      - do: elect A/t-0
      - do: elect A/t-0
      - do: produce p A/t-0 1
        A/t-0 log: 0:k9@7
        A/t-0 offsets: start=0 lso=1 hw=1
      - do: start t in m
        B/t-0 isr: "2"
        B/t-0 log: 0:k9@7
        B/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 state: MIRRORING
      - do: consume r B/t-0
        r reads: "1"
      - do: wait 5s
