package sweep

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/faults"
	"mirrorsim/scenarios/runner"
)

func alignedSweep(count int, sets ...runner.Set) SweepOptions {
	return SweepOptions{Count: count, Level: faults.Light, Designs: []*runner.Design{{Revision: "aligned", Sets: sets}}, AllowKnown: true}
}

func TestKnownFindingsAreCountedAndPass(t *testing.T) {
	testenv.Long(t)
	o := alignedSweep(60)
	r := sweepOf(t, o)
	o.AllowKnown = false
	if plain := sweepOf(t, o); r.ExitStatus() != 0 || r.Known == 0 || r.Known != plain.Violated || r.Holds != plain.Holds {
		t.Fatalf("with AllowKnown:\n%s\nwithout:\n%s", r.Text(false), plain.Text(false))
	}
	for i, f := range r.Findings[1:] {
		before := r.Findings[i]
		if f.rank() < before.rank() || f.rank() == before.rank() && f.Runs > before.Runs {
			t.Errorf("%+v comes after %+v", f, before)
		}
	}
}

func TestAHarmfulOptionIsNewAlthoughAFixCuresIt(t *testing.T) {
	testenv.Long(t)
	o := alignedSweep(2, runner.Set{Name: "epoch-source", Token: "leader"})
	r := sweepOf(t, o)
	if r.ExitStatus() != 1 ||
		!strings.Contains(r.Failures[0].New, "epoch-source=leader") ||
		!strings.Contains(r.Text(false), "NEW: VIOLATED") {
		t.Error(r.Text(false))
	}
}

func TestFindingsSurviveAResume(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	file := filepath.Join(t.TempDir(), "soak.jsonl")
	if _, err := Soak(t.Context(), alignedSweep(7), file); err != nil {
		t.Fatal(err)
	}
	resumed, err := Soak(t.Context(), alignedSweep(15), file)
	if err != nil {
		t.Fatal(err)
	}
	if d := cmp.Diff(reportText(t, sweepOf(t, alignedSweep(15))), reportText(t, resumed)); d != "" || len(resumed.Findings) == 0 {
		t.Errorf("%d findings (-whole +resumed):\n%s", len(resumed.Findings), d)
	}
	plain := alignedSweep(15)
	plain.AllowKnown = false
	if _, err := Soak(t.Context(), plain, file); err == nil || !strings.Contains(err.Error(), "--allow-known") {
		t.Errorf("resuming without AllowKnown: %v", err)
	}
}

func TestTheIndexLeadsWithFindings(t *testing.T) {
	testenv.Long(t)
	o := alignedSweep(6)
	o.AllowKnown = false
	var index string
	err := sweepOf(t, o).PagesContext(t.Context(), func(_, content string) error { index = content; return nil })
	if at := strings.Index(index, "acl-that-changes-sides"); err != nil || at < 0 || at > strings.Index(index, "Failures by first violation") {
		t.Errorf("%v:\n%s", err, index)
	}
}
