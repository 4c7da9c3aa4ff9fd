package webpage

import (
	"mirrorsim/scenarios/explain"
	"mirrorsim/scenarios/findings"
)

// namedFinding is a finding behind a run's violation.
type namedFinding struct {
	explain.Finding
	Workaround *findings.Workaround // nil unless the finding has one under the run's revision, and its mechanism was seen
}

func withWorkarounds(list []explain.Finding, revision string) (named []namedFinding) {
	for _, f := range list {
		x := namedFinding{Finding: f}
		if !f.SameFix && !f.Limit {
			x.Workaround = findings.WorkaroundFor(f.Name, revision)
		}
		named = append(named, x)
	}
	return named
}
