package mirrortest

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strconv"
	"testing"

	"pgregory.net/rapid"

	"mirrorsim/checkers"
	"mirrorsim/checkers/property"
	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/faults"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/leader"
	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/generate"
	"mirrorsim/scenarios/runner"
)

func anyEvent(*checkers.Ledger, *event.Event) bool { return true }
func noEvent(*checkers.Ledger, *event.Event) bool  { return false }

func truncatesToLME(_ *checkers.Ledger, e *event.Event) bool {
	x, ok := typed.Unpack(e).(typed.Truncated)
	return ok && x.Cause == event.AlignedToLME && x.LogEnd < x.LogEndBefore
}

func TestSometimesIsCheckedByEveryEntryPoint(t *testing.T) {
	testenv.Long(t)
	text, err := os.ReadFile(failback)
	must(t, err)
	s, err := format.ReadFile(failback)
	must(t, err)
	for name, c := range map[string]struct {
		test func(TB, ...Option)
		with []Option
		runs string
	}{
		"Run":      {func(t TB, o ...Option) { Run(t, s, o...) }, nil, "22 runs"},
		"RunText":  {func(t TB, o ...Option) { RunText(t, string(text), o...) }, []Option{Seeds(2), Strict()}, "4 runs"},
		"RunFile":  {func(t TB, o ...Option) { RunFile(t, failback, o...) }, []Option{Seeds(2), Inject(faults.Light)}, "4 runs"},
		"RunNamed": {func(t TB, o ...Option) { RunNamed(t, "F4", o...) }, []Option{Protocol("start-stop")}, "1 run"},
		"Leader":   {func(t TB, o ...Option) { RunFile(t, failback, o...) }, []Option{Leader(leader.NewKIP), Seeds(0)}, "1 run"},
	} {
		t.Run(name, func(t *testing.T) {
			options := append(c.with, Sometimes("truncation", truncatesToLME))
			passed := &recorder{TB: t}
			c.test(passed, options...)
			wantAll(t, passed.log.String(), `Sometimes("truncation") matched `, " of "+c.runs+"\n")
			options = append(options, Sometimes("a", noEvent), Sometimes("b", noEvent))
			report := failureOf(t, func(r *recorder) { c.test(r, options...) })
			wantAll(t, report, "no event in "+c.runs+` matched Sometimes("a") or Sometimes("b")`)
		})
	}
}

// The reference is a plain run of each seed, which nothing repeats.
//
//test:race
func TestSometimesCountsOnlyTheSeedsOfASweep(t *testing.T) {
	testenv.Long(t)
	const seeds = 4
	design, err := runner.Choose(nil, "aligned", nil)
	must(t, err)
	events := 0
	for seed := range uint64(seeds) {
		o := runner.Options{Protocol: design.Config, Observers: []runner.Observer{runner.Listener(func(*event.Event) { events++ })}}
		_, err := runner.Run(generate.Generate(seed, faults.Light), o.WithLevel(seed, faults.Light))
		must(t, err)
	}
	r := &recorder{TB: t}
	Sweep(r, faults.Light, Seeds(seeds), Protocol("aligned"), AllowKnown(), Sometimes("any", anyEvent))
	wantAll(t, r.log.String(), "KNOWN ", fmt.Sprintf("matched %d events in %d of %d runs", events, seeds, seeds))
}

// With the fix that AllowKnown tries, the finding's scenario has events that its own run lacks.
func TestSometimesIgnoresTheRunsWithAFix(t *testing.T) {
	const finding = "cut-into-a-gap"
	own, all := map[uint64]bool{}, map[uint64]bool{}
	collect := func(into map[uint64]bool) Option {
		return Invariant("collect", func(_ *checkers.Ledger, e *event.Event) error {
			into[e.Mix(0)] = true
			return nil
		})
	}
	RunNamed(t, finding, Protocol("aligned"), collect(own), WantViolation("exact-cut"))
	RunNamed(t, finding, Protocol("aligned"), collect(all), AllowKnown())
	if len(all) <= len(own) {
		t.Fatalf("the repeats have no event of their own: %d and %d events", len(all), len(own))
	}
	onlyInRepeats := Sometimes("repeat", func(_ *checkers.Ledger, e *event.Event) bool { return !own[e.Mix(0)] })
	report := failureOf(t, func(r *recorder) { RunNamed(r, finding, Protocol("aligned"), AllowKnown(), onlyInRepeats) })
	wantAll(t, report, `no event in 1 run matched Sometimes("repeat")`)
}

func TestSometimesIsNotCalledWhileMinimizing(t *testing.T) {
	testenv.Long(t)
	calls := uint64(0)
	count := Sometimes("count", func(*checkers.Ledger, *event.Event) bool { calls++; return true })
	broken := Protocol("start-stop", "marker=none")
	wantAll(t, failureOf(t, func(r *recorder) { RunFile(r, failback, broken, count) }), "Minimized scenario")
	if events := RunFile(t, failback, broken, WantViolation("log-matching")).Events; calls != events {
		t.Errorf("%d calls for the %d events of the run", calls, events)
	}
}

func TestSometimesCountsTheRunsThatCheckRulesCounts(t *testing.T) {
	testenv.Long(t)
	rules := protocol.Rules{TruncationOffset: func(in protocol.TruncationInput) int64 { return in.Default }}
	report := failureOf(t, func(r *recorder) {
		CheckRules(r, rules, Seeds(1), Sometimes("any", anyEvent), Sometimes("none", noEvent))
	})
	runs := 0
	for _, pass := range regexp.MustCompile(`(\d+) built-in and (\d+) generated`).FindAllStringSubmatch(report, -1) {
		for _, digits := range pass[1:] {
			n, err := strconv.Atoi(digits)
			must(t, err)
			runs += n
		}
	}
	wantAll(t, report, fmt.Sprintf("events in %d of %d runs", runs, runs), fmt.Sprintf(`no event in %d runs matched Sometimes("none")`, runs))
}

// With subtests, -run or -skip could drop the seeds that the result depends on.
func TestSometimesHasNoSubtests(t *testing.T) {
	configure(t, []Option{Sometimes("any", anyEvent)}).subtest(t, "seed=0", func(inner TB) {
		if inner.Name() != t.Name() {
			t.Errorf("a seed runs as %s", inner.Name())
		}
	})
}

func TestSometimesLeavesNoTraceInTheResultOrTheOption(t *testing.T) {
	option := Sometimes("truncation", truncatesToLME)
	plain, observed := RunFile(t, failback, Seeds(0)), RunFile(t, failback, Seeds(0), option)
	sameProperty := func(a, b property.Verdict) bool { return a.Property == b.Property }
	if observed.Hash != plain.Hash || !slices.EqualFunc(observed.Verdicts, plain.Verdicts, sameProperty) {
		t.Errorf("got the hash %x and %v, want %x and %v", observed.Hash, observed.Verdicts, plain.Hash, plain.Verdicts)
	}
	report := failureOf(t, func(r *recorder) { RunText(r, "scenario s\ncluster A brokers=1\nwait 1s\n", Seeds(0), option) })
	wantAll(t, report, "no event in 1 run")
}

func TestSometimesIsRefused(t *testing.T) {
	setFlag(t, "rapid.nofailfile", "true")
	option := Sometimes("any", anyEvent)
	for _, c := range []struct {
		test func(*recorder)
		want string
	}{
		{func(r *recorder) { RunFile(r, failback, Sometimes("", anyEvent)) }, "needs a name and a function"},
		{func(r *recorder) { RunFile(r, failback, Sometimes("any", nil)) }, "needs a name and a function"},
		{func(r *recorder) { RunFile(r, failback, option, option) }, `two Sometimes options have the name "any"`},
		{func(r *recorder) { RunFile(r, failback, option, WantViolation("log-matching")) }, "cannot combine Sometimes with WantViolation"},
		{func(r *recorder) { newFuzzer(r, faults.Swarm, option) }, "Fuzz does not support Sometimes"},
		{func(r *recorder) { rapid.Check(r, func(t *rapid.T) { RunFile(t, failback, option) }) }, "rapid property does not support Sometimes"},
	} {
		wantAll(t, failureOf(t, c.test), c.want)
	}
}
