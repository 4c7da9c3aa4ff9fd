// Package explain attributes a failed run to the published findings, by repeating the run with their fixes.
//
// [Classify] is quick enough for every failure of a sweep, and says whether a run has any new failure. [Explain] also minimizes
// each failure and confirms its fix on several schedules.
//
//	x, err := explain.Explain(ctx, scenario, shrink.ShrinkOptions{Design: design})
package explain
