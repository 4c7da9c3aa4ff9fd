schema: mirrorsim.evidence/1
scenario: seed-730099
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce pA A/t-0 3
        A/t-0 isr: "2"
        A/t-0 log: 0-2:k9@0
        A/t-0 offsets: start=0 lso=3 hw=3
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-2:k9@0
        B/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 2
        A/t-0 log: 0-4:k9@0
        A/t-0 offsets: start=0 lso=5 hw=5
        B/t-0 log: 0-4:k9@0
        B/t-0 offsets: start=0 lso=5 hw=5
      - do: config t on A retention.ms=86400000
        A/t retention.ms: "86400000"
        B/t retention.ms: "86400000"
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: produce txA A/t-0 1
        A/t-0 log: 0-4:k9@0 5:k11@0
        A/t-0 offsets: start=0 lso=5 hw=6
      - do: resume t in toB
        B/t-0 log: 0-4:k9@0 5:k11@0
        B/t-0 offsets: start=0 lso=5 hw=6
        B/t-0 state: MIRRORING
      - do: produce txB B/t-0 2
        result: READ_ONLY_TOPIC
      - do: config t on B retention.ms=86400000
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-4:k9@0 5:k11@0 6:abort@11 7:reset@11
        B/t-0 offsets: start=0 lso=8 hw=8
        B/t-0 state: STOPPED
      - do: abort txB
        B/t-0 log: 0-4:k9@0 5:k11@0 6:abort@11 7:reset@11 8:abort@11
        B/t-0 offsets: start=0 lso=9 hw=9
      - do: produce txB B/t-0 2
        B/t-0 log: 0-4:k9@0 5:k11@0 6:abort@11 7:reset@11 8:abort@11 9-10:k12@11
        B/t-0 offsets: start=0 lso=9 hw=11
      - do: produce pA A/t-0 4
        A/t-0 log: 0-4:k9@0 5:k11@0 6-9:k9@0
        A/t-0 offsets: start=0 lso=5 hw=10
      - do: produce pA A/t-0 3 batch=2
        A/t-0 log: 0-4:k9@0 5:k11@0 6-12:k9@0
        A/t-0 offsets: start=0 lso=5 hw=13
      - do: abort txA on A
        A/t-0 log: 0-4:k9@0 5:k11@0 6-12:k9@0 13:abort@0
        A/t-0 offsets: start=0 lso=14 hw=14
      - do: abort txB on B
        B/t-0 log: 0-4:k9@0 5:k11@0 6:abort@11 7:reset@11 8:abort@11 9-10:k12@11 11:abort@11
        B/t-0 offsets: start=0 lso=12 hw=12
      - do: wait 5s
