package ledger

import (
	"slices"

	"mirrorsim/checkers/internal/committed"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// GroupReads is what a group has read of a partition, on whichever cluster: a record is told by its offset and by what it
// is, so that one that was mirrored is the same.
type GroupReads struct {
	group id.Node
	slot  int32
	Seen  []seenRecord // the first of each batch; ordered by offset
	until int64        // an offset that an admin set above the high watermark: records that arrive below it are skipped on purpose
	stale int64        // likewise for a position that its reset policy took from a deposed leader, which is not on purpose
	On    []GroupOn

	withheld []withheldBatch  // in Seen as steppedOver
	uncopied []uncopiedRecord // unread, and below a cluster's log start offset when it was promoted; never changed in place
}

// progress is what became of a batch that a group has moved past. It only rises.
type progress uint8

const (
	steppedOver progress = iota + 1 // the group has not received it, and has not skipped it so far
	counted                         // the group has skipped it, and GroupOn.Skipped includes it
	consumed                        // the group has read it, or has given it up on purpose
)

// seenRecord is the first record of a batch that the group has moved past.
type seenRecord struct {
	Offset int64
	record record.Record
	last   int64 // of its batch
	state  progress
}

// GroupOn is how a group goes on on one cluster.
type GroupOn struct {
	Cluster id.Cluster
	fetched bool  // it has a committed offset, and takes it as its position next
	resets  bool  // it has none, or one that is out of range: its reset policy gives the next position
	due     bool  // it has resumed from a committed offset, and read nothing since
	judged  bool  // it has fetched from a committed offset, so Skipped was measured
	Again   int64 // records that it has read there, and had read before
	Skipped int64 // records that it has passed over by resuming there

	skippedByReset int64 // unread records that its reset policy has moved it past there, when it was no longer a new group

	// A member whose offset is lowered has to rejoin and resume from there. What it skips above that counts only if it commits.
	lowered     bool // the newest stored offset is loweredTo
	loweredTo   int64
	uncommitted resumed
}

// resumed is what a read of a group that has resumed tells: how many records stand between the last one that it had read of
// this history and its position, and which is the first.
type resumed struct {
	Judged  bool
	At      int64 // the position
	Skipped int64
	First   *record.Batch
	Stale   bool // they all lie below a position from a deposed leader
	Unclean bool // a fault outside the fault model removed or restored a batch at the offsets of First

	Withheld bool // First was aborted when the group moved past it
	ByCommit bool // At is an offset that the member has committed, not one that it has resumed from
}

// reads is what the group has read of the partition, made when there is nothing.
func (l *Ledger) ReadsOfGroup(group id.Node, slot int32) *GroupReads {
	for i := range l.Groups {
		if g := &l.Groups[i]; g.group == group && g.slot == slot {
			return g
		}
	}
	l.Groups = append(l.Groups, GroupReads{group: group, slot: slot})
	return &l.Groups[len(l.Groups)-1]
}

func (g *GroupReads) at(c id.Cluster) *GroupOn {
	for i := range g.On {
		if g.On[i].Cluster == c {
			return &g.On[i]
		}
	}
	g.On = append(g.On, GroupOn{Cluster: c})
	return &g.On[len(g.On)-1]
}

// find is where b's first record is, or would be, among those that were read.
func (g *GroupReads) find(b *record.Batch) (int, bool) {
	i, _ := slices.BinarySearchFunc(g.Seen, b.Base, func(x seenRecord, offset int64) int { return int(x.Offset - offset) })
	for ; i < len(g.Seen) && g.Seen[i].Offset == b.Base; i++ {
		if g.Seen[i].record == b.Records[0] {
			return i, true
		}
	}
	return i, false
}

// Add notes that b was read; again tells whether it had been before.
func (g *GroupReads) Add(b *record.Batch) (again bool) { return g.note(b, consumed) == consumed }

// note raises the progress of b to state. It returns the previous progress, or 0 if there was none.
func (g *GroupReads) note(b *record.Batch, state progress) progress {
	i, found := g.find(b)
	if !found {
		g.Seen = slices.Insert(g.Seen, i, seenRecord{Offset: b.Base, record: b.Records[0], last: b.Last})
	}
	before := g.Seen[i].state
	g.Seen[i].state = max(before, state)
	if before > steppedOver || state == steppedOver {
		return before
	}
	if found {
		g.withheld = slices.DeleteFunc(g.withheld, func(x withheldBatch) bool { return SameRecords(x.batch, b) })
	}
	g.dropUncopied(func(x uncopiedRecord) bool { return SameRecords(x.batch, b) })
	return before
}

// Forget drops the batches that end below offset low. One that begins there may reach above it.
func (g *GroupReads) Forget(low int64) {
	g.Seen = slices.DeleteFunc(g.Seen, func(x seenRecord) bool { return x.last < low })
	g.withheld = slices.DeleteFunc(g.withheld, func(x withheldBatch) bool { return x.batch.Last < low })
}

// giveUp notes that the group skips the records below offset on cluster c on purpose: an admin has set its offset, or its reset
// policy its position. It reports whether the offset lies beyond the committed log, where other records may yet appear.
func (l *Ledger) giveUp(g *GroupReads, c id.Cluster, offset int64) (beyond bool) {
	s := l.StandingLog(l.Parts[g.slot], c)
	for _, x := range l.unreadBelow(g, offset) {
		if s != nil && x.offset < s.Start {
			g.Add(x.batch)
		}
	}
	l.passDeleted(g, c, offset, consumed)
	for i := 0; s != nil && i < len(s.Log) && s.Log[i].Batch.Base < offset; i++ {
		if b := s.Log[i].Batch; len(b.Records) > 0 {
			g.Add(b)
		}
	}
	return s == nil || s.deleted || offset > s.HighWatermark
}

// passDeleted notes that the group moves past the records below offset that some cluster has deleted. On cluster c that includes
// uncommitted ones, which a mirror's leader drops when it restarts its log at a higher offset.
func (l *Ledger) passDeleted(g *GroupReads, c id.Cluster, offset int64, state progress) {
	pt := l.Parts[g.slot]
	standing := l.StandingLog(pt, c)
	for n, s := range pt.Replicas {
		if standing == nil || s == nil || l.Cluster(id.Node(n)) != c {
			continue
		}
		for _, e := range s.Log[:s.Position(min(offset, standing.Start))] {
			if len(e.Batch.Records) > 0 {
				g.note(e.Batch, state)
			}
		}
	}
	for _, cp := range pt.In {
		for _, x := range cp.History.Below(offset) {
			if x.Expired && len(x.Records) > 0 {
				g.note(x.Batch, state) // deleted, but a replica that has not heard of that may be elected
			}
		}
	}
}

// foldOffsetStored takes in an offset that a group coordinator of cluster c has appended.
func (l *Ledger) foldOffsetStored(c id.Cluster, stored typed.OffsetStored) {
	g := l.ReadsOfGroup(stored.Group, l.Part(stored.Partition).Slot)
	l.Was.Resumed = resumed{}
	o := g.at(c)
	o.lowered, o.loweredTo = stored.Origin == record.CommitLower, stored.Offset
	switch stored.Origin {
	case record.CommitAdmin:
		if l.giveUp(g, c, stored.Offset) {
			g.until = max(g.until, stored.Offset)
		}
	case record.CommitMirror:
		if stored.Epoch < 0 { // raised to the log start
			l.passDeleted(g, c, stored.Offset, steppedOver)
		}
	case record.CommitMember:
		l.countSkipped(o, o.uncommitted)
	}
}

// resume counts what a group has skipped, unless that has to wait for its member's commit.
func (l *Ledger) resume(g *GroupReads, o *GroupOn, s *Shadow, position int64) (skipped int64) {
	r := g.passedOver(l.Parts[g.slot], s, position)
	l.skipUncopied(g, o, s)
	if o.lowered && position > o.loweredTo {
		o.uncommitted = r
		return r.Skipped
	}
	g.skipWithheld(s, &r)
	l.countSkipped(o, r)
	return r.Skipped
}

// countSkipped adds r to the group's count on one cluster, and passes it to the checkers.
func (l *Ledger) countSkipped(o *GroupOn, r resumed) {
	l.Was.Resumed, o.uncommitted = r, resumed{}
	o.judged, o.Skipped = o.judged || r.Judged, o.Skipped+r.Skipped
}

// foldOffsetFetched notes where a member's next position comes from: its committed offset, or its reset policy if it has none.
func (l *Ledger) foldOffsetFetched(member id.Node, fetched typed.OffsetFetched) {
	o := l.ReadsOfGroup(member, l.Part(fetched.Partition).Slot).at(fetched.Cluster)
	o.fetched = fetched.Offset >= 0
	o.resets = !o.fetched
	o.uncommitted = resumed{}
}

// foldGroupMoved takes a position that is not where the last read ended.
func (l *Ledger) foldGroupMoved(member id.Node, moved typed.ConsumerMoved) {
	if moved.Code != wire.OK || !l.client(member).group {
		return
	}
	g := l.ReadsOfGroup(member, l.Part(moved.Partition).Slot)
	o := g.at(moved.Cluster)
	switch {
	case o.fetched:
		o.due = true
	case o.resets:
		if s := l.StandingLog(l.Parts[g.slot], o.Cluster); o.due && s != nil { // its committed offset was out of range
			l.skipUncopied(g, o, s)
		}
		o.due = false
		l.countSkippedByReset(g, o, moved.Position)
		if l.giveUp(g, o.Cluster, moved.Position) {
			g.stale = max(g.stale, moved.Position)
		}
	}
	o.fetched, o.resets = false, false
}

// countSkippedByReset counts the unread records below a position that the reset policy has given. A group that is new to the partition
// skips nothing: the policy only says where it starts.
func (l *Ledger) countSkippedByReset(g *GroupReads, o *GroupOn, position int64) {
	pt := l.Parts[g.slot]
	isNew := len(g.Seen) == 0 && len(g.On) == 1
	if s := l.StandingLog(pt, o.Cluster); s != nil && !isNew {
		o.skippedByReset += g.passedOver(pt, s, position).Skipped
	}
}

// foldGroupRead takes what a group's member has read from the log s; known tells whether that log is still as it was when it
// answered.
func (l *Ledger) foldGroupRead(pt *Part, s *Shadow, known bool, member id.Node, read typed.ConsumerRead) {
	if !l.client(member).group {
		return
	}
	g := l.ReadsOfGroup(member, pt.Slot)
	o := g.at(read.Cluster)
	if o.due && known {
		l.resume(g, o, s, read.From)
	}
	o.due = false
	add := func(b *record.Batch) {
		if len(b.Records) > 0 && g.Add(b) {
			o.Again += int64(len(b.Records))
		}
	}
	for i, served := 0, pt.In[read.Cluster].History.Below(read.To); !known && i < len(served); i++ {
		x := &served[i] // retention or a reassignment may have taken it from s while the response was in flight
		if (x.Expired && x.Last < s.Start || x.Held && x.Base >= s.End) && read.From <= x.Last && x.Replicas.Has(read.Broker) {
			add(x.Batch)
		}
	}
	filtered := read.ReadCommitted && read.Digest == l.Was.Digest // the member received exactly the batches that s does not hide
	for i := s.Position(read.From); i < len(s.Log) && s.Log[i].Batch.Base < read.To; i++ {
		if b := s.Log[i].Batch; filtered && len(b.Records) > 0 && s.Hidden(b) {
			g.withhold(s, b)
		} else {
			add(b)
		}
	}
}

// foldGroupPolled takes in a fetch response without records. If the leader accepts the position that a group has resumed from,
// the group has skipped the unread records below it, whether or not another record is ever written.
func (l *Ledger) foldGroupPolled(pt *Part, s *Shadow, broker id.Node, fetch typed.FetchAnswered) {
	member, c := fetch.To, l.Cluster(broker)
	if fetch.Code != wire.OK || fetch.Diverging || !l.client(member).group || !pt.In[c].Current(broker, s) {
		return
	}
	g := l.ReadsOfGroup(member, pt.Slot)
	if o := g.at(c); o.due {
		o.due = l.resume(g, o, s, fetch.FetchOffset) == 0 // the records below the position may still be replaced before the first read
	}
}

// passedOver walks down from a position to the last record that the group has read, or to the log start.
func (g *GroupReads) passedOver(pt *Part, s *Shadow, position int64) resumed {
	r := resumed{Judged: true, At: position}
	for i := len(s.Log) - 1; i >= 0; i-- {
		b := s.Log[i].Batch
		if b.Last >= position || b.Base < g.until || len(b.Records) == 0 {
			continue
		}
		if _, found := g.find(b); found {
			break
		}
		r.Stale = b.Base < g.stale && (r.Stale || r.Skipped == 0)
		r.Skipped += int64(len(b.Records))
		r.First, r.Unclean = b, pt.Fault(0, committed.Offsets(b.Base, b.Last)) != ""
	}
	return r
}

// forgetResumed takes in that the topic was deleted on cluster c, and the committed offsets with it. A member that goes on at its
// position in another copy of the topic has not resumed there.
func (l *Ledger) forgetResumed(slot int32, c id.Cluster) {
	for i := range l.Groups {
		for k := range l.Groups[i].On {
			if o := &l.Groups[i].On[k]; o.Cluster == c && l.Groups[i].slot == slot {
				o.fetched, o.resets, o.due = false, false, false
				l.Groups[i].dropUncopied(func(x uncopiedRecord) bool { return x.cluster == c })
			}
		}
	}
}

// GroupReads are how many records of p a group has read again on cluster c, and how many it has passed over there by resuming
// from a committed offset.
func (l *Ledger) GroupReads(group id.Node, c id.Cluster, p id.Partition) (again, skipped int64) {
	o := l.groupOn(group, c, p)
	return o.Again, o.Skipped
}

// SkippedByReset returns how many unread records of p a group has skipped on cluster c because it had no usable committed offset there.
// The records that were written before the group first consumed p do not count.
func (l *Ledger) SkippedByReset(group id.Node, c id.Cluster, p id.Partition) int64 {
	return l.groupOn(group, c, p).skippedByReset
}

// GroupResumed reports whether a group has fetched p on cluster c from a committed offset.
func (l *Ledger) GroupResumed(group id.Node, c id.Cluster, p id.Partition) bool {
	return l.groupOn(group, c, p).judged
}

func (l *Ledger) groupOn(group id.Node, c id.Cluster, p id.Partition) GroupOn {
	pt := l.Seek(p)
	for i := range l.Groups {
		if g := &l.Groups[i]; pt != nil && g.group == group && g.slot == pt.Slot {
			for _, o := range g.On {
				if o.Cluster == c {
					return o
				}
			}
		}
	}
	return GroupOn{}
}

// groupReports are those of a partition, in the order of the groups' first reads.
func (l *Ledger) groupReports(pt *Part) (list []GroupReport) {
	for i := range l.Groups {
		g := &l.Groups[i]
		for _, o := range g.On {
			if g.slot == pt.Slot && o.Again+o.Skipped > 0 {
				list = append(list, GroupReport{g.group, o.Cluster, o.Again, o.Skipped})
			}
		}
	}
	return list
}

func (g *GroupReads) clone() GroupReads {
	c := *g
	c.Seen, c.On, c.withheld = slices.Clone(g.Seen), slices.Clone(g.On), slices.Clone(g.withheld)
	return c
}

func (g *GroupReads) appendState(l *Ledger, dst []byte) []byte {
	dst = Words(dst, uint64(g.group)<<32|uint64(l.Parts[g.slot].ID.Word()), uint64(len(g.Seen)), uint64(len(g.On)), uint64(g.until),
		uint64(g.stale))
	for _, x := range g.Seen {
		dst = Words(dst, uint64(x.Offset), x.record.Key, x.record.Value, uint64(x.state))
	}
	dst = Words(dst, uint64(len(g.withheld)))
	for _, x := range g.withheld {
		dst = Words(dst, uint64(x.batch.Base), x.batch.Records[0].Value)
	}
	for _, o := range g.On {
		dst = Words(dst, uint64(o.Cluster)<<8|flagBits(o.lowered, o.judged, o.due, o.resets, o.fetched),
			uint64(o.Again), uint64(o.Skipped), uint64(o.uncommitted.Skipped), uint64(o.loweredTo), uint64(o.skippedByReset))
	}
	dst = Words(dst, uint64(len(g.uncopied)))
	for _, x := range g.uncopied {
		dst = Words(dst, uint64(x.cluster), uint64(x.offset), x.batch.Records[0].Value)
	}
	return dst
}
