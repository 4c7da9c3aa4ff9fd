schema: mirrorsim.evidence/1
scenario: recover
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
      - do: fault cut A>B
        B/t-0 state: FAILED
      - do: wait 45s
      - do: fault heal A>B
      - do: produce p A/t-0 1
        A/t-0 log: 0:k7@0
        A/t-0 offsets: start=0 lso=1 hw=1
      - do: recover t in m
        B/t-0 log: 0:k7@0
        B/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 state: MIRRORING
      - do: wait 5s
