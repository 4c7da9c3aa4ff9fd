package findings

// FixedUpstream reports whether the file of the named finding says class=fixed. It is false for any other name, such as that of a limit.
func FixedUpstream(name string) bool {
	file, err := Find(name)
	if err != nil {
		return false
	}
	s, err := file.Scenario()
	return err == nil && s.Finding != nil && s.Finding.Class == "fixed"
}
