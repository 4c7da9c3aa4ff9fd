package explain

import (
	"cmp"
	"slices"

	"mirrorsim/scenarios/format"
)

// Finding is a published flaw. `mirrorsim run NAME` runs its scenario.
type Finding struct {
	Name  string `json:"name"`
	Title string `json:"title"`
	Harm  string `json:"harm"`            // see format.Finding
	Cause string `json:"cause,omitempty"` // the finding that describes the root cause, if this one is a variant
}

func describe(s *format.Scenario) Finding {
	return Finding{s.Name, s.Title.Text, s.Finding.Harm, s.Finding.Cause}
}

// rootOf returns the finding that describes the root cause of s.
func rootOf(s *format.Scenario) *format.Scenario {
	name := cmp.Or(s.Finding.Cause, s.Name)
	return flaws()[slices.IndexFunc(flaws(), func(f *flaw) bool { return f.finding.Name == name })].finding
}
