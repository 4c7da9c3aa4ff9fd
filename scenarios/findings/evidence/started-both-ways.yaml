schema: mirrorsim.evidence/1
scenario: started-both-ways
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 3
    steps:
      - do: start t in B/m
        A/t-0 isr: "1"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
        A/t-1 isr: "1"
        A/t-1 log: empty
        A/t-1 offsets: start=0 lso=0 hw=0
        B/t-0 isr: "1"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
        B/t-1 isr: "1"
        B/t-1 log: empty
        B/t-1 offsets: start=0 lso=0 hw=0
        B/t-1 state: MIRRORING
      - do: produce p A/t-1 1
        A/t-1 log: 0:k7@0
        A/t-1 offsets: start=0 lso=1 hw=1
        B/t-1 log: 0:k7@0
        B/t-1 offsets: start=0 lso=1 hw=1
      - do: start t in A/m
        A/t-0 state: FAILED
        A/t-1 state: FAILED
      - do: wait 5s
