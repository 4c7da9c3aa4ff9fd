package checktest

import (
	"strings"
	"testing"

	"mirrorsim/checkers"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
)

// Judge runs events through a suite that watches everything.
func Judge(t *testing.T, events []event.Event) *checkers.Suite {
	t.Helper()
	s, err := checkers.NewSuite(TwoClusters)
	if err != nil {
		t.Fatal(err)
	}
	for i := range events {
		s.Observe(&events[i])
	}
	s.Finish()
	for _, v := range s.Verdicts() {
		for _, x := range v.Violations {
			if x.Detail.Symptom == symptom.None {
				t.Errorf("a violation of %s has no symptom: %s", v.Property, x.Sentence)
			}
		}
	}
	return s
}

// VerdictOf returns the verdict on a property, and fails the test if there is none.
func VerdictOf(t *testing.T, s *checkers.Suite, name string) property.Verdict {
	t.Helper()
	for _, v := range s.Verdicts() {
		if v.Property == name {
			return v
		}
	}
	t.Fatalf("no verdict on %s", name)
	return property.Verdict{}
}

// WantViolated holds a verdict against the words that one of its sentences must have.
func WantViolated(t *testing.T, s *checkers.Suite, name string, words ...string) {
	t.Helper()
	v := VerdictOf(t, s, name)
	if v.Status != property.Violated {
		t.Fatalf("%s is %v, want violated", name, v.Status)
	}
	for _, x := range v.Violations {
		found := x.Facts[0] != "" && x.Facts[1] != ""
		for _, w := range words {
			found = found && strings.Contains(x.Sentence, w)
		}
		if found {
			return
		}
	}
	t.Fatalf("no sentence of %s has all of %q:\n%+v", name, words, v.Violations)
}

// Find is the place of the nth event (from 0) that fits.
func Find(t *testing.T, events []event.Event, nth int, fits func(*event.Event) bool) int {
	t.Helper()
	for i := range events {
		if fits(&events[i]) {
			if nth == 0 {
				return i
			}
			nth--
		}
	}
	t.Fatal("the history has no such event")
	return -1
}

// KindOn returns a predicate that matches the events of kind k on node n.
func KindOn(k event.Kind, n id.Node) func(*event.Event) bool {
	return func(e *event.Event) bool { return e.Kind == k && e.Node == n }
}
