schema: mirrorsim.evidence/1
scenario: dr-drill
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 1
    steps:
      - do: produce p A/t-0 3
        A/t-0 isr: "1"
        A/t-0 log: 0-2:k7@0
        A/t-0 offsets: start=0 lso=3 hw=3
      - do: consume g A/t-0
        A/t-0 group g: "3"
        g reads: "3"
      - do: leave g
      - do: start t in m
        B/t-0 group g: "3"
        B/t-0 isr: "1"
        B/t-0 log: 0-2:k7@0
        B/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 state: MIRRORING
      - do: stop t in m
        B/t-0 lme: '@0'
        B/t-0 log: 0-2:k7@0 3:reset@10
        B/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 state: STOPPED
      - do: produce q B/t-0 4
        B/t-0 log: 0-2:k7@0 3:reset@10 4-7:k8@10
        B/t-0 offsets: start=0 lso=8 hw=8
      - do: consume g B/t-0
        B/t-0 group g: "8"
        g reads: "7"
      - do: leave g on B
      - do: produce p A/t-0 2
        A/t-0 log: 0-4:k7@0
        A/t-0 offsets: start=0 lso=5 hw=5
      - do: start t in m
        B/t-0 group g: "3"
        B/t-0 log: 0-4:k7@0
        B/t-0 offsets: start=0 lso=5 hw=5
        B/t-0 state: MIRRORING
      - do: produce p A/t-0 1
        A/t-0 log: 0-5:k7@0
        A/t-0 offsets: start=0 lso=6 hw=6
        B/t-0 log: 0-5:k7@0
        B/t-0 offsets: start=0 lso=6 hw=6
      - do: stop t in m
        B/t-0 log: 0-5:k7@0 6:reset@10
        B/t-0 offsets: start=0 lso=7 hw=7
        B/t-0 state: STOPPED
      - do: produce q B/t-0 1
        B/t-0 log: 0-5:k7@0 6:reset@10 7:k8@10
        B/t-0 offsets: start=0 lso=8 hw=8
      - do: consume g B/t-0
        B/t-0 group g: "8"
        g reads: "11"
      - do: wait 5s
