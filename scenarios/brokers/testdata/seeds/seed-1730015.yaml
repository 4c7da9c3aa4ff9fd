schema: mirrorsim.evidence/1
scenario: seed-1730015
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 1
    steps:
      - do: produce pA A/t-0 2
        A/t-0 isr: "2"
        A/t-0 log: 0-1:k9@0
        A/t-0 offsets: start=0 lso=2 hw=2
      - do: produce pA A/t-0 1
        A/t-0 log: 0-2:k9@0
        A/t-0 offsets: start=0 lso=3 hw=3
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-2:k9@0
        B/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 state: MIRRORING
      - do: consume g A/t-0
        A/t-0 group g: "3"
        B/t-0 group g: "3"
        g reads: "3"
      - do: leave g
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-2:k9@0 3:reset@10
        B/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 state: STOPPED
      - do: stop t in toB
        result: refused
      - do: produce txB B/t-0 2
        B/t-0 log: 0-2:k9@0 3:reset@10 4-5:k12@10
        B/t-0 offsets: start=0 lso=4 hw=6
      - do: produce pA A/t-0 1
        A/t-0 log: 0-3:k9@0
        A/t-0 offsets: start=0 lso=4 hw=4
      - do: produce pA A/t-0 2 batch=2
        A/t-0 log: 0-5:k9@0
        A/t-0 offsets: start=0 lso=6 hw=6
      - do: abort txB on B
        B/t-0 log: 0-2:k9@0 3:reset@10 4-5:k12@10 6:abort@10
        B/t-0 offsets: start=0 lso=7 hw=7
      - do: wait 5s
