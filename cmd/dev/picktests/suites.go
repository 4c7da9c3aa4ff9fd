package main

import "slices"

const rapidPackage = "pgregory.net/rapid"

// longTests returns the tests that -short can change, without the slow ones. If -short can change the setup of a package, it can change
// every test of the package.
func longTests(m *module) []symbol {
	sized := map[symbol]bool{}
	var spread func(symbol)
	spread = func(s symbol) {
		if sized[s] {
			return
		}
		sized[s] = true
		for _, user := range m.users[s] {
			spread(user)
		}
	}
	spread(symbol{"testing", "Short"})
	// Only these two start a property. A generator by itself does not depend on -short.
	spread(symbol{rapidPackage, "Check"})
	spread(symbol{rapidPackage, "MakeCheck"})
	// A fuzz target has no count of checks, but its state machine takes fewer steps.
	spread(symbol{rapidPackage, "MakeFuzz"})

	return slices.DeleteFunc(slices.Clone(m.tests), func(test symbol) bool {
		isLong := sized[test] || sized[symbol{test.pkg, "TestMain"}] || sized[symbol{test.pkg, "init"}]
		return !isLong || slices.Contains(m.marked[slowMark], test)
	})
}

func raceTests(m *module) []symbol { return m.marked[raceMark] }
