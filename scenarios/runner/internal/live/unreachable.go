package live

import (
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/faults"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/layout"
)

// Commit is a group's commit on a cluster.
type Commit struct {
	Group       id.Node
	Coordinator id.Node
	Partition   id.Partition
}

// Unreachable is a source broker that the standby is to lose its route to, before it has synced a commit.
type Unreachable struct {
	Broker  id.Node
	Standby id.Cluster
	commit  Commit
}

// syncsAwaited covers the three syncs that metadata-sync allows besides ledger.SyncSettles. It notices a late offset, and reports it,
// only at a sync that has not asked the unreachable broker for the topics, which can take two more each time.
const syncsAwaited = 7

// FindUnreachable returns a cluster that is mirroring the partition of a commit, and the nth broker of its source that neither leads
// that partition nor coordinates the group. n wraps around.
func FindUnreachable(run layout.Run, commit Commit, n int) (x Unreachable, found bool) {
	l, source := run.Ledger(), run.Layout().Cluster[commit.Coordinator]
	leader, _ := l.Leader(source, commit.Partition)
	bystanders := slices.DeleteFunc(run.Layout().BrokersOf(source), func(b id.Node) bool { return b == leader || b == commit.Coordinator })
	if len(bystanders) == 0 {
		return x, false
	}
	for c := range id.Cluster(l.Clusters) {
		if mirrorsFrom(l, c, source, commit.Partition) {
			return Unreachable{Broker: bystanders[n%len(bystanders)], Standby: c, commit: commit}, true
		}
	}
	return x, false
}

func mirrorsFrom(l *ledger.Ledger, standby, source id.Cluster, p id.Partition) bool {
	from, known := l.Metadata.Source(standby, l.Topic(l.Seek(p)).Mirror[standby])
	return known && from == source && l.Desired(standby, p) == record.WantMirroring && l.State(standby, p) == record.Mirroring
}

// Try cuts the route, and waits until the standby has synced an offset of the group, or metadata-sync has had the time to demand one.
func (x Unreachable) Try(run LastingRun) {
	names := run.Layout().Names
	link := faults.Target{Node: names.Cluster(x.Standby), Peer: names.Node(x.Broker)}
	run.Perform(&format.Fault{Plan: faults.Planned{Fault: faults.Fault{Kind: faults.Cut, Target: link}}})
	before, interval := x.syncedOffset(run), run.Layout().Settings.MetadataRefresh
	for range syncsAwaited + ledger.SyncSettles/interval {
		if run.Perform(&format.Wait{For: interval}); x.syncedOffset(run) != before {
			return
		}
	}
}

// syncedOffset returns the group's offset on the standby, or -1.
func (x Unreachable) syncedOffset(run layout.Run) int64 {
	offset, _, _ := run.Ledger().Groups.CommittedOffset(x.commit.Group, x.Standby, x.commit.Partition)
	return offset
}
