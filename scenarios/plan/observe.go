package plan

import (
	"fmt"
	"math/bits"
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
)

// observer watches one run and builds its outcome from snapshots of the two logs.
type observer struct {
	*script
	lines     map[int]line
	nodes     []string
	ledger    *ledger.Ledger // nil until the first event after the boot
	partition id.Partition
	outcome   outcome

	pieces  map[batchID]piece
	written []writtenBatch
	acked   map[[2]int64]bool // by cluster and base offset

	changed  [2]bool // since the boot, the leader has changed or restarted, or the log was truncated
	crashed  id.Set
	fenced   [2]bool      // the other cluster has taken over from this one
	stopping [2]*snapshot // the source's log when a stop on this cluster began
	aligning [2]*alignment
	syncing  [2]int // the mirror whose offset sync is under way
}

// batchID identifies a batch on any replica, even if a mirror has rewritten its epoch or producer id.
type batchID struct {
	base    int64
	control record.Control
	first   record.Record
}

func idOf(b *record.Batch) batchID {
	x := batchID{base: b.Base, control: b.Control}
	if len(b.Records) > 0 {
		x.first = b.Records[0]
	}
	return x
}

type writtenBatch struct {
	piece
	producerID int64
}

// alignment is a cluster on its way to becoming a mirror.
type alignment struct {
	before    snapshot
	truncated int64 // the lowest offset that its leader truncated to, or -1
	restarted bool
	aligned   bool
}

func (s *script) observer(nodes []string, lines map[int]line) *observer {
	o := &observer{script: s, lines: lines, nodes: nodes, pieces: map[batchID]piece{}, acked: map[[2]int64]bool{}}
	o.fenced[s.part.from] = s.part.state == record.Stopped
	o.outcome.stray.fenced = o.fenced[s.part.from]
	return o
}

// clusterOf returns the cluster of a broker. Brokers are numbered cluster by cluster.
func (o *observer) clusterOf(n id.Node) int {
	if int(n) < len(o.part.sides[0].roles) {
		return 0
	}
	return 1
}

// listen names each batch when it first appears, those of the initial logs included.
func (o *observer) listen(e *event.Event) {
	if e.Kind == event.IntentChanged {
		o.partition = e.Partition
	}
	if e.Kind != event.Appended || e.Partition != o.partition {
		return
	}
	key, c := idOf(e.Batch), o.clusterOf(e.Node)
	if _, known := o.pieces[key]; known {
		return
	}
	x := piece{cluster: c, base: key.base}
	switch {
	case !e.Batch.IsData():
		x.kind = control
	case event.Origin(e.Cause) == event.FromClient:
		i := slices.IndexFunc(o.clients, func(k *client) bool { return k.name == o.nodes[key.first.Key-1] })
		x.kind, x.burst = produced, o.clients[i].bursts[key.first.Value]
		o.written = append(o.written, writtenBatch{x, e.Batch.ProducerID})
		if o.fenced[c] {
			o.outcome.stray.add(x)
		}
	default:
		x.mark = o.part.rank(key.base)
		if x.base = o.part.marks[x.mark]; x.base < o.part.common {
			x.cluster = bothClusters
		}
	}
	o.pieces[key] = x
}

// look follows stops and alignments.
func (o *observer) look(l *ledger.Ledger, e *event.Event) {
	o.ledger = l
	for c, source := range o.stopping {
		if source != nil && l.State(id.Cluster(c), o.partition) == record.Stopped {
			o.endStop(c)
		}
	}
	if e.Kind == event.Crashed {
		o.crashed = o.crashed.With(e.Node)
	}
	if e.Partition != o.partition {
		return
	}
	switch c := o.clusterOf(e.Node); e.Kind {
	case event.StateEntered:
		o.entered(c, record.State(e.To))
	case event.StateStored:
		if f := (failure{c, record.Reason(e.Cause)}); record.State(e.To) == record.Failed && !slices.Contains(o.outcome.failures, f) {
			o.outcome.failures = append(o.outcome.failures, f)
		}
	case event.ProduceReturned:
		if wire.Code(e.To) == wire.OK {
			o.acked[[2]int64{int64(e.From), e.Offset}] = true
		}
	case event.BecameLeader:
		o.changed[c] = o.changed[c] || o.nodes[e.Node] != brokerName(c, 0) || o.crashed.Has(e.Node)
	case event.Truncated:
		o.changed[c] = true
		if leader, _ := l.Leader(id.Cluster(c), o.partition); leader == e.Node && o.aligning[c] != nil {
			o.aligning[c].truncate(e)
		}
	case event.Aligned:
		if a := o.aligning[c]; a != nil {
			a.aligned = true
		}
	}
}

func (a *alignment) truncate(e *event.Event) {
	a.restarted = a.restarted || event.TruncateCause(e.Cause) == event.RestartedAt || e.Offset == 0 && e.End > 0
	if e.Offset < e.End && (a.truncated < 0 || e.Offset < a.truncated) {
		a.truncated = e.Offset
	}
}

func (o *observer) entered(c int, state record.State) {
	switch {
	case state == record.Preparing && o.aligning[c] == nil:
		o.followMoves()
		o.aligning[c], o.fenced[1-c] = &alignment{before: o.snapshot(c), truncated: -1}, false
	case state == record.Stopping && o.stopping[c] == nil && o.ledger.State(id.Cluster(c), o.partition) != record.Stopped:
		o.endAlignment(c)
		source := o.snapshot(1 - c)
		o.stopping[c], o.fenced[c], o.fenced[1-c], o.outcome.stray.fenced = &source, false, true, true
	}
}

// step acts on the cue of a scenario line.
func (o *observer) step(l *ledger.Ledger, s *format.Step) {
	o.ledger = l
	switch x := o.lines[s.Line]; x.cue {
	case moveGroupCue:
		o.groupEvent(groupEvent{kind: groupsMove, step: x.step, cluster: o.Steps[x.step].To})
	case waitEndedCue:
		if why := o.unmet(&o.Steps[x.step]); why != "" {
			o.outcome.problems = append(o.outcome.problems, stepProblem{step: x.step,
				why: fmt.Sprintf("the wait timed out after %v: %s", o.Steps[x.step].Within, why)})
		}
	}
}

// unmet says why the condition of a wait does not hold, or returns "".
func (o *observer) unmet(s *Step) string {
	c := id.Cluster(o.Mirrors[s.Mirror].To)
	state := o.ledger.State(c, o.partition)
	switch lag, known := o.ledger.Lag(c, o.partition); {
	case s.Act == actWaitForState && state != s.State:
		return "the partition is " + state.String()
	case s.Act == actWaitForLag && (!known || lag != 0):
		return "the lag is not known to be 0, and the partition is " + state.String()
	}
	return ""
}

// deliver notes when the mirror synchronises or lowers committed offsets. A leader also lowers them when it starts; at the boot
// that is ignored, since the real leader did not restart. So is a request that only fences earlier syncs: it leaves alone an offset
// that a plan gives above the log end, because no sync of that design can have stored one.
func (o *observer) deliver(_ id.Duration, from, to id.Node, body wire.Body) {
	switch m := body.(type) {
	case *wire.BoundOffsetRequest:
		o.syncing[o.clusterOf(to)] = o.mirrorIndex(m.Mirror, o.clusterOf(to))
	case *wire.BoundOffsetResponse:
		if c := o.clusterOf(from); m.Code == wire.OK {
			o.groupEvent(groupEvent{kind: offsetsSynced, cluster: c, mirror: o.syncing[c]})
		}
	case *wire.LowerOffsetsRequest:
		if c := o.clusterOf(from); o.changed[c] && (m.All || m.Token == 0) {
			o.groupEvent(groupEvent{kind: offsetsLowered, cluster: c})
		}
	}
}

// mirrorIndex finds a mirror of cluster c. The simulation numbers distinct mirror names from 1.
func (o *observer) mirrorIndex(m id.Mirror, c int) int {
	var names []string
	for _, x := range o.Mirrors {
		if !slices.Contains(names, x.Resource) {
			names = append(names, x.Resource)
		}
	}
	return slices.IndexFunc(o.Mirrors, func(x Mirror) bool { return x.To == c && x.Resource == names[m-1] })
}

func (o *observer) groupEvent(e groupEvent) {
	e.logs = [2]snapshot{o.snapshot(0), o.snapshot(1)}
	if e.kind == groupsMove {
		e.later = e.logs[e.cluster]
	}
	events := &o.outcome.groups.events
	if n := len(*events); n == 0 || fmt.Sprint((*events)[n-1]) != fmt.Sprint(e) {
		*events = append(*events, e)
	}
}

// followMoves adds to each move the records that have been mirrored since. A group that has already read them reads them again.
func (o *observer) followMoves() {
	for i := range o.outcome.groups.events {
		e := &o.outcome.groups.events[i]
		if e.kind != groupsMove {
			continue
		}
		now := o.snapshot(e.cluster).pieces
		n := len(e.later.pieces)
		if n > len(now) || !slices.Equal(now[:n], e.later.pieces) {
			continue
		}
		for n < len(now) && slices.Contains(e.logs[1-e.cluster].pieces, now[n]) {
			n++
		}
		e.later.pieces = now[:n]
	}
}

// standingLog returns the leader's log or, without a leader, that of the first in-sync replica.
func (o *observer) standingLog(c int) *ledger.Shadow {
	n, _ := o.ledger.Leader(id.Cluster(c), o.partition)
	if n == id.None {
		n = id.Node(bits.TrailingZeros64(uint64(o.ledger.ISR(id.Cluster(c), o.partition))))
	}
	return o.ledger.Log(n, o.partition)
}

// snapshot describes the log of cluster c. A log that does not consist of whole, adjacent pieces makes the outcome an estimate.
func (o *observer) snapshot(c int) snapshot {
	log, marks := o.standingLog(c), o.part.marks
	s := snapshot{start: o.part.rank(log.Start), epoch: record.NoPosition}
	_, s.leaderEpoch = o.ledger.Leader(id.Cluster(c), o.partition)
	next := marks[s.start]
	for _, b := range log.Batches() {
		x := o.pieces[idOf(b)]
		if n := len(s.pieces); n == 0 || s.pieces[n-1] != x {
			o.outcome.estimate = o.outcome.estimate || b.Base != next
			if s.pieces, next = append(s.pieces, x), b.Last+1; x.kind == initialData {
				next = marks[x.mark+1]
			}
		}
		if b.Last < log.HighWatermark {
			s.committed, s.epoch = len(s.pieces), b.LeaderEpoch
		}
	}
	o.outcome.estimate = o.outcome.estimate || log.End != next
	return s
}
