schema: mirrorsim.evidence/1
scenario: control-offset-sync
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 1
    steps:
      - do: produce p A/t-0 3
        A/t-0 isr: "1"
        A/t-0 log: 0-2:k7@0
        A/t-0 offsets: start=0 lso=3 hw=3
      - do: reset-offset g A/t-0 to=1
        A/t-0 group g: "1"
      - do: start t in m
        B/t-0 group g: "1"
        B/t-0 isr: "1"
        B/t-0 log: 0-2:k7@0
        B/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 state: MIRRORING
      - do: reset-offset g A/t-0 to=2
        A/t-0 group g: "2"
        B/t-0 group g: "2"
      - do: stop t in m
        B/t-0 lme: '@0'
        B/t-0 log: 0-2:k7@0 3:reset@10
        B/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 state: STOPPED
      - do: consume g B/t-0
        B/t-0 group g: "4"
        g reads: "1"
      - do: wait 5s
