schema: mirrorsim.evidence/1
scenario: own-position-of-a-gone-log
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 3
    steps:
      - do: start t in m
        A/t-0 isr: "1"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 isr: "1"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: start t in c
        C/t-0 isr: "1"
        C/t-0 log: empty
        C/t-0 offsets: start=0 lso=0 hw=0
        C/t-0 state: MIRRORING
      - do: stop t in m
        B/t-0 log: 0:reset@10
        B/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 state: STOPPED
      - do: stop t in c
        C/t-0 log: 0:reset@10
        C/t-0 offsets: start=0 lso=1 hw=1
        C/t-0 state: STOPPED
      - do: produce pb B/t-0 1
        B/t-0 log: 0:reset@10 1:k10@10
        B/t-0 offsets: start=0 lso=2 hw=2
      - do: produce pc C/t-0 1
        C/t-0 log: 0:reset@10 1:k11@10
        C/t-0 offsets: start=0 lso=2 hw=2
      - do: start t in b
        A/t-0 log: 0:reset@10 1:k10@10
        A/t-0 offsets: start=0 lso=2 hw=2
        A/t-0 state: MIRRORING
      - do: stop t in b
        A/t-0 lme: '@10'
        A/t-0 log: 0:reset@10 1:k10@10 2:reset@20
        A/t-0 offsets: start=0 lso=3 hw=3
        A/t-0 state: STOPPED
      - do: delete m
        B/t-0 state: ""
      - do: delete-records B/t-0
        B/t-0 log: empty
        B/t-0 offsets: start=2 lso=2 hw=2
      - do: start t in x
        B/t-0 log: 0:reset@10 1:k11@10
        B/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 state: MIRRORING
      - do: stop t in x
        B/t-0 lme: '@10'
        B/t-0 log: 0:reset@10 1:k11@10 2:reset@20
        B/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 state: STOPPED
      - do: start t in b
        A/t-0 log: 0:reset@10 1:k11@10 2:reset@20
        A/t-0 state: MIRRORING
      - do: wait 5s
