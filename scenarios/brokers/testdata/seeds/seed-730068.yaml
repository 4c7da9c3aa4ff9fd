schema: mirrorsim.evidence/1
scenario: seed-730068
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    faults: [wrongly-accepted]
    steps:
      - do: elect A/t-0
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: produce pA A/t-0 4
        A/t-0 log: 0-3:k9@1
        A/t-0 offsets: start=0 lso=4 hw=4
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-3:k9@1
        B/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 3 batch=2
        A/t-0 log: 0-6:k9@1
        A/t-0 offsets: start=0 lso=7 hw=7
        B/t-0 log: 0-6:k9@1
        B/t-0 offsets: start=0 lso=7 hw=7
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: elect A/t-0
      - do: consume g A/t-0
        A/t-0 group g: "7"
        g reads: "7"
      - do: leave g
      - do: produce txB B/t-0 1
        result: READ_ONLY_TOPIC
      - do: delete-records B/t-0
        B/t-0 log: empty
        B/t-0 offsets: start=7 lso=7 hw=7
      - do: resume t in toB
        B/t-0 group g: "7"
        B/t-0 state: MIRRORING
      - do: stop t in toB
        B/t-0 log: 7:reset@12
        B/t-0 offsets: start=7 lso=8 hw=8
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 2
        B/t-0 log: 7:reset@12 8-9:k10@12
        B/t-0 offsets: start=7 lso=10 hw=10
      - do: consume g B/t-0
        B/t-0 group g: "10"
        g reads: "9"
      - do: leave g on B
      - do: produce pA A/t-0 2 batch=2
        A/t-0 log: 0-6:k9@1 7-8:k9@2
        A/t-0 offsets: start=0 lso=9 hw=9
      - do: commit txB
        B/t-0 log: 7:reset@12 8-9:k10@12 10:abort@12
        B/t-0 offsets: start=7 lso=11 hw=11
        result: READ_ONLY_TOPIC
      - do: produce txB B/t-0 2
        B/t-0 log: 7:reset@12 8-9:k10@12 10:abort@12 11-12:k12@12
        B/t-0 offsets: start=7 lso=11 hw=13
      - do: abort txB on B
        B/t-0 log: 7:reset@12 8-9:k10@12 10:abort@12 11-12:k12@12 13:abort@12
        B/t-0 offsets: start=7 lso=14 hw=14
      - do: wait 5s
