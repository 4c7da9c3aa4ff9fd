schema: mirrorsim.evidence/1
scenario: seed-730045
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
      - do: abort txA
        A/t-0 log: 0:k11@0 1:abort@0
        A/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 log: 0:k11@0 1:abort@0
        B/t-0 offsets: start=0 lso=2 hw=2
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0:k11@0 1:abort@0 2:reset@11
        B/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 state: STOPPED
      - do: reset-offset g B/t-0 to=2
        B/t-0 group g: "2"
      - do: reset-offset g A/t-0 to=1
        A/t-0 group g: "1"
      - do: produce pA A/t-0 4
        A/t-0 log: 0:k11@0 1:abort@0 2-5:k9@0
        A/t-0 offsets: start=0 lso=6 hw=6
      - do: wait 5s
