// Package checkers decides from the history of a run whether each property holds. It sees events, never nodes.
//
//	suite, err := checkers.NewSuite(topology)
//	suite.Observe(&e) // for each event
//	suite.Finish()
//	verdicts := suite.Verdicts()
//
// The [Suite] folds each event into a [Ledger], then passes both to every [Checker]. The checkers of mirrored partitions, such
// as exactcut.go, get typed facts instead (mirrorchecks.go). Only class.go excuses violations.
// Checking is incremental, and memory is bounded by the records that retention has not yet deleted.
//
//	property   the list of properties and the verdict types
//	ledger     facts folded from the history, and the loss report
//	linearize  an independent linearizability check
//
// Tests that need a whole history, including those of ledger and linearize, live here and share builder_test.go.
package checkers
