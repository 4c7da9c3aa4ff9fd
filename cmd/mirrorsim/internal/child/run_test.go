package child

import (
	"errors"
	"fmt"
	"slices"
	"testing"

	"mirrorsim/checkers/property"
	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/faults"
	"mirrorsim/model/assert"
	"mirrorsim/model/kip1279"
	"mirrorsim/model/leader"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/catalogue"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/generate"
	"mirrorsim/scenarios/runner"
	"mirrorsim/scenarios/shrink"
	"mirrorsim/scenarios/sweep"
)

const mirrorOneRecord = `scenario x
cluster A brokers=1
cluster B brokers=3
topic t on A partitions=1 replicas=1
topic t on B partitions=1 replicas=3 id-of=A
client p producer on A
mirror m from A to B
start t in m
until state B/t-0=MIRRORING
produce p A/t-0 1
until hw B/t-0=1 within 2m
`

// forking tries a lasting outage in a fork, and then goes on without it.
var forking = fmt.Sprintf("%schoose outage %d #0=2\n", mirrorOneRecord, record.Preparing)

func parse(text string) *format.Scenario {
	return must(catalogue.File{Path: "x", Source: []byte(text)}.Scenario())
}

func under(l protocol.Leader) *runner.Design {
	c := hardened()
	l.Revision, c.Leader = "hardened", &l
	return &runner.Design{Config: c, Revision: "hardened"}
}

var inProcess = protocol.Leader{New: func(rules kip1279.Revision) leader.Machine { return leader.NewReference(rules) }}

func TestSameHistoryAsInProcess(t *testing.T) {
	testenv.Long(t)
	p := startFake(t, "none", "", patient)
	compare := func(s *format.Scenario, o runner.Options) {
		t.Helper()
		o.Protocol = under(inProcess).Config
		want := must(runner.Run(s, o))
		o.Protocol = under(p.Leader()).Config
		if got := must(runner.Run(s, o)); got.Hash != want.Hash || got.Verdict() != want.Verdict() || got.Breach != nil {
			t.Errorf("%s: hash %x, want %x; %s %v", s.Name, got.Hash, want.Hash, got.Verdict(), got.Breach)
		}
	}
	compare(parse(forking), runner.Options{})
	if w := p.idle[0]; w.slots[1].last == nil || w.slots[2].last != nil {
		t.Error("the run's one machine was not replayed into a second slot")
	}
	for seed := range uint64(3) {
		o := runner.Options{}.WithLevel(seed, faults.Swarm)
		o.Net.Outage *= 16
		compare(generate.Generate(seed, faults.Swarm), o)
	}
	if len(p.processes) != 1 {
		t.Errorf("%d processes for one run at a time", len(p.processes))
	}
}

func TestBreachViolatesOnlyTheContract(t *testing.T) {
	for _, mistake := range []string{"crash", "illegal"} {
		d := under(startFake(t, mistake, "", patient).Leader())
		r := must(runner.Run(parse(mirrorOneRecord), runner.Options{Protocol: d.Config}))
		if !slices.Equal(r.ViolatedProperties(), []string{runner.LeaderContract}) || len(r.Failures) > 0 || r.Assertion != "" {
			t.Fatalf("%s: violated %v, unmet %v, assertion %q", mistake, r.ViolatedProperties(), r.Failures, r.Assertion)
		}
		wantAll(t, r.Summary(), r.Breach.Text, `"kind":"read-state"`, "stderr: ")
		small := must(shrink.Shrink(t.Context(), parse(mirrorOneRecord), shrink.ShrinkOptions{Design: d, Runs: 8}))
		if small.Problem.Group != r.Problems()[0].Group || small.After.Steps >= small.Before.Steps {
			t.Errorf("%s: shrunk from %v to %v, as %v", mistake, small.Before, small.After, small.Problem)
		}
	}
}

func TestContractIsListedOnlyWithALeader(t *testing.T) {
	for config, want := range map[protocol.Config]bool{hardened(): false, under(inProcess).Config: true} {
		r := must(runner.Run(parse(mirrorOneRecord), runner.Options{Protocol: config}))
		listed := slices.ContainsFunc(r.Verdicts, func(v property.Verdict) bool { return v.Property == runner.LeaderContract })
		if listed != want || r.ExitStatus() != 0 {
			t.Errorf("listed: %t, want %t; %s", listed, want, r.Verdict())
		}
	}
}

// breaching is the reference until the partition is to stop.
type breaching struct {
	leader.Machine
	breach assert.Breach
}

func (m breaching) Clone() leader.Machine { return breaching{m.Machine.Clone(), m.breach} }

func (m breaching) Step(in leader.Input) leader.Output {
	if in.View.Desired == kip1279.WantStopped {
		panic(m.breach)
	}
	return m.Machine.Step(in)
}

func breachOnStop(hang bool) *runner.Design {
	return under(protocol.Leader{New: func(rules kip1279.Revision) leader.Machine {
		return breaching{leader.NewReference(rules), assert.Breach{Text: "no stop", Hang: hang}}
	}})
}

//test:race
func TestBreachInAForkEndsTheRun(t *testing.T) {
	for hang, want := range map[bool]int{false: 1, true: 4} {
		o := runner.Options{Protocol: breachOnStop(hang).Config}
		if r := must(runner.Run(parse(mirrorOneRecord), o)); r.ExitStatus() != 0 {
			t.Fatalf("without the fork: %s", r.Verdict())
		}
		if r := must(runner.Run(parse(forking), o)); r.ExitStatus() != want {
			t.Errorf("hang %t: exit status %d, want %d", hang, r.ExitStatus(), want)
		}
	}
}

//test:race
func TestHangIsInconclusive(t *testing.T) {
	d := breachOnStop(true)
	_, err := shrink.Shrink(t.Context(), parse(forking), shrink.ShrinkOptions{Design: d})
	if none, ok := errors.AsType[*shrink.NoFailureError](err); !ok || none.Hang == nil {
		t.Errorf("shrinking gave %v", err)
	}
	r := must(sweep.Sweep(t.Context(), sweep.SweepOptions{Count: 5, Level: faults.None, Designs: []*runner.Design{d}}))
	if r.Verdict != "unknown" || r.Unknown == 0 || r.Violated > 0 {
		t.Errorf("the sweep is %s, with %d undecided and %d violated runs", r.Verdict, r.Unknown, r.Violated)
	}
}
