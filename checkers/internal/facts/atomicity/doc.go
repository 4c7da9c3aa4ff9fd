// Package atomicity follows each transaction across its partitions, and finds those that a failover has broken:
//
//   - A transaction is readable in part if production serves some of its records and not others. Each partition is mirrored and stopped
//     on its own, so one can have the COMMIT marker while the stop aborts the transaction in another.
//   - A commit is refused if the producer sends it to a cluster that has been promoted since it wrote the records. Transaction state is not
//     mirrored, and the stop has aborted the records.
//
// Neither breaks the promise of no loss by itself, which covers only the records whose commit a producer was told of.
//
//	var t atomicity.Tracker
//	t.Acknowledged(client, cluster, partition, batch)
//	t.Ended(client, result)
//	broken := t.Broken(view)
//
// Package ledger feeds a Tracker from the history, and gives it a [View] of production.
package atomicity
