// Package result builds the table that ends a report: where each topic is in production, what it has lost, and which step caused each
// loss.
//
// The ledger decides what is lost. This package only counts those records and explains them, from a [Journal] of the run:
//
//	j := result.NewJournal(scenario, syncs)
//	j.Begin(step, now) // as each step begins
//	j.Observe(l, e)    // for each event
//	j.End(l, now, accepted, bounded)
//	lines := result.New(l, j).Lines(0)
//
// Package [mirrorsim/scenarios/internal/result/internal/lag] decides whether a loss is the lag of a running mirror.
//
// A history has no steps. Its table is built with a nil journal, and has neither causes nor times.
package result
