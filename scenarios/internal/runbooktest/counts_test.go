package runbooktest

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/diagnose/result"
	"mirrorsim/scenarios/internal/testcase"
	"mirrorsim/scenarios/runner"
)

// counts are the numbers of a result table that say what was lost or repeated. They have no entry that is 0.
type counts struct {
	Lost      map[string]int // by topic
	Skipped   map[string]int // by group
	ReadAgain map[string]int
	Faults    map[string]faultCounts // by processor
	Undecided map[string]int
}

func put[V comparable](m map[string]V, key string, value V) {
	var zero V
	if value != zero {
		m[key] = value
	}
}

func newCounts() counts {
	return counts{map[string]int{}, map[string]int{}, map[string]int{}, map[string]faultCounts{}, map[string]int{}}
}

func countsOf(table *result.Table) counts {
	c := newCounts()
	for _, x := range table.Topics {
		put(c.Lost, x.Name, x.Lost)
	}
	for _, g := range table.Groups {
		put(c.Skipped, g.Name, g.Skipped)
		put(c.ReadAgain, g.Name, int(g.ReadAgain))
	}
	for _, p := range table.Processors {
		put(c.Faults, p.Name, faultCounts{p.NoResult, p.Several, p.NoInput})
		put(c.Undecided, p.Name, int(p.Undecided))
	}
	return c
}

// runApplication returns the counts of a runbook, all of whose steps must succeed.
func runApplication(t fataler, book *applicationRunbook) counts {
	t.Helper()
	scenario, err := testcase.Parse("application.scn", []byte(book.text()))
	if err != nil {
		t.Fatalf("generator error: %v\n%s", err, book.text())
	}
	r, err := diagnose.Run(scenario, runner.Options{})
	if err != nil {
		t.Fatalf("generator error: %v\n%s", err, book.text())
	}
	if len(r.Failures)+len(r.Refused) > 0 || r.Violated() || r.Unknown() {
		t.Fatalf("%s; refused: %v\n%s", r.Summary(), r.Refused, book.text())
	}
	return countsOf(r.Table())
}

func TestApplicationCountsMatchIntent(t *testing.T) {
	check(t, 5, 25, func(t *rapid.T) {
		book := buildApplication(applicationPlans.Draw(t, "plan"))
		got := runApplication(t, book)
		want := newCounts()
		want.ReadAgain = got.ReadAgain // a harmless replay is not predicted
		for topic, n := range book.lost {
			put(want.Lost, topic, n)
		}
		for app, faults := range book.faults {
			put(want.Faults, app, *faults)
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Fatalf("(-want +got):\n%s\n%s", diff, book.text())
		}
		if diff := cmp.Diff(got, runApplication(t, book.withIdleStay())); diff != "" {
			t.Fatalf("an idle stay changes the counts (-before +after):\n%s\n%s", diff, book.text())
		}
	})
}

// comeToRest ends the transactions, and has every other cluster mirror production.
func (b *builder) comeToRest() {
	b.endTransactions()
	for _, c := range b.clustersWhere(func(c *cluster) bool { return c.role != vacant && !b.isCurrent(c) }) {
		b.follow(c, b.active())
	}
	b.prepareStay()
	b.catchUpAll()
	b.awaitMembers()
}

// This test needs neither the intent nor the oracle.
func TestAnIdleStayChangesNoCount(t *testing.T) {
	testenv.Long(t)
	rest := phase{kind: &phaseKind{name: "rest", write: (*builder).comeToRest}, batch: 1}
	idle := phase{kind: &phaseKind{name: "idle", write: func(b *builder) { b.pass(threeWeeks) }}, batch: 1}
	check(t, 5, 20, func(t *rapid.T) {
		p := plans.Draw(t, "plan")
		p.last, p.groupMovesLast = nil, false
		p = p.with(len(p.phases), rest)
		longer := build(p.with(len(p.phases), idle))
		shorter := *longer
		shorter.steps = longer.steps[:slices.IndexFunc(longer.steps, func(s step) bool { return s.text == "wait 21d # idle" })]
		before, after := execute(t, &shorter, hardened), execute(t, longer, hardened)
		if len(after.unfinished) > 0 {
			t.Fatalf("generator error: a step did not finish\n%v", after)
		}
		if diff := cmp.Diff(before.counts, after.counts); diff != "" {
			t.Fatalf("an idle stay changes the counts (-before +after):\n%s\n%v", diff, after)
		}
	})
}

func TestApplicationPlansReachEveryPhase(t *testing.T) {
	wanted := []string{"stay beyond every retention", "second failover", "purge before the failback"}
	for _, kind := range applicationKinds {
		wanted = append(wanted, kind.name)
	}
	for seed := range 200 {
		features := buildApplication(applicationPlans.Example(seed)).features
		wanted = slices.DeleteFunc(wanted, func(feature string) bool { return slices.Contains(features, feature) })
	}
	if len(wanted) > 0 {
		t.Errorf("no runbook has %q", wanted)
	}
}
