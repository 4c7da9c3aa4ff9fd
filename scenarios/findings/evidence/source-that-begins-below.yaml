schema: mirrorsim.evidence/1
scenario: source-that-begins-below
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 3
    steps:
      - do: start t in out
        A/t-0 isr: "1"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
        A/t-0 state: MIRRORING
        B/t-0 isr: "1"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
      - do: wait 3s
      - do: stop t in out
        A/t-0 log: 0:reset@10
        A/t-0 offsets: start=0 lso=1 hw=1
        A/t-0 state: STOPPED
      - do: produce q B/t-0 3
        B/t-0 log: 0-2:k10@0
        B/t-0 offsets: start=0 lso=3 hw=3
      - do: delete-records B/t-0
        B/t-0 log: empty
        B/t-0 offsets: start=3 lso=3 hw=3
      - do: start t in n
        C/t-0 isr: "1"
        C/t-0 log: empty
        C/t-0 offsets: start=3 lso=3 hw=3
        C/t-0 state: FAILED
      - do: fault cut B>C
      - do: start t in m
        B/t-0 log: 0:reset@10
        B/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 state: MIRRORING
      - do: stop t in m
        B/t-0 lme: '@10'
        B/t-0 log: 0:reset@10 1:reset@20
        B/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 state: STOPPED
      - do: produce q B/t-0 4
        B/t-0 log: 0:reset@10 1:reset@20 2-5:k10@20
        B/t-0 offsets: start=0 lso=6 hw=6
      - do: fault heal B>C
      - do: stop t in n
        C/t-0 log: 3:reset@30
        C/t-0 offsets: start=3 lso=4 hw=4
        C/t-0 state: STOPPED
      - do: wait 5s
