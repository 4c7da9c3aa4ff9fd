schema: mirrorsim.evidence/1
scenario: seed-730125
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: delete-records A/t-0
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: reset-offset g A/t-0 to=0
        A/t-0 group g: "0"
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
      - do: produce txB B/t-0 2
        B/t-0 log: 0:reset@11 1-2:k12@11
        B/t-0 offsets: start=0 lso=1 hw=3
      - do: config t on A retention.ms=
      - do: produce pA A/t-0 4 batch=2
        A/t-0 log: 0-3:k9@1
        A/t-0 offsets: start=0 lso=4 hw=4
      - do: start t in toA
        A/t-0 log: 0:reset@11 1-2:k12@11
        A/t-0 offsets: start=0 lso=1 hw=3
        A/t-0 state: MIRRORING
      - do: reset-offset g B/t-0 to=3
        A/t-0 group g: "3"
        B/t-0 group g: "3"
      - do: config t on B retention.ms=172800000
        A/t retention.ms: "172800000"
        B/t retention.ms: "172800000"
      - do: stop t in toA
        A/t-0 lme: '@11'
        A/t-0 log: 0:reset@11 1-2:k12@11 3:abort@22 4:reset@22
        A/t-0 offsets: start=0 lso=5 hw=5
        A/t-0 state: STOPPED
      - do: produce pA A/t-0 1 batch=2
        A/t-0 log: 0:reset@11 1-2:k12@11 3:abort@22 4:reset@22 5:k9@22
        A/t-0 offsets: start=0 lso=6 hw=6
      - do: produce pA A/t-0 4 batch=2
        A/t-0 log: 0:reset@11 1-2:k12@11 3:abort@22 4:reset@22 5-9:k9@22
        A/t-0 offsets: start=0 lso=10 hw=10
      - do: produce pB B/t-0 4
        B/t-0 log: 0:reset@11 1-2:k12@11 3-6:k10@11
        B/t-0 offsets: start=0 lso=1 hw=7
      - do: consume g B/t-0
        B/t-0 group g: "7"
        g reads: "4"
      - do: leave g on B
      - do: abort txB on B
        B/t-0 log: 0:reset@11 1-2:k12@11 3-6:k10@11 7:abort@11
        B/t-0 offsets: start=0 lso=8 hw=8
      - do: wait 5s
