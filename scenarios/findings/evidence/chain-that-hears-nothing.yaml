schema: mirrorsim.evidence/1
scenario: chain-that-hears-nothing
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 3
    faults: [diverged, unsynced-range, unsynced-records]
    steps:
      - do: start t in m
        A/t-0 isr: "1"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 isr: "1"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: start t in n
        C/t-0 isr: "1"
        C/t-0 log: empty
        C/t-0 offsets: start=0 lso=0 hw=0
        C/t-0 state: MIRRORING
      - do: wait 3s
      - do: stop t in m
        B/t-0 log: 0:reset@10
        B/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 state: STOPPED
        C/t-0 log: 0:reset@10
        C/t-0 offsets: start=0 lso=1 hw=1
      - do: fault cut B>C
        C/t-0 state: FAILED
      - do: start t in m
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: produce p A/t-0 3
        A/t-0 log: 0-2:k10@0
        A/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 log: 0-2:k10@0
        B/t-0 offsets: start=0 lso=3 hw=3
      - do: fault heal B>C
        C/t-0 state: MIRRORING
      - do: wait 5s
