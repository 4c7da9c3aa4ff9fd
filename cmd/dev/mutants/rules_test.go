package main

import (
	"path/filepath"
	"runtime"
	"testing"

	"golang.org/x/sync/errgroup"

	"mirrorsim/cmd/dev/mutants/rewrite"
	"mirrorsim/cmd/dev/overlay"
)

// The tests of model/kip1279 specify its rules without the simulator: they kill every mutant that EQUIVALENT.txt does not explain.
func TestRulesKillTheirOwnMutants(t *testing.T) {
	if testing.Short() {
		t.Skip("it runs the package's tests once per mutant")
	}
	l := laboratoryOf(t, "model/kip1279")
	reasons, err := readEquivalent(l.root)
	if err != nil {
		t.Fatal(err)
	}
	results := make([]result, len(l.mutants))
	var group errgroup.Group
	group.SetLimit(runtime.GOMAXPROCS(0))
	for i, m := range l.mutants {
		group.Go(func() (err error) {
			results[i], err = l.judge(t.Context(), m)
			return err
		})
	}
	if err := group.Wait(); err != nil {
		t.Fatal(err)
	}
	outcomes := map[string]int{}
	for _, r := range results {
		outcomes[r.Outcome]++
		switch listed := reasons[r.Mutant] != ""; {
		case listed && r.Outcome != lived:
			t.Errorf("%s: %s lists this mutant, but its outcome is %q (%s):\n%s", r.Place, equivalentFile, r.Outcome, r.Part, r.Mutant)
		case !listed && r.Outcome != killed:
			t.Errorf("%s: %s; add a test that kills this mutant, or a reason to %s:\n%s", r.Place, r.Outcome, equivalentFile, r.Mutant)
		}
	}
	if outcomes[killed] == 0 {
		t.Error("no mutant was killed")
	}
	t.Logf("%d mutants: %v", len(results), outcomes)
}

// laboratoryOf builds one package's test binary with that package's mutants, and checks that the tests pass without a mutant.
func laboratoryOf(t *testing.T, dir string) *laboratory {
	t.Helper()
	root, err := filepath.Abs("../../..")
	if err != nil {
		t.Fatal(err)
	}
	r, err := rewrite.Rewrite(root, "mirrorsim", dir)
	if err != nil {
		t.Fatal(err)
	}
	l, laid := &laboratory{root: root, dir: t.TempDir(), mutants: r.Mutants}, &overlay.Overlay{Root: root, Files: r.Files}
	if _, err := laid.Write(l.dir); err != nil {
		t.Fatal(err)
	}
	if err := l.buildTestsOf(t.Context(), laid, dir); err != nil {
		t.Fatal(err)
	}
	if err := l.probe(t.Context(), 1); err != nil {
		t.Fatal(err)
	}
	return l
}
