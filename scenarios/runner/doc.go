// Package runner runs one scenario and returns a verdict for each property. It also records and replays runs.
//
//	design, err := runner.Choose(s, "hardened", nil)
//	result, err := runner.Run(s, runner.Options{Protocol: design.Config})
//
// Searches step and fork a run through [Prepare] and [Execution].
//
// This package steps, forks and performs the steps. Each other job has a package in internal or in scenarios/internal,
// which sees the run through a handle:
//
//   - calls matches the steps' requests with their results.
//   - effect says what a request has changed although it returned an error.
//   - strike injects faults.
//   - clock runs the retention checks, and skips idle time.
//   - bound limits the work of a run, and says what keeps it from becoming idle.
//   - live runs the liveness phase, the read-back, and the steps of a fork with a lasting fault.
//   - expect says what a loss expectation covers.
//   - situation says which state a refused or stuck step has met.
//   - review and reuse find the warnings.
package runner
