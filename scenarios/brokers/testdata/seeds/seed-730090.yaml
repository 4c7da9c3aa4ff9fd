schema: mirrorsim.evidence/1
scenario: seed-730090
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: reset-offset g A/t-0 to=0
        A/t-0 group g: "0"
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: start t in toB
        B/t-0 group g: "0"
        B/t-0 isr: "2"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: elect A/t-0
      - do: stop t in toB
        B/t-0 log: 0:reset@11
        B/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 state: STOPPED
      - do: consume g B/t-0
        B/t-0 group g: "1"
      - do: leave g on B
      - do: delete-records A/t-0
      - do: wait 5s
