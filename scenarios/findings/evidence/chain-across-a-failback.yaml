schema: mirrorsim.evidence/1
scenario: chain-across-a-failback
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 3
    faults: [diverged, unsynced-records]
    steps:
      - do: start t in n
        B/t-0 isr: "2"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        C/t-0 isr: "1"
        C/t-0 log: empty
        C/t-0 offsets: start=0 lso=0 hw=0
        C/t-0 state: MIRRORING
      - do: start t in A/m
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
        A/t-0 state: MIRRORING
      - do: wait 3s
      - do: stop t in A/m
        A/t-0 log: 0:reset@10
        A/t-0 offsets: start=0 lso=1 hw=1
        A/t-0 state: STOPPED
      - do: elect A/t-0
      - do: wait 1s
      - do: produce p A/t-0 1
        A/t-0 log: 0:reset@10 1:k12@11
        A/t-0 offsets: start=0 lso=2 hw=2
      - do: elect B/t-0
      - do: elect B/t-0
      - do: elect B/t-0
      - do: elect B/t-0
      - do: elect B/t-0
      - do: elect B/t-0
      - do: elect B/t-0
      - do: elect B/t-0
      - do: elect B/t-0
      - do: elect B/t-0
      - do: elect B/t-0
      - do: produce q B/t-0 1
        B/t-0 log: 0:k13@11
        B/t-0 offsets: start=0 lso=1 hw=1
        C/t-0 log: 0:k13@11
        C/t-0 offsets: start=0 lso=1 hw=1
      - do: fault cut B>C
        C/t-0 state: FAILED
      - do: start t in B/m
        B/t-0 log: 0:reset@10 1:k12@11
        B/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 state: MIRRORING
      - do: fault heal B>C
        C/t-0 log: 0:k13@11 1:k12@11
        C/t-0 offsets: start=0 lso=2 hw=2
        C/t-0 state: MIRRORING
      - do: wait 5s
