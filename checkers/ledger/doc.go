// Package ledger folds a history into facts: a shadow of each replica's log, leaders and ISRs, mirror states,
// last mirrored epochs, client operations, and the records lost at each failover.
//
//	l := ledger.NewLedger(topology)
//	l.Fold(&e) // for each event
//	reports := l.LossReports()
//
// Most callers need only the methods in query.go, which take cluster and partition ids. The fields of [Ledger], [Part],
// [ClusterPart] and [Shadow] are exported for the checkers and are read-only.
package ledger
