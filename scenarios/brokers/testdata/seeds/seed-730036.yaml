schema: mirrorsim.evidence/1
scenario: seed-730036
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce pA A/t-0 2
        A/t-0 isr: "2"
        A/t-0 log: 0-1:k9@0
        A/t-0 offsets: start=0 lso=2 hw=2
      - do: config t on A retention.ms=
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-1:k9@0
        B/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 3
        A/t-0 log: 0-4:k9@0
        A/t-0 offsets: start=0 lso=5 hw=5
        B/t-0 log: 0-4:k9@0
        B/t-0 offsets: start=0 lso=5 hw=5
      - do: create-partitions t on A partitions=2
        A/t-1 isr: "2"
        A/t-1 log: empty
        A/t-1 offsets: start=0 lso=0 hw=0
        B/t-1 isr: "2"
        B/t-1 log: empty
        B/t-1 offsets: start=0 lso=0 hw=0
        B/t-1 state: MIRRORING
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-4:k9@0 5:reset@11
        B/t-0 offsets: start=0 lso=6 hw=6
        B/t-0 state: STOPPED
        B/t-1 log: 0:reset@11
        B/t-1 offsets: start=0 lso=1 hw=1
        B/t-1 state: STOPPED
      - do: elect B/t-0
      - do: produce txA A/t-0 1
        A/t-0 log: 0-4:k9@0 5:k11@0
        A/t-0 offsets: start=0 lso=5 hw=6
      - do: produce pA A/t-0 4 batch=2
        A/t-0 log: 0-4:k9@0 5:k11@0 6-9:k9@0
        A/t-0 offsets: start=0 lso=5 hw=10
      - do: abort txA on A
        A/t-0 log: 0-4:k9@0 5:k11@0 6-9:k9@0 10:abort@0
        A/t-0 offsets: start=0 lso=11 hw=11
      - do: wait 5s
