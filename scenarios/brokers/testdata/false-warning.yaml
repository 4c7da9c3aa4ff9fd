schema: mirrorsim.evidence/1
scenario: false-warning
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 1
    steps:
      - do: start t in m
        A/t-0 isr: "1"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 isr: "1"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: pause t in m
        B/t-0 state: PAUSED
      - do: wait 5s
