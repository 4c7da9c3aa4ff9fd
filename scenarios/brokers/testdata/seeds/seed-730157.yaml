schema: mirrorsim.evidence/1
scenario: seed-730157
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: elect A/t-0
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: reset-offset g A/t-0 to=1
        A/t-0 group g: "1"
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: delete-records A/t-0
      - do: config t on A retention.ms=
      - do: stop t in toB
        B/t-0 log: 0:reset@12
        B/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 4 batch=2
        B/t-0 log: 0:reset@12 1-4:k10@12
        B/t-0 offsets: start=0 lso=5 hw=5
      - do: produce pB B/t-0 2 batch=2
        B/t-0 log: 0:reset@12 1-6:k10@12
        B/t-0 offsets: start=0 lso=7 hw=7
      - do: consume g A/t-0
        A/t-0 group g: "0"
      - do: leave g
      - do: wait 5s
