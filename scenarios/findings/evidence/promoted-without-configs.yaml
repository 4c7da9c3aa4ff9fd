schema: mirrorsim.evidence/1
scenario: promoted-without-configs
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 3
    steps:
      - do: config t on A cleanup.policy=compact
        A/t cleanup.policy: compact
        A/t-0 isr: "1"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: wait 5s
      - do: start t in B/m
        B/t cleanup.policy: compact
        B/t-0 isr: "1"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: wait 5s
      - do: stop t in B/m
        B/t-0 log: 0:reset@10
        B/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 state: STOPPED
      - do: wait 5s
