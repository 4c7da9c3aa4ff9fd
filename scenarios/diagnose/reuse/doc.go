// Package reuse finds the offsets that a promoted copy gives to new records, although consumers have read other records there.
//
//	var t reuse.Tracker
//	t.Observe(ledger, e) // for every event
//	ranges := t.Reused()
//
// A source's log start offset can move back, as when a follower that has missed a DeleteRecords is elected. An empty copy cannot tell
// that from a truncation, so under divergence=refill-first it moves back too, and copies the records again. If it is promoted
// meanwhile, its log ends below records that it has already served.
//
// Offsets that a failback or a truncation frees are not reported here, because the loss report lists their records.
package reuse
