schema: mirrorsim.evidence/1
scenario: seed-730100
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce pA A/t-0 1 batch=2
        A/t-0 isr: "2"
        A/t-0 log: 0:k9@0
        A/t-0 offsets: start=0 lso=1 hw=1
      - do: produce txA A/t-0 2
        A/t-0 log: 0:k9@0 1-2:k11@0
        A/t-0 offsets: start=0 lso=1 hw=3
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0:k9@0 1-2:k11@0
        B/t-0 offsets: start=0 lso=1 hw=3
        B/t-0 state: MIRRORING
      - do: elect A/t-0
      - do: produce pA A/t-0 3
        A/t-0 log: 0:k9@0 1-2:k11@0 3-5:k9@1
        A/t-0 offsets: start=0 lso=1 hw=6
        B/t-0 log: 0:k9@0 1-2:k11@0 3-5:k9@1
        B/t-0 offsets: start=0 lso=1 hw=6
      - do: stop t in toB
        B/t-0 lme: '@1'
        B/t-0 log: 0:k9@0 1-2:k11@0 3-5:k9@1 6:abort@11 7:reset@11
        B/t-0 offsets: start=0 lso=8 hw=8
        B/t-0 state: STOPPED
      - do: produce txB B/t-0 1
        B/t-0 log: 0:k9@0 1-2:k11@0 3-5:k9@1 6:abort@11 7:reset@11 8:k12@11
        B/t-0 offsets: start=0 lso=8 hw=9
      - do: commit txB
        B/t-0 log: 0:k9@0 1-2:k11@0 3-5:k9@1 6:abort@11 7:reset@11 8:k12@11 9:commit@11
        B/t-0 offsets: start=0 lso=10 hw=10
      - do: abort txA
        A/t-0 log: 0:k9@0 1-2:k11@0 3-5:k9@1 6:abort@1
        A/t-0 offsets: start=0 lso=7 hw=7
      - do: delete-topics t on A
        A/t-0 isr: ""
        A/t-0 log: ""
        A/t-0 offsets: ""
        B/t-0 state: FAILED
      - do: wait 5s
