// Package review finds the statements of a scenario that did not test what they seem to, and the outcomes that would surprise an
// operator although they violate no property.
//
//	r := review.New(run)
//	r.Observe(e) // for every event
//	warnings := r.Finish(outcome)
//
// A review only reads its run, so a run has the same history with and without one. Forks have none, and neither do generated scenarios
// outside strict mode. Every exported method therefore accepts a nil Review.
package warnings
