schema: mirrorsim.evidence/1
scenario: seed-730129
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: elect A/t-0
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: delete-records A/t-0
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: delete-records A/t-0
      - do: stop t in toB
        B/t-0 log: 0:reset@12
        B/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 1 batch=2
        B/t-0 log: 0:reset@12 1:k10@12
        B/t-0 offsets: start=0 lso=2 hw=2
      - do: produce pB B/t-0 4 batch=2
        B/t-0 log: 0:reset@12 1-5:k10@12
        B/t-0 offsets: start=0 lso=6 hw=6
      - do: elect A/t-0
      - do: produce pB B/t-0 3
        B/t-0 log: 0:reset@12 1-8:k10@12
        B/t-0 offsets: start=0 lso=9 hw=9
      - do: wait 5s
