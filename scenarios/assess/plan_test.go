package assess_test

import (
	"context"
	"errors"
	"runtime"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"weak"

	"go.uber.org/goleak"

	"mirrorsim/checkers"
	"mirrorsim/scenarios/assess"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
	"mirrorsim/scenarios/verdict"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// lossy writes two records to the old source after the failover.
const lossy = `scenario lossy
cluster A brokers=1
cluster B brokers=1
topic t on A partitions=1 replicas=1
client p producer on A
client q producer on B
mirror m from A to B
start t in m
produce p A/t-0 3
until same-log A/t B/t
stop t in m
until writable B/t
produce p A/t-0 2
produce q B/t-0 1
`

const seeds = 4

func planOf(t *testing.T, text string, jobs int) *assess.Plan {
	t.Helper()
	s, err := format.Parse("lossy.scn", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	design, err := runner.Choose(s, "", nil)
	if err != nil {
		t.Fatal(err)
	}
	return &assess.Plan{Plan: verdict.Plan{Name: "lossy.scn", Scenario: s, Design: design, Seeds: new(seeds), Jobs: jobs}}
}

func runsOf(t *testing.T, p *assess.Plan) (runs []*assess.Run) {
	t.Helper()
	err := p.Run(t.Context(), func(x *assess.Run) { runs = append(runs, x) })
	if err != nil || len(runs) != 2+seeds { // with the default schedule and the slow run
		t.Fatalf("%d runs, error %v", len(runs), err)
	}
	return runs
}

//test:race
func TestTwoWorkersMakeTheRunsOfOne(t *testing.T) {
	p := planOf(t, lossy, 2)
	runs := runsOf(t, p)
	sameRun := func(a, b *assess.Run) bool { return a.Command == b.Command && a.Result.Hash == b.Result.Hash }
	if !slices.EqualFunc(runs, runsOf(t, planOf(t, lossy, 1)), sameRun) {
		t.Error("the runs or their order depend on the number of workers")
	}
	d := p.Judge(runs...)
	if d.Status != verdict.Failed || d.Described() != runs[0] || len(d.Failures) != 1 || d.Failures[0].Runs != len(runs) {
		t.Errorf("want one failure in all runs, led by the default schedule; got %+v", d)
	}

	_, lines, found := strings.Cut(p.Accept(t.Context(), d).String(), "\n")
	accepting := planOf(t, lossy+lines, 2)
	if d := accepting.Judge(runsOf(t, accepting)...); !found || d.Status != verdict.Passed {
		t.Errorf("the lines %q leave the exit code %d", lines, d.Status.ExitStatus())
	}
}

//test:race
func TestACancelledPlanReturnsItsFinishedRuns(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	var ended atomic.Int32
	p := planOf(t, lossy, 2)
	p.Invariants = []runner.Invariant{{Name: "cancel", AtEnd: func(*checkers.Ledger) error {
		if ended.Add(1) == 2 {
			cancel()
		}
		return nil
	}}}
	var runs []*assess.Run
	err := p.Run(ctx, func(x *assess.Run) { runs = append(runs, x) })
	if !errors.Is(err, context.Canceled) || len(runs) != 1 || runs[0].Seed != nil {
		t.Errorf("got %d runs and the error %v, want only the default schedule", len(runs), err)
	}
}

func TestADecisionKeepsOnlyTheFirstRunOfAFailure(t *testing.T) {
	p := planOf(t, lossy, 1)
	d := p.Judge()
	var ledgers []weak.Pointer[checkers.Ledger]
	err := p.Run(t.Context(), func(x *assess.Run) {
		d.Add(x)
		ledgers = append(ledgers, weak.Make(x.Result.Ledger))
	})
	if err != nil || d.Tally().Failed != 2+seeds {
		t.Fatalf("%d runs failed, error %v", d.Tally().Failed, err)
	}
	runtime.GC()
	for i, ledger := range ledgers {
		if isKept := ledger.Value() != nil; isKept != (i == 0) {
			t.Errorf("the ledger of run %d is kept: %t", i, isKept)
		}
	}
	runtime.KeepAlive(d)
}

func TestAcceptingLinesAreTriedOnceForRunsThatFailAlike(t *testing.T) {
	p := planOf(t, lossy, 1)
	d := p.Judge(runsOf(t, p)...)
	if lines := p.Accept(t.Context(), d); lines == nil || lines.Runs != 2 {
		t.Errorf("got %+v, want lines that were tried in one of them, and in the slow run", lines)
	}
}

func TestTheForksOfOutcomeChecksCountTowardsTheWorkOfASeed(t *testing.T) {
	p := planOf(t, lossy+"expect serving * on B\n", 1)
	first := *runsOf(t, p)[0].Result
	if first.Probed == 0 {
		t.Fatal("the fork has no deliveries")
	}
	p.Seeds = nil
	usual := p.SeedCount(&first)
	if first.Probed = 1_000_000; p.SeedCount(&first) >= usual {
		t.Errorf("a run with large forks gets %d seeds too", usual)
	}
}
