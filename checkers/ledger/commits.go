package ledger

import (
	"math"
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// GroupCommit is what a group has committed of a partition on a cluster, below the high watermark of __consumer_offsets.
type GroupCommit struct {
	cluster id.Cluster
	group   id.Node
	slot    int32 // of the partition
	offset  int64 // -1: nothing, or a tombstone
	epoch   int32
	origin  record.CommitOrigin
	Bare    []int64 // every offset that was committed without an epoch; appended to, never changed in place
	Lowest  int64   // of all that it has ever committed there

	Last *PastCommit
}

// PastCommit is one commit in a group's history, or its tombstone. It is never changed, so clones share it.
type PastCommit struct {
	Offset   int64
	Epoch    int32
	Version  int64  // the end of its record in __consumer_offsets
	Index    uint64 // of the first event that reported it
	Previous *PastCommit
	sum      uint64 // of the history up to here, for fingerprints
}

// Had reports whether the group's offset was one that accept accepts, at some time between the events from and to.
func (x *GroupCommit) Had(from, to uint64, accept func(offset int64) bool) bool {
	for past := x.Last; past != nil; past = past.Previous {
		if past.Index < to && past.Offset >= 0 && accept(past.Offset) {
			return true
		}
		if past.Index < from {
			break
		}
	}
	return false
}

// remember adds a commit to the history, unless a coordinator has reported it before. index is that of its event.
func (x *GroupCommit) remember(commit typed.OffsetCommitted, index uint64) {
	for past := x.Last; past != nil && past.Version >= commit.StoredEnd; past = past.Previous {
		if past.Version == commit.StoredEnd && past.Offset == commit.Offset {
			return
		}
	}
	sum := event.Mix(event.Mix(uint64(commit.StoredEnd), uint64(commit.Offset)), uint64(commit.Epoch))
	if x.Last != nil {
		sum = event.Mix(x.Last.sum, sum)
	}
	x.Last = &PastCommit{
		Offset:   commit.Offset,
		Epoch:    commit.Epoch,
		Version:  commit.StoredEnd,
		Index:    index,
		Previous: x.Last,
		sum:      sum,
	}
}

// foldOffsetCommitted records a group's committed offset that a coordinator reports, or its tombstone. index is that of the event.
func (gs *Groups) foldOffsetCommitted(coordinator id.Node, commit typed.OffsetCommitted, index uint64) {
	l := gs.ledger
	c, slot := l.Cluster(coordinator), l.addPart(commit.Partition).Slot
	x := gs.Committed(commit.Group, c, slot)
	if x == nil {
		gs.commits = append(gs.commits, GroupCommit{cluster: c, group: commit.Group, slot: slot, Lowest: math.MaxInt64})
		gs.commitsBySlot.add(slot)
		x = &gs.commits[len(gs.commits)-1]
	}
	x.offset, x.epoch = commit.Offset, commit.Epoch
	x.origin = commit.Origin
	reloaded := x.Last != nil && x.Last.Version == commit.StoredEnd && x.Last.Offset == commit.Offset
	late := x.Last != nil && x.Last.Version >= commit.StoredEnd && isDeposedGroupCoordinator(l, coordinator)
	deleted := gs.addGroup(commit.Group, slot).delivery.VersionCommitted(c, commit.StoredEnd)
	x.remember(commit, index)
	if !reloaded && !late && !deleted && commit.Origin == record.CommitMember && !commit.Tombstone {
		gs.foldMemberCommitted(c, commit)
	}
	if commit.Offset >= 0 {
		x.Lowest = min(x.Lowest, commit.Offset)
	}
	if commit.Epoch < 0 && !slices.Contains(x.Bare, commit.Offset) {
		x.Bare = append(x.Bare[:len(x.Bare):len(x.Bare)], commit.Offset)
	}
}

// isDeposedGroupCoordinator reports whether a broker acts as the leader of a partition of __consumer_offsets that has had another leader
// since. Only such a broker can report a commit after its successor has reported a newer one.
func isDeposedGroupCoordinator(l *Ledger, broker id.Node) bool {
	return slices.ContainsFunc(l.Parts, func(pt *Part) bool {
		log, cp := pt.Replicas[broker], pt.In[l.Cluster(broker)]
		return l.Topic(pt).Offsets && log != nil && log.Role == Leading && (cp.Leader != broker || log.LeaderEpoch < cp.ElectedIn)
	})
}

// Committed looks up a group's committed offset.
func (gs *Groups) Committed(group id.Node, c id.Cluster, slot int32) *GroupCommit {
	for i := range gs.commitsBySlot.of(slot) {
		if x := &gs.commits[i]; x.group == group && x.cluster == c {
			return x
		}
	}
	return nil
}

// CommittedOffset is what a group has committed of p on cluster c, with the leader epoch of the record before it, -1 where
// none was given; ok is false if it has committed nothing.
func (gs *Groups) CommittedOffset(group id.Node, c id.Cluster, p id.Partition) (offset int64, epoch int32, ok bool) {
	if pt := gs.ledger.Seek(p); pt != nil {
		if x := gs.Committed(group, c, pt.Slot); x != nil && x.offset >= 0 {
			return x.offset, x.epoch, true
		}
	}
	return -1, -1, false
}

func (x *GroupCommit) appendState(l *Ledger, dst []byte) []byte {
	for _, offset := range x.Bare {
		dst = Words(dst, uint64(offset))
	}
	return Words(dst, uint64(len(x.Bare)), uint64(x.cluster)<<48|uint64(x.group)<<40|uint64(x.origin)<<32|uint64(l.Parts[x.slot].ID.Word()),
		uint64(x.offset), uint64(uint32(x.epoch)), uint64(x.Lowest), x.Last.sum)
}
