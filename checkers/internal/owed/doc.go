// Package owed is the bookkeeping of the property promotion-keeps. A cluster owes a record from the moment that it commits it, and
// stops owing it only for one of the reasons that [Status] lists.
//
//	list.Add(offset, r, batch)
//	for i := range list.Between(0, logStart) { ... }
//
// It does not use the fates of package committed. Those justify each truncation when it happens, and accept that a record can be
// copied again. A promotion can come before that.
//
// A fault outside the fault model excuses a missing record only if it damaged the record, its own COMMIT marker, the record that it was
// compacted in favour of, or the stored state by which it was truncated. In a chain, that compaction can be upstream, if this cluster
// followed the truncation of the gap. A corrupt batch on the promoted leader counts as damage to every record from that batch on: a
// consumer stops there, and Kafka does not repair a leader's batch.
package owed
