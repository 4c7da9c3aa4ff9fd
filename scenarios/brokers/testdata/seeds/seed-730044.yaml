schema: mirrorsim.evidence/1
scenario: seed-730044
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
      - do: produce pA A/t-0 1
        A/t-0 log: 0:k11@0 1:k9@0
        A/t-0 offsets: start=0 lso=0 hw=2
        B/t-0 log: 0:k11@0 1:k9@0
        B/t-0 offsets: start=0 lso=0 hw=2
      - do: commit txA
        A/t-0 log: 0:k11@0 1:k9@0 2:commit@0
        A/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 log: 0:k11@0 1:k9@0 2:commit@0
        B/t-0 offsets: start=0 lso=3 hw=3
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0:k11@0 1:k9@0 2:commit@0 3:reset@11
        B/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 state: STOPPED
      - do: elect B/t-0
      - do: produce pA A/t-0 3
        A/t-0 log: 0:k11@0 1:k9@0 2:commit@0 3-5:k9@0
        A/t-0 offsets: start=0 lso=6 hw=6
      - do: pause t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: wait 5s
