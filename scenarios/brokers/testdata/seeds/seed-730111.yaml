schema: mirrorsim.evidence/1
scenario: seed-730111
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce txA A/t-0 1
        A/t-0 isr: "2"
        A/t-0 log: 0:k11@0
        A/t-0 offsets: start=0 lso=0 hw=1
      - do: produce pA A/t-0 3
        A/t-0 log: 0:k11@0 1-3:k9@0
        A/t-0 offsets: start=0 lso=0 hw=4
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0:k11@0 1-3:k9@0
        B/t-0 offsets: start=0 lso=0 hw=4
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 3 batch=2
        A/t-0 log: 0:k11@0 1-6:k9@0
        A/t-0 offsets: start=0 lso=0 hw=7
        B/t-0 log: 0:k11@0 1-6:k9@0
        B/t-0 offsets: start=0 lso=0 hw=7
      - do: reset-offset g A/t-0 to=0
        A/t-0 group g: "0"
        B/t-0 group g: "0"
      - do: start t in toA
        A/t-0 state: FAILED
      - do: stop t in toB
        A/t-0 log: 0:k11@0 1-6:k9@0 7:abort@275 8:reset@275
        A/t-0 offsets: start=0 lso=9 hw=9
        A/t-0 state: MIRRORING
        B/t-0 lme: '@0'
        B/t-0 log: 0:k11@0 1-6:k9@0 7:abort@275 8:reset@275
        B/t-0 offsets: start=0 lso=9 hw=9
        B/t-0 state: STOPPED
      - do: produce txB B/t-0 1
        A/t-0 log: 0:k11@0 1-6:k9@0 7:abort@275 8:reset@275 9:k12@275
        A/t-0 offsets: start=0 lso=9 hw=10
        B/t-0 log: 0:k11@0 1-6:k9@0 7:abort@275 8:reset@275 9:k12@275
        B/t-0 offsets: start=0 lso=9 hw=10
      - do: elect A/t-0
      - do: abort txA on A
      - do: abort txB on B
        A/t-0 log: 0:k11@0 1-6:k9@0 7:abort@275 8:reset@275 9:k12@275 10:abort@275
        A/t-0 offsets: start=0 lso=11 hw=11
        B/t-0 log: 0:k11@0 1-6:k9@0 7:abort@275 8:reset@275 9:k12@275 10:abort@275
        B/t-0 offsets: start=0 lso=11 hw=11
      - do: wait 5s
