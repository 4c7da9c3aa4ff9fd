package mirrortest

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"mirrorsim/checkers"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/spell"
	"mirrorsim/model/event"
	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/runner"
)

// Sometimes fails a test unless check returns true for an event of at least one run. Use it to show that the runs reach the case that
// the test is about. Like an invariant, check sees each event after the ledger has folded it in, and must not modify or keep its arguments.
//
// Only the test's own runs count: the default schedule of a written scenario, each seed, and the runs that [CheckRules] counts. A run
// that [AllowKnown] accepts is one of them, but the repeats that classify or minimize a failure are not. The seeds are not subtests,
// so that -run and -skip cannot change the result.
//
// [Fuzz] and a rapid property reject Sometimes, because they judge each input alone. So does [WantViolation], which stops a test early.
func Sometimes(name string, check func(l *checkers.Ledger, e *event.Event) bool) Option {
	return func(c *config) {
		switch {
		case name == "" || check == nil:
			c.err = errors.New("the option Sometimes needs a name and a function")
		case slices.ContainsFunc(c.sometimes.required, func(r requiredEvent) bool { return r.name == name }):
			c.err = fmt.Errorf("two Sometimes options have the name %q", name)
		}
		c.sometimes.required = append(c.sometimes.required, requiredEvent{name: name, check: check})
	}
}

// hasSometimes reports whether the result of the test depends on all its runs together.
func (c *config) hasSometimes() bool { return len(c.sometimes.required) > 0 }

// checkSometimes refuses a test that would not see all its runs.
func (c *config) checkSometimes(t TB) error {
	switch {
	case !c.hasSometimes():
		return nil
	case c.want != "":
		return errors.New("cannot combine Sometimes with WantViolation, which stops at the first run that violates the property")
	case underRapid(t):
		return errors.New("a rapid property does not support Sometimes, because it judges each input alone; use Sweep")
	}
	return nil
}

// sightings counts the events that the Sometimes options of one test require.
type sightings struct {
	required []requiredEvent
	runs     int
}

// requiredEvent is one Sometimes option and its matches.
type requiredEvent struct {
	name  string
	check func(*checkers.Ledger, *event.Event) bool

	events, runs int
}

// observe runs x with the options o, and returns the number of events that match each option. The checks are attached to this run
// alone, so no repeat of x calls them. They run as invariants that always hold, which gives a panic its report.
func (s *sightings) observe(t TB, x *trial, o runner.Options) (result *diagnose.Diagnosis, matches []int) {
	t.Helper()
	matches = make([]int, len(s.required))
	var observers []runner.Invariant
	for i, r := range s.required {
		count := func(l *checkers.Ledger, e *event.Event) error {
			if r.check(l, e) {
				matches[i]++
			}
			return nil
		}
		observers = append(observers, runner.Invariant{Name: r.label(), Check: count})
	}
	o.Invariants = slices.Concat(o.Invariants, observers)
	result = x.run(t, o)
	for _, observer := range observers { // "holds" would be wrong for a run without a match
		result.Verdicts = slices.DeleteFunc(result.Verdicts, func(v property.Verdict) bool { return v.Property == observer.Name })
	}
	return result, matches
}

// add counts a run with the matches that observe returned.
func (s *sightings) add(matches []int) {
	s.runs++
	for i, events := range matches {
		if events > 0 {
			s.required[i].events += events
			s.required[i].runs++
		}
	}
}

// conclude logs the matches of each option, and stops the test if one has none.
func (s *sightings) conclude(t TB) {
	t.Helper()
	runs := spell.Several(s.runs, "run", "runs")
	var unmet []string
	for _, r := range s.required {
		if r.events == 0 {
			unmet = append(unmet, r.label())
		} else {
			t.Logf("%s matched %s in %d of %s", r.label(), spell.Several(r.events, "event", "events"), r.runs, runs)
		}
	}
	if len(unmet) > 0 {
		t.Fatalf("no event in %s matched %s", runs, strings.Join(unmet, " or "))
	}
}

func (r requiredEvent) label() string { return fmt.Sprintf("Sometimes(%q)", r.name) }
