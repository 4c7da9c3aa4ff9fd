// Package depend names the stored data on which a check depends. A fault outside the fault model excuses a violation only if it has
// damaged that data. Package ledger looks the damage up.
//
//	at := depend.At(cluster, partition)
//	why := l.DamageTo(at.MirrorStates(), at.Offset(group))
//
// Most dependencies reach upstream: to the clusters from which this one has mirrored the topic, directly or through a chain. None reaches
// a cluster that has only copied from this one, or that no mirror of the topic connects to it.
package depend
