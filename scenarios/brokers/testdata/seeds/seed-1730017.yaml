schema: mirrorsim.evidence/1
scenario: seed-1730017
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 1
    steps:
      - do: elect A/t-0
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 4 batch=2
        A/t-0 log: 0-3:k9@1
        A/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 log: 0-3:k9@1
        B/t-0 offsets: start=0 lso=4 hw=4
      - do: delete-topics t on A
        A/t-0 isr: ""
        A/t-0 log: ""
        A/t-0 offsets: ""
        B/t-0 state: FAILED
      - do: stop t in toB
        B/t-0 lme: '@1'
        B/t-0 log: 0-3:k9@1 4:reset@11
        B/t-0 offsets: start=0 lso=5 hw=5
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 1
        B/t-0 log: 0-3:k9@1 4:reset@11 5:k10@11
        B/t-0 offsets: start=0 lso=6 hw=6
      - do: delete-records A/t-0
        result: REQUEST_TIMED_OUT
      - do: produce txA A/t-0 2
        result: REQUEST_TIMED_OUT
      - do: produce txB B/t-0 1
        B/t-0 log: 0-3:k9@1 4:reset@11 5:k10@11 6:k12@11
        B/t-0 offsets: start=0 lso=6 hw=7
      - do: abort txA on A
      - do: abort txB on B
        B/t-0 log: 0-3:k9@1 4:reset@11 5:k10@11 6:k12@11 7:abort@11
        B/t-0 offsets: start=0 lso=8 hw=8
      - do: wait 5s
