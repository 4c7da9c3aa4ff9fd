schema: mirrorsim.evidence/1
scenario: grown-and-stopped
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 3
    steps:
      - do: start t in m
        A/t-0 isr: "1"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 isr: "1"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: stop t in m
        B/t-0 log: 0:reset@10
        B/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 state: STOPPED
      - do: create-partitions t on B partitions=3
        B/t-1 isr: "1"
        B/t-1 log: empty
        B/t-1 offsets: start=0 lso=0 hw=0
        B/t-2 isr: "1"
        B/t-2 log: empty
        B/t-2 offsets: start=0 lso=0 hw=0
      - do: wait 5s
