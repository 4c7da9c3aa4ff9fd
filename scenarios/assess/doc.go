// Package assess makes the runs of a verdict.Plan for a reader. It adds each run's diagnosis and command, the known flaws behind a failure,
// and the edits that correct a runbook or accept its harm. It offers an edit only after runs with it. Package verdict decides.
//
//	plan := assess.Plan{Plan: verdict.Plan{Name: "mine.scn", Scenario: s, Design: design}}
//	decision := plan.Judge()
//	err := plan.Run(ctx, decision.Add)
package assess
