schema: mirrorsim.evidence/1
scenario: seed-730142
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce txA A/t-0 1
        A/t-0 isr: "2"
        A/t-0 log: 0:k11@0
        A/t-0 offsets: start=0 lso=0 hw=1
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0:k11@0
        B/t-0 offsets: start=0 lso=0 hw=1
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 3
        A/t-0 log: 0:k11@0 1-3:k9@0
        A/t-0 offsets: start=0 lso=0 hw=4
        B/t-0 log: 0:k11@0 1-3:k9@0
        B/t-0 offsets: start=0 lso=0 hw=4
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: produce pA A/t-0 2 batch=2
        A/t-0 log: 0:k11@0 1-5:k9@0
        A/t-0 offsets: start=0 lso=0 hw=6
      - do: resume t in toB
        B/t-0 log: 0:k11@0 1-5:k9@0
        B/t-0 offsets: start=0 lso=0 hw=6
        B/t-0 state: MIRRORING
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0:k11@0 1-5:k9@0 6:abort@11 7:reset@11
        B/t-0 offsets: start=0 lso=8 hw=8
        B/t-0 state: STOPPED
      - do: consume g B/t-0
        B/t-0 group g: "8"
        g reads: "6"
      - do: leave g on B
      - do: produce pA A/t-0 2
        A/t-0 log: 0:k11@0 1-7:k9@0
        A/t-0 offsets: start=0 lso=0 hw=8
      - do: delete-topics t on A
        A/t-0 isr: ""
        A/t-0 log: ""
        A/t-0 offsets: ""
        B/t-0 state: FAILED
      - do: abort txA on A
      - do: wait 5s
