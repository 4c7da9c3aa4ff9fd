// Package problems collects what went wrong in a run into one list, and prints it as a compiler prints its errors.
//
//	report := problems.Report{File: "failback.scn", Revision: "aligned", Advice: advice}
//	fmt.Print(report.Run(result))
//
// A [Problem] is a loss, a refused step, a violation, a timeout, an unmet expectation or a warning. The list is in the order of the run.
// The default report tells the first problem that the file does not accept in full, with one remedy. A later problem gets only its line
// number if it concerns the same topics and has no cause of its own. Everything else is added while the report stays short.
//
// A failed statement comes before an earlier violation if further runs have shown that it has another cause.
//
// The package decides from typed facts. The sentences come from the packages that recorded those facts, and are only placed here.
package problems
