schema: mirrorsim.evidence/1
scenario: seed-1730004
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 1
    steps:
      - do: produce txA A/t-0 1
        A/t-0 isr: "2"
        A/t-0 log: 0:k11@0
        A/t-0 offsets: start=0 lso=0 hw=1
      - do: config t on A retention.ms=86400000
        A/t retention.ms: "86400000"
      - do: start t in toB
        B/t retention.ms: "86400000"
        B/t-0 isr: "2"
        B/t-0 log: 0:k11@0
        B/t-0 offsets: start=0 lso=0 hw=1
        B/t-0 state: MIRRORING
      - do: commit txA
        A/t-0 log: 0:k11@0 1:commit@0
        A/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 log: 0:k11@0 1:commit@0
        B/t-0 offsets: start=0 lso=2 hw=2
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0:k11@0 1:commit@0 2:reset@10
        B/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 state: STOPPED
      - do: produce txB B/t-0 1
        B/t-0 log: 0:k11@0 1:commit@0 2:reset@10 3:k12@10
        B/t-0 offsets: start=0 lso=3 hw=4
      - do: commit txB
        B/t-0 log: 0:k11@0 1:commit@0 2:reset@10 3:k12@10 4:commit@10
        B/t-0 offsets: start=0 lso=5 hw=5
      - do: produce pA A/t-0 3 batch=2
        A/t-0 log: 0:k11@0 1:commit@0 2-4:k9@0
        A/t-0 offsets: start=0 lso=5 hw=5
      - do: wait 5s
