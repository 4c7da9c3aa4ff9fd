// Package ledger derives the state of the clusters from the history of a run. Checkers, expectations and reports all read one [Ledger],
// so they agree on what happened. It records facts, including wrong behaviour, and judges nothing.
//
// # Reading the ledger
//
// [Ledger.Fold] applies one event. A checker or custom invariant is called after that, and sees the state after the event. It must not
// change the ledger, or keep a pointer into it. Below, c is a cluster, n is a broker, and p is a partition such as e.Partition. Many
// events have no partition, and an unknown partition or node gives a neutral value such as nil.
//
//	l.Cluster(n)      the cluster of a node; for the event of a client, use l.ClusterOfEvent(e)
//	l.Name(n)         the name of a node, for messages
//	l.Partitions()    all partitions so far, including those of internal topics
//	l.Leader(c, p)    the leader, or id.None, and the leader epoch
//	l.ISR(c, p)       the in-sync replicas; l.Replicas(c, p) has all replicas
//	l.Log(n, p)       a broker's log, with Start, End and HighWatermark; nil if it has never had one
//	l.State(c, p)     the committed mirror state; l.Desired(c, p) is the state that the operator asked for
//	l.Writable(c, p)  whether the leader of a mirrored partition accepts writes
//	l.Lag(c, p)       the mirror's lag, if it is known
//	l.Position(c, p)  the committed last mirrored epoch (LME) and offset
//	l.Lost(c, p)      the number of records that a failover has left behind on c
//	l.LossReports()   every kind of loss so far, by partition; each report has a method Lossless
//	l.Seek(p)         the partition's Part, or nil; l.PartWritable(part, c) also covers ordinary topics
//	l.Now             the virtual time of the event
//
// The fields of [Change] say what the event has changed. Fold clears them for every event.
//
//	l.Was             a Previous: values from before the event, such as the log end offset or the high watermark
//	l.Cut             the log entries that a truncation or restart has removed
//	l.Missing         the committed batches that the event has shown to be lost
//	l.Transitions     the mirror states that have taken effect
//
// To read a history of your own, fold its events into a [NewLedger]. The other types are for the built-in checkers: see [Ledger].
package ledger
