schema: mirrorsim.evidence/1
scenario: seed-730152
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce pA A/t-0 1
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
      - do: produce pA A/t-0 1
        A/t-0 log: 0:k9@0 1-2:k11@0 3:k9@0
        A/t-0 offsets: start=0 lso=1 hw=4
        B/t-0 log: 0:k9@0 1-2:k11@0 3:k9@0
        B/t-0 offsets: start=0 lso=1 hw=4
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: abort txA
        A/t-0 log: 0:k9@0 1-2:k11@0 3:k9@0 4:abort@0
        A/t-0 offsets: start=0 lso=5 hw=5
      - do: produce pA A/t-0 4
        A/t-0 log: 0:k9@0 1-2:k11@0 3:k9@0 4:abort@0 5-8:k9@0
        A/t-0 offsets: start=0 lso=9 hw=9
      - do: create-partitions t on A partitions=2
        A/t-1 isr: "2"
        A/t-1 log: empty
        A/t-1 offsets: start=0 lso=0 hw=0
      - do: resume t in toB
        B/t-0 log: 0:k9@0 1-2:k11@0 3:k9@0 4:abort@0 5-8:k9@0
        B/t-0 offsets: start=0 lso=9 hw=9
        B/t-0 state: MIRRORING
        B/t-1 isr: "2"
        B/t-1 log: empty
        B/t-1 offsets: start=0 lso=0 hw=0
        B/t-1 state: MIRRORING
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0:k9@0 1-2:k11@0 3:k9@0 4:abort@0 5-8:k9@0 9:reset@11
        B/t-0 offsets: start=0 lso=10 hw=10
        B/t-0 state: STOPPED
        B/t-1 log: 0:reset@11
        B/t-1 offsets: start=0 lso=1 hw=1
        B/t-1 state: STOPPED
      - do: reset-offset g B/t-0 to=1
        B/t-0 group g: "1"
      - do: delete-records B/t-0
        B/t-0 log: empty
        B/t-0 offsets: start=10 lso=10 hw=10
      - do: produce pA A/t-0 3
        A/t-0 log: 0:k9@0 1-2:k11@0 3:k9@0 4:abort@0 5-11:k9@0
        A/t-0 offsets: start=0 lso=12 hw=12
      - do: produce pA A/t-0 3
        A/t-0 log: 0:k9@0 1-2:k11@0 3:k9@0 4:abort@0 5-14:k9@0
        A/t-0 offsets: start=0 lso=15 hw=15
      - do: wait 5s
