// Package handover keeps where each record stood whenever a cluster took over production, and names the failover that lost it.
//
// A standing is noted when the cluster takes over, drills included, because retention and compaction change the logs afterwards. Only
// later steps tell which failovers were on the way to production, so the caller passes those when it asks:
//
//	trail = trail.With(production.Act{Cluster: west, At: now}, handover.Sight{BelowStart: true}.Standing())
//	...
//	outcome := handover.Record{Trail: trail, ...}.Follow(failovers)
//
// A record is lost at the first failover on the way at which it was not held, unless a later one held it again.
package handover
