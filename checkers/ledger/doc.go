// Package ledger derives the state of the clusters from the history of a run: each replica's log, leaders and ISRs, mirror states,
// client operations, and the records lost at each failover.
//
// # Writing an invariant
//
// A custom invariant gets a [Ledger] after every event e. It needs only a few of the methods. Below, c is a cluster such as
// l.Cluster(e.Node), n is a broker, and p is a partition such as e.Partition.
//
//	l.Cluster(n)      the cluster of a node
//	l.Name(n)         the name of a node, for messages
//	l.Partitions()    all partitions so far, including those of internal topics
//	l.Leader(c, p)    the leader, or id.None, and the leader epoch
//	l.ISR(c, p)       the in-sync replicas; l.Replicas(c, p) has all replicas
//	l.Log(n, p)       a broker's log, with Start, End and HighWatermark; nil if it has none
//	l.State(c, p)     the committed mirror state; l.Desired(c, p) is the state that the operator asked for
//	l.Writable(c, p)  whether the leader of a mirrored partition accepts writes
//	l.Lag(c, p)       the mirror's lag, if it is known
//	l.Position(c, p)  the stored last mirrored epoch and offset
//	l.Lost(c, p)      the number of records lost at a failover away from c
//	l.Now             the virtual time of the event
//
// The other methods and fields of [Ledger], [Part], [ClusterPart] and [Shadow] are exported for the built-in checkers.
// An invariant must not change the ledger, or keep it after it returns.
//
// # Reading a history
//
//	l := ledger.NewLedger(topology)
//	l.Fold(&e) // for each event
//	reports := l.LossReports()
package ledger
