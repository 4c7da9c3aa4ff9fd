schema: mirrorsim.evidence/1
scenario: seed-1730016
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 1
    steps:
      - do: produce txA A/t-0 2
        A/t-0 isr: "2"
        A/t-0 log: 0-1:k11@0
        A/t-0 offsets: start=0 lso=0 hw=2
      - do: produce pA A/t-0 2
        A/t-0 log: 0-1:k11@0 2-3:k9@0
        A/t-0 offsets: start=0 lso=0 hw=4
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-1:k11@0 2-3:k9@0
        B/t-0 offsets: start=0 lso=0 hw=4
        B/t-0 state: MIRRORING
      - do: delete-records A/t-0
        A/t-0 log: empty
        A/t-0 offsets: start=4 lso=4 hw=4
        B/t-0 log: empty
        B/t-0 offsets: start=4 lso=4 hw=4
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 4:abort@10 5:reset@10
        B/t-0 offsets: start=4 lso=6 hw=6
        B/t-0 state: STOPPED
      - do: produce txB B/t-0 2
        B/t-0 log: 4:abort@10 5:reset@10 6-7:k12@10
        B/t-0 offsets: start=4 lso=6 hw=8
      - do: abort txB
        B/t-0 log: 4:abort@10 5:reset@10 6-7:k12@10 8:abort@10
        B/t-0 offsets: start=4 lso=9 hw=9
      - do: config t on A retention.ms=86400000
        A/t retention.ms: "86400000"
      - do: commit txA
        A/t-0 log: 4:commit@0
        A/t-0 offsets: start=4 lso=5 hw=5
      - do: start t in toA
        A/t-0 log: 4:abort@10 5:reset@10 6-7:k12@10 8:abort@10
        A/t-0 offsets: start=4 lso=9 hw=9
        A/t-0 state: MIRRORING
      - do: elect B/t-0
      - do: pause t in toA
        A/t-0 state: PAUSED
      - do: produce txB B/t-0 2
        B/t-0 log: 4:abort@10 5:reset@10 6-7:k12@10 8:abort@10 9-10:k12@11
        B/t-0 offsets: start=4 lso=9 hw=11
      - do: resume t in toA
        A/t-0 log: 4:abort@10 5:reset@10 6-7:k12@10 8:abort@10 9-10:k12@11
        A/t-0 offsets: start=4 lso=9 hw=11
        A/t-0 state: MIRRORING
      - do: stop t in toA
        A/t-0 lme: '@11'
        A/t-0 log: 4:abort@10 5:reset@10 6-7:k12@10 8:abort@10 9-10:k12@11 11:abort@20
          12:reset@20
        A/t-0 offsets: start=4 lso=13 hw=13
        A/t-0 state: STOPPED
      - do: produce txA A/t-0 2
        A/t-0 log: 4:abort@10 5:reset@10 6-7:k12@10 8:abort@10 9-10:k12@11 11:abort@20
          12:reset@20 13-14:k11@20
        A/t-0 offsets: start=4 lso=13 hw=15
      - do: abort txB
        B/t-0 log: 4:abort@10 5:reset@10 6-7:k12@10 8:abort@10 9-10:k12@11 11:abort@11
        B/t-0 offsets: start=4 lso=12 hw=12
      - do: produce txB B/t-0 1
        B/t-0 log: 4:abort@10 5:reset@10 6-7:k12@10 8:abort@10 9-10:k12@11 11:abort@11
          12:k12@11
        B/t-0 offsets: start=4 lso=12 hw=13
      - do: start t in toB
        B/t retention.ms: "86400000"
        B/t-0 log: 4:abort@10 5:reset@10 6-7:k12@10 8:abort@10 9-10:k12@11 11:abort@20
          12:reset@20 13-14:k11@20
        B/t-0 offsets: start=4 lso=13 hw=15
        B/t-0 state: MIRRORING
      - do: consume g A/t-0
        A/t-0 group g: "15"
        B/t-0 group g: "15"
        g reads: "6"
      - do: leave g
      - do: resume t in toB
        result: refused
      - do: stop t in toB
        B/t-0 lme: '@20'
        B/t-0 log: 4:abort@10 5:reset@10 6-7:k12@10 8:abort@10 9-10:k12@11 11:abort@20
          12:reset@20 13-14:k11@20 15:abort@30 16:reset@30
        B/t-0 offsets: start=4 lso=17 hw=17
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 1 batch=2
        B/t-0 log: 4:abort@10 5:reset@10 6-7:k12@10 8:abort@10 9-10:k12@11 11:abort@20
          12:reset@20 13-14:k11@20 15:abort@30 16:reset@30 17:k10@30
        B/t-0 offsets: start=4 lso=18 hw=18
      - do: elect A/t-0
      - do: produce pA A/t-0 2
        A/t-0 log: 4:abort@10 5:reset@10 6-7:k12@10 8:abort@10 9-10:k12@11 11:abort@20
          12:reset@20 13-14:k11@20 15-16:k9@21
        A/t-0 offsets: start=4 lso=13 hw=17
      - do: start t in toB
        B/t-0 log: 4:abort@10 5:reset@10 6-7:k12@10 8:abort@10 9-10:k12@11 11:abort@20
          12:reset@20 13-14:k11@20 15-16:k9@21
        B/t-0 offsets: start=4 lso=13 hw=17
        B/t-0 state: MIRRORING
      - do: abort txA on A
        A/t-0 log: 4:abort@10 5:reset@10 6-7:k12@10 8:abort@10 9-10:k12@11 11:abort@20
          12:reset@20 13-14:k11@20 15-16:k9@21 17:abort@21
        A/t-0 offsets: start=4 lso=18 hw=18
        B/t-0 log: 4:abort@10 5:reset@10 6-7:k12@10 8:abort@10 9-10:k12@11 11:abort@20
          12:reset@20 13-14:k11@20 15-16:k9@21 17:abort@21
        B/t-0 offsets: start=4 lso=18 hw=18
      - do: abort txB on B
      - do: wait 5s
