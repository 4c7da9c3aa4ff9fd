package ledger

import (
	"cmp"
	"slices"

	"mirrorsim/checkers/internal/facts/book"
	"mirrorsim/checkers/internal/facts/committed"
	"mirrorsim/checkers/spell"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// tracker applies one event to the history of a partition on a cluster.
type tracker struct {
	*Ledger
	pt *Part
	cp *ClusterPart
	c  id.Cluster
	e  *event.Event
}

func (hs *Histories) track(pt *Part, c id.Cluster, e *event.Event) tracker {
	return tracker{hs.ledger, pt, pt.In[c], c, e}
}

// appended adds the entries of s from index from on: the new batch, and those that compaction had removed before it.
func (t tracker) appended(s *Shadow, from int, origin event.Origin) {
	for i := from; i < len(s.Log) && !s.deleted; i++ {
		prevEnd := int64(-1)
		if i > 0 {
			prevEnd = s.Log[i-1].Batch.Last + 1
		}
		x := t.cp.History.Add(s.Log[i].Batch, prevEnd)
		x.Replicas = x.Replicas.With(t.e.Node)
		x.Produced = x.Produced || origin == event.FromClient
		if origin == event.FromMirror {
			x.Mirrored = t.e.Index
		}
		x.Emptied = x.Emptied || s.Log[i].Now == nil
		if t.cp.newestLeader.node == t.e.Node {
			x.Held, x.Withdrawn = true, false
			t.pt.Loss.TakenAgain(t.c, x.Batch)
		}
	}
}

// raised commits the batches of s between offset from and its high watermark. A deposed leader can commit too.
func (t tracker) raised(s *Shadow, from int64) {
	h := t.cp.newestLeader
	initial := h.node == t.e.Node && h.epoch < 0 // an initial state has no leader yet
	if s.deleted || s.HighWatermark <= from || s.Role != Leading && !initial {
		return
	}
	confirms := t.e.Kind == event.HighWatermark && s.Role == Leading && h.node == t.e.Node
	if confirms {
		from = min(from, h.confirmed)
		t.cp.confirm(s.HighWatermark)
	}
	for i := s.Position(from); i < len(s.Log) && s.Log[i].Batch.Last < s.HighWatermark; i++ {
		if x := t.cp.History.Find(s.Log[i].Batch); x != nil {
			if confirms {
				x.Fate = committed.None
			}
			if confirms && h.unclean && s.LeaderEpoch < t.cp.ExcusedBelow && x.Committed == 0 && x.Replicas.Len() == 1 {
				t.damage(x.Batch, " let a deposed leader commit ") // it has heard neither that it was deposed nor that it leads again
			}
			if h.node != t.e.Node && s.LeaderEpoch < t.cp.ExcusedBelow && x.Committed == 0 && x.Held && x.Mirrored > 0 {
				x.Fate = committed.Faulted // the newest leader has mirrored it too, but its ISR need not have it yet
			}
			t.commit(x, s.LeaderEpoch)
		}
	}
}

// onlyDeposedLeaderCommitted reports whether x was committed only by a leader that a fault had deposed, and is not recorded as damage.
// If the cluster loses x before its own leader has committed it, that fault is the reason.
func (t tracker) onlyDeposedLeaderCommitted(x *committed.Batch) bool {
	return x.Fate == committed.Faulted && t.cp.History.Fault(0, committed.Is(x.Batch)) == ""
}

// commit marks x as committed by the leader of the given epoch. The newest leader may already lack it.
func (t tracker) commit(x *committed.Batch, epoch int32) {
	if x.Committed > 0 {
		return
	}
	t.pt.bookCommitted(x.Batch)
	if x.Committed = max(t.e.Index, 1); !x.Held {
		t.vanished(x, epoch < t.cp.ExcusedBelow && !x.Withdrawn)
		return
	}
	t.applyStates(x)
}

// applyStates lets the mirror states in the committed batch x take effect.
func (t tracker) applyStates(x *committed.Batch) {
	for i := range x.States {
		if r := &x.States[i]; r.Kind == record.MirrorPartitionState && !r.Tombstone {
			data := t.addPart(r.Partition)
			data.In[t.c].Failure.foldCommitted(r.State, r.StateEpoch)
			t.Mirrors.takeEffect(data, t.c, stateVersion{r.Mirror, r.State, r.StateEpoch}, t.e.Index)
			if cp := data.In[t.c]; r.State == record.Stopped && !cp.Mirrored {
				cp.allowWrites() // even if only a deposed coordinator reports the commit
			}
		}
	}
}

// acknowledged records that a client was told, with acks=all, that b is stored.
func (t tracker) acknowledged(b *record.Batch, era int32) {
	x := t.cp.History.Find(b)
	if x == nil || era < t.cp.born {
		return // deleted before the response arrived
	}
	t.commit(x, b.LeaderEpoch)
	x.Acked = t.e.Index
	t.cp.acknowledge(Ack{Batch: b, Client: t.e.Node, Index: t.e.Index, Era: era, Trimmed: x.Expired, Deleted: x.Expired})
	if !x.Held {
		t.Missing = t.Missing[:0]
		t.announce(x)
	} else if era == t.cp.Era && !t.cp.Mirrored {
		t.cp.raiseAckedEnd(b.Last + 1)
	}
}

// takeOver makes broker n the newest leader, and accounts for every difference between its log and the history.
func (t tracker) takeOver(n id.Node, epoch int32) {
	h, s := t.cp.newestLeader, t.Log(n, t.pt.ID)
	if s == nil || s.deleted {
		s = NewShadow()
	}
	if old := t.Log(h.node, t.pt.ID); (h.unclean || h.lostWrites) && old != nil {
		t.reused(s, max(old.Start, min(old.lostStart, old.LostEnd), h.removedStart))
	}
	changed := h.node != n || h.lostWrites
	t.cp.replaceHolder(n, epoch)
	for i := range t.cp.History.Batches {
		x := &t.cp.History.Batches[i]
		y, faulted := s.At(x.Base), h.unclean || h.lostWrites && x.Base < s.LostEnd
		switch has := y != nil && committed.Same(y.Batch, x.Batch); {
		case has && !x.Held:
			if x.Held, x.Withdrawn = true, false; h.unclean {
				t.damage(x.Batch, " restored ")
			}
			if x.Control == record.Abort && x.Mirrored == 0 && t.cp.Mirrored && x.LeaderEpoch >= t.cp.EraFloor {
				t.Records.abortedByStop(t.pt, t.cp, t.c, s, x.Base) // appended while this broker was deposed
			}
			t.pt.Loss.TakenAgain(t.c, x.Batch)
			t.Records.reloadTransactions(t.c, s, x.Transactions)
		case !has && x.Held:
			t.vanished(x, faulted || t.onlyDeposedLeaderCommitted(x))
			t.Records.reloadTransactions(t.c, s, x.Transactions)
		case !has && x.Expired && x.Fate == committed.Deleted && x.Last >= s.Start && faulted && changed:
			t.damage(x.Batch, " removed ") // a deleted marker still shapes the producer state
		}
	}
	if h.unclean || h.lostWrites {
		t.lostSuccessors(s)
	}
}

// lostSuccessors extends the damage of this event to each record that the newest leader's log s has compacted away, if the event has
// removed a newer record of its key and s has no other. A record that only a follower lacks is not damaged, because the follower can copy
// it.
func (t tracker) lostSuccessors(s *Shadow) {
	for i := range s.Log {
		entry := &s.Log[i]
		for x := range book.KeysOf(entry.Batch) {
			if entry.HoldsAt(x.Offset) {
				continue
			}
			successor := committed.Supersedes(x.Key, x.Offset)
			why := t.cp.History.Fault(t.e.Index-1, successor)
			if why != "" && !slices.ContainsFunc(s.Log[i:], func(y Entry) bool { return y.Now != nil && successor(y.Now) }) {
				alone := &record.Batch{Base: x.Offset, Last: x.Offset, LeaderEpoch: entry.Batch.LeaderEpoch, ProducerID: record.NoProducer,
					Records: []record.Record{x.Record}}
				t.cp.History.Damage(alone, t.e.Index, why)
			}
		}
	}
}

// reused records that the newest leader's log s will use offsets again which another leader had deleted, up to start.
func (t tracker) reused(s *Shadow, start int64) {
	if start > s.End {
		t.damage(&record.Batch{Base: s.End, Last: start - 1, LeaderEpoch: t.cp.newestLeader.epoch}, " reused the deleted ")
	}
}

// vanished accounts for a batch that the newest leader lacks, although that broker did not remove it as the leader. faulted says
// whether a fault outside the fault model is the reason.
func (t tracker) vanished(x *committed.Batch, faulted bool) {
	s := cmp.Or(t.Log(t.cp.newestLeader.node, t.pt.ID), &Shadow{})
	deleted := x.Last < s.Start && t.Histories.WasBelowLogStart(t.pt, x.Batch)
	if faulted && !deleted && x.Committed > 0 {
		t.damage(x.Batch, " removed ")
	}
	switch {
	case deleted || x.Expired:
		x.Fate = committed.Deleted
	case x.Emptied:
		x.Fate = committed.Compacted
	case x.Committed == 0:
	case faulted:
		x.Fate = cmp.Or(x.Fate, committed.Faulted)
	case x.Fate == committed.None:
		x.Fate = committed.Unexplained
	}
	t.remove(x)
}

// damage records that the latest fault outside the fault model has changed the log at b.
func (t tracker) damage(b *record.Batch, verb string) {
	why := t.cp.Excuse + verb + spell.Batch(b) + " of " + t.Where(t.pt, t.c)
	t.cp.History.Damage(b, t.e.Index, why)
	t.Histories.noteDamage(t.pt, why)
	t.cp.setDeparture(0)
	t.cp.lowerAckedEnd(b.Base)
	t.Production.recordDeparture(t.pt, t.c, b.Base)
}

// truncated decides the fate of the batches that a leader has truncated. A follower's truncation counts if it is elected.
func (t tracker) truncated(s *Shadow, gone []Entry, cause event.TruncateCause) {
	if h := t.cp.newestLeader; h.unclean && h.node == t.e.Node && (s.Role != Leading || s.LeaderEpoch < h.epoch) {
		t.takeOver(h.node, h.epoch) // it has not heard of its election yet, so the election brings this truncation with it
	}
	if s.Role != Leading || s.deleted {
		return
	}
	for _, g := range gone {
		x := t.cp.History.Find(g.Batch)
		if x == nil {
			continue
		}
		x.Fate = cmp.Or(t.truncationFate(x, cause), x.Fate)
		t.cp.confirm(min(t.cp.newestLeader.confirmed, x.Base))
		if t.cp.newestLeader.node != t.e.Node {
			continue
		}
		x.Withdrawn = x.Produced && x.Committed == 0 && x.LeaderEpoch >= t.cp.ExcusedBelow
		if g.Now == nil {
			if x.Fate != committed.Recopied {
				t.pt.list(t.c, x) // what this cluster's cleaner removed first is lost all the same
			}
			x.Fate = committed.Compacted
		}
		if x.Fate == committed.None && x.Committed > 0 {
			x.Fate = committed.Unexplained
			if t.cp.History.Fault(x.Committed-1, committed.Is(x.Batch)) != "" {
				x.Fate = committed.Faulted
			}
		}
		recopied := &t.pt.Loss.Recopied
		listedBefore := len(recopied.Live)
		t.remove(x)
		if len(recopied.Live) > listedBefore {
			recopied.Live[listedBefore].compacted = t.compactedOnSource(x.Batch)
		}
	}
}

// source returns the cluster that this one is a copy of, or NoCluster.
func (t tracker) source() id.Cluster {
	if source := t.Mirrors.RunningFrom(t.cp, t.c); source != NoCluster {
		return source
	}
	return t.Mirrors.Upstream(t.pt, t.c)
}

// compactedOnSource returns the offsets of b that the source's cleaner has removed.
func (t tracker) compactedOnSource(b *record.Batch) (offsets []int64) {
	source := t.source()
	if source == NoCluster {
		return nil
	}
	log := t.Logs.OfCluster(t.pt, source)
	if log == nil || !log.Mirrors(b) {
		return nil
	}
	for k := range book.KeysOf(b) {
		if !log.At(b.Base).HoldsAt(k.Offset) {
			offsets = append(offsets, k.Offset)
		}
	}
	return offsets
}

// truncationFate justifies a leader's truncation of x, or returns None. A mirror may give up whatever its source lacks, unless it
// is responsible for the batch: as the active cluster, as its writer before any failover, or as the heir of a deleted source.
// An active cluster that is re-pointed to an unrelated source stays responsible until it has aligned: no LME covers its records.
// That excludes its copy of a batch that another cluster's failover has left behind.
// It is not responsible for a batch that it has copied in this run and that a fault has removed from the source.
// Whether the active cluster lacks a batch legitimately was decided when it lost the batch, or at the failover.
func (t tracker) truncationFate(x *committed.Batch, cause event.TruncateCause) committed.Fate {
	loss, source := &t.pt.Loss, t.source()
	if source == NoCluster {
		return committed.None
	}
	from, log := t.pt.In[source], t.Logs.OfCluster(t.pt, source)
	promoting := from.Mirrored && from.Stop.Active && from.Stop.Boundary >= 0 && x.Base >= from.Stop.Boundary &&
		t.Metadata.SourceCluster(source, from.Stop.Mirror) == t.c
	failedOver, local := loss.involves(t.c), x.Produced || x.Mirrored == 0 && !t.cp.Aligned
	trimmed := log != nil && x.Last < log.Start
	sourceFateIs := func(fate committed.Fate) bool {
		return from.History.Has(x.Batch, func(y committed.Batch) bool { return y.Fate == fate })
	}
	demoted := source != loss.Authority &&
		slices.ContainsFunc(loss.Failovers, func(f Failover) bool { return f.Source == source && !f.Undone })
	lastCopy := !demoted && t.cp.followed && x.Mirrored > t.cp.Began && from.born > 0 && !t.Histories.WasBelowLogStart(t.pt, x.Batch) &&
		sourceFateIs(committed.Deleted)
	sourceLost := !x.Produced && x.Mirrored > t.cp.Began && sourceFateIs(committed.Faulted)
	repointed := loss.repointed.Has(t.c) && !t.cp.followed && (x.Produced || !named(loss.leftByFailovers(), x.Batch))
	active := loss.answersFor(t.c) || repointed && !trimmed && t.pt.book.Promises(x.Batch)
	protected := !promoting && !x.Expired && !sourceLost && (active || lastCopy || local && !failedOver && !trimmed)
	switch {
	case cause == event.CutToLastStable:
		return committed.CutByStop
	case from.History.Holds(x.Batch) || t.pt.activeHolds(t.c, x.Batch):
		return committed.Recopied
	case protected && x.IsData():
		return committed.None
	case trimmed:
		return committed.Trimmed
	case promoting || failedOver && !t.cp.Aligned && !sourceFateIs(committed.Followed):
		return committed.Discarded
	}
	return committed.Followed
}

// expired records that the log start offset of s has passed some batches. The durability checker verifies that it was allowed to.
func (t tracker) expired(s *Shadow, gone []Entry) {
	if holder := t.Log(t.cp.newestLeader.node, t.pt.ID); holder != nil && s.Role == Leading && s.LeaderEpoch < t.cp.ExcusedBelow {
		t.reused(holder, s.Start) // by a leader that the fault has deposed
	}
	for _, g := range gone {
		if x := t.cp.History.Find(g.Batch); x != nil {
			if x.Expired = true; t.cp.newestLeader.node == t.e.Node && !s.deleted {
				x.Fate = committed.Deleted
				x.Held = false
			}
		}
		for _, cp := range t.pt.In {
			if x := cp.History.Find(g.Batch); x != nil && x.Acked > 0 {
				cp.trimAck(x, !t.cp.Mirrored)
			}
		}
	}
	t.pt.Loss.Recopied.trim(gone)
}

// remove takes x out of the cluster's log and lists it in the loss report under its fate.
func (t tracker) remove(x *committed.Batch) {
	x.Held = false
	t.pt.list(t.c, x)
	t.announce(x)
}

// announce adds a batch that is gone to Missing if its loss breaks a promise.
func (t tracker) announce(x *committed.Batch) {
	if x.Fate == committed.Unexplained || x.Fate == committed.Faulted && x.Acked > 0 {
		t.Missing = append(t.Missing, MissingBatch{Ack: t.cp.loseAck(x)})
	}
}

// noteDamage records that a fault outside the fault model has changed a committed batch of pt.
func (hs *Histories) noteDamage(pt *Part, why string) {
	hs.damaged = true
	if hs.ledger.Topic(pt).Internal {
		hs.internalDamage = cmp.Or(hs.internalDamage, why)
	}
}
