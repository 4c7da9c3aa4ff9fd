schema: mirrorsim.evidence/1
scenario: failed-and-never-stopped
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 3
    steps:
      - do: start t in B/m
        A/t-0 isr: "1"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 isr: "1"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: delete-topics t on A
        A/t-0 isr: ""
        A/t-0 log: ""
        A/t-0 offsets: ""
        B/t-0 state: FAILED
      - do: wait 5s
      - do: stop t in m
        B/t-0 log: 0:reset@10
        B/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 state: STOPPED
      - do: wait 5s
