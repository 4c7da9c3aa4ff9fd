// Package runner runs one scenario and returns a verdict for each property. It also records and replays runs.
//
//	design, err := runner.Choose(s, "hardened", nil)
//	result, err := runner.Run(s, runner.Options{Protocol: design.Config})
//
// Searches step and fork a run through [Prepare] and [Execution].
package runner
