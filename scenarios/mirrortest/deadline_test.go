package mirrortest

import (
	"errors"
	"strings"
	"testing"
	"time"

	"mirrorsim/checkers"
	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/scenarios/runner"
)

// overdue is a test whose deadline has passed.
type overdue struct{ *recorder }

func (overdue) Deadline() (time.Time, bool) { return time.Now().Add(-time.Second), true }

func alwaysViolated(atEnd func()) Option {
	return Invariants(runner.Invariant{Name: "never", AtEnd: func(*checkers.Ledger) error { atEnd(); return errors.New("it happened") }})
}

func TestViolationIsAnnouncedBeforeMinimizing(t *testing.T) {
	var seen []string
	failureOf(t, func(r *recorder) {
		RunFile(r, failback, alwaysViolated(func() { seen = append(seen, r.announced.String()) }))
	})
	if len(seen) < 2 || !strings.Contains(seen[1], "it happened") {
		t.Errorf("the runs saw the announcements %q", seen)
	}
}

func TestNothingIsMinimizedAfterTheDeadline(t *testing.T) {
	report := failureOf(t, func(r *recorder) { RunFile(overdue{r}, failback, alwaysViolated(func() {})) })
	wantAll(t, report, "it happened", "go test", "Minimizing failed: there was not enough time", "Original scenario",
		"The view could not be shown: there was not enough time")
}

func TestUnclassifiedFailureIsNotKnown(t *testing.T) {
	testenv.Long(t)
	report := failureOf(t, func(r *recorder) { RunNamed(overdue{r}, "two-way-patterns", Protocol("aligned"), AllowKnown()) })
	wantAll(t, report, "may be a known finding")
}

func TestDeadlineComesFromTheFlagIfTheTestHidesIt(t *testing.T) {
	setFlag(t, "test.timeout", "1ns")
	wantAll(t, failureOf(t, func(r *recorder) { RunFile(r, failback, alwaysViolated(func() {})) }), "there was not enough time")
}

// named is a test with another name, which hides its deadline as a *rapid.T does.
type named struct {
	TB
	name string
}

func (t named) Name() string { return t.name }

func TestADeadlineIsUsedOnlyWhereGoEnforcesIt(t *testing.T) {
	for _, c := range []struct {
		name, fuzz, worker string
		enforced           bool
	}{
		{"TestKnown", "", "false", true},
		{"TestKnown", "Known", "false", true},
		{"FuzzKnown/seed#0", "", "false", true},
		{"FuzzOther/seed#0", "FuzzKnown", "false", true},
		{"FuzzKnown", "FuzzKnown", "false", false},
		{"FuzzKnown", "FuzzKnown", "true", false},
		{"BenchmarkKnown/small", "", "false", false},
	} {
		t.Run(c.name, func(t *testing.T) {
			setFlag(t, "test.timeout", "1s")
			setFlag(t, "test.fuzz", c.fuzz)
			setFlag(t, "test.fuzzworker", c.worker)
			if deadline := deadlineOf(named{t, c.name}); deadline.IsZero() == c.enforced {
				t.Errorf("%+v: the deadline is %v", c, deadline)
			}
		})
	}
}
