schema: mirrorsim.evidence/1
scenario: seed-730086
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce pA A/t-0 2 batch=2
        A/t-0 isr: "2"
        A/t-0 log: 0-1:k9@0
        A/t-0 offsets: start=0 lso=2 hw=2
      - do: elect A/t-0
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-1:k9@0
        B/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 4
        A/t-0 log: 0-1:k9@0 2-5:k9@1
        A/t-0 offsets: start=0 lso=6 hw=6
        B/t-0 log: 0-1:k9@0 2-5:k9@1
        B/t-0 offsets: start=0 lso=6 hw=6
      - do: stop t in toB
        B/t-0 lme: '@1'
        B/t-0 log: 0-1:k9@0 2-5:k9@1 6:reset@12
        B/t-0 offsets: start=0 lso=7 hw=7
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 4 batch=2
        B/t-0 log: 0-1:k9@0 2-5:k9@1 6:reset@12 7-10:k10@12
        B/t-0 offsets: start=0 lso=11 hw=11
      - do: produce txA A/t-0 2
        A/t-0 log: 0-1:k9@0 2-5:k9@1 6-7:k11@1
        A/t-0 offsets: start=0 lso=6 hw=8
      - do: elect A/t-0
      - do: abort txA on A
        A/t-0 log: 0-1:k9@0 2-5:k9@1 6-7:k11@1 8:abort@2
        A/t-0 offsets: start=0 lso=9 hw=9
      - do: wait 5s
