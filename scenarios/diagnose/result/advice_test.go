package result_test

import (
	"fmt"
	"strings"
	"testing"

	"mirrorsim/scenarios/diagnose/result"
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

func TestALateCommitIsAdvisedToComeBeforeTheStop(t *testing.T) {
	table := run(t, twoSites+`produce tx A/t-0 3
until same-log A/t B/t
stop t in m
until writable B/t
commit tx
`).Table()
	wantIn(t, table, "Commit the transaction, and then add `until caught-up t in m`")
}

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

func TestOnlyAnExactlyExpectedLossHasNoRemedy(t *testing.T) {
	const (
		caughtUp  = "until same-log A/t B/t\n"
		failover  = "stop t in m\nuntil writable B/t\n"
		failback  = "produce q B/t-0 1\nstart t in back\nuntil same-log B/t A/t\n"
		write     = "produce p A/t-0 2\n"
		lateWrite = caughtUp + failover + write
		paused    = caughtUp + "pause t in m\nwait 5s\n" + write + failover
		cutOff    = caughtUp + "fault cut A>B\n" + write + failover
		turned    = "produce tx A/t-0 3\n" + caughtUp + failover + "commit tx\nwait 5s\n"
		skips     = "consume c A/t-0\nuntil read c=1\n" + caughtUp + failover + "produce q B/t-0 2\nconsume c B/t-0 from=4\nwait 5s\n"
		move      = "move this producer"
	)
	for _, c := range []struct {
		name, steps, remedy string
		advised             bool
	}{
		{"exact", lateWrite + "expect after A/t=2", move, false},
		{"discarded", lateWrite + failback + "expect discarded A/t-0=2", move, false},
		{"discarded after the count", lateWrite + "expect after A/t=2\n" + failback, move, false},
		{"no count", lateWrite, move, true},
		{"bound", lateWrite + "expect after A/t<=2", move, true},
		{"allowance", lateWrite + "expect no-loss except after A/t<=2", move, true},
		{"wrong count", lateWrite + "expect after A/t=1", move, true},
		{"more after the count", lateWrite + "expect after A/t=2\n" + write, move, true},
		{"count of another loss", paused + write + "expect lost A/t=2", move, true},
		{"count of no loss", lateWrite + "expect lost A/t=0", move, true},
		{"paused", paused + "expect lost A/t=2", "resume the mirror", false},
		{"paused with a bound", paused + "expect lost A/t<=2", "resume the mirror", true},
		{"lag", cutOff + "expect lost A/t=2", "To accept", false},
		{"lag without a count", cutOff, "To accept", true},
		{"transaction", turned + "expect turned-round B/t=1", "Commit the transaction", false},
		{"skip", skips + "expect passed-over c B/t-0=2", "Start at the first", false},
		{"skip with a bound", skips + "expect passed-over c B/t-0<=2", "Start at the first", true},
	} {
		t.Run(c.name, func(t *testing.T) {
			sites := strings.Replace(twoSites, "client q", "client c consumer on A\nclient q", 1)
			r := run(t, sites+c.steps+"\n")
			text := fmt.Sprint(result.Paragraphs(r.Table()))
			if !strings.Contains(text, "Caused by line") || strings.Contains(text, c.remedy) != c.advised {
				t.Errorf("want a cause, and advised=%t for %q: %s\n%v", c.advised, c.remedy, text, r.Failures)
			}
			if cause := fmt.Sprint(r.Table().Losses); c.remedy == move && !strings.Contains(cause, move) {
				t.Errorf("the cause for JSON lacks the remedy: %s", cause)
			}
		})
	}
}
