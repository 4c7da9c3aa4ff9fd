// Package diagnose observes a run and explains it: what it has lost and why, what was in the way of its steps, and what it did not test.
//
//	d, err := diagnose.Run(s, runner.Options{})
//	fmt.Println(d.Verdict(), d.Table().Losses, d.Warnings)
//
// A runbook needs a diagnosis for its verdict, because harm that it does not accept fails it. So does a scenario with `expect no-harm`.
//
// # Stages
//
// An [Observer] passes the run through these packages. Each reads the run and the earlier stages, and returns values.
//
//	internal/timeline   records the steps, faults and changes, in order
//	internal/july       finds the steps that fail on the July 2026 prototype
//	result              builds the result table: what was lost, and which step caused that
//	internal/obstacles  says what was in the way of a step; it is asked when the step fails, because the ledger moves on
//	warnings            finds the harm that no line accepts, and the statements that tested nothing
//
// # A lost record
//
// Suppose that a source acknowledges a record and crashes, and a runbook stops the mirror before that record is copied.
//
//  1. The ledger (package checkers/ledger) sees the acknowledgement and the failover. Its loss report lists the record, because the
//     cluster in production lacks it. No later stage decides what is lost.
//  2. The timeline has recorded the write, the fault and the stop, each with its moment.
//  3. [result.New] reads the loss report, and searches the timeline for the step that caused the loss. The record is counted in a
//     [result.Loss], with that cause.
//  4. [warnings.Review.Finish] finds no line of the runbook that accepts the record. It returns a warning of kind
//     [warnings.RecordsLost], and names the record in its remarks.
//  5. [Observer.Diagnose] sets Fails on that warning, because it is harm in a runbook, and so the verdict is that the run has failed.
//     [Diagnosis.Table] returns the table with the remarks applied.
//
// Package problems then lists the loss with its cause and its line. It leaves out the warning, which says the same. Package report prints
// that list and the table.
package diagnose
