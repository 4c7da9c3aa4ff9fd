// Package layout has what every part of the runner may know of a run: the fixed [Layout] of its nodes, and access to the [Run] in progress.
//
// It also says what the filters of a mirror select.
//
// Each part declares an interface that embeds Run and adds the few things that it needs besides. The runner implements them all.
//
//	cluster, partition := run.Partition(tp)
//	brokers := run.Layout().BrokersOf(cluster)
package layout
