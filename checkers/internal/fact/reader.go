package fact

import (
	"slices"

	"mirrorsim/checkers/internal/codes"
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// Reader derives facts from the events of one run.
type Reader struct {
	lives    map[resource]int64
	shared   bool  // a clone has the same map
	orphaned []int // the ledger's numbers of deleted entries

	// The most frequent facts reuse their memory.
	appended  Appended
	accepted  Accepted
	committed Committed
}

// NewReader returns a Reader for a new run.
func NewReader() Reader { return Reader{lives: map[resource]int64{}} }

// Share prepares r for being cloned by several goroutines at once.
func (r *Reader) Share() {
	if !r.shared { // so that concurrent calls only read
		r.shared = true
	}
}

// Clone returns an independent copy.
func (r *Reader) Clone() Reader {
	r.Share()
	return *r
}

// Read delivers the facts of e, which l has folded in.
func (r *Reader) Read(l *ledger.Ledger, e *event.Event, deliver func(Fact)) {
	for i := range l.Transitions {
		t := &l.Transitions[i]
		h := head(l, l.Part(t.Partition), l.Cluster(t.Node), t)
		deliver((*StateChanged)(stateFact(h, r.entry(h.At, t.Mirror), t)))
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
	case event.ConsumerRead, event.FetchAnswered, event.OffsetStored:
		r.readClients(l, e, deliver)
	case event.Appended, event.Truncated, event.HighWatermark, event.PartitionChanged, event.BecameLeader, event.Recovered,
		event.StartMoved, event.ReplicaReported:
		if pt := l.Part(e.Partition); pt.In[c].Era > 0 || e.Kind == event.ReplicaReported { // the others concern only mirrors
			r.readReplica(head(l, pt, c, e), e, deliver)
		}
	case event.StateWriteCalled, event.StateStored, event.StateCommitted, event.StateEntered, event.StateReadCalled, event.StateReadReturned,
		event.StateWriteReturned, event.PositionCommitted, event.PositionRecalled, event.LookupReturned, event.MirrorFetched, event.StopStepDone:
		r.readMirror(head(l, l.Part(e.Partition), c, e), e, deliver)
	}
}

func head(l *ledger.Ledger, pt *ledger.Part, c id.Cluster, e *event.Event) Head {
	return Head{At{pt.In[c], l, pt, c}, e.Node, pt.In[c].Current(e.Node, pt.Replicas[e.Node]), e.Index}
}

func stateFact(h Head, entry Entry, e *event.Event) *StateFact {
	return &StateFact{h, entry, State{record.State(e.To), e.Sequence, int32(e.Offset), e.LeaderEpoch}, record.State(e.From), e.Op}
}

// readCluster handles the events that concern several partitions.
func (r *Reader) readCluster(l *ledger.Ledger, c id.Cluster, e *event.Event, deliver func(Fact)) {
	loaded := e.Kind == event.CoordinatorLoaded && !l.Part(e.Partition).In[c].Deposed(e.Node)
	started := e.Kind == event.IntentChanged && record.Desired(e.To) == record.WantMirroring
	for _, pt := range l.Parts {
		if started && pt.ID.Topic == e.Partition.Topic {
			deliver(&Started{head(l, pt, c, e)})
		}
		for i := 0; loaded && i < len(pt.In[c].Mirrors); i++ {
			h, logs := head(l, pt, c, e), l.Part(e.Partition).Replicas
			entry := r.entry(h.At, pt.In[c].Mirrors[i].Mirror)
			for n, log := range logs { // the entry belongs to this coordinator if any replica of its partition has a record of it
				if l.Cluster(id.Node(n)) == c && lastLME(log, entry, pt.ID).Known {
					deliver(&LMECommitted{h, entry, lastLME(logs[e.Node], entry, pt.ID), -1})
					break
				}
			}
		}
	}
}

// lastLME returns the newest LME of an entry in a log of __mirror_state.
func lastLME(log *ledger.Shadow, entry Entry, p id.Partition) (lme ledger.MirrorPosition) {
	for i := 0; log != nil && i < len(log.Log); i++ {
		for _, x := range log.Log[i].Batch.States {
			if x.Kind == record.LastMirroredEpochs && x.Mirror == entry.Mirror && x.Partition == p && (x.Life == 0 || x.Life == entry.Life) {
				lme = ledger.MirrorPosition{Epoch: x.Epoch, Offset: x.Offset, Mirror: x.Mirror, Known: !x.Tombstone, Run: x.Run}
			}
		}
	}
	return lme
}

func (r *Reader) readReplica(h Head, e *event.Event, deliver func(Fact)) {
	switch {
	case r.outdated(h.At, e):
	case e.Kind == event.Appended:
		r.appended = Appended{h, e.Batch, event.Origin(e.Cause) == event.FromMirror, event.Origin(e.Cause) == event.FromLeader}
		deliver(&r.appended)
	case e.Kind == event.Truncated:
		deliver(&Truncated{h, e.End, e.Offset, event.TruncateCause(e.Cause), h.Ledger.Cut})
	case e.Kind == event.HighWatermark:
		if r.committed = (Committed{h, h.Ledger.Was.HW}); h.Leads && e.Offset > h.Ledger.Was.HW {
			deliver(&r.committed)
		}
	case e.Kind != event.ReplicaReported:
		deliver(&ReplicasChanged{h, e.Kind == event.PartitionChanged})
	case event.ReportCause(e.Cause) == event.ReportOffsetSync:
		deliver(&OffsetBounded{h, e.Offset, h.Part.Replicas[e.Node].HighWatermark, e.LeaderEpoch})
	}
}

func (r *Reader) readMirror(h Head, e *event.Event, deliver func(Fact)) {
	l, entry, ok := h.Ledger, r.entry(h.At, e.Mirror), e.Cause == codes.OK
	switch k := e.Kind; {
	case r.outdatedEntry(h.At, entry, e) || l.ToldLate(h.Cluster, e):
	case k == event.MirrorFetched:
		if r.accepted = (Accepted{h, e.Peer, e.Offset}); l.ProvesAligned(h.Part, h.Cluster, e) {
			deliver(&r.accepted)
		}
	case k == event.StateWriteCalled && h.Part.Replicas[e.Node] != nil:
		f := stateFact(h, entry, e)
		f.From = h.Part.Replicas[e.Node].Known
		deliver((*StateRequested)(f))
	case k == event.StateStored:
		deliver((*StateStored)(stateFact(h, entry, e)))
	case k == event.StateCommitted:
		deliver((*StateCommitted)(stateFact(h, entry, e)))
	case k == event.StateEntered && h.Leads:
		deliver((*StateEntered)(stateFact(h, entry, e)))
	case k == event.StateReadCalled:
		deliver((*ReadCalled)(stateFact(h, entry, e)))
	case k == event.StateReadReturned && ok:
		deliver((*ReadReturned)(stateFact(h, entry, e)))
	case k == event.StateWriteReturned && ok:
		deliver((*WriteReturned)(stateFact(h, entry, e)))
	case k == event.PositionCommitted:
		deliver(&LMECommitted{h, entry, l.Entry(h.ClusterPart, e.Mirror).Position, e.LeaderEpoch})
	case (k == event.PositionRecalled || k == event.LookupReturned) && h.Leader == e.Node:
		f := &LookedUp{Head: h, Broker: e.Peer, Local: k == event.PositionRecalled, Failed: e.To != codes.OK}
		f.Found = e.Cause == 1 && (!f.Local || e.BatchEpoch >= 0 || e.Offset > 0) // a stop that had mirrored nothing gives nothing to go by
		for i := 0; !f.Local && !f.Failed && i < len(h.On(l.Cluster(e.Peer)).Mirrors); i++ {
			source := h.On(l.Cluster(e.Peer))
			if m := source.Mirrors[i]; !f.Stored.Known && l.SourceCluster(source.Cluster, m.Mirror) == h.Cluster && !slices.Contains(r.orphaned, m.Number) {
				f.Stored = m.Position
			}
		}
		deliver(f)
	case k == event.StopStepDone && h.Leads:
		deliver(&StepDone{h})
	}
}

// readClients handles fetches and offset commits.
func (r *Reader) readClients(l *ledger.Ledger, e *event.Event, deliver func(Fact)) {
	c, group := l.Cluster(e.Node), e.Peer
	switch {
	case e.Kind == event.ConsumerRead:
		c, group = id.Cluster(e.From), e.Node
	case e.Kind == event.FetchAnswered && event.Fetcher(e.From) != event.Consumer:
		if rejected := e.Cause == 1 || e.To == codes.OffsetOutOfRange; rejected && event.Fetcher(e.From) == event.MirrorFetcher {
			deliver(&Rejected{head(l, l.Part(e.Partition), l.Cluster(e.Peer), e)})
		}
		return
	}
	if l.Was.Resumed.Judged {
		deliver(&Resumed{head(l, l.Part(e.Partition), c, e), group})
	}
	if e.Kind != event.OffsetStored {
		return
	}
	if h := head(l, l.Part(e.Partition), c, e); !r.outdated(h.At, e) && e.To != 1 { // a tombstone follows the topic's deletion
		deliver(&OffsetStored{h, group, e.Offset, e.BatchEpoch, record.CommitOrigin(e.Cause), l.SourceCluster(c, e.Mirror), storedOutsideISR(l, c, e)})
	}
}

func storedOutsideISR(l *ledger.Ledger, c id.Cluster, e *event.Event) bool {
	return slices.ContainsFunc(l.Parts, func(pt *ledger.Part) bool {
		s := pt.Replicas[e.Node]
		return s != nil && s.Role == ledger.Leading && len(s.Log) > 0 && !pt.In[c].ISR.Has(e.Node) &&
			slices.ContainsFunc(s.Log[len(s.Log)-1].Batch.Groups, func(x record.GroupRecord) bool {
				return x.Group.Client == e.Peer && x.Partition == e.Partition && x.Offset == e.Offset
			})
	})
}
