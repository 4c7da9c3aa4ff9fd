schema: mirrorsim.evidence/1
scenario: config-sync-after-failover
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 3
    steps:
      - do: config t on A retention.ms=3600000
        A/t retention.ms: "3600000"
        A/t-0 isr: "1"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: start t in m
        B/t retention.ms: "3600000"
        B/t-0 isr: "1"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: wait 1s
      - do: stop t in m
        B/t-0 log: 0:reset@10
        B/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 state: STOPPED
      - do: config t on B retention.ms=604800000
        B/t retention.ms: "604800000"
      - do: wait 6s
      - do: wait 5s
