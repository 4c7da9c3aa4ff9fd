package upstream

import "mirrorsim/scenarios/findings"

// Fixed reports whether the file of the named finding says class=fixed. It is false for any other name, such as that of a limit.
func Fixed(name string) bool {
	file, err := findings.Find(name)
	if err != nil {
		return false
	}
	s, err := file.Scenario()
	return err == nil && s.Finding != nil && s.Finding.Class == "fixed"
}
