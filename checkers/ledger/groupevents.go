package ledger

import (
	"slices"

	"mirrorsim/checkers/internal/facts/book"
	"mirrorsim/checkers/internal/facts/committed"
	"mirrorsim/checkers/internal/facts/delivery"
	"mirrorsim/checkers/internal/facts/production"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// This file passes the events of consumer groups to package delivery, and shows it the logs. A consumer without a group is judged as a
// group that commits no offset.

// readsOf returns the entry of a consumer that has a position in pt. A group's member has joined before that.
func (gs *Groups) readsOf(consumer id.Node, pt *Part) *GroupReads {
	g := gs.addGroup(consumer, pt.Slot)
	g.standalone = !gs.ledger.Clients.add(consumer).group
	return g
}

// groupLog is a replica's log as package delivery sees it.
type groupLog struct {
	ledger  *Ledger
	pt      *Part
	cluster id.Cluster
	log     searchable // its Shadow is nil if the cluster has no log
}

func (gs *Groups) groupLog(pt *Part, c id.Cluster, s *Shadow) *groupLog {
	return &groupLog{gs.ledger, pt, c, searchable{Shadow: s}}
}

func (v *groupLog) Bounds() delivery.Bounds {
	bounds := delivery.Bounds{Now: v.ledger.Production.actOf(v.cluster), Contents: delivery.Contents{Broker: id.None}}
	if s := v.log.Shadow; s != nil && !s.deleted {
		bounds.Contents = delivery.Contents{Broker: id.Node(slices.Index(v.pt.Replicas, s)), Cuts: s.Cuts, Detached: v.detached()}
		bounds.LastStable, bounds.HighWatermark = s.LastStable(), s.HighWatermark
	}
	return bounds
}

// detached reports whether another cluster is active, and this one does not mirror the partition.
func (v *groupLog) detached() bool {
	active := v.pt.Loss.Authority
	return active != NoCluster && active != v.cluster && v.ledger.Mirrors.RunningFrom(v.pt.In[v.cluster], v.cluster) == NoCluster
}

func (v *groupLog) Writes(from, to int64) []book.Write { return v.pt.book.Between(from, to) }

func (v *groupLog) Standing(w *book.Write) delivery.Standing {
	s := v.log.Shadow
	switch found, entry := v.log.find(w); {
	case v.pt.book.Revived(w):
		return delivery.Deleted
	case found == held:
		return s.standingOf(entry.Now)
	case found == cleaned && entry != nil && v.log.aborts(entry):
		return delivery.Aborted
	case found == cleaned:
		return delivery.Compacted
	case s == nil || w.Offset >= s.Start, v.detached() && !w.Copies.Has(v.cluster) && !w.Trail.Precedes(v.cluster):
		return delivery.Foreign
	case v.mayBeOwed(w):
		return delivery.Uncopied
	}
	return delivery.Deleted
}

// mayBeOwed reports whether a group that starts above w in this log may have missed it. An old source's own retention leaves such
// records, because a failback starts at its log end.
func (v *groupLog) mayBeOwed(w *book.Write) bool {
	timeline := v.ledger.Production.productionOf(v.pt)
	if w.Compacted || slices.ContainsFunc(w.Deletions, func(d book.Deletion) bool { return timeline.Final(d.Act) }) {
		return false
	}
	return w.RemovedBy.Has(v.cluster) || v.pt.activeHolds(v.cluster, w.Batch)
}

// origins returns the logs in which an application may have reached an offset that it now uses on this cluster: the cluster's own, past
// and present, and those of the clusters that production has left. A drill on another cluster does not count.
func (v *groupLog) origins(offset int64) (branches []committed.Branch) {
	for c, cp := range v.pt.In {
		if id.Cluster(c) == v.cluster {
			branches = append(branches, committed.BranchesTo(&cp.History, offset)...)
		} else if v.ledger.Production.productionOf(v.pt).HasLeft(id.Cluster(c)) {
			branches = append(branches, slices.DeleteFunc(committed.BranchesTo(&cp.History, offset), v.hasDrillWrite)...)
		}
	}
	return branches
}

// hasDrillWrite reports whether the newest record of a branch was written in a drill.
func (v *groupLog) hasDrillWrite(b committed.Branch) bool {
	for _, batch := range slices.Backward(b) {
		for w := range v.pt.book.Of(batch) {
			return v.ledger.Production.productionOf(v.pt).InDrill(production.Act{Cluster: w.Cluster, At: w.Written})
		}
	}
	return false
}

// foldInitialOffsets applies the committed offsets of the initial state, which only the logs of __consumer_offsets show.
func (gs *Groups) foldInitialOffsets() {
	l := gs.ledger
	for _, offsets := range l.Parts {
		for c := range id.Cluster(l.Clusters) {
			log := l.Logs.OfCluster(offsets, c)
			for i := 0; l.Topic(offsets).Offsets && log != nil && i < len(log.Log); i++ {
				gs.foldInitialCommits(c, log.Log[i].Batch.Groups)
			}
		}
	}
}

func (gs *Groups) foldInitialCommits(c id.Cluster, records []record.GroupRecord) {
	for _, r := range records {
		if pt := gs.ledger.Seek(r.Partition); r.Kind == record.OffsetCommit && pt != nil {
			g := gs.addGroup(r.Group.Client, pt.Slot)
			g.delivery.ConsumedBefore(gs.groupLog(pt, c, gs.ledger.Logs.OfCluster(pt, c)), r.Offset)
		}
	}
}

// foldGroupAssigned applies that a group which has consumed any partition of a topic has begun to consume all of it. Partitions that are
// assigned before the group has a position in any of them belong to its first start.
func (gs *Groups) foldGroupAssigned(member id.Node, pt *Part) {
	for i := range gs.reads {
		if g := &gs.reads[i]; g.group == member && gs.ledger.Parts[g.slot].Topic == pt.Topic && g.delivery.Consumed() {
			gs.addGroup(member, pt.Slot).delivery.Begin()
			return
		}
	}
}

// foldOffsetStored applies an offset that a group coordinator of cluster c has appended.
func (gs *Groups) foldOffsetStored(c id.Cluster, stored typed.OffsetStored) {
	pt := gs.ledger.addPart(stored.Partition)
	log := gs.groupLog(pt, c, gs.ledger.Logs.OfCluster(pt, c))
	g := &gs.addGroup(stored.Group, pt.Slot).delivery
	g.VersionStored(c, stored.StoredEnd, stored.Tombstone)
	g.OffsetStored(log, stored.Offset, stored.Epoch, stored.Origin)
}

// foldGroupStored applies a new generation of a group on cluster c.
func (gs *Groups) foldGroupStored(c id.Cluster, group id.Node) {
	for i := range gs.reads {
		if g := &gs.reads[i]; g.group == group {
			g.delivery.GenerationChanged(c)
		}
	}
}

func (gs *Groups) foldOffsetFetchHeld(c id.Cluster, held typed.OffsetFetchHeld) {
	gs.addGroup(held.Group, gs.ledger.addPart(held.Partition).Slot).delivery.FetchHeld(c)
}

func (gs *Groups) foldOffsetFetched(member id.Node, fetched typed.OffsetFetched) {
	gs.addGroup(member, gs.ledger.addPart(fetched.Partition).Slot).delivery.OffsetFetched(fetched.Cluster, fetched.Offset, fetched.Epoch)
}

// foldReaderMoved applies a position that is not where the consumer's last read ended.
func (gs *Groups) foldReaderMoved(member id.Node, moved typed.ConsumerMoved) {
	if moved.Code != wire.OK {
		return
	}
	pt := gs.ledger.addPart(moved.Partition)
	g, log := gs.readsOf(member, pt), gs.groupLog(pt, moved.Cluster, gs.ledger.Logs.OfCluster(pt, moved.Cluster))
	switch {
	case moved.Seek:
		origins := log.origins(moved.Position)
		g.delivery.Seek(log, delivery.Seek{Offset: moved.Position, ReadCommitted: moved.ReadCommitted, Origins: origins})
	case moved.Epoch < 0: // a committed offset, or else a reset, which a failed validation causes without any fetch
		g.delivery.OutOfRange(moved.Cluster)
	}
	g.delivery.Moved(log, moved.Position)
	gs.countSkips(g)
}

// foldReaderRead applies what a consumer has read from the log s.
func (gs *Groups) foldReaderRead(pt *Part, s *Shadow, member id.Node, read typed.ConsumerRead) {
	l := gs.ledger
	g, log := gs.readsOf(member, pt), gs.groupLog(pt, read.Cluster, s)
	batches, recorded := l.Clients.add(member).received(s, read)
	for _, b := range batches {
		pt.noteReturnedRead(read.Cluster, b, read.From)
		if again := g.delivery.Receive(b, read.From); !g.standalone { // a standalone consumer has no committed offset to resume from
			g.at(read.Cluster).Again += again
		}
	}
	if !recorded && !l.Was.Judgeable { // the log has changed since it responded, so nothing tells what the member got
		g.delivery.Waive(log, read.From, read.To)
	}
	if response := l.Clients.add(member).read(pt.Slot, read.Cluster); s != nil && response.server == read.Broker {
		for _, offset := range s.gapsRefilledSince(response.cuts, read.From, read.To) {
			g.delivery.Waive(log, offset, offset+1)
		}
	}
	g.delivery.ReadThrough(log, read.From, read.To)
	if app := l.Records.Processor(member); app != nil {
		app.ReadPast(pt.ID, supersededIn(pt, read, batches))
	}
}

// served returns the batches that the log would give to the application for a read.
func (s *Shadow) served(read typed.ConsumerRead) (batches []*record.Batch) {
	for _, entry := range s.Log[s.Position(read.From):] {
		if entry.Batch.Base >= read.To {
			break
		}
		if entry.Now != nil && (!read.ReadCommitted || !s.Hidden(entry.Now)) {
			batches = append(batches, entry.Now)
		}
	}
	return batches
}

// standingOf returns the standing of a data batch that the log has.
func (s *Shadow) standingOf(b *record.Batch) delivery.Standing {
	if !b.Transactional {
		return delivery.Committed
	}
	switch x := s.TransactionOf(b); {
	case x == nil || x.How == open || x.marker >= s.HighWatermark:
		return delivery.Open
	case x.How == committedTxn:
		return delivery.Committed
	}
	return delivery.Aborted
}

// foldAnswerToReader judges the position of a consumer whose fetch the broker with the log s has answered. It has skipped the
// unread records below an accepted position, whether or not another record is ever written.
func (gs *Groups) foldAnswerToReader(pt *Part, s *Shadow, broker id.Node, fetch typed.FetchAnswered) {
	c := gs.ledger.Cluster(broker)
	r := gs.ledger.Clients.add(fetch.To).read(pt.Slot, c)
	if r.next != fetch.FetchOffset || r.left { // the member is not waiting for this response
		return
	}
	g := gs.readsOf(fetch.To, pt)
	switch {
	case fetch.Code == wire.OffsetOutOfRange && !g.standalone: // if that response is lost, the consumer keeps its position
		g.delivery.OutOfRange(c)
	case fetch.Code == wire.OK && !fetch.Diverging && pt.In[c].Current(broker, s):
		before := len(g.delivery.Skips())
		gs.publish(g, before, fetch.FetchOffset, g.delivery.Accepted(gs.groupLog(pt, c, s), fetch.FetchOffset))
	}
}

// foldMemberCommitted judges an offset that a member has committed on cluster c. Its leader epoch would take a consumer back to where
// the log has diverged, so only the records below that count.
func (gs *Groups) foldMemberCommitted(c id.Cluster, commit typed.OffsetCommitted) {
	l := gs.ledger
	pt := l.addPart(commit.Partition)
	g, s := gs.addGroup(commit.Group, pt.Slot), l.Logs.OfCluster(pt, c)
	if k := l.Clients.ByNode[commit.Group]; s == nil || k == nil || !k.group { // the history does not show what the member has read
		return
	}
	position := commit.Offset
	if i := slices.IndexFunc(s.epochs, func(e Epoch) bool { return e.Epoch > commit.Epoch }); i >= 0 && commit.Epoch >= 0 {
		position = min(position, s.epochs[i].Start)
	}
	if l.Topology.Options["offset-reclamp"] == "all-and-fence" {
		position = min(position, s.discardedFrom(&pt.In[c].History, commit))
	}
	before := len(g.delivery.Skips())
	gs.publish(g, before, commit.Offset, g.delivery.Committed(gs.groupLog(pt, c, s), position))
	l.Was.Resumed.ByCommit = true
}

// discardedFrom returns where the log has left the branch of h on which an offset was committed, if it has discarded that offset's whole
// leader epoch. Under offset-reclamp=all-and-fence the epoch ends there. Otherwise it returns the offset.
func (s *Shadow) discardedFrom(h *committed.History, commit typed.OffsetCommitted) int64 {
	if commit.Epoch < 0 || slices.ContainsFunc(s.epochs, func(e Epoch) bool { return e.Epoch == commit.Epoch }) {
		return commit.Offset
	}
	for _, branch := range committed.BranchesTo(h, commit.Offset) {
		if branch[len(branch)-1].LeaderEpoch != commit.Epoch {
			continue
		}
		for _, b := range branch.From(s.Start) {
			if !s.Holds(b) {
				return b.Base
			}
		}
	}
	return commit.Offset
}

// publish passes the judgement of a position to the checkers. The group had skipsBefore skips before it.
func (gs *Groups) publish(g *GroupReads, skipsBefore int, position int64, finding delivery.Finding) {
	gs.ledger.Was.Resumed = Resumption{
		Judged:   !g.standalone && (finding.Resumed || finding.Skipped > 0),
		At:       position,
		Skipped:  finding.Skipped,
		First:    finding.First,
		Stale:    finding.Stale,
		Withheld: finding.Withheld,
	}
	if finding.Skipped > 0 || len(g.delivery.Skips()) > skipsBefore {
		gs.countSkips(g)
	}
}
