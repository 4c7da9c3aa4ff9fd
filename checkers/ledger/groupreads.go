package ledger

import (
	"iter"
	"slices"

	"mirrorsim/checkers/internal/facts/book"
	"mirrorsim/checkers/internal/facts/delivery"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// GroupReads is what a group has read of a partition, on whichever cluster. A mirrored record is the same record.
type GroupReads struct {
	group      id.Node
	slot       int32
	began      uint64 // the event at which the group first had anything to do with the partition
	standalone bool   // it is a consumer without a group
	On         []GroupOn

	delivery delivery.Group // the counts of skips in On are derived from it
}

// GroupOn is what a group has done on one cluster.
type GroupOn struct {
	Cluster id.Cluster
	Again   int64 // records that it has read there, and had read before
	Skipped int64 // records that it has passed over there, other than through its reset policy
}

// Resumption is the judgement of a group's position: how many committed records below it the group has not received.
type Resumption struct {
	Judged  bool  // the group has resumed from a committed offset, or has skipped records
	At      int64 // the position
	Skipped int64
	First   *record.Batch
	Stale   bool // they all lie below a position from a deposed leader

	Withheld bool // First was aborted when the group moved past it
	ByCommit bool // At is an offset that the member has committed, not one that it has fetched from
}

// MissedRecord is a record that a group has moved past without receiving it, although its producer was told of its commit.
type MissedRecord struct {
	LostRecord         // its Cluster is the one on which the group skipped it
	Group      id.Node // named by its member
	ByReset    bool    // the group had no usable committed offset, and its reset policy moved it past the record
	NoGroup    bool    // Group is a consumer without a group
}

// addGroup returns what a group has read of the partition in a slot. It creates an entry that is missing.
func (gs *Groups) addGroup(group id.Node, slot int32) *GroupReads {
	for i := range gs.readsBySlot.of(slot) {
		if g := &gs.reads[i]; g.group == group {
			return g
		}
	}
	gs.reads = append(gs.reads, GroupReads{group: group, slot: slot, began: gs.ledger.LastEvent})
	gs.readsBySlot.add(slot)
	return &gs.reads[len(gs.reads)-1]
}

// groupsOf yields the groups that have an entry for pt.
func (gs *Groups) groupsOf(pt *Part) iter.Seq[*GroupReads] {
	return func(yield func(*GroupReads) bool) {
		if pt == nil {
			return
		}
		for i := range gs.readsBySlot.of(pt.Slot) {
			if !yield(&gs.reads[i]) {
				return
			}
		}
	}
}

func (g *GroupReads) at(c id.Cluster) *GroupOn {
	i := slices.IndexFunc(g.On, func(o GroupOn) bool { return o.Cluster == c })
	if i < 0 {
		i, g.On = len(g.On), append(g.On, GroupOn{Cluster: c})
	}
	return &g.On[i]
}

// forget drops the batches that end below offset low, but keeps what it takes to judge the records that are still in the book.
func (g *GroupReads) forget(low int64, b *book.Book) {
	g.delivery.Forget(low, func(k book.Key) bool { return b.Find(k) != nil })
}

// owedAt reports whether a producer could rely on a skipped record, and production had not deleted it when the group moved past it.
func (gs *Groups) owedAt(pt *Part, skip delivery.Skip) bool {
	w := pt.book.Find(skip.Key)
	if w == nil || !w.Promised {
		return false
	}
	timeline := gs.ledger.Production.productionOf(pt)
	end, _ := timeline.Current()
	if !timeline.Begun() {
		end = w.Cluster
	}
	byProduction := func(d book.Deletion) bool { return timeline.ByProduction(end, d.Act) }
	return !slices.ContainsFunc(w.Deletions[:skip.Deletions], byProduction)
}

// countSkips derives the counts of skipped records. They change with a new skip, and when production moves.
func (gs *Groups) countSkips(g *GroupReads) {
	for i := range g.On {
		g.On[i].Skipped = 0
	}
	for _, skip := range g.delivery.Skips() {
		inLog := skip.Standing == delivery.Committed && skip.Cause == delivery.ByOffset
		if inLog || skip.Standing == delivery.Uncopied && gs.owedAt(gs.ledger.Parts[g.slot], skip) {
			g.at(skip.Cluster).Skipped++
		}
	}
}

// missedRecords returns the skips that break the promise of no loss. A skip in a drill counts only while the group is still past it.
func (a *audit) missedRecords() (missed []MissedRecord) {
	for g := range a.Groups.groupsOf(a.pt) {
		for _, skip := range g.delivery.Skips() {
			erased := a.timeline.InDrill(skip.Act) && !a.isPast(g, skip)
			if skip.Received || erased || !a.Groups.owedAt(a.pt, skip) {
				continue
			}
			w := a.pt.book.Find(skip.Key)
			lost := LostRecord{skip.Cluster, w.Offset, w.Batch.LeaderEpoch, w.Key, w.Value, w.Acknowledged}
			missed = append(missed, MissedRecord{lost, g.group, skip.Cause == delivery.ByResetPolicy, g.standalone})
		}
	}
	return missed
}

// isPast reports whether a member of the group is reading above a skipped record, or would resume above it in production.
func (a *audit) isPast(g *GroupReads, skip delivery.Skip) bool {
	for _, r := range a.Clients.ByNode[g.group].reads {
		if r.slot == g.slot && !r.left && a.pt.In[r.cluster].Registered && r.next > skip.Offset {
			return true
		}
	}
	return slices.ContainsFunc(a.timeline.Candidates(), func(c id.Cluster) bool {
		offset, _, _ := a.Groups.CommittedOffset(g.group, c, a.pt.ID)
		return offset > skip.Offset
	})
}

// GroupReads returns how many records of p a group has read again on cluster c, and how many it has passed over there. Records that
// its reset policy has skipped count only if they were below the log start offset.
func (gs *Groups) GroupReads(group id.Node, c id.Cluster, p id.Partition) (again, skipped int64) {
	for _, o := range gs.seekGroup(group, p).On {
		if o.Cluster == c {
			return o.Again, o.Skipped
		}
	}
	return 0, 0
}

// SkippedByReset returns how many unread records of p a group has skipped on cluster c because it had no usable committed offset there,
// or because an operator had set its offset beyond the end of the log. The records below the positions at which the group first started
// on the topic do not count.
func (gs *Groups) SkippedByReset(group id.Node, c id.Cluster, p id.Partition) (n int64) {
	for _, skip := range gs.seekGroup(group, p).delivery.Skips() {
		byReset := skip.Cause == delivery.ByResetPolicy || skip.Cause == delivery.ByOperator
		if skip.Cluster == c && byReset && skip.Standing == delivery.Committed {
			n++
		}
	}
	return n
}

// UnreadAtReset returns how many records of p a group would have skipped with auto.offset.reset=latest, if its last move on cluster c
// was a reset after it had begun to consume. Otherwise it returns 0.
func (gs *Groups) UnreadAtReset(group id.Node, c id.Cluster, p id.Partition) int64 {
	return gs.seekGroup(group, p).delivery.UnreadAtReset(c)
}

// Unread returns, by group, how many acknowledged records in the log of cluster c the group has yet to reach, and how many production
// has deleted before the group read them. It covers the groups that have had a position or an offset in pt, and the subscribers,
// which need have had neither.
func (pt *Part) Unread(l *Ledger, c id.Cluster, subscribers []id.Node) map[id.Node]int64 {
	if !pt.In[c].Registered {
		return nil
	}
	log := l.Groups.groupLog(pt, c, l.Logs.OfCluster(pt, c))
	unread := map[id.Node]int64{}
	for g := range l.Groups.groupsOf(pt) {
		if !g.standalone {
			unread[g.group] = g.delivery.Ahead(log) + l.Groups.expiredUnread(g, log)
		}
	}
	for _, group := range subscribers {
		if _, counted := unread[group]; !counted {
			unread[group] = new(delivery.Group).Ahead(log)
		}
	}
	return unread
}

// GroupResumed reports whether a group has fetched p on cluster c from a committed offset, or has passed over records there.
// A consumer without a group needs no committed offset, so any position counts.
func (gs *Groups) GroupResumed(group id.Node, c id.Cluster, p id.Partition) bool {
	_, skipped := gs.GroupReads(group, c, p)
	g := gs.seekGroup(group, p)
	return skipped > 0 || g.standalone || g.delivery.Resumed(c)
}

// noReads stands for every group that has not read a partition. Nothing writes to it.
var noReads GroupReads

// seekGroup is like ReadsOfGroup, but does not add an entry to the ledger. The result is read-only.
func (gs *Groups) seekGroup(group id.Node, p id.Partition) *GroupReads {
	for g := range gs.groupsOf(gs.ledger.Seek(p)) {
		if g.group == group {
			return g
		}
	}
	return &noReads
}

// groupReports returns the reports of a partition, in the order of the groups' first reads.
func (a *audit) groupReports() (list []GroupReport) {
	for g := range a.Groups.groupsOf(a.pt) {
		for _, o := range g.On {
			if o.Again+o.Skipped > 0 && !g.standalone {
				list = append(list, GroupReport{g.group, o.Cluster, o.Again, o.Skipped})
			}
		}
	}
	return list
}

func (g *GroupReads) clone() GroupReads {
	c := *g
	c.delivery, c.On = g.delivery.Clone(), slices.Clone(g.On)
	return c
}

func (g *GroupReads) appendState(l *Ledger, dst []byte) []byte {
	dst = Words(dst, uint64(g.group)<<32|uint64(l.Parts[g.slot].ID.Word()), uint64(len(g.On))<<1|id.Bit64(g.standalone))
	for _, o := range g.On {
		dst = Words(dst, uint64(o.Cluster), uint64(o.Again), uint64(o.Skipped))
	}
	return g.delivery.AppendState(dst)
}
