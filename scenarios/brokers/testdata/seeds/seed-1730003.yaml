schema: mirrorsim.evidence/1
scenario: seed-1730003
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 1
    steps:
      - do: produce pA A/t-0 3
        A/t-0 isr: "2"
        A/t-0 log: 0-2:k9@0
        A/t-0 offsets: start=0 lso=3 hw=3
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-2:k9@0
        B/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 state: MIRRORING
      - do: produce txA A/t-0 1
        A/t-0 log: 0-2:k9@0 3:k11@0
        A/t-0 offsets: start=0 lso=3 hw=4
        B/t-0 log: 0-2:k9@0 3:k11@0
        B/t-0 offsets: start=0 lso=3 hw=4
      - do: delete-topics t on A
        A/t-0 isr: ""
        A/t-0 log: ""
        A/t-0 offsets: ""
        B/t-0 state: FAILED
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-2:k9@0 3:k11@0 4:abort@10 5:reset@10
        B/t-0 offsets: start=0 lso=6 hw=6
        B/t-0 state: STOPPED
      - do: elect B/t-0
      - do: produce txB B/t-0 1
        B/t-0 log: 0-2:k9@0 3:k11@0 4:abort@10 5:reset@10 6:k12@11
        B/t-0 offsets: start=0 lso=6 hw=7
      - do: produce pA A/t-0 4 batch=2
        result: REQUEST_TIMED_OUT
      - do: start t in toA
        A/t-0 isr: "2"
        A/t-0 log: 0-2:k9@0 3:k11@0 4:abort@10 5:reset@10 6:k12@11
        A/t-0 offsets: start=0 lso=6 hw=7
        A/t-0 state: MIRRORING
      - do: produce pB B/t-0 2
        A/t-0 log: 0-2:k9@0 3:k11@0 4:abort@10 5:reset@10 6:k12@11 7-8:k10@11
        A/t-0 offsets: start=0 lso=6 hw=9
        B/t-0 log: 0-2:k9@0 3:k11@0 4:abort@10 5:reset@10 6:k12@11 7-8:k10@11
        B/t-0 offsets: start=0 lso=6 hw=9
      - do: delete toA
        result: refused
      - do: stop t in toA
        A/t-0 lme: '@11'
        A/t-0 log: 0-2:k9@0 3:k11@0 4:abort@10 5:reset@10 6:k12@11 7-8:k10@11 9:abort@21
          10:reset@21
        A/t-0 offsets: start=0 lso=11 hw=11
        A/t-0 state: STOPPED
      - do: abort txA
        A/t-0 log: 0-2:k9@0 3:k11@0 4:abort@10 5:reset@10 6:k12@11 7-8:k10@11 9:abort@21
          10:reset@21 11:abort@21
        A/t-0 offsets: start=0 lso=12 hw=12
      - do: abort txB
        B/t-0 log: 0-2:k9@0 3:k11@0 4:abort@10 5:reset@10 6:k12@11 7-8:k10@11 9:abort@11
        B/t-0 offsets: start=0 lso=10 hw=10
      - do: delete-records B/t-0
        B/t-0 log: empty
        B/t-0 offsets: start=10 lso=10 hw=10
      - do: wait 5s
