package result_test

import (
	"strings"
	"testing"
)

const twoSites = `scenario advice
protocol hardened
cluster A brokers=1
cluster B brokers=1
topic t on A partitions=1 replicas=1
client p producer on A
client q producer on B
client tx transactional on A
mirror m from A to B
mirror back from B to A
start t in m
produce p A/t-0 1
`

func TestRecordsAreNotInFlightBeforeTheirMirrorHasStarted(t *testing.T) {
	table := run(t, twoSites+`until same-log A/t B/t
stop t in m
until writable B/t
produce q B/t-0 3
fault cut A>B
start t in back
wait 5s
stop t in back
until writable A/t
`).Table()
	wantIn(t, table, "it started the mirror after line 17")
	if table.Losses[0].InFlight {
		t.Error("the records count as in flight")
	}
}

func TestAStepOfAClientThatIsDownSaysSo(t *testing.T) {
	r := run(t, twoSites+"fault crash p for 10s\nproduce p A/t-0 1\n")
	if len(r.Failures) != 1 || !strings.Contains(r.Failures[0].Got, "p was down when the step began") {
		t.Errorf("got %v", r.Failures)
	}
}
