// Package diagnose observes a run and explains it: what it has lost and why, what was in the way of its steps, and what it did not test.
//
//	d, err := diagnose.Run(s, runner.Options{})
//	fmt.Println(d.Verdict(), d.Table().Losses, d.Warnings)
//
// A runbook needs a diagnosis for its verdict, because harm that it does not accept fails it. So does a scenario with `expect no-harm`.
package diagnose
