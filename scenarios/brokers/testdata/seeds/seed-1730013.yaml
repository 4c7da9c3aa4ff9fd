schema: mirrorsim.evidence/1
scenario: seed-1730013
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 1
    steps:
      - do: produce pA A/t-0 2 batch=2
        A/t-0 isr: "2"
        A/t-0 log: 0-1:k9@0
        A/t-0 offsets: start=0 lso=2 hw=2
      - do: produce pA A/t-0 4 batch=2
        A/t-0 log: 0-5:k9@0
        A/t-0 offsets: start=0 lso=6 hw=6
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-5:k9@0
        B/t-0 offsets: start=0 lso=6 hw=6
        B/t-0 state: MIRRORING
      - do: config t on A retention.ms=
      - do: produce txA A/t-0 2
        A/t-0 log: 0-5:k9@0 6-7:k11@0
        A/t-0 offsets: start=0 lso=6 hw=8
        B/t-0 log: 0-5:k9@0 6-7:k11@0
        B/t-0 offsets: start=0 lso=6 hw=8
      - do: resume t in toB
        result: refused
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-5:k9@0 6-7:k11@0 8:abort@10 9:reset@10
        B/t-0 offsets: start=0 lso=10 hw=10
        B/t-0 state: STOPPED
      - do: delete-records B/t-0
        B/t-0 log: empty
        B/t-0 offsets: start=10 lso=10 hw=10
      - do: produce pB B/t-0 3 batch=2
        B/t-0 log: 10-12:k10@10
        B/t-0 offsets: start=10 lso=13 hw=13
      - do: abort txA
        A/t-0 log: 0-5:k9@0 6-7:k11@0 8:abort@0
        A/t-0 offsets: start=0 lso=9 hw=9
      - do: wait 5s
