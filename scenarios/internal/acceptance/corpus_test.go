package acceptance

import (
	"os"
	"path/filepath"
	"testing"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/scenarios/internal/testcase"
	"mirrorsim/scenarios/runner"
)

// The corpus is what sweeps and reviews have found, each shrunk to a small scenario: it holds under the default design, and
// under each of its wrong lines the property falls that it was found by.
func TestCorpus(t *testing.T) { verifyFiles(t, "../../corpus/*.scn") }

// These scenarios retell what upstream's code and tests say, under aligned. Each file names its source.
func TestUpstreamBehaviour(t *testing.T) {
	testenv.Long(t)
	verifyFiles(t, "testdata/upstream/*.scn")
}

// These scenarios check what a group reads and skips after a failover is undone, and after retention on the old source.
func TestGroupsAcrossFailovers(t *testing.T) { verifyFiles(t, "testdata/groups/*.scn") }

func verifyFiles(t *testing.T, pattern string) {
	files, err := filepath.Glob(pattern)
	if err != nil || len(files) == 0 {
		t.Fatalf("%v: %d files", err, len(files))
	}
	const quickFiles = 100
	seeds, stride := 5, 1
	if testing.Short() {
		seeds, stride = 2, 1+len(files)/quickFiles
	}
	for i, file := range files {
		if i%stride != 0 {
			continue
		}
		t.Run(filepath.Base(file), func(t *testing.T) {
			source, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			s, err := testcase.Parse(file, source)
			if err != nil {
				t.Fatal(err)
			}
			if s.Story == "" {
				t.Error("it does not say what happened and what the rule is")
			}
			d, err := runner.Choose(s, "", nil)
			if err != nil {
				t.Fatal(err)
			}
			checks, err := runner.Verify(t.Context(), file, s, d, seeds)
			if err != nil {
				t.Fatal(err)
			}
			for _, c := range checks {
				if c.Problem != "" {
					t.Errorf("%s: %s", c.Command, c.Problem)
				}
			}
		})
	}
}
