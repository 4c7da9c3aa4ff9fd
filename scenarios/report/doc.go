// Package report presents results. A [Printer] writes a run for the command and for Go tests, whether it came from a runbook, a seed or a
// history. It takes typed values: the diagnosis, the advice of package explain and the decision of package verdict.
//
//	printer := report.Printer{File: "failback.scn", Design: design}
//	fmt.Print(printer.Problems(diagnosis, advice))
//
// The package also tells a run step by step ([Tell]), judges a history file ([CheckHistory]) and prints the mirror
// state machine ([States]).
package report
