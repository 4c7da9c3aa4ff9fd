package webpage

import (
	"mirrorsim/scenarios/explain"
	"mirrorsim/scenarios/findings"
	"mirrorsim/scenarios/internal/writeup"
)

// testedRevision is the only one under which the workarounds have run.
const testedRevision = "aligned"

// namedFinding is a finding behind a run's violation.
type namedFinding struct {
	explain.Finding
	Workaround string // empty unless the finding has one that was tested under the run's revision, and its mechanism was seen
}

func withWorkarounds(list []explain.Finding, revision string) (named []namedFinding) {
	for _, f := range list {
		x := namedFinding{Finding: f}
		if revision == testedRevision && !f.SameFix && !f.Limit {
			x.Workaround = workaroundOf(f.Name)
		}
		named = append(named, x)
	}
	return named
}

// workaroundOf returns "" if the named finding has no workaround of its own.
func workaroundOf(name string) string {
	file, err := findings.Find(name)
	if err != nil {
		return ""
	}
	s, err := file.Scenario()
	if err != nil {
		return ""
	}
	return writeup.Paragraph(s, "Workaround")
}
