package checkers

import (
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// groupOffset: when it is stored, a mirror's commit for a group is at most the destination's high watermark and at least its
// log start, and its epoch is that of the record before it in the destination's log; one without an epoch was raised to the log
// start, or the source's had none. A group that resumes from a committed offset passes over no record between the last one
// that it has read of that history, on whichever cluster, and its position; what an admin or the group's own reset policy
// passes over is meant, and a reset to a deposed leader's log end is excused. What a group's member, or an admin, commits after
// STOPPED is replaced by no mirror until the topic is started again. A coordinator takes an offset for committed only when its
// record is below the high watermark.
type groupOffset struct {
	places    groupPlaces
	bounded   perCluster[boundedAt]
	own       []ownCommit   // since STOPPED; in the order in which they came
	overtaken []event.Event // see deferOvertaken
}

// boundedAt is the leader's log start when it last bounded an offset for the mirror. The start may move on before that is stored.
type boundedAt struct {
	known bool
	start int64
	past  int64 // the different start before that, for a commit that is delayed across a whole sync
	high  int64 // its high watermark
	epoch int32 // that leader's
}

// ownCommit is a commit that a group's member or an admin has made on a cluster that has stopped mirroring the partition.
type ownCommit struct {
	cluster id.Cluster
	group   id.Node
	at      id.Partition
	index   uint64 // of the event that stored it
	offset  int64
}

// Properties are those that this checker judges.
func (*groupOffset) Properties() []ID { return []ID{GroupOffset} }

// Kinds are the events that it looks at.
func (*groupOffset) Kinds() []event.Kind {
	return []event.Kind{event.OffsetStored, event.OffsetCommitted, event.ConsumerRead, event.FetchAnswered, event.IntentChanged,
		event.ReplicaReported, event.Appended}
}

// Finish reports the overtaken commits that were never lowered.
func (c *groupOffset) Finish(l *Ledger, r *Reporter) { c.reportOvertaken(l, nil, r) }

// Clone is a copy of which neither side sees the other's changes.
func (c *groupOffset) Clone() Checker {
	return &groupOffset{places: slices.Clone(c.places), bounded: c.bounded.clone(), own: slices.Clone(c.own), overtaken: slices.Clone(c.overtaken)}
}

// AppendState appends the commits since STOPPED, and where groups are placed.
func (c *groupOffset) AppendState(dst []byte) []byte {
	dst = c.places.appendState(dst)
	for _, x := range c.bounded.rows {
		dst = ledger.Words(dst, uint64(x.start)<<1|id.Bit64(x.known), uint64(x.epoch), uint64(x.high), uint64(x.past))
	}
	for _, e := range c.overtaken {
		dst = ledger.Words(dst, uint64(e.Node)<<40|uint64(e.Peer)<<32|uint64(e.Partition.Word()), uint64(e.Offset))
	}
	for _, x := range c.own {
		dst = ledger.Words(dst, uint64(x.cluster)<<40|uint64(x.group)<<32|uint64(x.at.Word()), uint64(x.offset))
	}
	return dst
}

// Observe judges e.
func (c *groupOffset) Observe(l *Ledger, e *event.Event, r *Reporter) {
	switch e.Kind {
	case event.Appended:
		c.reportOvertaken(l, e, r)
	case event.ConsumerRead:
		judgeResumed(l, e, e.Node, id.Cluster(e.From), r)
	case event.FetchAnswered:
		if event.Fetcher(e.From) == event.Consumer {
			judgeResumed(l, e, e.Peer, l.Cluster(e.Node), r)
		}
	case event.ReplicaReported:
		if event.ReportCause(e.Cause) == event.ReportOffsetSync {
			pt := l.Part(e.Partition)
			x := c.bounded.at(l, pt, l.Cluster(e.Node))
			if x.start != e.Offset {
				x.past = x.start
			}
			*x = boundedAt{true, e.Offset, x.past, pt.Replicas[e.Node].HighWatermark, e.LeaderEpoch}
		}
	case event.IntentChanged:
		if record.Desired(e.To) == record.WantMirroring {
			cluster := l.Cluster(e.Node)
			c.own = slices.DeleteFunc(c.own, func(x ownCommit) bool { return x.cluster == cluster && x.at.Topic == e.Partition.Topic })
		}
	case event.OffsetCommitted:
		c.places.judgeCommitted(l, e, r)
	case event.OffsetStored:
		c.places.note(l, e)
		judgeResumed(l, e, e.Peer, l.Cluster(e.Node), r)
		c.overtaken = slices.DeleteFunc(c.overtaken, func(x event.Event) bool {
			return samePartition(l, &x, e) && x.Peer == e.Peer && e.Offset <= x.End
		})
		if e.To == 1 {
			return // a tombstone: the topic is gone
		}
		switch origin := record.CommitOrigin(e.Cause); origin {
		case record.CommitMirror, record.CommitLower:
			if storedByDeposed(l, e) {
				return
			}
			c.judgeReplaced(l, e, r)
			if origin == record.CommitMirror && !c.deferOvertaken(l, e) {
				judgeBounds(l, e, *c.bounded.at(l, l.Part(e.Partition), l.Cluster(e.Node)), r)
			}
		default:
			c.note(l, e)
		}
	}
}

// storedByDeposed reports whether the coordinator that stored the offset of e is outside the ISR of its partition. Such a write
// cannot be committed.
func storedByDeposed(l *Ledger, e *event.Event) bool {
	return slices.ContainsFunc(l.Parts, func(pt *ledger.Part) bool {
		s, cp := pt.Replicas[e.Node], pt.In[l.Cluster(e.Node)]
		if s == nil || s.Role != Leading || len(s.Log) == 0 || cp.ISR.Has(e.Node) {
			return false
		}
		return slices.ContainsFunc(s.Log[len(s.Log)-1].Batch.Groups, func(x record.GroupRecord) bool {
			return x.Group.Client == e.Peer && x.Partition == e.Partition && x.Offset == e.Offset
		})
	})
}

// deferOvertaken postpones the verdict on a mirror's commit that the current leader bounded correctly just before it truncated. Like
// a commit stored before the truncation, it is legal if it is lowered to the log end, kept in End, before anything is appended.
func (c *groupOffset) deferOvertaken(l *Ledger, e *event.Event) bool {
	cluster, pt := l.Cluster(e.Node), l.Part(e.Partition)
	s, bounded := l.LeaderLog(pt, cluster), c.bounded.at(l, pt, cluster)
	if !l.Topology.LowersOffsets || s == nil || bounded.epoch != pt.In[cluster].LeaderEpoch || e.Offset <= s.End || e.Offset > bounded.high {
		return false
	}
	commit := *e
	commit.End = s.End
	c.overtaken = append(c.overtaken, commit)
	return true
}

// reportOvertaken reports the deferred commits of the partition that was appended to, or all of them if appended is nil.
func (c *groupOffset) reportOvertaken(l *Ledger, appended *event.Event, r *Reporter) {
	for i := len(c.overtaken) - 1; i >= 0; i-- {
		if e := &c.overtaken[i]; appended == nil || samePartition(l, e, appended) && appended.Batch.Last >= e.End {
			commit := "the mirror committed offset " + ledger.Num(e.Offset) + " for group " + l.Name(e.Peer) + " in " +
				l.Where(l.Part(e.Partition), l.Cluster(e.Node))
			truncated := "the log was truncated to offset " + ledger.Num(e.End)
			r.Violated(GroupOffset, ledger.Complaint(commit+" after "+truncated+", and did not lower it", truncated, commit, 0, e))
			c.overtaken = slices.Delete(c.overtaken, i, i+1)
		}
	}
}

func samePartition(l *Ledger, a, b *event.Event) bool {
	return a.Partition == b.Partition && l.Cluster(a.Node) == l.Cluster(b.Node)
}

// note keeps a commit of the group's own, or an admin's, that is made after STOPPED.
func (c *groupOffset) note(l *Ledger, e *event.Event) {
	cluster := l.Cluster(e.Node)
	c.own = slices.DeleteFunc(c.own, func(x ownCommit) bool { return x.cluster == cluster && x.group == e.Peer && x.at == e.Partition })
	pt := l.Part(e.Partition)
	cp := pt.In[cluster]
	stopped := cp.State == record.Stopped && (cp.Stop.Active || cp.Incarnation() == 0) // a deleted topic's state outlives it
	if l.Topics[pt.Topic].Desired[cluster] == record.WantStopped && stopped {
		c.own = append(c.own, ownCommit{cluster, e.Peer, e.Partition, e.Index, e.Offset})
	}
}

// judgeReplaced judges that a mirror's commit replaces none that was made after STOPPED.
func (c *groupOffset) judgeReplaced(l *Ledger, e *event.Event, r *Reporter) {
	cluster := l.Cluster(e.Node)
	for _, x := range c.own {
		// A leader can act on a start after a later stop has been accepted. That run lowers offsets like any other.
		restarted := record.CommitOrigin(e.Cause) == record.CommitLower && l.Part(e.Partition).In[cluster].Began > x.index
		if x.cluster == cluster && x.group == e.Peer && x.at == e.Partition && !restarted {
			r.derived(l, l.Part(e.Partition)).Violated(GroupOffset, ledger.Complaint("the mirror committed offset "+ledger.Num(e.Offset)+" for group "+l.Name(e.Peer)+" in "+
				l.Where(l.Part(e.Partition), cluster)+", overwriting offset "+ledger.Num(x.offset)+", which was committed there after STOPPED",
				"offset "+ledger.Num(x.offset)+" was committed after STOPPED", "the mirror committed offset "+ledger.Num(e.Offset), x.index, e))
		}
	}
}

// judgeBounds judges where a mirror's commit stands in the destination's log.
func judgeBounds(l *Ledger, e *event.Event, bounded boundedAt, r *Reporter) {
	c, pt := l.Cluster(e.Node), l.Part(e.Partition)
	s := l.LeaderLog(pt, c)
	if s == nil || pt.Replicas[e.Node].Outlived() { // that coordinator stores it for the deleted topic
		return
	}
	r.Exercised(GroupOffset)
	high := s.HighWatermark // that of a leader that was elected just now may lag behind
	for n, x := range pt.Replicas {
		if x != nil && pt.In[c].ISR.Has(id.Node(n)) {
			high = max(high, x.HighWatermark)
		}
	}
	commit := "the mirror committed offset " + ledger.Num(e.Offset) + " (leader epoch " + ledger.Num(int64(e.BatchEpoch)) +
		") for group " + l.Name(e.Peer) + " in " + l.Where(pt, c)
	switch {
	case e.Offset > high:
		r.derived(l, pt).Violated(GroupOffset, ledger.Complaint(commit+", above the high watermark "+ledger.Num(high),
			"the high watermark is "+ledger.Num(high), commit, 0, e))
		return
	case e.Offset < s.Start && bounded.known && e.Offset >= bounded.start:
		return
	case bounded.known && (e.Offset == bounded.start || e.Offset == bounded.past) && e.BatchEpoch < 0 && raised(l, e, c, pt):
		return // raised to an earlier log start
	case e.Offset < s.Start:
		r.Violated(GroupOffset, ledger.Complaint(commit+", below the log start offset "+ledger.Num(s.Start), "the log start offset is "+
			ledger.Num(s.Start), commit, 0, e))
		return
	case e.BatchEpoch < 0 && withoutEpoch(l, e, c, pt):
		return
	case e.Offset == s.Start && e.BatchEpoch < 0 && !raised(l, e, c, pt):
		r.Violated(GroupOffset, ledger.Complaint(commit+
			", at the log start offset, although the group committed no lower offset at the source", "the log start offset is "+
			ledger.Num(s.Start), commit, 0, e))
		return
	case e.Offset == s.Start:
		return
	}
	for i := len(s.Log) - 1; i >= 0; i-- {
		b := s.Log[i].Batch
		if b.Base >= e.Offset || s.Log[i].Now == nil && b.LeaderEpoch != e.BatchEpoch { // a copied gap has the epoch before it
			continue
		}
		if b.LeaderEpoch != e.BatchEpoch {
			r.derived(l, pt).Violated(GroupOffset, ledger.Complaint(commit+", but the preceding batch is at "+ledger.Contents(b), l.Replica(pt, pt.In[c].Leader)+
				" has "+ledger.Contents(b), commit, s.Log[i].Index, e))
		}
		return
	}
}

// withoutEpoch tells whether the group has committed that offset without an epoch at the source of the mirror. It may have
// committed another since.
func withoutEpoch(l *Ledger, e *event.Event, c id.Cluster, pt *ledger.Part) bool {
	x := committedAtSource(l, e, c, pt)
	return x != nil && slices.Contains(x.Bare, e.Offset)
}

// raised tells whether the group has committed an offset below that at the source of the mirror.
func raised(l *Ledger, e *event.Event, c id.Cluster, pt *ledger.Part) bool {
	x := committedAtSource(l, e, c, pt)
	return x != nil && x.Lowest < e.Offset
}

// committedAtSource is what the group of a mirror's commit has committed at the source; nil if it has nothing there.
func committedAtSource(l *Ledger, e *event.Event, c id.Cluster, pt *ledger.Part) *ledger.GroupCommit {
	source := l.SourceCluster(c, e.Mirror)
	if source == ledger.NoCluster {
		return nil
	}
	return l.Committed(e.Peer, source, pt.Slot)
}

// judgeResumed reports the records that a group has skipped by resuming from a committed offset, if e has revealed any.
func judgeResumed(l *Ledger, e *event.Event, group id.Node, c id.Cluster, r *Reporter) {
	if !l.Was.Resumed.Judged {
		return
	}
	r.Exercised(GroupOffset)
	if l.Was.Resumed.Skipped == 0 {
		return
	}
	pt := l.Part(e.Partition)
	where := l.Where(pt, c)
	check := r.derived(l, pt)
	if l.Was.Resumed.Stale {
		check.excuse = "a deposed leader answered the group's offset reset, and a reset position has no leader epoch to validate"
	}
	check.Violated(GroupOffset, ledger.Complaint("group "+l.Name(group)+" resumed at offset "+ledger.Num(l.Was.Resumed.At)+" in "+where+" and skipped "+
		Several(l.Was.Resumed.Skipped, "record", "records")+" that it never read, starting with "+ledger.Contents(l.Was.Resumed.First),
		where+" has "+ledger.Contents(l.Was.Resumed.First), l.Name(group)+" resumed at offset "+ledger.Num(l.Was.Resumed.At), 0, e))
}
