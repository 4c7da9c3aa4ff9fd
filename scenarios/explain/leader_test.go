package explain

import (
	"errors"
	"strings"
	"testing"

	"mirrorsim/checkers"
	"mirrorsim/model/event"
	"mirrorsim/model/kip1279"
	"mirrorsim/model/leader"
	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/findings"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// changedKIP is the kip leader with an edit to each of its commands.
type changedKIP struct {
	leader.Machine
	change func(*leader.Command)
}

func (m changedKIP) Clone() leader.Machine { return changedKIP{m.Machine.Clone(), m.change} }

func (m changedKIP) Step(in leader.Input) leader.Output {
	out := m.Machine.Step(in)
	for i := range out.Commands {
		m.change(&out.Commands[i])
	}
	return out
}

func TestWhoseFailureIsIt(t *testing.T) {
	unchanged := func(*leader.Command) {}
	harmless := func(c *leader.Command) { c.KeepFirst = c.Kind == leader.WriteLME }
	noBump := func(c *leader.Command) { c.Epoch = 0 }
	illegal := func(c *leader.Command) { c.Millis = -1 }
	never := runner.Invariant{Name: "never", Check: func(*checkers.Ledger, *event.Event) error { return errors.New("no") }}
	for _, c := range []struct {
		name, scenario string
		change         func(*leader.Command)
		rename         bool
		invariants     []runner.Invariant
		why            string // "" if the design is at fault
	}{
		{name: "a flaw of the text", scenario: "E2-group", change: unchanged},
		{name: "the same flaw after a harmless change", scenario: "F2", change: harmless},
		{name: "a mistake", scenario: "F1", change: noBump, why: "bumps the leader epoch to 0"},
		{name: "a mistake behind a flaw", scenario: "F2", change: noBump, why: "bumps the leader epoch to 0"},
		{name: "a broken contract", scenario: "F1", change: illegal, why: "no flaw of the KIP's text violates leader-contract"},
		{name: "an invariant", scenario: "F2", change: unchanged, invariants: []runner.Invariant{never}, why: "violates never"},
		{name: "an unmet line of a test case", scenario: "O1", change: unchanged},
		{name: "the same line in the user's scenario", scenario: "O1", change: unchanged, rename: true, why: "never accepted as known"},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := must(must(findings.Find(c.scenario)).Scenario())
			if c.rename {
				s.Name = "mine"
			}
			v := classifyWithLeader(t, s, c.change, c.invariants)
			if (v.New == nil) != (c.why == "") || !strings.Contains(v.Why, c.why) {
				t.Errorf("new failure %v, because %q; want %q", v.New, v.Why, c.why)
			}
		})
	}
}

func classifyWithLeader(t *testing.T, s *format.Scenario, change func(*leader.Command), more []runner.Invariant) *Verdict {
	t.Helper()
	l := &protocol.Leader{New: func(rules kip1279.Revision) leader.Machine { return changedKIP{leader.NewKIP(rules), change} }}
	d := must(runner.ChooseWithLeader(s, "start-stop", nil, l))
	o := runner.Options{Protocol: d.Config, CrossCheck: true, Invariants: more}
	r := must(runner.Run(s, o))
	if !r.Violated() {
		t.Fatal("the run does not fail")
	}
	return must(Classify(t.Context(), s, d, o, r))
}

func TestLeaderTallyDoesNotDependOnOrder(t *testing.T) {
	parts := []LeaderTally{
		{Runs: 2, Properties: map[string]int{"exact-cut": 1, "client-epoch": 2}},
		{Nonconforming: 1, Example: "late", Reproduce: "run --seed 10"},
		{Runs: 1, Properties: map[string]int{"client-epoch": 1}, Nonconforming: 2, Example: "early", Reproduce: "run --seed 9"},
	}
	const want = `Put down to the design: 4 violations in 3 runs.
A pass says little about: client-epoch (3), exact-cut (1)
The leader broke a rule in 3 runs.
  Example:   early
  Reproduce: run --seed 9
`
	for first := range parts {
		var sum LeaderTally
		for i := range parts {
			sum.Merge(parts[(first+i)%len(parts)])
		}
		if got := sum.Text(); got != want {
			t.Errorf("from part %d:\n%s", first, got)
		}
	}
}
