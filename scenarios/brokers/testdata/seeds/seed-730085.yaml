schema: mirrorsim.evidence/1
scenario: seed-730085
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: consume g A/t-0
        A/t-0 group g: "0"
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: leave g
      - do: start t in toB
        B/t-0 group g: "0"
        B/t-0 isr: "2"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: consume g A/t-0
      - do: leave g
      - do: delete-records A/t-0
      - do: produce pB B/t-0 3
        result: READ_ONLY_TOPIC
      - do: elect B/t-0
      - do: stop t in toB
        B/t-0 log: 0:reset@12
        B/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 state: STOPPED
      - do: elect B/t-0
      - do: elect A/t-0
      - do: resume t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: wait 5s
