schema: mirrorsim.evidence/1
scenario: seed-730020
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    faults: [unexplained-config]
    steps:
      - do: produce pA A/t-0 2 batch=2
        A/t-0 isr: "2"
        A/t-0 log: 0-1:k9@0
        A/t-0 offsets: start=0 lso=2 hw=2
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-1:k9@0
        B/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 2 batch=2
        A/t-0 log: 0-3:k9@0
        A/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 log: 0-3:k9@0
        B/t-0 offsets: start=0 lso=4 hw=4
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-3:k9@0 4:reset@11
        B/t-0 offsets: start=0 lso=5 hw=5
        B/t-0 state: STOPPED
      - do: elect B/t-0
      - do: reset-offset g B/t-0 to=0
        B/t-0 group g: "0"
      - do: elect A/t-0
      - do: start t in toA
        A/t-0 group g: "0"
        A/t-0 log: 0-3:k9@0 4:reset@11
        A/t-0 offsets: start=0 lso=5 hw=5
        A/t-0 state: MIRRORING
      - do: consume g B/t-0
        A/t-0 group g: "5"
        B/t-0 group g: "5"
        g reads: "4"
      - do: leave g on B
      - do: consume g B/t-0
      - do: leave g on B
      - do: stop t in toA
        A/t-0 lme: '@11'
        A/t-0 log: 0-3:k9@0 4:reset@11 5:reset@23
        A/t-0 offsets: start=0 lso=6 hw=6
        A/t-0 state: STOPPED
      - do: produce pA A/t-0 4
        A/t-0 log: 0-3:k9@0 4:reset@11 5:reset@23 6-9:k9@23
        A/t-0 offsets: start=0 lso=10 hw=10
      - do: produce txB B/t-0 1
        B/t-0 log: 0-3:k9@0 4:reset@11 5:k12@12
        B/t-0 offsets: start=0 lso=5 hw=6
      - do: abort txB
        B/t-0 log: 0-3:k9@0 4:reset@11 5:k12@12 6:abort@12
        B/t-0 offsets: start=0 lso=7 hw=7
      - do: start t in toA
        A/t-0 log: 0-3:k9@0 4:reset@11 5:k12@12 6:abort@12
        A/t-0 offsets: start=0 lso=7 hw=7
        A/t-0 state: MIRRORING
      - do: elect B/t-0
      - do: stop t in toA
        A/t-0 lme: '@12'
        A/t-0 log: 0-3:k9@0 4:reset@11 5:k12@12 6:abort@12 7:reset@23
        A/t-0 offsets: start=0 lso=8 hw=8
        A/t-0 state: STOPPED
      - do: consume g A/t-0
        A/t-0 group g: "8"
        g reads: "5"
      - do: leave g
      - do: consume g B/t-0
        B/t-0 group g: "7"
        g reads: "6"
      - do: leave g on B
      - do: config t on B retention.ms=86400000
        A/t retention.ms: "86400000"
        B/t retention.ms: "86400000"
      - do: delete toA
        A/t-0 lme: ""
        A/t-0 state: ""
      - do: wait 5s
