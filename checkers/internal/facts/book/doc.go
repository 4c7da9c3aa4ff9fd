// Package book has the data behind the account of records: a [Book] of what producers wrote and were told, and the [Fate] that each
// record can have on a cluster. Package ledger fills the book from the history, and decides the fates.
//
// # Fates
//
// The accounting starts from the acknowledgements that producers received. It covers every acknowledged record and tombstone, except in
// transactions that were not committed. Each gets exactly one fate on the cluster in production: readable, superseded by a newer value
// of its key, deleted on purpose, or lost. If several clusters could be in production, it gets one on each.
//
// Clients move by topic. A cluster that was promoted for one partition must therefore serve all partitions of that topic. It must also
// serve every topic that the mirror's patterns cover, even one that the mirror had not discovered yet.
//
// Only the cluster then in production can delete a record on purpose, so retention and compaction on an old source or a drill copy hide
// no loss. If a standby's own retention deletes a record, that is no loss provided that production's retention.ms has also passed by the
// time of the promotion.
//
// A promoted cluster is meant to keep what its source's retention.ms and cleanup.policy kept at the promotion. If it lacks one of them,
// whatever it deletes earlier is lost. That does not hold for a config that the operator has set there, or has excluded from the sync.
//
// [Categories] is the only table of the causes of loss. Reports, allowances and bounds take their names from it.
//
// TestAccountAgreesWithAConsumer in package acceptance compares the accounting with what a new read_committed consumer reads at the end
// of a swarm run. Package runbooktest generates runbooks whose correct verdict is known by construction.
package book
