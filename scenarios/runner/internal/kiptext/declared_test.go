package kiptext_test

import (
	"slices"
	"strings"
	"testing"

	"mirrorsim/cmd/dev/storedseed"
	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/faults"
	"mirrorsim/model/kip1279"
	"mirrorsim/model/leader"
	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/findings"
	"mirrorsim/scenarios/generate"
	"mirrorsim/scenarios/runner"
)

var allFixes = []string{
	"marker=epoch-and-offset", "epoch-source=log", "marker-rerun=keep-longest", "stop-bump=own-era", "alignment-truncation=divergence",
	"epoch-floor=fenced", "divergence=refill-first", "below-source-start=drop", "unknown-stop=stopping", "lookup-missing=fail-over-records",
	"alignment-wait=source-then-isr-or-all", "source-epoch=stored", "offset-reclamp=all", "position-end=hw",
	"lookup-over=latest-run-or-own", "coordinator-fence=leader-epoch", "reverse-check=checked", "absent-replica=realign",
}

func TestTheKIPLeaderFollowsWhatItDeclares(t *testing.T) {
	testenv.Long(t)
	const seeds = 4
	declarations := [][]string{allFixes, {"stop-order=fetchers,reset,transactions,bump,record"}}
	for _, o := range protocol.DeclaredOptions() {
		declarations = append(declarations, []string{o.String()})
	}
	for i, sets := range declarations {
		t.Run(sets[0], func(t *testing.T) {
			t.Parallel()
			breaksNoRule(t, protocol.KIPLeader(), uint64(i)*seeds, seeds, sets...)
		})
	}
}

func TestALeaderWithEveryFixPassesWithRandomWaits(t *testing.T) {
	testenv.Long(t)
	l := hesitantLeader(3, 50)
	passesTestCases(t, l, "start-stop", allFixes...)
	breaksNoRule(t, l, 0, 20, allFixes...)
}

// following returns the kip leader with options of its own, whatever is declared.
func following(t *testing.T, revision string, sets ...string) *protocol.Leader {
	t.Helper()
	d, err := runner.Choose(nil, revision, sets)
	if err != nil {
		t.Fatal(err)
	}
	l := protocol.KIPLeader()
	l.New = func(kip1279.Revision) leader.Machine { return leader.NewKIP(d.Config.Reference()) }
	return l
}

// brokenRule returns the first rule that a leader breaks in a scenario under start-stop.
func brokenRule(t *testing.T, scenario string, l *protocol.Leader, sets ...string) string {
	t.Helper()
	d, err := runner.ChooseWithLeader(nil, "start-stop", sets, l)
	if err != nil {
		t.Fatal(err)
	}
	return nonconformance(t, named(t, scenario), runner.Options{Protocol: d.Config})
}

// Each case has a scenario in which the option changes what the leader does.
var visibleOptions = []struct {
	option, scenario string
	harmless         bool // without the declaration, the host ignores what the leader adds
}{
	{option: "marker=epoch-and-offset", scenario: "F1"},
	{option: "epoch-source=log", scenario: "election-in-stopping"},
	{option: "epoch-source=leader", scenario: "epoch-of-the-leader"},
	{option: "marker-rerun=keep-first", scenario: "stop-that-runs-again"},
	{option: "stop-order=fetchers,bump,transactions,record,reset", scenario: "F1"},
	{option: "open-transactions=truncate-to-lso", scenario: "T1"},
	{option: "epoch-floor=fenced-exactly", scenario: "E2"},
	{option: "unknown-stop=stopping", scenario: "grown-and-stopped"},
	{option: "lookup-missing=fail-over-records", scenario: "first-mirror-over-own-records"},
	{option: "alignment-wait=source-then-isr-or-all", scenario: "F1"},
	{option: "source-epoch=stored", scenario: "E2"},
	{option: "divergence=refill-first", scenario: "F4"},
	{option: "divergence=fail-or-recover", scenario: "E3"},
	{option: "stop-bump=own-era", scenario: "F1", harmless: true},
	{option: "offset-reclamp=all", scenario: "F4", harmless: true},
	{option: "position-end=hw", scenario: "offset-of-records-of-one-replica", harmless: true},
	{option: "lookup-over=latest-run-or-own", scenario: "F1", harmless: true},
}

func TestADeclarationIsEnforced(t *testing.T) {
	for _, c := range visibleOptions {
		if got := brokenRule(t, c.scenario, protocol.KIPLeader(), c.option); got != "" {
			t.Errorf("with %s, followed: %s", c.option, got)
		}
		got := brokenRule(t, c.scenario, following(t, "start-stop"), c.option)
		if !strings.Contains(got, "That contradicts its declared option "+c.option) {
			t.Errorf("with %s, not followed: %q", c.option, got)
		}
	}
}

func TestAnUndeclaredOptionIsNamed(t *testing.T) {
	for _, c := range visibleOptions {
		got := brokenRule(t, c.scenario, following(t, "start-stop", c.option))
		if c.harmless && got != "" || !c.harmless && !strings.Contains(got, "--set "+c.option) {
			t.Errorf("%s: %q", c.option, got)
		}
	}
}

// Stop 5.2 says "the current leader epoch", and Stop 4 moves any partition to STOPPING.
func TestTheTextIsNotBlamedForOurReading(t *testing.T) {
	optionFor := map[string]string{"epoch-of-the-leader": "epoch-source=leader", "grown-and-stopped": "unknown-stop=stopping"}
	for scenario, option := range optionFor {
		if got := brokenRule(t, scenario, following(t, "start-stop", option)); !strings.Contains(got, "That rule is our reading") {
			t.Errorf("%s: %q", option, got)
		}
	}
}

func TestAHarmfulDeclarationExcusesNothing(t *testing.T) {
	for scenario, option := range map[string]string{"T1": "open-transactions=leave", "F4": "marker=none"} {
		s := named(t, scenario)
		d, err := runner.ChooseWithLeader(s, "start-stop", []string{option}, protocol.KIPLeader())
		if err != nil {
			t.Fatal(err)
		}
		if broken, failure := verdict(t, s, d, runner.Options{}); broken != "" || !strings.Contains(failure, "without "+option) {
			t.Errorf("%s: broken rule %q, failure %q", option, broken, failure)
		}
	}
}

// A fix that can be declared must work in the kip leader as it does in the built-in one.
func TestDeclaredFixesRemoveTheirFindings(t *testing.T) {
	checked := 0
	for _, file := range findings.All() {
		s := named(t, file.Name)
		for _, w := range s.Wrong {
			var flawed, fixed []string
			for _, set := range w.Sets {
				flawed = append(flawed, set.Key+"="+set.Token)
			}
			for _, set := range w.Mend {
				fixed = append(fixed, set.Key+"="+set.Token)
			}
			violates := func(sets []string) (violated, runs bool) {
				d, err := runner.ChooseWithLeader(nil, w.Revision, sets, protocol.KIPLeader())
				if err != nil {
					return false, false
				}
				r, err := runner.Run(s, runner.Options{Protocol: d.Config, CrossCheck: true})
				if err != nil || r.Nonconformance != "" {
					t.Fatalf("%s under %s: %v %s", file.Name, d.Flags(), err, r.Nonconformance)
				}
				return slices.Contains(r.ViolatedProperties(), w.Property), true
			}
			if before, _ := violates(flawed); !before || len(fixed) == 0 {
				continue
			}
			after, runs := violates(slices.Concat(flawed, fixed))
			if checked++; after || !runs {
				t.Errorf("%s under %s with %v: can be declared: %t; violates %s: %t", file.Name, w.Revision, fixed, runs, w.Property, after)
			}
		}
	}
	if checked < 50 {
		t.Errorf("only %d lines were checked", checked)
	}
}

func TestGivingUpOnAnInheritedFailureIsCaught(t *testing.T) {
	givesUp := func(in leader.Input, step func(leader.Input) leader.Output) leader.Output {
		if in.Kind == leader.ReadState && in.Record.State == kip1279.Failed {
			in.Record = new(*in.Record)
			in.Record.Attempts = -1
		}
		return step(in)
	}
	storedseed.Require(t, 200, func(seed uint64) bool {
		o := options(t, "start-stop", givesUp).WithLevel(seed, faults.Swarm)
		return strings.Contains(nonconformance(t, generate.Generate(seed, faults.Swarm), o), "stores FAILED with attempts=-1")
	})
}

// The freedom to handle failures must not excuse a leader whose short outages add up until it gives up.
func TestFailuresThatAreNeverForgottenAreCaught(t *testing.T) {
	var stored int16
	keepsCount := func(in leader.Input, step func(leader.Input) leader.Output) leader.Output {
		out := clearsCountInMemory(in, step)
		for _, c := range out.Commands {
			if c.Record != nil && c.Record.State == kip1279.Failed {
				stored++
				c.Record.Attempts = stored
			}
		}
		return out
	}
	s := named(t, "S9")
	d, err := runner.ChooseWithLeader(s, "start-stop", nil, editedLeader(keepsCount))
	if err != nil {
		t.Fatal(err)
	}
	if _, failure := verdict(t, s, d, runner.Options{}); !strings.Contains(failure, "but this is consecutive failure 1") {
		t.Errorf("the failure is %q", failure)
	}
}
