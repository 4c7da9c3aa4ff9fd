schema: mirrorsim.evidence/1
scenario: seed-730141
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
      - do: produce pA A/t-0 4
        A/t-0 log: 0-3:k9@1
        A/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 log: 0-3:k9@1
        B/t-0 offsets: start=0 lso=4 hw=4
      - do: stop t in toB
        B/t-0 lme: '@1'
        B/t-0 log: 0-3:k9@1 4:reset@12
        B/t-0 offsets: start=0 lso=5 hw=5
        B/t-0 state: STOPPED
      - do: elect B/t-0
      - do: elect A/t-0
      - do: consume g A/t-0
        A/t-0 group g: "4"
        g reads: "4"
      - do: leave g
      - do: wait 5s
