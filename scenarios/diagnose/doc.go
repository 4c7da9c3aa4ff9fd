// Package diagnose observes a run and explains it: what it has lost and why, what was in the way of its steps, and what it did not test.
//
//	d, err := diagnose.Run(s, runner.Options{})
//	fmt.Println(d.Verdict(), d.Table().Losses, d.Warnings)
//
// [Diagnosis.Status] is the verdict on that one run, by the rules of package verdict. A diagnosis states facts, and gives no advice:
// package remedy proposes edits.
//
// # Stages
//
// An [Observer] passes the run through these packages. Each reads the run and the earlier stages, and returns values. The first three
// decide, and package verdict uses them alone. The others only explain.
//
//	internal/timeline   records the steps, faults and changes, in order
//	internal/prototype  finds the steps that fail on the July 2026 prototype
//	warnings            finds the harm that no line accepts, and the statements that tested nothing
//	result              builds the result table: what was lost, and which step caused that
//	internal/obstacles  says what was in the way of a step; it is asked when the step fails, because the ledger moves on
//	internal/remarks    gives the warnings their causes, and the table its notes
//
// # A lost record
//
// Suppose that a source acknowledges a record and crashes, and a runbook stops the mirror before that record is copied.
//
//  1. The ledger (package checkers/ledger) sees the acknowledgement and the failover. Its loss report lists the record, because the
//     cluster in production lacks it. No later stage decides what is lost.
//  2. The timeline has recorded the write, the fault and the stop, each with its moment.
//  3. [warnings.Observer] finds no line of the runbook that accepts the record. Its warning of kind [warnings.RecordsLost] fails the run.
//  4. [result.New] reads the loss report, and searches the timeline for the step that caused the loss. The record is counted in a
//     [result.Loss], with that cause.
//
// Package problems then lists the loss with its cause and its line. It leaves out the warning, which says the same. Package report prints
// that list and the table.
package diagnose
