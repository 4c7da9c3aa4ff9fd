package findings_test

import (
	"os"
	"regexp"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/findings"
)

// The Java leader is a port of the reference, so it gives the same reasons in the same order.
func TestLeadersCiteTheSameFindingsAndDecisions(t *testing.T) {
	reference, java := citations(t, "../../model/leader/reference.go"), citations(t, "../../docs/examples/java/MirrorLeader.java")
	if diff := cmp.Diff(reference, java); diff != "" {
		t.Errorf("the citations differ (-reference.go +MirrorLeader.java):\n%s", diff)
	}
}

var citation = regexp.MustCompile(`(?:Safeguard|Prototype)[\s/*]+\(([^)]*)\)`)

// citations returns the names that a file cites, and checks that each is a finding or a decision.
func citations(t *testing.T, path string) (names []string) {
	t.Helper()
	known := map[string]bool{}
	for _, f := range findings.All() {
		known[f.Name] = true
	}
	for _, d := range protocol.Decisions() {
		known[d.Name] = true
	}
	source, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	for _, m := range citation.FindAllStringSubmatch(string(source), -1) {
		if !known[m[1]] {
			t.Errorf("%s cites %q, which is neither a finding nor a decision", path, m[1])
		}
		names = append(names, m[1])
	}
	if len(names) == 0 {
		t.Errorf("%s cites nothing", path)
	}
	return names
}
