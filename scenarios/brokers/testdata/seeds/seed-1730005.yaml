schema: mirrorsim.evidence/1
scenario: seed-1730005
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 1
    steps:
      - do: config t on A retention.ms=
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 1 batch=2
        A/t-0 log: 0:k9@0
        A/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 log: 0:k9@0
        B/t-0 offsets: start=0 lso=1 hw=1
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0:k9@0 1:reset@10
        B/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 2
        B/t-0 log: 0:k9@0 1:reset@10 2-3:k10@10
        B/t-0 offsets: start=0 lso=4 hw=4
      - do: produce pA A/t-0 1 batch=2
        A/t-0 log: 0-1:k9@0
        A/t-0 offsets: start=0 lso=2 hw=2
      - do: consume g A/t-0
        A/t-0 group g: "2"
        g reads: "2"
      - do: leave g
      - do: create-partitions t on A partitions=2
        A/t-1 isr: "2"
        A/t-1 log: empty
        A/t-1 offsets: start=0 lso=0 hw=0
      - do: wait 5s
