schema: mirrorsim.evidence/1
scenario: group-offset-without-records
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 3
    steps:
      - do: start t in m
        A/t-0 isr: "1"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 isr: "2"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: config t on B min.insync.replicas=2
        B/t min.insync.replicas: "2"
      - do: wait 1s
      - do: fault crash b1
        B/t-0 isr: "1"
      - do: produce p A/t-0 1
        A/t-0 log: 0:k8@0
        A/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 log: 0:k8@0
      - do: consume g A/t-0
        A/t-0 group g: "1"
        B/t-0 group g: "1"
        g reads: "1"
      - do: wait 12s
      - do: fault heal b1
        B/t-0 isr: "2"
        B/t-0 offsets: start=0 lso=1 hw=1
      - do: wait 5s
