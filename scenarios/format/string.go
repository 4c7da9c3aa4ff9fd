package format

// String returns the scenario as the text of a .scn file.
func (s *Scenario) String() string { return string(s.AppendText(nil)) }

// GoString returns the same text as String, on a new line. rapid logs the values that it draws with %#v.
func (s *Scenario) GoString() string { return "\n" + s.String() }
