package failover

import (
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// This file turns the events of a history into typed facts about one partition on one cluster. It decides once what checkers
// would otherwise guess: which incarnation of a topic or mirror an event belongs to, where a batch came from, and whether a broker
// still leads. Events of a deleted incarnation, and late reports of a deposed coordinator, yield no fact.

// factReader derives facts from the events of one run.
type factReader struct {
	lives    map[resource]int64
	shared   bool  // a clone has the same map
	orphaned []int // the ledger's numbers of deleted entries

	// The most frequent facts reuse their memory.
	appended  batchAppended
	accepted  accepted
	committed highWatermarkRose
	responded sourceResponded
}

// newFactReader returns a reader for a new run.
func newFactReader() factReader { return factReader{lives: map[resource]int64{}} }

// AppendState appends the deleted entries to a fingerprint.
func (r *factReader) AppendState(dst []byte) []byte {
	for _, number := range r.orphaned {
		dst = ledger.Words(dst, uint64(number))
	}
	return ledger.Words(dst, uint64(len(r.orphaned)))
}

// Share prepares r for being cloned by several goroutines at once.
func (r *factReader) Share() {
	if !r.shared { // so that concurrent calls only read
		r.shared = true
	}
}

// Clone returns an independent copy.
func (r *factReader) Clone() factReader {
	r.Share()
	return *r
}

// Read delivers the facts of e, which l has folded in.
func (r *factReader) Read(l *ledger.Ledger, e *event.Event, deliver func(fact)) {
	for i := range l.Transitions {
		t := &l.Transitions[i]
		h := head(l, l.Seek(t.Partition), l.Cluster(t.Node), t)
		deliver((*stateChanged)(stateFact(h, r.entry(h.at, t.Mirror), t)))
	}
	c := l.Cluster(e.Node)
	if c == ledger.NoCluster {
		return
	}
	switch e.Kind {
	case event.TopicCreated, event.TopicRemoved, event.MirrorCreated, event.MirrorRemoved:
		r.foldLives(l, c, e)
	case event.IntentChanged, event.CoordinatorLoaded:
		r.readCluster(l, c, e, deliver)
	case event.ConsumerRead:
		readResumed(l, typed.AsConsumerRead(e).Cluster, e.Node, e, deliver)
	case event.FetchAnswered:
		readFetch(l, c, e, deliver)
	case event.OffsetStored:
		r.readOffsetStored(l, c, e, deliver)
	case event.OffsetCommitted:
		readResumed(l, c, typed.AsOffsetCommitted(e).Group, e, deliver)
	case event.Appended, event.Truncated, event.HighWatermark, event.PartitionChanged, event.BecameLeader, event.Recovered,
		event.StartMoved, event.ReplicaReported:
		if pt := l.Seek(e.Partition); pt.In[c].Era > 0 || e.Kind == event.ReplicaReported { // the others concern only mirrors
			r.readReplica(head(l, pt, c, e), e, deliver)
		}
	case event.StopBlocked:
		deliver(&stopBlocked{head(l, l.Seek(e.Partition), c, e), typed.AsStopBlocked(e).ProducerID})
	case event.FailureCauseSeen:
		deliver(&causeSeen{head(l, l.Seek(e.Partition), c, e), typed.AsFailureCauseSeen(e).Reason})
	case event.StateWriteCalled, event.StateStored, event.StateCommitted, event.StateEntered, event.StateReadCalled, event.StateReadReturned,
		event.StateWriteReturned, event.PositionCommitted, event.PositionRecalled, event.LookupReturned, event.MirrorFetched, event.StopStepDone:
		h := head(l, l.Seek(e.Partition), c, e)
		r.readAttempt(h, e, deliver)
		r.readMirror(h, e, deliver)
	}
}

func head(l *ledger.Ledger, pt *ledger.Part, c id.Cluster, e *event.Event) Head {
	return Head{at{pt.In[c], l, pt, c}, e.Node, pt.In[c].Current(e.Node, pt.Replicas[e.Node]), e.Index}
}

// stateFact returns what e says about the state of an entry.
func stateFact(h Head, entry entry, e *event.Event) *StateFact {
	f := &StateFact{Head: h, entry: entry}
	f.Request, _ = typed.Op(e)
	switch e.Kind {
	case event.StateWriteCalled:
		write := typed.AsStateWriteCalled(e)
		f.Value = State{State: write.State, Run: write.Run, LeaderEpoch: write.LeaderEpoch}
	case event.StateStored:
		stored := typed.AsStateStored(e)
		f.Value = State{State: stored.State, StateEpoch: stored.StateEpoch, Run: stored.Run, LeaderEpoch: stored.LeaderEpoch}
		f.From, f.Reason = stored.Before, stored.Reason
	case event.StateCommitted:
		commit := typed.AsStateCommitted(e)
		f.Value = State{State: commit.State, StateEpoch: commit.StateEpoch, Run: commit.Run, LeaderEpoch: commit.LeaderEpoch}
	case event.StateWriteReturned:
		write := typed.AsStateWriteReturned(e)
		f.Value = State{State: write.State, StateEpoch: write.StateEpoch}
	case event.StateEntered:
		entered := typed.AsStateEntered(e)
		f.Value = State{State: entered.State, Run: entered.Run, LeaderEpoch: entered.LeaderEpoch}
		f.From = entered.Before
	case event.StateReadCalled:
		f.Value = State{LeaderEpoch: typed.AsStateReadCalled(e).LeaderEpoch}
	case event.StateReadReturned:
		read := typed.AsStateReadReturned(e)
		f.Value = State{State: read.State, StateEpoch: read.StateEpoch, Run: read.Run}
	}
	return f
}

// readCluster handles the events that concern several partitions.
func (r *factReader) readCluster(l *ledger.Ledger, c id.Cluster, e *event.Event, deliver func(fact)) {
	loaded := e.Kind == event.CoordinatorLoaded && !l.Seek(e.Partition).In[c].Deposed(e.Node)
	started := e.Kind == event.IntentChanged && typed.AsIntentChanged(e).Desired == record.WantMirroring
	for _, pt := range l.Parts {
		if started && pt.ID.Topic == e.Partition.Topic {
			deliver(&mirroringStarted{head(l, pt, c, e)})
		}
		for i := 0; loaded && i < len(pt.In[c].Mirrors); i++ {
			h, logs := head(l, pt, c, e), l.Seek(e.Partition).Replicas
			entry := r.entry(h.at, pt.In[c].Mirrors[i].Mirror)
			for n, log := range logs { // the entry belongs to this coordinator if any replica of its partition has a record of it
				if l.Cluster(id.Node(n)) == c && lastLME(log, entry, pt.ID).Known {
					deliver(&lmeCommitted{h, entry, lastLME(logs[e.Node], entry, pt.ID), -1})
					break
				}
			}
		}
	}
}

// lastLME returns the newest LME of an entry in a log of __mirror_state.
func lastLME(log *ledger.Shadow, entry entry, p id.Partition) (lme ledger.MirrorPosition) {
	for i := 0; log != nil && i < len(log.Log); i++ {
		for _, x := range log.Log[i].Batch.States {
			if x.Kind == record.LastMirroredEpochs && x.Mirror == entry.Mirror && x.Partition == p && (x.Life == 0 || x.Life == entry.Life) {
				lme = ledger.MirrorPosition{Epoch: x.Epoch, Offset: x.Offset, Mirror: x.Mirror, Known: !x.Tombstone, Run: x.Run}
			}
		}
	}
	return lme
}

func (r *factReader) readReplica(h Head, e *event.Event, deliver func(fact)) {
	if r.outdated(h.at, e) {
		return
	}
	switch e.Kind {
	case event.Appended:
		appended := typed.AsAppended(e)
		r.appended = batchAppended{
			Head:       h,
			Batch:      appended.Batch,
			FromSource: appended.Origin == event.FromMirror,
			Follower:   appended.Origin == event.FromLeader,
		}
		deliver(&r.appended)
	case event.Truncated:
		truncation := typed.AsTruncated(e)
		deliver(&truncated{Head: h, From: truncation.LogEndBefore, To: truncation.LogEnd, Cause: truncation.Cause, Removed: h.Ledger.Cut})
	case event.HighWatermark:
		if before := h.Ledger.Was.HW; h.Leads && typed.AsHighWatermark(e).HighWatermark > before {
			r.committed = highWatermarkRose{Head: h, From: before}
			deliver(&r.committed)
		}
	case event.ReplicaReported:
		if report := typed.AsReplicaReported(e); report.Cause == event.ReportOffsetSync {
			deliver(&offsetBounded{
				Head:          h,
				Start:         report.LogStart,
				LastStable:    h.Part.Replicas[e.Node].LastStable(),
				HighWatermark: h.Part.Replicas[e.Node].HighWatermark,
				LeaderEpoch:   report.LeaderEpoch,
			})
		}
	default:
		deliver(&replicasChanged{Head: h, Registration: e.Kind == event.PartitionChanged})
	}
}

func (r *factReader) readMirror(h Head, e *event.Event, deliver func(fact)) {
	l, entry := h.Ledger, r.entry(h.at, e.Mirror)
	switch k := e.Kind; {
	case r.outdatedEntry(h.at, entry, e) || l.Mirrors.IsStaleCommit(h.Cluster, e):
	case k == event.MirrorFetched:
		if l.Mirrors.ProvesAligned(h.Part, h.Cluster, e) {
			fetch := typed.AsMirrorFetched(e)
			r.accepted = accepted{Head: h, Broker: fetch.Source, Offset: fetch.FetchOffset}
			deliver(&r.accepted)
		}
	case k == event.StateWriteCalled && h.Part.Replicas[e.Node] != nil:
		f := stateFact(h, entry, e)
		f.From = h.Part.Replicas[e.Node].Known
		deliver((*stateRequested)(f))
	case k == event.StateStored:
		deliver((*stateStored)(stateFact(h, entry, e)))
	case k == event.StateCommitted:
		deliver((*stateCommitted)(stateFact(h, entry, e)))
	case k == event.StateEntered && h.Leads:
		deliver((*stateEntered)(stateFact(h, entry, e)))
	case k == event.StateReadCalled:
		deliver((*readCalled)(stateFact(h, entry, e)))
	case k == event.StateReadReturned && typed.AsStateReadReturned(e).Code == wire.OK:
		deliver((*readReturned)(stateFact(h, entry, e)))
	case k == event.StateWriteReturned && typed.AsStateWriteReturned(e).Code == wire.OK:
		deliver((*writeReturned)(stateFact(h, entry, e)))
	case k == event.PositionCommitted:
		deliver(&lmeCommitted{h, entry, h.ClusterPart.Entry(e.Mirror).Position, typed.AsPositionCommitted(e).LeaderEpoch})
	case k == event.PositionRecalled && h.Leader == e.Node:
		deliver(r.recalled(h, typed.AsPositionRecalled(e)))
	case k == event.LookupReturned && h.Leader == e.Node:
		deliver(r.lookedUp(h, typed.AsLookupReturned(e)))
	case k == event.StopStepDone && h.Leads:
		deliver(&stepDone{h})
	}
}

// lookedUp returns the fact of an LME lookup at the source. After a success, it has the LME that the source has really stored.
func (r *factReader) lookedUp(h Head, lookup typed.LookupReturned) *lookedUp {
	f := &lookedUp{Head: h, Broker: lookup.Source, Failed: lookup.Code != wire.OK, Found: lookup.Found}
	if !f.Failed {
		f.Stored = r.storedLME(h.on(h.Ledger.Cluster(lookup.Source)), h.Cluster)
	}
	return f
}

// recalled returns the fact of an LME lookup on the leader's own cluster, with the LME that this cluster has really stored.
func (r *factReader) recalled(h Head, lme typed.PositionRecalled) *lookedUp {
	f := &lookedUp{Head: h, Broker: h.Node, Local: true, Found: lme.Found && mirroredAny(lme.Epoch, lme.Offset)}
	if stored := r.storedLME(h.at, h.Ledger.Metadata.SourceCluster(h.Cluster, lme.Mirror)); mirroredAny(stored.Epoch, stored.Offset) {
		f.Stored = stored
	}
	return f
}

// mirroredAny reports whether an LME covers a record. The LME of a stop that had mirrored nothing gives nothing to go by.
func mirroredAny(epoch int32, offset int64) bool { return epoch >= 0 || offset > 0 }

// storedLME returns the LME that a cluster stores for a current mirror of source.
func (r *factReader) storedLME(at at, source id.Cluster) ledger.MirrorPosition {
	for _, m := range at.Mirrors {
		if m.Position.Known && at.Ledger.Metadata.SourceCluster(at.Cluster, m.Mirror) == source && !slices.Contains(r.orphaned, m.Number) {
			return m.Position
		}
	}
	return ledger.MirrorPosition{}
}

// readFetch handles the response of a broker of cluster c to a fetch.
func readFetch(l *ledger.Ledger, c id.Cluster, e *event.Event, deliver func(fact)) {
	switch fetch := typed.AsFetchAnswered(e); fetch.Fetcher {
	case event.Consumer:
		readResumed(l, c, fetch.To, e, deliver)
	case event.MirrorFetcher:
		if fetch.Diverging || fetch.Code == wire.OffsetOutOfRange {
			deliver(&rejected{head(l, l.Seek(fetch.Partition), l.Cluster(fetch.To), e)})
		}
	}
}

// readResumed delivers Resumed if the ledger has found that, with e, the group continued from a committed offset on cluster c.
func readResumed(l *ledger.Ledger, c id.Cluster, group id.Node, e *event.Event, deliver func(fact)) {
	if l.Was.Resumed.Judged {
		deliver(&resumed{Head: head(l, l.Seek(e.Partition), c, e), Group: group})
	}
}

// readOffsetStored handles an offset that a group coordinator of cluster c has appended.
func (r *factReader) readOffsetStored(l *ledger.Ledger, c id.Cluster, e *event.Event, deliver func(fact)) {
	stored := typed.AsOffsetStored(e)
	readResumed(l, c, stored.Group, e, deliver)
	h := head(l, l.Seek(stored.Partition), c, e)
	if r.outdated(h.at, e) || stored.Tombstone { // a tombstone follows the topic's deletion
		return
	}
	deliver(&offsetStored{
		Head:       h,
		Group:      stored.Group,
		Offset:     stored.Offset,
		Epoch:      stored.Epoch,
		By:         stored.Origin,
		CopiedFrom: l.Metadata.SourceCluster(c, stored.Mirror),
		Deposed:    storedOutsideISR(l, c, e.Node, stored),
	})
}

func storedOutsideISR(l *ledger.Ledger, c id.Cluster, coordinator id.Node, stored typed.OffsetStored) bool {
	return slices.ContainsFunc(l.Parts, func(pt *ledger.Part) bool {
		s := pt.Replicas[coordinator]
		return s != nil && s.Role == ledger.Leading && len(s.Log) > 0 && !pt.In[c].ISR.Has(coordinator) &&
			slices.ContainsFunc(s.Log[len(s.Log)-1].Batch.Groups, func(x record.GroupRecord) bool {
				return x.Group.Client == stored.Group && x.Partition == stored.Partition && x.Offset == stored.Offset
			})
	})
}
