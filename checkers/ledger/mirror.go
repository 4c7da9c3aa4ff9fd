package ledger

import (
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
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

// addEntry returns the entry of mirror m, and creates one that is missing. Only a fold may call it.
func (ms *Mirrors) addEntry(cp *ClusterPart, m id.Mirror) *MirrorEntry {
	return cp.addEntry(m, ms.nextEntry)
}

func (ms *Mirrors) nextEntry() int {
	ms.entries++
	return ms.entries - 1
}

// foldMirror applies an event of a mirrored partition's leader, or of its mirror coordinator. e.Node is a broker of the destination.
func (ms *Mirrors) foldMirror(e *event.Event) {
	l := ms.ledger
	c := l.Cluster(e.Node)
	switch {
	case c == NoCluster, e.Kind == event.OffsetSyncBlocked:
	case e.Kind == event.MirrorSynced: // it is about a whole mirror
		l.Metadata.foldSynced(e, c)
	case e.Kind == event.CoordinatorLoaded: // it is about a partition of __mirror_state
		ms.foldLoaded(l.addPart(e.Partition), c, e)
	default:
		pt := l.addPart(e.Partition)
		if e.Mirror != 0 {
			ms.addEntry(pt.In[c], e.Mirror)
		}
		if !ms.IsStaleCommit(c, e) {
			pt.In[c].foldLeader(pt.Replicas[e.Node], e)
			ms.foldMirrorEntry(pt, c, e)
			ms.foldMirrorActivity(pt, c, e)
			l.Histories.trackFlows(pt, c, e.Index)
		}
	}
}

// foldMirrorEntry applies e if it reads or writes the partition's entry in __mirror_state.
func (ms *Mirrors) foldMirrorEntry(pt *Part, c id.Cluster, e *event.Event) {
	cp := pt.In[c]
	switch e.Kind {
	case event.StateReadReturned:
		if read := typed.AsStateReadReturned(e); read.Code == wire.OK {
			ms.foldStateLearned(pt, c, stateVersion{read.Mirror, read.State, read.StateEpoch}, e)
		}
	case event.StateWriteCalled:
		write := typed.AsStateWriteCalled(e)
		cp.Failure.foldRequest(write.State)
		if write.State != cp.State {
			cp.stateChangeRequested(write.LeaderEpoch)
		}
	case event.StateWriteReturned:
		write := typed.AsStateWriteReturned(e)
		if write.Code == wire.OK {
			ms.foldStateLearned(pt, c, stateVersion{write.Mirror, write.State, write.StateEpoch}, e)
		}
		cp.stateWriteReturned(write.Code)
	case event.StateStored:
		ms.foldStateStored(cp, c, e)
		ms.foldPromotion(pt, c, e.Node, typed.AsStateStored(e))
	case event.StateCommitted:
		commit := typed.AsStateCommitted(e)
		ms.takeEffect(pt, c, stateVersion{commit.Mirror, commit.State, commit.StateEpoch}, e.Index)
		if !ms.addEntry(cp, commit.Mirror).ended {
			cp.commit(commit.State)
		}
	case event.PositionStored:
		ms.addEntry(cp, e.Mirror).expectLME(true)
	case event.PositionCommitted:
		lme := typed.AsPositionCommitted(e)
		if entry := ms.addEntry(cp, lme.Mirror); !entry.positionEnded {
			cp.commitLME(entry, MirrorPosition{Epoch: lme.Epoch, Offset: lme.Offset, Mirror: lme.Mirror, Known: true, Run: lme.Run})
		}
	case event.EntryRemoved:
		ms.foldEntryRemoved(cp, c, typed.AsEntryRemoved(e))
		ms.weighSides(pt)
	}
}

// foldMirrorActivity applies e if it is part of a leader's work in a mirror state: aligning the log, fetching or stopping.
func (ms *Mirrors) foldMirrorActivity(pt *Part, c id.Cluster, e *event.Event) {
	l := ms.ledger
	cp := pt.In[c]
	switch e.Kind {
	case event.StateEntered:
		ms.foldEntered(pt, cp, c, e)
	case event.PositionRecalled:
		cp.recall(typed.AsPositionRecalled(e))
	case event.LookupReturned:
		lookup := typed.AsLookupReturned(e)
		ms.foldLookup(cp, c, e.Node, lookup)
		if cp.Begun && lookup.Code == wire.OK { // the source may have been a mirror when the run began
			l.Production.recordFollowing(pt, c, l.Metadata.SourceCluster(c, lookup.Mirror))
		}
	case event.Aligned:
		cp.setAligned(cp.Aligned || typed.AsAligned(e).Initial) // an initial state declares it; within a run only a fetch proves it
	case event.MirrorFetchStarted, event.MirrorFetchStopped:
		cp.setRunning(e.Node, e.Kind == event.MirrorFetchStarted, &cp.Registration)
	case event.MirrorFetched:
		fetch := typed.AsMirrorFetched(e)
		cp.fetched(e.Node, fetch, &cp.Registration)
		ms.foldMatchingFetch(pt, c, e.Node, fetch)
		if fetch.Code == wire.OK {
			l.Histories.trackFetch(pt, c, fetch.Mirror, e.Index)
		}
	case event.StopStepDone:
		done := typed.AsStopStepDone(e)
		ms.foldStopStep(pt, c, e.Node, done, e.Index)
	case event.WritableChanged:
		if s := pt.Replicas[e.Node]; s != nil {
			s.setWritable(typed.AsWritableChanged(e).Writable)
		}
		ms.weighSides(pt)
	}
}

// foldPromotion notes that cluster c is promoted, if its current coordinator has stored a change to STOPPED.
func (ms *Mirrors) foldPromotion(pt *Part, c id.Cluster, coordinator id.Node, stored typed.StateStored) {
	if stored.State == record.Stopped && stored.Before != record.Stopped && !ms.IsDeposedCoordinator(c, coordinator) {
		ms.ledger.Records.notePromoted(pt, c)
	}
}

// foldLeader applies e if it comes from the current leader, whose log is s.
func (cp *ClusterPart) foldLeader(s *Shadow, e *event.Event) {
	if cp.Current(e.Node, s) {
		cp.Failure.foldProgress(e)
		if e.Kind == event.Aligned { // an initial state has no truncation
			cp.truncatedToLME()
		}
	}
}

// foldLookup applies the source's response to the LME lookup of a leader on cluster c.
func (ms *Mirrors) foldLookup(cp *ClusterPart, c id.Cluster, leader id.Node, lookup typed.LookupReturned) {
	if lookup.Code != wire.OK {
		cp.lookupFailed()
		return
	}
	cp.lookupReturned(leader, ms.ledger.Log(leader, lookup.Partition).HasRecords(), Alignment{
		Cluster: c,
		Source:  ms.ledger.Metadata.SourceCluster(c, lookup.Mirror),
		Mirror:  lookup.Mirror,
		Run:     ms.addEntry(cp, lookup.Mirror).Run,
		Found:   lookup.Found,
		Epoch:   lookup.Epoch,
		Offset:  lookup.Offset,
	})
}

// foldEntered takes in that a leader begins the action of a state, which may come before it is stored (D17): PREPARING
// fences the partition until STOPPED, and STOPPING begins the stop.
func (ms *Mirrors) foldEntered(pt *Part, cp *ClusterPart, c id.Cluster, e *event.Event) {
	entering := typed.AsStateEntered(e)
	current := cp.Current(e.Node, pt.Replicas[e.Node])
	if current || cp.committed { // a deposed leader aligns its log too
		ms.ledger.Production.beginAligning(pt, cp, c, entering)
	}
	if !current {
		return
	}
	cp.stateEntered()
	switch entering.State {
	case record.Preparing:
		cp.setFenced(true)
	case record.Stopping:
		if cp.Mirrored {
			ms.beginStop(pt, c, stopStart{
				mirror:      entering.Mirror,
				before:      entering.Before,
				run:         entering.Run,
				leaderEpoch: entering.LeaderEpoch,
				index:       e.Index,
			})
		}
	case record.Stopped:
		cp.setFenced(false)
	}
}

// foldEntryRemoved takes in that a mirror was deleted: what is stored under its name later is another mirror's.
func (ms *Mirrors) foldEntryRemoved(cp *ClusterPart, c id.Cluster, removed typed.EntryRemoved) {
	x := ms.addEntry(cp, removed.Mirror)
	if removed.Entry == record.LastMirroredEpochs {
		cp.removeLME(x)
		x.expectLME(false)
		return
	}
	ms.ledger.Was.Entry = x.Number
	cp.removeEntry(x, ms.nextEntry())
	if cp.Mirrored && ms.RunningFrom(cp, c) == NoCluster { // a late PREPARING raced with the deletion
		cp.abandon(cp.LeaderEpoch)
	}
}

// commit takes a state as committed.
func (cp *ClusterPart) commit(state record.State) {
	cp.MirrorState.commit(state)
	cp.stateCommitted(state)
}

// foldLoaded takes what a new coordinator has replayed: all of it is committed now, also what the old one had appended
// and no event has called committed. It walks the coordinator's log, as the coordinator did. One that was deposed before it had
// loaded, and does not know yet, tells of an older log.
func (ms *Mirrors) foldLoaded(pt *Part, c id.Cluster, e *event.Event) {
	s := pt.Replicas[e.Node]
	if s == nil || pt.In[c].Deposed(e.Node) {
		return
	}
	for i := range s.Log {
		for k := range s.Log[i].Batch.States {
			x := &s.Log[i].Batch.States[k]
			part := ms.ledger.addPart(x.Partition)
			cp, current := part.In[c], ms.ledger.Topic(part).Mirror[c]
			switch {
			case x.Kind == record.MirrorPartitionState && x.Mirror != current && cp.Entry(current).state != record.Unknown:
				// The topic has moved on to another mirror, whose states can be in another partition of __mirror_state.
			case x.Kind == record.MirrorPartitionState && x.Tombstone:
				cp.commit(record.Unknown)
			case x.Kind == record.MirrorPartitionState:
				cp.commit(x.State)
			case x.Kind == record.LastMirroredEpochs && !x.Tombstone:
				cp.commitLME(ms.addEntry(cp, x.Mirror), MirrorPosition{x.Epoch, x.Offset, x.Mirror, true, x.Run})
			case x.Kind == record.LastMirroredEpochs:
				cp.removeLME(ms.addEntry(cp, x.Mirror))
			}
		}
	}
}

// IsDeposedCoordinator tells whether broker n, which has stored a state, leads that partition of __mirror_state no more.
func (ms *Mirrors) IsDeposedCoordinator(c id.Cluster, n id.Node) bool {
	states := ms.ledger.Metadata.Nodes[n].States
	return states != nil && ms.ledger.Seek(*states).In[c].Leader != n
}

// IsStaleCommit reports whether e is a commit or a tombstone from a broker that no longer leads that partition of __mirror_state. A delayed
// fetch can tell a deposed coordinator that its record was committed. By then its successor has loaded that record, and may have
// stored newer ones.
func (ms *Mirrors) IsStaleCommit(c id.Cluster, e *event.Event) bool {
	switch e.Kind {
	case event.StateCommitted:
		return ms.replaced(c, e.Node, typed.AsStateCommitted(e).StoredIn)
	case event.PositionCommitted:
		return ms.replaced(c, e.Node, typed.AsPositionCommitted(e).StoredIn)
	case event.EntryRemoved: // the successor removes the entry too, and may have begun the next one
		states := ms.ledger.Metadata.Nodes[e.Node].States
		return states != nil && ms.ledger.Seek(*states).In[c].Deposed(e.Node)
	}
	return false
}

// replaced reports whether a coordinator may have a successor in its partition of __mirror_state. The only electable replica has
// none, even while it is fenced.
func (ms *Mirrors) replaced(c id.Cluster, coordinator id.Node, states id.Partition) bool {
	pt := ms.ledger.Seek(states)
	return pt != nil && pt.In[c].Leader != coordinator && pt.In[c].Electable() != id.SetOf(coordinator)
}

// foldStopStep applies a step of a stop, unless a deposed leader has taken it.
func (ms *Mirrors) foldStopStep(pt *Part, c id.Cluster, leader id.Node, done typed.StopStepDone, index uint64) {
	l := ms.ledger
	cp := pt.In[c]
	if !cp.Stop.Active || !l.Logs.holdsClusterLog(pt, leader) {
		return
	}
	var ofLeader, ofCluster *Shadow
	if source := l.Metadata.SourceCluster(c, cp.Stop.Mirror); source != NoCluster {
		ofLeader, ofCluster = l.Logs.OfLeader(pt, source), l.Logs.OfCluster(pt, source)
	}
	cp.stopStepDone(done.LogEnd, ofLeader, ofCluster, index)
}

// handedOver reports whether a reassignment has taken the newest leader's replica, whose log is given. Another reassignment may have
// given that broker an empty one since.
func (cp *ClusterPart) handedOver(log *Shadow) bool {
	return !cp.Assigned.Has(cp.newestLeader.node) || log.End == 0 && !cp.Electable().Has(cp.newestLeader.node)
}
