package scenarios

import (
	"os"
	"path/filepath"
	"testing"

	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// Each variant adds to a known loss a circumstance that is no exception to promotion-keeps. The loss must still be the only problem.
func TestVariantsOfKnownLimits(t *testing.T) {
	files, err := filepath.Glob("corpus/limits/variants/*.scn")
	if err != nil || len(files) == 0 {
		t.Fatalf("%v: %d files", err, len(files))
	}
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) {
			source, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			s, err := format.Parse(file, source)
			if err != nil {
				t.Fatal(err)
			}
			d, err := runner.Choose(s, "", nil)
			if err != nil {
				t.Fatal(err)
			}
			r, err := runner.Run(s, runner.Options{Protocol: d.Config, CrossCheck: true})
			if err != nil {
				t.Fatal(err)
			}
			if problems := r.Problems(); len(problems) != 1 || problems[0].Property != "promotion-keeps" {
				t.Errorf("got %v, want one violation of promotion-keeps", problems)
			}
		})
	}
}
