schema: mirrorsim.evidence/1
scenario: seed-730092
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: elect A/t-0
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: delete-records A/t-0
      - do: elect A/t-0
      - do: stop t in toB
        B/t-0 log: 0:reset@12
        B/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 state: STOPPED
      - do: consume g B/t-0
        B/t-0 group g: "1"
      - do: leave g on B
      - do: produce pB B/t-0 1
        B/t-0 log: 0:reset@12 1:k10@12
        B/t-0 offsets: start=0 lso=2 hw=2
      - do: elect A/t-0
      - do: wait 5s
