schema: mirrorsim.evidence/1
scenario: seed-730126
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce pA A/t-0 4
        A/t-0 isr: "2"
        A/t-0 log: 0-3:k9@0
        A/t-0 offsets: start=0 lso=4 hw=4
      - do: delete-records A/t-0
        A/t-0 log: empty
        A/t-0 offsets: start=4 lso=4 hw=4
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: empty
        B/t-0 offsets: start=4 lso=4 hw=4
        B/t-0 state: MIRRORING
      - do: produce txA A/t-0 1
        A/t-0 log: 4:k11@0
        A/t-0 offsets: start=4 lso=4 hw=5
        B/t-0 log: 4:k11@0
        B/t-0 offsets: start=4 lso=4 hw=5
      - do: consume g A/t-0
        A/t-0 group g: "5"
        B/t-0 group g: "5"
        g reads: "1"
      - do: leave g
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: commit txA
        A/t-0 log: 4:k11@0 5:commit@0
        A/t-0 offsets: start=4 lso=6 hw=6
      - do: resume t in toB
        B/t-0 log: 4:k11@0 5:commit@0
        B/t-0 offsets: start=4 lso=6 hw=6
        B/t-0 state: MIRRORING
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 4:k11@0 5:commit@0 6:reset@11
        B/t-0 offsets: start=4 lso=7 hw=7
        B/t-0 state: STOPPED
      - do: stop t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: elect B/t-0
      - do: elect A/t-0
      - do: elect A/t-0
      - do: wait 5s
