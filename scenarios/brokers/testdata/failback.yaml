schema: mirrorsim.evidence/1
scenario: failback
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 3
    steps:
      - do: produce p A/t-0 3
        A/t-0 isr: "2"
        A/t-0 log: 0-2:k9@0
        A/t-0 offsets: start=0 lso=3 hw=3
      - do: consume g A/t-0
        A/t-0 group g: "3"
        g reads: "3"
      - do: leave g
      - do: produce tx A/t-0 1
        A/t-0 log: 0-2:k9@0 3:k11@0
        A/t-0 offsets: start=0 lso=3 hw=4
      - do: start t in m
        B/t-0 group g: "3"
        B/t-0 isr: "2"
        B/t-0 log: 0-2:k9@0 3:k11@0
        B/t-0 offsets: start=0 lso=3 hw=4
        B/t-0 state: MIRRORING
      - do: stop t in m
        B/t-0 lme: '@0'
        B/t-0 log: 0-2:k9@0 3:k11@0 4:abort@10 5:reset@10
        B/t-0 offsets: start=0 lso=6 hw=6
        B/t-0 state: STOPPED
      - do: abort tx
        A/t-0 log: 0-2:k9@0 3:k11@0 4:abort@0
        A/t-0 offsets: start=0 lso=5 hw=5
      - do: produce p A/t-0 1
        A/t-0 log: 0-2:k9@0 3:k11@0 4:abort@0 5:k9@0
        A/t-0 offsets: start=0 lso=6 hw=6
      - do: produce q B/t-0 2
        B/t-0 log: 0-2:k9@0 3:k11@0 4:abort@10 5:reset@10 6-7:k10@10
        B/t-0 offsets: start=0 lso=8 hw=8
      - do: start t in back
        A/t-0 log: 0-2:k9@0 3:k11@0 4:abort@10 5:reset@10 6-7:k10@10
        A/t-0 offsets: start=0 lso=8 hw=8
        A/t-0 state: MIRRORING
      - do: produce p A/t-0 1
        result: READ_ONLY_TOPIC
      - do: stop t in back
        A/t-0 lme: '@10'
        A/t-0 log: 0-2:k9@0 3:k11@0 4:abort@10 5:reset@10 6-7:k10@10 8:reset@20
        A/t-0 offsets: start=0 lso=9 hw=9
        A/t-0 state: STOPPED
      - do: produce p A/t-0 1
        A/t-0 log: 0-2:k9@0 3:k11@0 4:abort@10 5:reset@10 6-7:k10@10 8:reset@20 9:k9@20
        A/t-0 offsets: start=0 lso=10 hw=10
      - do: wait 5s
