schema: mirrorsim.evidence/1
scenario: seed-730040
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce pA A/t-0 2
        A/t-0 isr: "2"
        A/t-0 log: 0-1:k9@0
        A/t-0 offsets: start=0 lso=2 hw=2
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-1:k9@0
        B/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 state: MIRRORING
      - do: config t on A retention.ms=
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: stop t in toB
      - do: config t on B retention.ms=172800000
        B/t retention.ms: "172800000"
      - do: config t on A retention.ms=172800000
        A/t retention.ms: "172800000"
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-1:k9@0 2:reset@11
        B/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 state: STOPPED
      - do: start t in toA
        A/t-0 log: 0-1:k9@0 2:reset@11
        A/t-0 offsets: start=0 lso=3 hw=3
        A/t-0 state: MIRRORING
      - do: elect B/t-0
      - do: elect A/t-0
      - do: produce pA A/t-0 2
        result: READ_ONLY_TOPIC
      - do: stop t in toA
        A/t-0 lme: '@11'
        A/t-0 log: 0-1:k9@0 2:reset@11 3:reset@23
        A/t-0 offsets: start=0 lso=4 hw=4
        A/t-0 state: STOPPED
      - do: config t on A retention.ms=172800000
      - do: consume g A/t-0
        A/t-0 group g: "4"
        g reads: "2"
      - do: leave g
      - do: elect B/t-0
      - do: delete toA
        A/t-0 lme: ""
        A/t-0 state: ""
      - do: wait 5s
