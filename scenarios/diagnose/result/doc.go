// Package result builds the table that ends a report: where each topic is in production, what it has lost, and which step caused each
// loss.
//
// The ledger decides what is lost. This package only counts those records and explains them, from the timeline of the run:
//
//	lines := result.New(l, tl).Lines(0)
//
// An inquiry looks up what happened to one partition. Each subject that explains a kind of harm, such as failovers, leaders or skips,
// is a type that embeds it.
//
// [timeline.Lag] decides whether a loss is the lag of a running mirror.
//
// A history has no steps. Its table is built with a nil timeline, and has neither causes nor times.
package result
