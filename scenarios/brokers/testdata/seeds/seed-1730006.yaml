schema: mirrorsim.evidence/1
scenario: seed-1730006
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 1
    steps:
      - do: produce txA A/t-0 2
        A/t-0 isr: "2"
        A/t-0 log: 0-1:k11@0
        A/t-0 offsets: start=0 lso=0 hw=2
      - do: produce pA A/t-0 4
        A/t-0 log: 0-1:k11@0 2-5:k9@0
        A/t-0 offsets: start=0 lso=0 hw=6
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-1:k11@0 2-5:k9@0
        B/t-0 offsets: start=0 lso=0 hw=6
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 4 batch=2
        A/t-0 log: 0-1:k11@0 2-9:k9@0
        A/t-0 offsets: start=0 lso=0 hw=10
        B/t-0 log: 0-1:k11@0 2-9:k9@0
        B/t-0 offsets: start=0 lso=0 hw=10
      - do: delete toB
        result: refused
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-1:k11@0 2-9:k9@0 10:abort@10 11:reset@10
        B/t-0 offsets: start=0 lso=12 hw=12
        B/t-0 state: STOPPED
      - do: consume g B/t-0
        B/t-0 group g: "12"
        g reads: "10"
      - do: leave g on B
      - do: produce pB B/t-0 2
        B/t-0 log: 0-1:k11@0 2-9:k9@0 10:abort@10 11:reset@10 12-13:k10@10
        B/t-0 offsets: start=0 lso=14 hw=14
      - do: config t on A retention.ms=172800000
        A/t retention.ms: "172800000"
      - do: produce pA A/t-0 1
        A/t-0 log: 0-1:k11@0 2-10:k9@0
        A/t-0 offsets: start=0 lso=0 hw=11
      - do: stop t in toB
        result: refused
      - do: start t in toA
        A/t-0 group g: "12"
        A/t-0 log: 0-1:k11@0 2-9:k9@0 10:abort@10 11:reset@10 12-13:k10@10
        A/t-0 offsets: start=0 lso=14 hw=14
        A/t-0 state: MIRRORING
      - do: produce txB B/t-0 2
        A/t-0 log: 0-1:k11@0 2-9:k9@0 10:abort@10 11:reset@10 12-13:k10@10 14-15:k12@10
        A/t-0 offsets: start=0 lso=14 hw=16
        B/t-0 log: 0-1:k11@0 2-9:k9@0 10:abort@10 11:reset@10 12-13:k10@10 14-15:k12@10
        B/t-0 offsets: start=0 lso=14 hw=16
      - do: produce pB B/t-0 2
        A/t-0 log: 0-1:k11@0 2-9:k9@0 10:abort@10 11:reset@10 12-13:k10@10 14-15:k12@10
          16-17:k10@10
        A/t-0 offsets: start=0 lso=14 hw=18
        B/t-0 log: 0-1:k11@0 2-9:k9@0 10:abort@10 11:reset@10 12-13:k10@10 14-15:k12@10
          16-17:k10@10
        B/t-0 offsets: start=0 lso=14 hw=18
      - do: pause t in toA
        A/t-0 state: PAUSED
      - do: produce pB B/t-0 1 batch=2
        B/t-0 log: 0-1:k11@0 2-9:k9@0 10:abort@10 11:reset@10 12-13:k10@10 14-15:k12@10
          16-18:k10@10
        B/t-0 offsets: start=0 lso=14 hw=19
      - do: elect B/t-0
      - do: pause t in toA
        result: refused
      - do: resume t in toA
        A/t-0 log: 0-1:k11@0 2-9:k9@0 10:abort@10 11:reset@10 12-13:k10@10 14-15:k12@10
          16-18:k10@10
        A/t-0 offsets: start=0 lso=14 hw=19
        A/t-0 state: MIRRORING
      - do: stop t in toA
        A/t-0 lme: '@10'
        A/t-0 log: 0-1:k11@0 2-9:k9@0 10:abort@10 11:reset@10 12-13:k10@10 14-15:k12@10
          16-18:k10@10 19:abort@20 20:reset@20
        A/t-0 offsets: start=0 lso=21 hw=21
        A/t-0 state: STOPPED
      - do: consume g A/t-0
        A/t-0 group g: "21"
        g reads: "17"
      - do: leave g
      - do: elect B/t-0
      - do: config t on B retention.ms=
      - do: start t in toA
        A/t-0 group g: "12"
        A/t-0 log: 0-1:k11@0 2-9:k9@0 10:abort@10 11:reset@10 12-13:k10@10 14-15:k12@10
          16-18:k10@10
        A/t-0 offsets: start=0 lso=14 hw=19
        A/t-0 state: MIRRORING
      - do: produce pB B/t-0 2
        A/t-0 log: 0-1:k11@0 2-9:k9@0 10:abort@10 11:reset@10 12-13:k10@10 14-15:k12@10
          16-18:k10@10 19-20:k10@12
        A/t-0 offsets: start=0 lso=14 hw=21
        B/t-0 log: 0-1:k11@0 2-9:k9@0 10:abort@10 11:reset@10 12-13:k10@10 14-15:k12@10
          16-18:k10@10 19-20:k10@12
        B/t-0 offsets: start=0 lso=14 hw=21
      - do: stop t in toA
        A/t-0 lme: '@12'
        A/t-0 log: 0-1:k11@0 2-9:k9@0 10:abort@10 11:reset@10 12-13:k10@10 14-15:k12@10
          16-18:k10@10 19-20:k10@12 21:abort@20 22:reset@20
        A/t-0 offsets: start=0 lso=23 hw=23
        A/t-0 state: STOPPED
      - do: abort txA
        A/t-0 log: 0-1:k11@0 2-9:k9@0 10:abort@10 11:reset@10 12-13:k10@10 14-15:k12@10
          16-18:k10@10 19-20:k10@12 21:abort@20 22:reset@20 23:abort@20
        A/t-0 offsets: start=0 lso=24 hw=24
      - do: reset-offset g B/t-0 to=3
        B/t-0 group g: "3"
      - do: abort txB on B
        B/t-0 log: 0-1:k11@0 2-9:k9@0 10:abort@10 11:reset@10 12-13:k10@10 14-15:k12@10
          16-18:k10@10 19-20:k10@12 21:abort@12
        B/t-0 offsets: start=0 lso=22 hw=22
      - do: wait 5s
