package ledger

import (
	"slices"

	"mirrorsim/checkers/internal/codes"
	"mirrorsim/checkers/internal/committed"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// maxProposed bounds the stored states that await their commit. A deposed coordinator keeps storing states that never get one.
const maxProposed = 32

// foldStateStored notes a state that a coordinator has appended. It changes no role until it takes effect.
func (l *Ledger) foldStateStored(cp *ClusterPart, c id.Cluster, e *event.Event) {
	x, deposed := l.Entry(cp, e.Mirror), l.DeposedCoordinator(c, e.Node)
	if !deposed { // else its successor has stored what counts
		cp.Failure.fold(e)
		cp.retry.fold(e)
	}
	if record.Reason(e.Cause) == record.PositionMissing && cp.unmirrored.Has(e.Peer) {
		cp.Failure.guards = true // a deposed coordinator's write can be committed too, and the next leader only repeats it
	}
	if run := int32(e.Offset); deposed && (run < x.Run || run == x.Run && x.state == record.Stopped) {
		return // it has not heard of STOPPED, or of the run that came after it, and nobody will hear of this
	}
	x.ended = false
	cp.proposed = append(slices.Clip(cp.proposed[max(0, len(cp.proposed)-maxProposed):]), *e)
	if home := l.Nodes[e.Node].States; home != nil && !deposed { // the only ISR member commits a batch before it reports the state
		pt := l.Part(*home)
		if s := pt.Replicas[e.Node]; s != nil && s.Newest() != nil && s.HighWatermark == s.End {
			if stored := pt.In[c].History.Find(s.Newest()); stored != nil && stored.Held {
				l.track(pt, c, e).applyStates(stored)
			}
		}
	}
}

// foldVisibleState lets a stored state take effect if e shows that it is committed, or that a leader acts on it.
func (l *Ledger) foldVisibleState(pt *Part, c id.Cluster, e *event.Event) {
	answered := (e.Kind == event.StateReadReturned || e.Kind == event.StateWriteReturned) && e.Cause == codes.OK
	if answered || e.Kind == event.StateCommitted {
		l.takeEffect(pt, c, &record.MirrorState{Mirror: e.Mirror, State: record.State(e.To), StateEpoch: e.Sequence}, e)
	}
}

// takeEffect applies the stored state that matches r, if it has not taken effect yet, and drops those stored before it.
func (l *Ledger) takeEffect(pt *Part, c id.Cluster, r *record.MirrorState, now *event.Event) {
	cp := pt.In[c]
	i := slices.IndexFunc(cp.proposed, func(e event.Event) bool {
		return e.Mirror == r.Mirror && record.State(e.To) == r.State && e.Sequence == r.StateEpoch
	})
	if i < 0 {
		return
	}
	e, x := cp.proposed[i], l.Entry(cp, r.Mirror)
	cp.proposed = cp.proposed[i+1:]
	e.Index = now.Index
	switch from, fault := record.State(e.From), l.InternalFault(c, cp.Began, committed.MirrorEntry(pt.ID)); {
	case (from != x.state || from == record.Unknown && cp.Aligned) && fault != "":
		cp.Aligned, cp.lostState = false, fault // the coordinator has lost states, and with them the result of the alignment
		if followsSource(r.State) {
			l.beginRun(pt, c, &e) // it may have lost the whole stop
		}
	case from != record.Unknown:
		e.From = uint8(x.state) // a deposed coordinator may have stored the same state after another one
	}
	if x.state != r.State {
		cp.moved = e.Index
	}
	x.state, x.Run = r.State, int32(e.Offset)
	switch x.state {
	case record.Preparing:
		l.beginRun(pt, c, &e)
	case record.Stopping:
		l.beginStop(pt, cp, c, &e)
	case record.Stopped:
		cp.Mirrored, cp.Begun, cp.Fenced = false, false, false
		if cp.Stop.Active && e.From != e.To { // else a new leader only says it again
			l.recordFailover(pt, cp, c)
		}
	}
	l.weighSides(pt)
	l.Transitions = append(l.Transitions, e)
}

// beginRun makes cluster c a mirror. The source of a partition's first mirror is its first active cluster.
func (l *Ledger) beginRun(pt *Part, c id.Cluster, e *event.Event) {
	cp := pt.In[c]
	if cp.Mirrored {
		return
	}
	cp.startMirroring()
	cp.Began = e.Index
	if source := l.SourceCluster(c, e.Mirror); source != NoCluster && pt.Loss.Authority == NoCluster {
		if own := l.StandingLog(pt, c); !pt.In[source].Registered && own != nil && len(own.Log) > 0 {
			source = c // a partition that the source lacks has records here only
		}
		l.setAuthority(pt, source, true)
	}
}

// beginStop begins a stop when STOPPING takes effect, or entered where that comes first (D17). What stores or enters it again
// goes on with the stop of the same run.
func (l *Ledger) beginStop(pt *Part, cp *ClusterPart, c id.Cluster, e *event.Event) {
	recreated := record.State(e.From) == record.Unknown && !cp.Mirrored // a new mirror of the same name numbers its runs afresh
	if cp.Stop.Active && cp.Stop.Run == int32(e.Offset) && !recreated {
		return
	}
	cp.Stop = stop{Active: true, Mirror: e.Mirror, Run: int32(e.Offset), Index: e.Index, floor: e.LeaderEpoch, Boundary: -1,
		sourceEnd: -1, sourceStood: -1, SourceEpoch: -1}
	if source := l.SourceCluster(c, e.Mirror); source != NoCluster {
		cp.Stop.SourceEpoch = pt.In[source].LeaderEpoch
	}
	cp.EraFloor = e.LeaderEpoch
	cp.Aligned = cp.Aligned && record.State(e.From) != record.Unknown // an earlier mirror's alignment does not count
}
