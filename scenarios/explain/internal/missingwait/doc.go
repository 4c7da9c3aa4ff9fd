// Package missingwait finds the `until` and `recover` steps that a runbook may have left out before a step that has failed.
//
//	for _, x := range missingwait.Guesses(s, result) {
//		again, err := runner.Run(x.Scenario, options)
//	}
//
// A guess is no advice until a run with it has got further than the original.
package missingwait
