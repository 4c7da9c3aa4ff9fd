// Package runner runs one scenario and returns a verdict for each property. It also records and replays runs.
//
//	design, err := runner.Choose(s, "hardened", nil)
//	result, err := runner.Run(s, runner.Options{Protocol: design.Config})
//
// Searches step and fork a run through [Prepare] and [Execution].
//
// # The liveness phase
//
// The phase runs until no work is pending. Pending work includes a prepared transaction, and a FAILED partition whose cause has passed
// or that the operator has recovered. Failures from before the mirror last caught up do not count towards its retry limit, nor do
// attempts that were stored without a failure.
//
// A partition that may stay FAILED is still retried, so the end of the phase can fall within a retry. The phase then goes on until that
// retry has ended. A retry that takes longer than the whole phase hangs, and is a violation.
package runner
