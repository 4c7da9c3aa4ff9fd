schema: mirrorsim.evidence/1
scenario: seed-730052
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce txA A/t-0 1
        A/t-0 isr: "2"
        A/t-0 log: 0:k11@0
        A/t-0 offsets: start=0 lso=0 hw=1
      - do: abort txA
        A/t-0 log: 0:k11@0 1:abort@0
        A/t-0 offsets: start=0 lso=2 hw=2
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0:k11@0 1:abort@0
        B/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 state: MIRRORING
      - do: elect A/t-0
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0:k11@0 1:abort@0 2:reset@11
        B/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 state: STOPPED
      - do: config t on B retention.ms=
      - do: produce txB B/t-0 2
        B/t-0 log: 0:k11@0 1:abort@0 2:reset@11 3-4:k12@11
        B/t-0 offsets: start=0 lso=3 hw=5
      - do: elect A/t-0
      - do: abort txB on B
        B/t-0 log: 0:k11@0 1:abort@0 2:reset@11 3-4:k12@11 5:abort@11
        B/t-0 offsets: start=0 lso=6 hw=6
      - do: wait 5s
