// Package verdict decides whether a scenario passes. The commands run and scenarios verify, and package mirrortest, all ask it.
//
//	plan := verdict.Plan{Name: "mine.scn", Scenario: verdict.OfUser(s), Design: design}
//	runs, err := plan.Run(ctx)
//	status := plan.Judge(runs).Status
//
// A runbook is a scenario that a user has written. It passes only if its steps ran as written, with no harm that it does not accept, on the
// default schedule and under several seeds. Generated, minimized and built-in scenarios are exempt: they fail only by a violated property
// or by their own lines.
package verdict
