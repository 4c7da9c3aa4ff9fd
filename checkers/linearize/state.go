package linearize

import (
	"cmp"
	"slices"

	"mirrorsim/checkers/internal/about"
	"mirrorsim/checkers/internal/facts/states"
	"mirrorsim/checkers/spell"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// crossEntry is one entry of __mirror_state: the state and last mirrored epoch of a partition under a mirror.
type crossEntry struct {
	mirror    id.Mirror
	partition *partition
	home      *partition  // of __mirror_state, once known
	value     entryState  // committed
	writes    []*writeAct // of this window, oldest first
	reads     map[id.Node]pendingRead
	confirmed uint64           // the last read that was judged: the entry then belonged to the present mirror and topic
	orphans   map[version]bool // states that a coordinator on an old branch may serve
	forked    uint64           // the event at which home was last forked
	window    window[entryState]
	base      entryState // the value when the window began
}

type pendingRead struct {
	op          uint32
	leaderEpoch int32
	called      uint64
}

// version is a state as a read returns it.
type version struct {
	state      record.State
	epoch, run int32
}

func versionOf(s *record.MirrorState) version { return version{s.State, s.StateEpoch, s.Run} }

func (v version) describe(n *id.Names) string {
	return v.state.Name(n) + "#" + spell.Num(int64(v.epoch))
}

// entryState is an entry as the specification sees it.
type entryState struct {
	version
	position states.PositionValue
	life     int64 // identifies the incarnations of mirror and topic
	highest  int32 // the highest leader epoch of a write that took effect
	writes   int
}

func (s entryState) describe(n *id.Names) string {
	return s.version.describe(n) + ", run " + spell.Num(int64(s.run)) + ", written in leader epoch " + spell.Num(int64(s.highest))
}

// after returns the entry after a record, and whether the record may follow s.
func (s entryState) after(r *record.MirrorState) (entryState, bool) {
	if s.writes++; r.Tombstone || r.Life != s.life {
		s = entryState{life: r.Life, writes: s.writes}
	}
	legal := r.LeaderEpoch >= s.highest
	switch position := (states.PositionValue{Epoch: r.Epoch, Run: r.Run, Offset: r.Offset}); {
	case r.Tombstone:
		return s, true
	case r.Kind == record.MirrorPartitionState:
		legal = legal && r.StateEpoch == s.epoch+1 && (s.state == r.State || states.LegalFrom[r.State]&(1<<s.state) != 0)
		s.version = versionOf(r)
	case position == s.position: // a repeat changes nothing and fences nobody
		return s, true
	default:
		s.position = position
	}
	s.highest = max(s.highest, r.LeaderEpoch)
	return s, legal
}

// writeAct is a record that a coordinator appended. It returns when a node first reports it as committed or reads it. A commit
// by a new coordinator that is still loading tells nobody, so the write stays concurrent with later reads.
type writeAct struct {
	defect
	record           *record.MirrorState
	batch            *record.Batch
	node             id.Node // the writer
	op               uint32
	called, returned uint64
	order            int // among the committed writes, from 1; 0 if it is not committed
}

func (a *writeAct) apply(s entryState) (entryState, bool) {
	s, legal := s.after(a.record)
	return s, legal && s.writes == a.order && a.defect == ""
}

func (a *writeAct) addTo(x about.Subject) about.Subject { return x.On(a.node) }

func (a *writeAct) describe(n *id.Names) string {
	what := versionOf(a.record).describe(n)
	switch {
	case a.record.Tombstone:
		return "the tombstone by " + n.Node(a.node)
	case a.record.Kind == record.LastMirroredEpochs:
		what = "the last mirrored epoch"
	}
	return "the write of " + what + " by " + n.Node(a.node) + " in leader epoch " + spell.Num(int64(a.record.LeaderEpoch))
}

// readAct is a read of the state by a partition's leader.
type readAct struct {
	node id.Node
	got  version
}

func (a *readAct) apply(s entryState) (entryState, bool) { return s, s.version == a.got }

func (a *readAct) addTo(x about.Subject) about.Subject { return x.On(a.node) }

func (a *readAct) describe(n *id.Names) string {
	return "the read of " + a.got.describe(n) + " by " + n.Node(a.node)
}

func (c *CrossCheck) entry(cl id.Cluster, m id.Mirror, p id.Partition) *crossEntry {
	of := c.partition(cl, p)
	for _, o := range of.entries {
		if o.mirror == m {
			return o
		}
	}
	o := &crossEntry{mirror: m, partition: of, reads: map[id.Node]pendingRead{}, orphans: map[version]bool{}}
	c.entries, of.entries = append(c.entries, o), append(of.entries, o)
	return o
}

// observeState follows the calls of partition leaders and the reports of coordinators.
func (c *CrossCheck) observeState(cl id.Cluster, e *event.Event) {
	entry := func() *crossEntry { return c.entry(cl, e.Mirror, e.Partition) }
	switch e.Kind {
	case event.StateEntered:
		c.partition(cl, e.Partition).setMirroring(e.Node, typed.AsStateEntered(e).State != record.Stopped)
	case event.MirrorFetchStarted:
		c.partition(cl, e.Partition).setMirroring(e.Node, true)
	case event.StateWriteCalled, event.PositionWriteCalled:
		entry() // entries are judged in the order in which they are first seen
	case event.StateStored:
		stored := typed.AsStateStored(e)
		entry().attribute(e.Node, stored.StoredAt, stored.Writer, stored.Op)
	case event.PositionStored:
		stored := typed.AsPositionStored(e)
		entry().attribute(e.Node, stored.StoredAt, stored.Writer, stored.Op)
	case event.StateCommitted:
		commit := typed.AsStateCommitted(e)
		entry().seen(version{commit.State, commit.StateEpoch, commit.Run}, e.Index)
	case event.StateReadCalled:
		read := typed.AsStateReadCalled(e)
		entry().reads[e.Node] = pendingRead{op: read.Op, leaderEpoch: read.LeaderEpoch, called: e.Index}
	case event.StateReadReturned:
		c.readReturned(entry(), e.Node, typed.AsStateReadReturned(e), e.Index)
	case event.StateWriteReturned:
		c.stateWriteReturned(entry(), typed.AsStateWriteReturned(e), e.Index)
	case event.PositionWriteReturned:
		c.positionWriteReturned(entry(), typed.AsPositionWriteReturned(e), e.Index)
	}
}

// setMirroring says whether a mirror may truncate the replica of a broker.
func (p *partition) setMirroring(broker id.Node, mirroring bool) {
	if r := p.replicas[broker]; r != nil {
		r.mirroring = mirroring
	}
}

// attribute names the writer and the request of the record that a coordinator has appended at an offset.
func (o *crossEntry) attribute(coordinator id.Node, offset int64, writer id.Node, op uint32) {
	if w := o.newest(func(w *writeAct) bool { return w.op == 0 && w.node == coordinator && w.batch.Base == offset }); w != nil {
		w.node, w.op = writer, op
	}
}

func (o *crossEntry) newest(match func(*writeAct) bool) *writeAct {
	for _, w := range slices.Backward(o.writes) {
		if match(w) {
			return w
		}
	}
	return nil
}

// seen ends the committed write of v.
func (o *crossEntry) seen(v version, at uint64) {
	if w := o.newest(func(w *writeAct) bool { return w.order > 0 && versionOf(w.record) == v }); w != nil && v.epoch > 0 && !o.orphans[v] {
		w.returned = cmp.Or(w.returned, at)
	}
}

// readReturned adds a successful read. It counts only if its broker leads the partition and knows of every deletion of the mirror
// or topic. Any other may ask a coordinator that is as stale as itself, and its writes are fenced.
func (c *CrossCheck) readReturned(o *crossEntry, broker id.Node, result typed.StateReadReturned, at uint64) {
	if result.Code != wire.OK {
		return
	}
	v := version{result.State, result.StateEpoch, result.Run}
	p, read := o.partition, o.reads[broker]
	r, deleted := p.replicas[broker], max(p.deleted, c.removed[mirrorOf{p.cluster, o.mirror}])
	informed := p.leader == broker && r != nil && r.elected > deleted
	switch {
	case !informed || read.op != result.Op || read.leaderEpoch < p.since || read.called < max(o.window.from, deleted):
	case o.orphans[v] && r.elected < o.forked:
	case v.state == record.Unknown && o.confirmed < deleted: // the entry may still hold a deleted incarnation's state
	default:
		o.window.tell(broker, &readAct{broker, v}, read.called, at)
		o.seen(v, at)
		o.confirmed = at
	}
	if o.window.full() && o.settled() {
		c.closeEntry(o, at)
	}
}

// stateWriteReturned ends the write of a state. A refusal says nothing, because an earlier attempt may have been stored.
func (c *CrossCheck) stateWriteReturned(o *crossEntry, result typed.StateWriteReturned, at uint64) {
	if result.Code != wire.OK {
		return
	}
	requested := func(w *writeAct) bool { return w.op == result.Op }
	answered := func(w *writeAct) bool { return requested(w) && w.record.StateEpoch == result.StateEpoch }
	if w := o.acknowledged(answered); w != nil {
		w.returned = cmp.Or(w.returned, at)
	} else if w := o.newest(requested); w != nil {
		w.returned, w.defect = at, defect("it was acknowledged with state epoch "+spell.Num(int64(result.StateEpoch)))
	}
	c.cutAfterWrite(o, at)
}

// positionWriteReturned does the same for the write of a last mirrored epoch.
func (c *CrossCheck) positionWriteReturned(o *crossEntry, result typed.PositionWriteReturned, at uint64) {
	if result.Code != wire.OK {
		return
	}
	if w := o.acknowledged(func(w *writeAct) bool { return w.op == result.Op }); w != nil {
		w.returned = cmp.Or(w.returned, at)
	}
	c.cutAfterWrite(o, at)
}

// acknowledged returns the write that a response ends, preferably a committed one, or nil. A duplicated request may be stored twice,
// and an ignored illegal transition is not stored at all.
func (o *crossEntry) acknowledged(answered func(*writeAct) bool) *writeAct {
	committed := o.newest(func(w *writeAct) bool { return answered(w) && w.order > 0 })
	return cmp.Or(committed, o.newest(answered))
}

// cutAfterWrite closes the window if it has enough operations or writes.
func (c *CrossCheck) cutAfterWrite(o *crossEntry, at uint64) {
	if (o.window.full() || len(o.writes) >= CutAfter) && o.settled() {
		c.closeEntry(o, at)
	}
}

// settled reports whether a window may end here: the last committed write has returned, and no later one awaits its commit.
func (o *crossEntry) settled() bool {
	pending := o.newest(func(w *writeAct) bool { return w.order == o.value.writes || w.batch.Base >= o.home.newest().log.end })
	return pending == nil || pending.order > 0 && pending.returned > 0
}

// appendStates begins the writes in a batch that the coordinator r has appended.
func (c *CrossCheck) appendStates(home *partition, r *replica, b *record.Batch, at uint64) {
	for i := range b.States {
		s := &b.States[i]
		o := c.entry(home.cluster, s.Mirror, s.Partition)
		o.home = home
		if r.leads.current() {
			o.writes = append(o.writes, &writeAct{record: s, batch: b, node: r.node, called: at})
		} else {
			o.orphans[versionOf(s)], o.forked = true, at
		}
	}
}

func (c *CrossCheck) commitStates(home *partition, b *record.Batch, e *event.Event) {
	for i := range b.States {
		s := &b.States[i]
		o := c.entry(home.cluster, s.Mirror, s.Partition)
		w := o.newest(func(w *writeAct) bool { return w.batch.Same(b) && w.record.Kind == s.Kind })
		if w == nil { // it was appended before the window began
			w = &writeAct{record: s, batch: b, node: e.Node}
			o.home, o.writes = home, append(o.writes, w)
		}
		o.value, _ = o.value.after(s)
		w.order = o.value.writes
	}
}

// closeEntry judges the window. A write that was neither committed nor acknowledged had no effect.
func (c *CrossCheck) closeEntry(o *crossEntry, at uint64) {
	for _, w := range o.writes {
		if w.order == 0 {
			w.defect = "it was acknowledged but not committed"
		}
		if w.order > 0 || w.returned > 0 {
			o.window.tell(w.node, w, w.called, cmp.Or(w.returned, at))
		}
	}
	subject := about.Partition(c.Topology.Names, symptom.NonlinearizableState, o.partition.cluster, o.partition.id)
	o.window.close(c, subject, "mirror "+c.Topology.Names.Mirror(o.mirror)+" of "+subject.Where(), o.base, at)
	o.base, o.writes = o.value, nil
}

// reloadEntries follows a coordinator onto a new branch, where its entries continue from the records in its log.
func (c *CrossCheck) reloadEntries(r *replica, at uint64) {
	r.leads.loaded = r.end
	for _, o := range c.entries {
		if o.home != r.leads.partition {
			continue
		}
		var loaded entryState
		for _, b := range r.Chain {
			for i := range b.States {
				if s := &b.States[i]; s.Mirror == o.mirror && s.Partition == o.partition.id {
					loaded, _ = loaded.after(s)
				}
			}
		}
		if o.forked = at; !r.leads.current() {
			o.orphans[loaded.version] = true
			continue
		}
		served := []version{o.base.version} // by the previous coordinator: the last write that returned, or a later one
		for _, w := range o.writes {
			if w.record.Kind == record.MirrorPartitionState {
				if w.returned > 0 {
					served = nil
				}
				served = append(served, versionOf(w.record))
			}
		}
		for _, v := range served {
			o.orphans[v] = o.orphans[v] || v != loaded.version
		}
		c.closeEntry(o, at)
		o.value, o.base, o.confirmed = loaded, loaded, 0
	}
}
