package workaround

import (
	"fmt"
	"strings"

	"mirrorsim/scenarios/findings"
	"mirrorsim/scenarios/internal/writeup"
)

// testedRevision is the only one under which the workarounds have run.
const testedRevision = "aligned"

// Workaround is the advice on one finding.
type Workaround struct {
	Finding string
	Advice  string // Markdown without links
}

// For returns the workaround of the named finding, or nil if it has none under that revision. A variant does not inherit the workaround
// of its root cause.
func For(finding, revision string) *Workaround {
	if revision != testedRevision {
		return nil
	}
	file, err := findings.Find(finding)
	if err != nil {
		return nil
	}
	s, err := file.Scenario()
	if err != nil {
		return nil
	}
	advice := writeup.Paragraph(s, "Workaround")
	if advice == "" {
		return nil
	}
	return &Workaround{Finding: s.Name, Advice: advice}
}

// String returns the workaround as the commands print it.
func (w *Workaround) String() string {
	advice := strings.Join(strings.Fields(w.Advice), " ")
	return fmt.Sprintf("workaround for %s (tested in the model only): %s See docs/examples/workarounds/%[1]s-avoided.scn.", w.Finding, advice)
}
