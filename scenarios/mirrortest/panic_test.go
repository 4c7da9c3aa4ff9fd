package mirrortest

import (
	"errors"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"mirrorsim/checkers"
	"mirrorsim/faults"
	"mirrorsim/model/event"
	"mirrorsim/model/kip1279"
	"mirrorsim/model/leader"
	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
	"mirrorsim/scenarios/sweep"
)

func explode() bool { panic("boom") }

type explosive struct{ leader.Machine }

func (explosive) Step(leader.Input) leader.Output { explode(); return leader.Output{} }
func (explosive) AppendText(dst []byte) []byte    { return append(dst, "mine"...) }
func (explosive) Met(format.View) (string, bool)  { return "", explode() }
func (explosive) Check(format.View) error         { explode(); return nil }

var explosiveRule = protocol.Rules{BumpEpoch: func(protocol.StopInput) int32 { explode(); return 0 }}

func explosiveCheck(_ *checkers.Ledger, e *event.Event) error {
	if e.Kind == event.Truncated {
		explode()
	}
	return nil
}

func TestPanicNamesTheRunTheInputAndTheFunction(t *testing.T) {
	named := func(option Option) func(*recorder) { return func(r *recorder) { RunNamed(r, "F1", option) } }
	custom := func(s format.Scenario) func(*recorder) {
		s.Name, s.Clusters = "own", []format.Cluster{{Name: "A", Brokers: 1}}
		return func(r *recorder) { Run(r, &s) }
	}
	setFlag(t, "rapid.nofailfile", "true")
	setFlag(t, "rapid.shrinktime", "1ms")
	for name, c := range map[string]struct {
		test func(*recorder)
		want []string
	}{
		"rule": {func(r *recorder) { Sweep(r, faults.Light, SeedRange(3, 5), Rules(explosiveRule)) },
			[]string{"seed 3 with faults light", "rule BumpEpoch panicked: boom", "LeaderEpoch=", "Log={Start="}},
		"check": {named(Invariant("mine", explosiveCheck)), []string{"scenario F1", "invariant mine panicked", "truncated: topic"}},
		"NewCheck": {named(Invariants(runner.Invariant{Name: "mine", NewCheck: func() runner.EventCheck { explode(); return nil }})),
			[]string{"NewCheck of invariant mine panicked"}},
		"AtEnd": {named(Invariants(runner.Invariant{Name: "mine", AtEnd: func(*checkers.Ledger) error { explode(); return nil }})),
			[]string{"AtEnd of invariant mine panicked", "the ledger at "}},
		"Sometimes": {named(Sometimes("mine", func(*checkers.Ledger, *event.Event) bool { return explode() })),
			[]string{"scenario F1", `Sometimes("mine") panicked`, "Input: event "}},
		"constructor": {named(Leader(func(kip1279.Revision) leader.Machine { explode(); return nil })),
			[]string{"the leader's constructor panicked", "the rules of hardened"}},
		"Step": {named(Leader(func(kip1279.Revision) leader.Machine { return explosive{} })),
			[]string{"scenario F1", "it panicked: boom", "input: elected"}},
		"condition": {custom(format.Scenario{Steps: []format.Step{{Do: &format.Until{Cond: explosive{}}}}}),
			[]string{"scenario own", "`until mine` panicked"}},
		"expectation": {custom(format.Scenario{Expect: []format.Expect{{Do: explosive{}}}}), []string{"`expect mine` panicked"}},
		"rapid": {func(r *recorder) {
			rapid.Check(r, func(t *rapid.T) { Run(t, Scenarios(faults.None).Draw(t, "scenario"), Rules(explosiveRule)) })
		}, []string{"scenario drawn", "rule BumpEpoch panicked", "-rapid.seed that rapid prints"}},
	} {
		t.Run(name, func(t *testing.T) {
			report := failureOf(t, c.test)
			wantAll(t, report, append(c.want, "mirrortest.explode\n", "panic_test.go:")...)
			if strings.Contains(report, "mirrorsim/sim.") || strings.Contains(report, "scenarios/runner.") {
				t.Errorf("the stack has the simulator's frames:\n%s", report)
			}
		})
	}
}

func TestANewCheckThatReturnsNoCheckFails(t *testing.T) {
	empty := Invariants(runner.Invariant{Name: "mine", NewCheck: func() runner.EventCheck { return nil }})
	wantAll(t, failureOf(t, func(r *recorder) { RunNamed(r, "F1", empty) }), "NewCheck of invariant mine", "returned no check")
}

// panicsWithoutWrites is violated by a run with a write, and panics in the runs without one that minimizing tries.
var panicsWithoutWrites = runner.Invariant{Name: "fragile", AtEnd: func(l *checkers.Ledger) error {
	for _, p := range l.Partitions() {
		if log := l.Log(0, p); log != nil && log.End > 0 && !format.Internal(l.Topology.Names.Topic(p.Topic)) {
			return errors.New("a record was written")
		}
	}
	explode()
	return nil
}}

func TestPanicWhileMinimizingKeepsTheViolation(t *testing.T) {
	report := failureOf(t, func(r *recorder) { RunFile(r, failback, Invariants(panicsWithoutWrites)) })
	wantAll(t, report, "a record was written", "Minimizing failed: ", "AtEnd of invariant fragile panicked", "mirrortest.explode",
		"in this smaller scenario", "Original scenario")
}

//test:race
func TestPanicInASweepWorkerIsAnError(t *testing.T) {
	design, err := runner.Choose(nil, "", nil)
	must(t, err)
	design.Config.Rules = &explosiveRule
	fragile := []runner.Invariant{panicsWithoutWrites}
	for want, o := range map[string]sweep.SweepOptions{
		"seed 3: rule BumpEpoch panicked": {Designs: []*runner.Design{design}},
		"Each for seed 3 panicked":        {Each: func(uint64, *runner.Result) { explode() }},
		"Shrinking for group 1 panicked":  {Invariants: fragile, Shrink: 100, Shrinking: func(int, int) { explode() }},
		"minimizing seed 3: AtEnd":        {Invariants: fragile, Shrink: 100},
	} {
		o.Start, o.Count = 3, 1
		_, err := sweep.Sweep(t.Context(), o)
		if !errors.As(err, new(*runner.PanicError)) || strings.Contains(err.Error(), "mirrorsim run") {
			t.Fatalf("want a PanicError without a command, got %v", err)
		}
		wantAll(t, err.Error(), want, "mirrortest.explode")
	}
}
