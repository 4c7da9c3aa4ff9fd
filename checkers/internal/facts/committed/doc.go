// Package committed holds the history of one partition on one cluster: every batch, whether it was committed, and its fate once
// it is gone. Package ledger fills it in. Checkers ask it instead of inferring the past from a leader's log.
//
//	if x := cp.History.Find(b); x != nil && x.Committed > 0 && !x.Held {
//		// x.Fate says why the cluster has lost b.
//	}
//
// A batch gets its fate when the cluster's leader no longer has it. Each fate needs a justification, whether or not the
// batch was acknowledged:
//
//   - Deleted: a writable leader moved its log start offset that far, or the topic was deleted.
//   - Compacted: each removed record is aborted, or a later committed record has its key. "compact keep=" is taken as given.
//     It may also expire a marker whose transaction has no batch left.
//   - Truncated by a mirror: the source has the batch, a failover has made another cluster active, or the batch was only a
//     copy.
//   - Truncated by a stop: the revision truncates to the last stable offset.
//   - Removed by a fault: the fault is outside the fault model.
//
// Internal topics have a history too. At a failover, each batch that only the source has must lie beyond the offset at which the logs
// diverge. Any other loss violates durability or loss-accounted. The durability property also fails on an unpermitted unclean election,
// an ignored min.insync.replicas, or a damaged replica that stays electable.
package committed
