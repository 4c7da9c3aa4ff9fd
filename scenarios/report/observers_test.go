package report

import (
	"io"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/faults"
	"mirrorsim/scenarios/catalogue"
	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/generate"
	"mirrorsim/scenarios/runner"
)

// checkObserved runs s without observers, and then with all that the command can attach.
func checkObserved(t *testing.T, s *format.Scenario, o runner.Options) {
	t.Helper()
	alone, err := runner.Run(s, o)
	if err != nil {
		t.Fatal(err)
	}
	o = o.With(NewStory(io.Discard), &Tail{}, &Outline{})
	new(Printer).Attach(&o)
	if _, err := (View{Trace: true, At: atViolation}).Attach(&o); err != nil {
		t.Fatal(err)
	}
	observed, err := diagnose.Policy{Strict: true}.Run(s, o)
	if err != nil {
		t.Fatal(err)
	}
	if alone.Hash != observed.Hash || alone.Choices != observed.Choices || len(alone.Failures) != len(observed.Failures) {
		t.Errorf("%s alone has hash %x, %d choices and %d failures; observed, it has %x, %d and %d", s.Name,
			alone.Hash, alone.Choices, len(alone.Failures), observed.Hash, observed.Choices, len(observed.Failures))
	}
	if diff := cmp.Diff(alone.Problems(), observed.Problems(), cmp.Comparer(sameProblem)); diff != "" {
		t.Errorf("%s (-alone +observed):\n%s", s.Name, diff)
	}
}

func sameProblem(a, b runner.Problem) bool { return a.Group == b.Group && a.Identity == b.Identity }

func TestObserversChangeNoHash(t *testing.T) {
	testenv.Long(t)
	for seed := range uint64(6) {
		checkObserved(t, generate.Generate(seed, faults.Swarm), runner.Options{}.WithLevel(seed, faults.Swarm))
	}
	const everyNth = 10
	for i, file := range catalogue.All() {
		if i%everyNth != 0 {
			continue
		}
		s, err := file.Scenario()
		if err != nil {
			t.Fatal(err)
		}
		checkObserved(t, s, runner.Options{}.WithSeed(uint64(i)))
	}
}
