schema: mirrorsim.evidence/1
scenario: seed-730025
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce pA A/t-0 3
        A/t-0 isr: "2"
        A/t-0 log: 0-2:k9@0
        A/t-0 offsets: start=0 lso=3 hw=3
      - do: produce pA A/t-0 2
        A/t-0 log: 0-4:k9@0
        A/t-0 offsets: start=0 lso=5 hw=5
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-4:k9@0
        B/t-0 offsets: start=0 lso=5 hw=5
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 3 batch=2
        A/t-0 log: 0-7:k9@0
        A/t-0 offsets: start=0 lso=8 hw=8
        B/t-0 log: 0-7:k9@0
        B/t-0 offsets: start=0 lso=8 hw=8
      - do: reset-offset g A/t-0 to=1
        A/t-0 group g: "1"
        B/t-0 group g: "1"
      - do: start t in toA
        A/t-0 state: FAILED
      - do: stop t in toB
        A/t-0 log: 0-7:k9@0 8:reset@429
        A/t-0 offsets: start=0 lso=9 hw=9
        A/t-0 state: MIRRORING
        B/t-0 lme: '@0'
        B/t-0 log: 0-7:k9@0 8:reset@429
        B/t-0 offsets: start=0 lso=9 hw=9
        B/t-0 state: STOPPED
      - do: consume g B/t-0
        A/t-0 group g: "9"
        B/t-0 group g: "9"
        g reads: "7"
      - do: leave g on B
      - do: elect A/t-0
      - do: wait 5s
