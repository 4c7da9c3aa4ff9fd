package mechanism

import (
	"flag"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/scenarios/findings"
	"mirrorsim/scenarios/format"
)

var update = flag.Bool("update", false, "rewrite testdata/evidence.txt")

// The pinned file lists the findings whose evidence precedes the violation of every wrong line of every finding. A check that gives
// another symptom, or forgets a fact, changes it.
func TestEvidenceIsPinned(t *testing.T) {
	testenv.Long(t)
	const path = "testdata/evidence.txt"
	var got strings.Builder
	for _, file := range findings.All() {
		s, err := file.Scenario()
		if err != nil {
			t.Fatal(err)
		}
		for _, w := range s.Wrong {
			fmt.Fprintf(&got, "%s: %s %v\n", s.Name, describeWrong(&w), occurredIn(t, s, &w))
		}
	}
	if *update {
		if err := os.WriteFile(path, []byte(got.String()), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	want, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(strings.Split(string(want), "\n"), strings.Split(got.String(), "\n")); diff != "" {
		t.Errorf("the evidence differs from %s (-want +got):\n%s\n"+
			"If you changed a check, compare the facts that it gives with those that this package reads.\n"+
			"If you changed a finding or its evidence, run make generate.", path, diff)
	}
}

// describeWrong returns the revision, options, defect and violated property of a wrong line.
func describeWrong(w *format.Wrong) string {
	var words []string
	if w.Revision != "" {
		words = append(words, w.Revision)
	}
	for _, set := range w.Sets {
		words = append(words, set.Key+"="+set.Token)
	}
	if w.Defect != "" {
		words = append(words, "defect="+w.Defect)
	}
	return strings.Join(append(words, "violates", w.Property), " ")
}
