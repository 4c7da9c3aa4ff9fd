// Package missingwait finds the `until` steps that a runbook may have left out before a request that was refused.
//
//	for _, x := range missingwait.Guesses(s, result) {
//		again, err := runner.Run(x.Scenario, options)
//	}
//
// A guess is no advice until a run with it has got further than the original.
package missingwait
