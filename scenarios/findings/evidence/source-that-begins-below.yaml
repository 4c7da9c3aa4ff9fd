schema: mirrorsim.evidence/1
scenario: source-that-begins-below
kafka: 4.2.0-SNAPSHOT c941059667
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
        A/t-0 log: 0:reset@11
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
        C/t-0 state: MIRRORING
      - do: fault cut B>C
        C/t-0 state: FAILED
      - do: start t in m
        B/t-0 log: 0:reset@11
        B/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 state: MIRRORING
      - do: stop t in m
        B/t-0 lme: '@11'
        B/t-0 log: 0:reset@11 1:reset@22
        B/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 state: STOPPED
      - do: produce q B/t-0 4
        B/t-0 log: 0:reset@11 1:reset@22 2-5:k10@22
        B/t-0 offsets: start=0 lso=6 hw=6
      - do: fault heal B>C
        C/t-0 log: 3-5:k10@22
        C/t-0 offsets: start=3 lso=6 hw=6
        C/t-0 state: MIRRORING
      - do: stop t in n
        C/t-0 lme: '@22'
        C/t-0 log: 3-5:k10@22 6:reset@33
        C/t-0 offsets: start=3 lso=7 hw=7
        C/t-0 state: STOPPED
      - do: wait 5s
