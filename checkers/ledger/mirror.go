package ledger

import (
	"cmp"
	"math"

	"mirrorsim/checkers/internal/codes"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// MirrorEntry is what the coordinator holds of one (mirror, partition) on one cluster.
type MirrorEntry struct {
	Mirror id.Mirror
	Number int          // its entry number, dense over the ledger
	state  record.State // the last one that took effect
	Run    int32

	Position MirrorPosition // committed last

	// ended by a tombstone, and nothing was stored since: what is committed still stands before the tombstone.
	ended, positionEnded bool
}

// MirrorPosition is a last mirrored position.
type MirrorPosition struct {
	Epoch  int32
	Offset int64
	Mirror id.Mirror
	Known  bool
	Run    int32 // in which it was stored
}

// Nothing tells whether p reads as -1: none is stored, or one that says that nothing was mirrored.
func (p MirrorPosition) Nothing() bool {
	return !p.Known || p.Epoch == record.NoPosition && p.Offset == record.NoPosition
}

var unknownPosition = MirrorPosition{Epoch: record.NoPosition, Offset: record.NoPosition}

// Entry is the entry of mirror m, made at first sight.
func (l *Ledger) Entry(cp *ClusterPart, m id.Mirror) *MirrorEntry {
	for i := range cp.Mirrors {
		if cp.Mirrors[i].Mirror == m {
			return &cp.Mirrors[i]
		}
	}
	cp.Mirrors = append(cp.Mirrors, MirrorEntry{Mirror: m, Number: l.entries})
	l.entries++
	return &cp.Mirrors[len(cp.Mirrors)-1]
}

// SourceCluster is the source cluster of mirror m on cluster c.
func (l *Ledger) SourceCluster(c id.Cluster, m id.Mirror) id.Cluster {
	if int(m) < len(l.Sources[c]) {
		return l.Sources[c][m]
	}
	return NoCluster
}

// foldMirror takes in what the mirror state machine and its coordinator did. Node is a broker of the destination.
func (l *Ledger) foldMirror(e *event.Event) {
	c := l.Cluster(e.Node)
	if c == NoCluster || l.foldStored(c, e) {
		return
	}
	pt := l.Part(e.Partition)
	if e.Kind == event.CoordinatorLoaded {
		l.foldLoaded(pt, c, e)
		return
	}
	cp := pt.In[c]
	if l.ToldLate(c, e) {
		return
	}
	l.foldVisibleState(pt, c, e)
	cp.foldLeader(pt.Replicas[e.Node], e)
	switch e.Kind {
	case event.StateReadReturned, event.StateWriteReturned:
		if e.Kind == event.StateWriteReturned {
			cp.refused = e.Cause != codes.OK
		}
		if s := pt.Replicas[e.Node]; s != nil && e.Cause == codes.OK {
			s.Known, s.Knows = record.State(e.To), true
		}
	case event.StateStored:
		l.foldStateStored(cp, c, e)
		l.foldPromotion(pt, c, e)
	case event.StateEntered:
		l.foldEntered(pt, cp, c, e)
	case event.StateCommitted:
		if !l.Entry(cp, e.Mirror).ended {
			cp.commit(record.State(e.To))
		}
	case event.PositionStored:
		l.Entry(cp, e.Mirror).positionEnded = false
	case event.PositionCommitted:
		if x := l.Entry(cp, e.Mirror); !x.positionEnded {
			cp.position = MirrorPosition{e.BatchEpoch, e.Offset, e.Mirror, true, e.Sequence}
			x.Position = cp.position
		}
	case event.EntryRemoved:
		l.foldEntryRemoved(cp, e)
		l.weighSides(pt)
	case event.PositionRecalled:
		cp.recalled = MirrorPosition{Epoch: e.BatchEpoch, Offset: e.Offset, Mirror: e.Mirror, Known: e.Cause == 1}
	case event.LookupReturned:
		if l.foldLookup(cp, c, e); cp.Begun && e.To == codes.OK { // the source may have been a mirror when the run began
			l.follow(pt, c, l.SourceCluster(c, e.Mirror))
		}
	case event.MirrorFetchStarted, event.MirrorFetchStopped:
		cp.Heard.Known, cp.Halted = false, e.Kind == event.MirrorFetchStopped
	case event.StateWriteCalled:
		if record.State(e.To) != cp.State {
			cp.Leaving, cp.refused, cp.Ignored = e.LeaderEpoch, false, 0
		}
	case event.Aligned:
		cp.Aligned = cp.Aligned || e.Cause == 1 // an initial state declares it; within a run only a fetch proves it
	case event.MirrorFetched:
		cp.foldFetched(e)
		l.foldConsent(pt, c, e)
	case event.StopStepDone:
		cp.stopStep = e.To + 1
		l.foldStopStep(pt, cp, c, e)
	case event.WritableChanged:
		if s := pt.Replicas[e.Node]; s != nil {
			s.writable = e.To == 1
		}
		l.weighSides(pt)
	}
}

// foldPromotion notes a stored state that promotes cluster c.
func (l *Ledger) foldPromotion(pt *Part, c id.Cluster, e *event.Event) {
	if record.State(e.To) == record.Stopped && e.From != e.To && !l.DeposedCoordinator(c, e.Node) {
		l.notePromoted(pt, c)
	}
}

// foldLeader applies e if it comes from the current leader, whose log is s.
func (cp *ClusterPart) foldLeader(s *Shadow, e *event.Event) {
	if cp.Current(e.Node, s) {
		cp.Failure.foldProgress(e)
		cp.Copy = cp.Copy || e.Kind == event.Aligned // an initial state has no truncation
	}
}

// foldStored takes in what is of no one partition's mirror: what other coordinators store, and mirror-wide work. It is false
// for what is of one.
func (l *Ledger) foldStored(c id.Cluster, e *event.Event) bool {
	switch e.Kind {
	case event.TransactionStored:
		l.foldTransactionStored(c, e)
	case event.MirrorSynced:
		l.FoldSynced(e, c)
	case event.OffsetCommitted:
		l.foldOffsetCommitted(c, e)
	case event.OffsetStored:
		l.foldOffsetStored(c, e)
	case event.GroupStored:
	default:
		return false
	}
	return true
}

// lookedUp is by what a partition is going to be aligned, until its log is cut: one that cannot go on is not aligned.
type lookedUp struct {
	alignment Alignment
	known     bool
}

// foldLookup notes by which position the partition is going to be aligned: the source's answer, or the greater one that this
// cluster has itself recorded.
func (l *Ledger) foldLookup(cp *ClusterPart, c id.Cluster, e *event.Event) {
	if cp.looked.known = e.To == codes.OK; !cp.looked.known {
		return
	}
	if cp.unmirrored = cp.unmirrored.Without(e.Node); e.Cause != 1 && l.Log(e.Node, e.Partition).hasRecords() {
		cp.unmirrored = cp.unmirrored.With(e.Node)
	}
	a := Alignment{Cluster: c, Source: l.SourceCluster(c, e.Mirror), Mirror: e.Mirror, Run: l.Entry(cp, e.Mirror).Run,
		Found: e.Cause == 1, Epoch: e.BatchEpoch, Offset: e.Offset}
	if own := cp.recalled; own.Known && own.Mirror == e.Mirror {
		a.Found = true
		if own.Epoch > a.Epoch || own.Epoch == a.Epoch && own.Offset > a.Offset {
			a.Epoch, a.Offset = own.Epoch, own.Offset
		}
	}
	cp.looked.alignment = a
}

// foldEntered takes in that a leader begins the action of a state, which may come before it is stored (D17): PREPARING
// fences the partition until STOPPED, and STOPPING begins the stop.
func (l *Ledger) foldEntered(pt *Part, cp *ClusterPart, c id.Cluster, e *event.Event) {
	current := cp.Current(e.Node, pt.Replicas[e.Node])
	if current || cp.committed { // a deposed leader aligns its log too
		l.beginAligning(pt, cp, c, e)
	}
	if !current {
		return
	}
	cp.Probe.Applied, cp.Leaving = false, -1 // the leader starts afresh, so it has not ignored an earlier divergence
	switch record.State(e.To) {
	case record.Preparing:
		cp.Fenced = true
	case record.Stopping:
		if cp.Mirrored {
			l.beginStop(pt, cp, c, e)
		}
	case record.Stopped:
		cp.Fenced = false
	}
}

// foldEntryRemoved takes in that a mirror was deleted: what is stored under its name later is another mirror's.
func (l *Ledger) foldEntryRemoved(cp *ClusterPart, e *event.Event) {
	if record.MirrorStateKind(e.From) == record.LastMirroredEpochs {
		x := l.Entry(cp, e.Mirror)
		x.Position, x.positionEnded = MirrorPosition{}, true
		if cp.position.Mirror == e.Mirror {
			cp.position = unknownPosition
		}
		return
	}
	x := l.Entry(cp, e.Mirror)
	l.Was.Entry, cp.proposed = x.Number, nil
	*x = MirrorEntry{Mirror: e.Mirror, Number: l.entries, Position: x.Position, ended: true, positionEnded: x.positionEnded}
	x.Position.Run = -1 // its own tombstone may never come, and the next entry numbers its runs afresh
	l.entries++
	if cp.Mirrored && l.AligningTo(cp, l.Cluster(e.Node)) == NoCluster { // a late PREPARING raced with the deletion
		cp.Mirrored, cp.Begun, cp.Fenced, cp.EraFloor = false, false, false, cp.LeaderEpoch
	}
	cp.State, cp.committed = record.Unknown, false
	for i := range cp.Mirrors {
		if cp.Mirrors[i].state != record.Unknown {
			cp.State = cp.Mirrors[i].state
		}
	}
}

// commit takes a state as committed.
func (cp *ClusterPart) commit(state record.State) {
	cp.State, cp.stopStep = state, 0
	switch state {
	case record.Preparing:
		cp.committed, cp.followed = true, false
	case record.Mirroring:
		cp.followed = true
	case record.Stopped, record.Unknown:
		cp.committed = false
	}
}

// foldLoaded takes what a new coordinator has replayed: all of it is committed now, also what the old one had appended
// and no event has called committed. It walks the coordinator's log, as the coordinator did. One that was deposed before it had
// loaded, and does not know yet, tells of an older log.
func (l *Ledger) foldLoaded(pt *Part, c id.Cluster, e *event.Event) {
	s := pt.Replicas[e.Node]
	if s == nil || pt.In[c].Deposed(e.Node) {
		return
	}
	for i := range s.Log {
		for k := range s.Log[i].Batch.States {
			x := &s.Log[i].Batch.States[k]
			cp := l.Part(x.Partition).In[c]
			switch {
			case x.Kind == record.MirrorPartitionState && x.Tombstone:
				cp.commit(record.Unknown)
			case x.Kind == record.MirrorPartitionState:
				cp.commit(x.State)
			case x.Kind == record.LastMirroredEpochs && !x.Tombstone:
				cp.position = MirrorPosition{x.Epoch, x.Offset, x.Mirror, true, x.Run}
				l.Entry(cp, x.Mirror).Position = cp.position
			case x.Kind == record.LastMirroredEpochs:
				if l.Entry(cp, x.Mirror).Position = (MirrorPosition{}); cp.position.Mirror == x.Mirror {
					cp.position = unknownPosition
				}
			}
		}
	}
}

// Deposed reports whether the metadata log names another leader, or none while n is not the last one.
func (cp *ClusterPart) Deposed(n id.Node) bool {
	last := cmp.Or(cp.ISR, cp.lastKnown)
	return cp.Leader != n && (cp.Leader != id.None || last != 0 && !last.Has(n))
}

// foldConsent takes in what the source says of the log of the mirror's leader: that they agree, be it for now. Until the replicas have
// followed nothing is appended, and a source that has changed meanwhile may take it back.
func (l *Ledger) foldConsent(pt *Part, c id.Cluster, e *event.Event) {
	cp := pt.In[c]
	switch {
	case l.ProvesAligned(pt, c, e):
		cp.Aligned = true
	case !l.betweenLeaders(pt, c, e):
	case e.To == codes.OK || e.To == codes.OffsetOutOfRange:
		cp.Aligned = cp.Aligned && cp.followed
	default:
		return
	}
	if l.ProvesAligned(pt, c, e) && !cp.Probe.outdated(e.Peer, pt.Replicas[e.Peer]) {
		cp.departed = -1
	}
}

// outdated tells whether the log s of node source has been cut since that answered.
func (p *probe) outdated(source id.Node, s *Shadow) bool {
	return p.Source == source && s != nil && p.Cuts != s.Cuts
}

// ProvesAligned tells whether a mirror fetch of the leader that cluster c has now was answered without divergence by the
// leader that the source has now.
func (l *Ledger) ProvesAligned(pt *Part, c id.Cluster, e *event.Event) bool {
	return e.To == codes.OK && e.Cause != 1 && l.betweenLeaders(pt, c, e)
}

// betweenLeaders tells whether e is an answer of the leader that the source has now to a mirror fetch of the leader that cluster c
// has now. What a deposed leader asks or answers says nothing about the log in charge.
func (l *Ledger) betweenLeaders(pt *Part, c id.Cluster, e *event.Event) bool {
	source := l.SourceCluster(c, e.Mirror)
	if source == NoCluster {
		return false
	}
	from, to := pt.In[source], pt.In[c]
	return from.Leader == e.Peer && from.LeaderEpoch == e.BatchEpoch &&
		to.Leader == e.Node && to.LeaderEpoch == e.LeaderEpoch
}

// foldFetched keeps what the destination leader has heard. A divergence says that the logs differ, so that a lag
// computed from its high watermark would mean nothing.
func (cp *ClusterPart) foldFetched(e *event.Event) {
	if e.To != codes.OK {
		return
	}
	if e.Cause == 1 {
		cp.Heard.Known, cp.Probe.Applied = false, cp.Probe.Applied || e.LeaderEpoch == cp.LeaderEpoch
		if cp.refused {
			cp.Ignored = min(cp.Ignored, math.MaxUint8-1) + 1
		}
		return
	}
	cp.Heard = Heard{Node: e.Node, LeaderEpoch: e.LeaderEpoch, Source: e.Peer, SourceEpoch: e.BatchEpoch, End: e.End,
		Known: true}
	if cp.Probe.Source == e.Peer && cp.Probe.Offset == e.Offset {
		cp.Heard.Version = cp.Probe.Version
	}
}

// DeposedCoordinator tells whether broker n, which has stored a state, leads that partition of __mirror_state no more.
func (l *Ledger) DeposedCoordinator(c id.Cluster, n id.Node) bool {
	states := l.Nodes[n].States
	return states != nil && l.Part(*states).In[c].Leader != n
}

// ToldLate tells whether e is a commit of which a broker tells that leads that partition of __mirror_state no more. A deposed
// coordinator may learn only then, from a fetch that was under way for long, that what it has stored was committed: its
// successor has loaded that, and what the successor has stored since comes after it.
func (l *Ledger) ToldLate(c id.Cluster, e *event.Event) bool {
	if states := l.Nodes[e.Node].States; e.Kind == event.EntryRemoved && states != nil {
		return l.Part(*states).In[c].Deposed(e.Node) // its successor removes the entry too, and may have begun the next one
	}
	if e.Kind != event.StateCommitted && e.Kind != event.PositionCommitted {
		return false
	}
	i, found := l.find(e.Op)
	if !found {
		return false
	}
	home := l.Parts[l.Index[i].Slot].In[c]
	return home.Leader != e.Node && home.Electable() != id.SetOf(e.Node) // the only electable replica has no successor, even while it is fenced
}

// foldStopStep follows the boundary: the log end after any truncation by the stop and before its first own batch.
func (l *Ledger) foldStopStep(pt *Part, cp *ClusterPart, c id.Cluster, e *event.Event) {
	st := &cp.Stop
	if !st.Active || !l.leadsStanding(pt, e.Node) {
		return
	}
	if !st.Fixed {
		st.Boundary = e.Offset
	}
	if st.sourceEnd >= 0 {
		return
	}
	if source := l.SourceCluster(c, st.Mirror); source != NoCluster {
		if s := l.LeaderLog(pt, source); s != nil {
			st.sourceEnd, st.sourceStood = s.End, s.End
		} else if s := l.StandingLog(pt, source); s != nil && st.sourceStood < 0 {
			st.sourceStood = s.End
		}
	}
}

// StandingLog is the log of the newest leader of cluster c, even if that broker is down, or nil if there is none. If the broker
// is back with a shorter log, or has handed its replica over, an intact electable replica stands in for it.
func (l *Ledger) StandingLog(pt *Part, c id.Cluster) *Shadow {
	cp := pt.In[c]
	if int(cp.holder.node) >= len(pt.Replicas) {
		return nil
	}
	log := pt.Replicas[cp.holder.node]
	if log != nil && (log.Role == Leading || log.LostEnd == 0 && cp.replicas.Has(cp.holder.node)) {
		return log
	}
	for n, s := range pt.Replicas {
		if s != nil && cp.Electable().Has(id.Node(n)) && s.LostEnd == 0 {
			return s
		}
	}
	return log
}

// leadsStanding reports whether broker n acts as the leader and its log is the standing one. It may not have heard yet that it
// was fenced as the last ISR member, or elected again.
func (l *Ledger) leadsStanding(pt *Part, n id.Node) bool {
	s := pt.Replicas[n]
	return s != nil && s.Role == Leading && s == l.StandingLog(pt, l.Cluster(n))
}

// LeaderLog is the log of the leader that the metadata log of cluster c names, nil if nobody leads.
func (l *Ledger) LeaderLog(pt *Part, c id.Cluster) *Shadow {
	if n := pt.In[c].Leader; n != id.None && int(n) < len(pt.Replicas) {
		return pt.Replicas[n]
	}
	return nil
}
