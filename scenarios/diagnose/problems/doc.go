// Package problems collects what went wrong in a diagnosed run into one list, in the order of the run.
//
//	list := problems.Of(diagnosis, problems.Options{})
//
// A [Problem] is a loss, a refused step, a violation, a timeout, an unmet expectation or a warning. The package decides from typed facts.
// The sentences come from the packages that recorded those facts. Package report prints the list.
package problems
