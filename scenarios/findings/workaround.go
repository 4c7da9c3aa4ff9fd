package findings

import (
	"cmp"
	"fmt"
	"strings"

	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/wording"
)

// testedRevision is the only one under which the workarounds have run.
const testedRevision = "aligned"

// Workaround is the advice on one finding.
type Workaround struct {
	Finding string
	Advice  string // Markdown without links
	Tested  string // where it ran, as in "in the model only"; empty if Advice says that no workaround is known

	link string // a variant is on the page of its root cause
}

// WorkaroundFor returns the workaround of the named finding, or nil if it has none under that revision. A variant does not inherit the
// workaround of its root cause.
func WorkaroundFor(finding, revision string) *Workaround {
	if revision != testedRevision {
		return nil
	}
	file, err := Find(finding)
	if err != nil {
		return nil
	}
	s, err := file.Scenario()
	if err != nil {
		return nil
	}
	return WorkaroundIn(s)
}

// WorkaroundIn returns the workaround that the file of a finding describes, or nil.
func WorkaroundIn(s *format.Scenario) *Workaround {
	advice := Paragraph(s, "Workaround")
	if advice == "" {
		return nil
	}
	return &Workaround{Finding: s.Name, Advice: advice, Tested: Paragraph(s, "Workaround tested"),
		link: "docs/findings/" + cmp.Or(s.Finding.Cause, s.Name) + ".md#workaround"}
}

// Link returns a line that only points to the workaround of a finding, or "" if it has none under that revision.
func Link(finding, revision string) string {
	switch w := WorkaroundFor(finding, revision); {
	case w == nil:
		return ""
	case w.Tested == "":
		return "No safe workaround is known; see " + w.link
	default:
		return "Its workaround is in " + w.link
	}
}

// String returns the workaround as a verbose report prints it, wrapped like the rest of a report.
func (w *Workaround) String() string {
	text := fmt.Sprintf("workaround for %s: %s", w.Finding, w.Advice)
	if w.Tested != "" {
		text = fmt.Sprintf("workaround for %s (tested %s): %s See docs/examples/workarounds/%[1]s-avoided.scn.", w.Finding, w.Tested, w.Advice)
	}
	oneLine := strings.Join(strings.Fields(text), " ")
	return strings.Join(wording.Wrap(oneLine, "    "), "\n")
}
