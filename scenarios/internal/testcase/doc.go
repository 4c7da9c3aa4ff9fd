// Package testcase reads scenarios that test the protocol or the simulator, such as the built-in ones. They are no runbooks.
package testcase

import "mirrorsim/scenarios/format"

// Parse is [format.Parse] for such a scenario.
func Parse(file string, src []byte) (*format.Scenario, error) { return marked(format.Parse(file, src)) }

func marked(s *format.Scenario, err error) (*format.Scenario, error) {
	if err == nil {
		s.Origin |= format.TestCase
	}
	return s, err
}
