package ledger

import (
	"slices"

	"mirrorsim/checkers/internal/facts/committed"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// maxProposed bounds the stored states that await their commit. A deposed coordinator keeps storing states that never get one.
const maxProposed = 32

// stateVersion identifies one stored state of a partition.
type stateVersion struct {
	mirror     id.Mirror
	state      record.State
	stateEpoch int32
}

// proposal is a state that a coordinator has stored, and that has not taken effect.
type proposal struct {
	stored      typed.StateStored
	coordinator id.Node
	at          id.Duration
	life        int64
}

// digest leaves out the time, the incarnation and the request number.
func (p proposal) digest() uint64 {
	p.stored.Op = 0
	packed := p.stored.Pack()
	return packed.Mix(uint64(p.coordinator))
}

// foldStateStored notes a state that a coordinator has appended. It changes no role until it takes effect.
func (ms *Mirrors) foldStateStored(cp *ClusterPart, c id.Cluster, e *event.Event) {
	l := ms.ledger
	stored := typed.AsStateStored(e)
	x, deposed := ms.addEntry(cp, stored.Mirror), ms.IsDeposedCoordinator(c, e.Node)
	if !deposed { // else its successor has stored what counts
		cp.countFailure(stored, e.At, l.Metadata.LastChange)
	}
	if stored.Reason == record.PositionMissing && cp.unmirrored.Has(stored.Writer) {
		cp.guardRecords() // a deposed coordinator's write can be committed too, and the next leader only repeats it
	}
	if deposed && (stored.Run < x.Run || stored.Run == x.Run && x.state == record.Stopped) {
		return // it has not heard of STOPPED, or of the run that came after it, and nobody will hear of this
	}
	cp.propose(x, proposal{stored, e.Node, e.At, e.Life})
	if home := l.Metadata.Nodes[e.Node].States; home != nil && !deposed { // the only ISR member commits a batch before it reports the state
		pt := l.addPart(*home)
		if s := pt.Replicas[e.Node]; s != nil && s.Newest() != nil && s.HighWatermark == s.End {
			if batch := pt.In[c].History.Find(s.Newest()); batch != nil && batch.Held {
				l.Histories.track(pt, c, e).applyStates(batch)
			}
		}
	}
}

// foldStateLearned records the state that a successful read or write has returned to the leader e.Node. The leader acts on that
// state, so it takes effect even if no commit was reported.
func (ms *Mirrors) foldStateLearned(pt *Part, c id.Cluster, learned stateVersion, e *event.Event) {
	ms.takeEffect(pt, c, learned, e.Index)
	if s := pt.Replicas[e.Node]; s != nil {
		s.learnState(learned.state)
	}
}

// takeEffect applies a stored state at the event index, and adds it to Transitions. The states that it overtakes are dropped. It does
// nothing if that state has already taken effect.
func (ms *Mirrors) takeEffect(pt *Part, c id.Cluster, version stateVersion, index uint64) {
	l := ms.ledger
	cp := pt.In[c]
	i := slices.IndexFunc(cp.proposed, func(p proposal) bool {
		return version == stateVersion{p.stored.Mirror, p.stored.State, p.stored.StateEpoch}
	})
	if i < 0 {
		return
	}
	taken, left := cp.proposed[i], stillProposed(l, c, cp.proposed, i)
	stored := taken.stored
	entry := ms.addEntry(cp, stored.Mirror)
	fault := l.Histories.internalFault(c, cp.Began, committed.MirrorEntry(pt.ID))
	discontinuous := stored.Before != entry.state || stored.Before == record.Unknown && cp.Aligned
	switch {
	case discontinuous && fault != "":
		cp.setLostState(fault)
		cp.setAligned(false) // the coordinator has lost states, and with them the result of the alignment
		if followsSource(stored.State) {
			ms.beginRun(pt, c, stored.Mirror, index) // it may have lost the whole stop
		}
	case stored.Before != record.Unknown:
		stored.Before = entry.state // a deposed coordinator may have stored the same state after another one
	}
	cp.takeEffect(entry, stored, left, index)
	switch stored.State {
	case record.Preparing:
		ms.beginRun(pt, c, stored.Mirror, index)
	case record.Stopping:
		ms.beginStop(pt, c, stopStart{
			mirror:      stored.Mirror,
			before:      stored.Before,
			run:         stored.Run,
			leaderEpoch: stored.LeaderEpoch,
			index:       index,
		})
	case record.Stopped:
		cp.end()
		if cp.Stop.Active && stored.Before != record.Stopped { // else a new leader only says it again
			l.Production.recordFailover(pt, cp, c, index)
		}
	}
	ms.weighSides(pt)
	l.Histories.trackFlows(pt, c, index)

	transition := stored.Pack()
	transition.Index, transition.At = index, taken.at
	transition.Node, transition.Life = taken.coordinator, taken.life
	l.Transitions = append(l.Transitions, transition)
}

// stillProposed returns the proposals that can take effect after the i-th. Those are the later ones. A deposed coordinator can repeat a
// state that its successor has already replaced, so they include the current coordinator's with a higher state epoch.
func stillProposed(l *Ledger, c id.Cluster, proposed []proposal, i int) []proposal {
	taken := proposed[i]
	var ahead []proposal
	for _, p := range proposed[:i] {
		successor := p.coordinator != taken.coordinator && !l.Mirrors.IsDeposedCoordinator(c, p.coordinator)
		if successor && p.stored.Mirror == taken.stored.Mirror && p.stored.StateEpoch > taken.stored.StateEpoch {
			ahead = append(ahead, p)
		}
	}
	return append(ahead, proposed[i+1:]...)
}

// beginRun makes cluster c a mirror at the event index. The source of a partition's first mirror is its first active cluster.
func (ms *Mirrors) beginRun(pt *Part, c id.Cluster, m id.Mirror, index uint64) {
	l := ms.ledger
	cp := pt.In[c]
	if cp.Mirrored {
		return
	}
	cp.begin(index)
	cp.lowerAckedEnd(0)
	if source := l.Metadata.SourceCluster(c, m); source != NoCluster && !pt.Loss.timeline.Begun() {
		if own := l.Logs.OfCluster(pt, c); !pt.In[source].Registered && own != nil && len(own.Log) > 0 {
			source = c // a partition that the source lacks has records here only
		}
		pt.Loss.timeline.Begin(source)
		l.Production.setAuthority(pt, source, true)
	}
}

// stopStart is a change to STOPPING, as a coordinator has stored it or a leader has entered it.
type stopStart struct {
	mirror      id.Mirror
	before      record.State // the state before STOPPING
	run         int32
	leaderEpoch int32
	index       uint64 // of the event
}

// beginStop begins a stop when STOPPING takes effect, or when a leader enters it, if that comes first.
func (ms *Mirrors) beginStop(pt *Part, c id.Cluster, start stopStart) {
	sourceEpoch := int32(-1)
	if source := ms.ledger.Metadata.SourceCluster(c, start.mirror); source != NoCluster {
		sourceEpoch = pt.In[source].LeaderEpoch
	}
	pt.In[c].beginStop(start, sourceEpoch)
}

// RunningFrom is the source of the mirror that cluster c runs for the partition, NoCluster if it runs none.
func (ms *Mirrors) RunningFrom(cp *ClusterPart, c id.Cluster) id.Cluster {
	for i := range cp.Mirrors {
		if s := cp.Mirrors[i].state; followsSource(s) || s == record.Stopping || s == record.Failed {
			return ms.ledger.Metadata.SourceCluster(c, cp.Mirrors[i].Mirror)
		}
	}
	return NoCluster
}
