package ledger

import (
	"slices"

	"mirrorsim/checkers/spell"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// Logs rebuilds the log of each replica, a [Shadow] in Part.Replicas, from the replica's events. Another part changes a Shadow only through
// its methods.
//
// Compaction never removes an [Entry]: Entry.Batch stays as it was first appended, and Entry.Now is what is left, or nil. A replica that
// copies a compaction gap gets entries for the missing batches too, if another log lists them. [Shadow.Equal] and [Shadow.Holds] therefore
// ignore compaction, while [Shadow.Batches] returns only what is left.
//
// [Ledger.Log] returns the log of a given broker, [Logs.OfLeader] that of the current leader, and [Logs.OfCluster] the cluster's log even
// while it has no leader.
type Logs struct {
	ledger *Ledger

	brokenLogs []brokenLog   // never changed in place
	Report     replicaReport // the latest
}

// share marks every log as shared with a clone. It writes nothing if they are marked, so that concurrent calls only read.
func (ls *Logs) share(parts []*Part) {
	for _, pt := range parts {
		for _, s := range pt.Replicas {
			if s != nil && !s.shared {
				s.shared = true
			}
		}
	}
}

// unshare completes a copy of ls.
func (ls *Logs) unshare() {
	r := &ls.Report
	r.Epochs, r.Producers, r.orphans = slices.Clone(r.Epochs), slices.Clone(r.Producers), slices.Clone(r.orphans)
}

// appendState leaves out the replicas, which are appended with their partitions.
func (ls *Logs) appendState(dst []byte) []byte {
	for _, x := range ls.brokenLogs {
		dst = Words(dst, uint64(x.broker), uint64(x.partition.Word()))
	}
	return Words(dst, uint64(len(ls.brokenLogs)))
}

// addReplica is the replica of pt on node n, made at first sight.
func (ls *Logs) addReplica(pt *Part, n id.Node) *Shadow {
	s := pt.Replicas[n]
	if s == nil {
		s = NewShadow()
		pt.Replicas[n] = s
		for _, o := range pt.Replicas {
			s.Compacted = s.Compacted || o != nil && o.Compacted
		}
	}
	return s
}

// OfCluster is the log of the newest leader of cluster c, even if that broker is down, or nil if there is none. If the broker
// is back with a shorter log, or has handed its replica over, an intact electable replica stands in for it.
func (ls *Logs) OfCluster(pt *Part, c id.Cluster) *Shadow {
	cp := pt.In[c]
	if int(cp.newestLeader.node) >= len(pt.Replicas) {
		return nil
	}
	log := pt.Replicas[cp.newestLeader.node]
	if log != nil && (log.Role == Leading || log.LostEnd == 0 && !cp.handedOver(log)) {
		return log
	}
	for n, s := range pt.Replicas {
		if s != nil && cp.Electable().Has(id.Node(n)) && s.LostEnd == 0 {
			return s
		}
	}
	return log
}

// holdsClusterLog reports whether broker n acts as the leader and its log is the standing one. It may not have heard yet that it
// was fenced as the last ISR member, or elected again.
func (ls *Logs) holdsClusterLog(pt *Part, n id.Node) bool {
	s := pt.Replicas[n]
	return s != nil && s.Role == Leading && s == ls.OfCluster(pt, ls.ledger.Cluster(n))
}

// OfLeader is the log of the leader that the metadata log of cluster c names, nil if nobody leads.
func (ls *Logs) OfLeader(pt *Part, c id.Cluster) *Shadow {
	if n := pt.In[c].Leader; n != id.None && int(n) < len(pt.Replicas) {
		return pt.Replicas[n]
	}
	return nil
}

// LastStable is the last stable offset of p on broker n; 0 if it holds no log.
func (ls *Logs) LastStable(n id.Node, p id.Partition) int64 {
	if s := ls.ledger.Log(n, p); s != nil {
		return s.LastStable()
	}
	return 0
}

// ISRSurvivesLossOf reports whether every partition would keep an ISR member that is up and whose log is whole, if n went down and lost
// writes.
func (ls *Logs) ISRSurvivesLossOf(n id.Node) bool {
	for _, pt := range ls.ledger.Parts {
		for _, cp := range pt.In {
			if (cp.Electable() | cp.lastKnown).Has(n) && cp.ISR.Without(n)&^cp.mayLackWrites&ls.ledger.Metadata.Up() == 0 {
				return false
			}
		}
	}
	return true
}

// DiskDamaged reports whether a power loss or a corrupt batch can explain that broker n has recovered a shorter log of pt.
func (ls *Logs) DiskDamaged(pt *Part, n id.Node) bool {
	cp := pt.In[ls.ledger.Cluster(n)]
	return ls.ledger.Metadata.Nodes[n].lostPower || cp.mayLackWrites.Has(n) || cp.corrupt > 0
}

// OnSomeDisk reports whether some broker of cluster c still has b on its disk.
func (ls *Logs) OnSomeDisk(pt *Part, c id.Cluster, b *record.Batch) bool {
	for n, s := range pt.Replicas {
		if s != nil && ls.ledger.Metadata.Nodes[n].Cluster == c && !ls.ledger.Metadata.Nodes[n].erased && s.Holds(b) {
			return true
		}
	}
	return false
}

// IsOffline reports whether the log directory of a broker's replica has failed.
func (ls *Logs) IsOffline(broker id.Node, p id.Partition) bool {
	return slices.Contains(ls.brokenLogs, brokenLog{broker, p}) || slices.Contains(ls.brokenLogs, brokenLog{broker: broker})
}

// foldDiskBroken notes that a log directory has failed, or that all of a broker's are back.
func (ls *Logs) foldDiskBroken(broker id.Node, set typed.NodeSet) {
	if set.Begins {
		ls.brokenLogs = append(slices.Clip(ls.brokenLogs), brokenLog{broker, set.Partition})
		return
	}
	ls.brokenLogs = slices.DeleteFunc(slices.Clone(ls.brokenLogs), func(x brokenLog) bool { return x.broker == broker })
}

// Difference is the first place in [from, to) where two logs differ, in words, and the events that appended what stands
// there. It walks both logs, but only when they are known to differ.
func (ls *Logs) Difference(pt *Part, a, b id.Node, from, to int64) (string, [2]string, [2]uint64) {
	s, o := pt.Replicas[a], pt.Replicas[b]
	i, j := s.first(from, o), o.first(from, s)
	for i < len(s.Log) && j < len(o.Log) && s.Log[i].Batch.Same(o.Log[j].Batch) {
		i, j = i+1, j+1
	}
	x, xi := ls.describeEntry(pt, a, i, to)
	y, yi := ls.describeEntry(pt, b, j, to)
	return x + ", but " + y, [2]string{x, y}, [2]uint64{xi, yi}
}

// describeEntry says what a log has as its i-th batch.
func (ls *Logs) describeEntry(pt *Part, n id.Node, i int, to int64) (string, uint64) {
	s := pt.Replicas[n]
	if i >= len(s.Log) || s.Log[i].Batch.Base >= to {
		return ls.ledger.Replica(pt, n) + " has no further batch below offset " + spell.Num(to), 0
	}
	return ls.ledger.Replica(pt, n) + " has " + spell.Contents(s.Log[i].Batch), s.Log[i].Index
}

// CommonEnd is up to where the destination's log is the source's, at most boundary. A stop may come before the logs are
// equal: when it was accepted before the first fetch was answered without divergence, or when the source has begun
// another history that the destination has not heard of, in a leader epoch of its own, or has elected a leader that lacks what
// was mirrored and has not written anything yet. Logs are known to be equal only as far as both go. What is merely missing between
// mirrored batches, or differs in one epoch of aligned logs, is no departure: no stop accounts for it.
func (ls *Logs) CommonEnd(own, source *Shadow, boundary int64, aligned bool) int64 {
	for i := range source.Log {
		b := source.Log[i].Batch
		if b.Base >= boundary {
			break
		}
		k := own.Position(b.Base)
		if b.Last < own.Start || k == len(own.Log) {
			continue
		}
		x := own.Log[k].Batch
		if x.Base > b.Last || SameRecords(x, b) && (x.IsData() || ls.ledger.Topology.Mirrors(b, x)) { // no record tells two markers apart
			continue
		}
		if !aligned || x.LeaderEpoch != b.LeaderEpoch {
			return min(x.Base, b.Base)
		}
	}
	return min(boundary, source.End)
}
