schema: mirrorsim.evidence/1
scenario: group-offset-below-the-log-start
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 3
    steps:
      - do: produce p A/t-0 5
        A/t-0 isr: "1"
        A/t-0 log: 0-4:k7@0
        A/t-0 offsets: start=0 lso=5 hw=5
      - do: start t in m
        B/t-0 isr: "1"
        B/t-0 log: 0-4:k7@0
        B/t-0 offsets: start=0 lso=5 hw=5
        B/t-0 state: MIRRORING
      - do: delete-records A/t-0 before=5
        A/t-0 log: empty
        A/t-0 offsets: start=5 lso=5 hw=5
        B/t-0 log: empty
        B/t-0 offsets: start=5 lso=5 hw=5
      - do: reset-offset g A/t-0 to=3
        A/t-0 group g: "3"
        B/t-0 group g: "5"
      - do: wait 5s
