schema: mirrorsim.evidence/1
scenario: ring-of-three
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 3
    steps:
      - do: produce p A/t-0 1
        A/t-0 isr: "1"
        A/t-0 log: 0:k10@0
        A/t-0 offsets: start=0 lso=1 hw=1
      - do: start t in B/m
        B/t-0 isr: "1"
        B/t-0 log: 0:k10@0
        B/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 state: MIRRORING
      - do: start t in C/m
        C/t-0 isr: "1"
        C/t-0 log: 0:k10@0
        C/t-0 offsets: start=0 lso=1 hw=1
        C/t-0 state: MIRRORING
      - do: wait 1s
      - do: start t in A/m
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
        A/t-0 state: MIRRORING
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: FAILED
        C/t-0 log: empty
        C/t-0 offsets: start=0 lso=0 hw=0
        C/t-0 state: FAILED
      - do: wait 2s
      - do: wait 5s
