// Package clock has Kafka's rules for what expires when: records by retention.ms, tombstones and transaction markers by
// delete.retention.ms, and committed offsets by offsets.retention.minutes.
//
// Nodes store no absolute time, so a [Clock] keeps it for them. At each retention check of a cluster it applies the rules, and commands
// the brokers to delete what has expired. It also skips idle time, because it knows when something will expire next.
// It is forked with the world. Idle fetches are skipped by sim/poll.go.
//
// A slow or paused broker handles a command late. Each command therefore carries the batches that its check has read, and removes no
// other record. The retention and compact steps have no such check: they apply to the log as it is when the broker handles them.
//
// The retention check reads logs, leaders and topic configs from the checkers' ledger, so it is not independent of the checkers.
// A bug in the ledger could change both which records expire and which records the checkers expect.
//
// The model has no segments, so each rule takes the earliest time that Kafka allows. Retention treats every batch as a segment of its
// own. The cleaner reaches a batch as soon as a later one has taken it out of the active segment.
//
//	clock.Observe(cluster, e)        // for every event
//	at := clock.NextCheck()         // and at that time:
//	clock.Check(run)
package clock
