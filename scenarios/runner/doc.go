// Package runner runs one scenario and returns a verdict for each property. It also records and replays runs.
//
//	design, err := runner.Choose(s, "hardened", nil)
//	result, err := runner.Run(s, runner.Options{Protocol: design.Config})
//
// Searches step and fork a run through [Prepare] and [Execution].
//
// This package steps, forks and performs the steps. Each other job has a package in internal, which sees the run through a handle:
//
//   - calls matches the steps' requests with their results.
//   - effect says what a request has changed although it returned an error.
//   - strike injects faults.
//   - expiry runs the retention checks, and skips idle time.
//   - timing chooses when the retention checks and the metadata syncs first fire.
//   - bound limits the work of a run, and says what keeps it from becoming idle.
//   - live runs the liveness phase and the read-back.
//   - lasting has the steps of a fork with a lasting fault.
//   - loss and filter say what a loss expectation covers, and what a mirror's filters select.
//   - settle says whether the groups have shown where they read.
//   - situation says which state a refused or stuck step has met.
//   - review and reuse find the warnings.
package runner
