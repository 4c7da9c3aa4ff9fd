package checkers

import (
	"bytes"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
)

// At every event of F1 a clone is made; original and clone go on to the same verdicts and the same state, and neither
// sees what the other observes meanwhile.
func TestCloneIsIndependent(t *testing.T) {
	events := f1().events
	want := judge(t, events)
	for cut := 0; cut <= len(events); cut += 7 {
		original, err := NewSuite(topology)
		if err != nil {
			t.Fatal(err)
		}
		for i := range events[:cut] {
			original.Observe(&events[i])
		}
		clone := original.Clone()
		before := clone.AppendState(nil)
		for i := cut; i < len(events); i++ {
			original.Observe(&events[i])
		}
		if !bytes.Equal(before, clone.AppendState(nil)) {
			t.Fatalf("the original's events from %d on show in the clone", cut)
		}
		after := original.AppendState(nil)
		for i := cut; i < len(events); i++ {
			clone.Observe(&events[i])
		}
		if !bytes.Equal(after, original.AppendState(nil)) {
			t.Fatalf("the clone's events from %d on show in the original", cut)
		}
		if !bytes.Equal(after, clone.AppendState(nil)) {
			t.Fatalf("clone and original of %d events came to different states", cut)
		}
		original.Finish()
		clone.Finish()
		if d := cmp.Diff(want.Verdicts(), clone.Verdicts()) + cmp.Diff(want.Verdicts(), original.Verdicts()); d != "" {
			t.Fatalf("after a clone at %d: %s", cut, d)
		}
	}
}

// A clone and its original that see different things come to the states of runs that saw only these.
func TestClonesPartWays(t *testing.T) {
	ways := []func(b *builder){
		func(b *builder) {
			b.emit(b0, typed.Crashed{})
			b.elect(clusterA, a0, event.EpochBump)
			b.produce(p1, clusterA, b.data(p1, 1, 7, 3))
			b.emit(b0, typed.Asserted{})
			b.elect(clusterB, b1, event.CleanElection)
			b.store(clusterB, 5)
		},
		func(b *builder) {
			b.produce(p2, clusterA, b.data(p2, 2, 8, 0))
			b.elect(clusterA, a0, event.EpochBump)
			b.emit(b1, typed.Asserted{})
			b.elect(clusterB, b0, event.EpochBump)
			b.produce(p1, clusterA, b.data(p1, 1, 7, 3))
			b.stopMirror(clusterB)
			b.consume(r1, clusterB, 0)
		},
	}
	// The arrays of the lists that both sides share have room left: an append there must not show on the other side.
	begun := func() *builder {
		b := mirrored()
		for range 6 {
			b.emit(a0, typed.Asserted{})
			b.elect(clusterA, a0, event.EpochBump)
			b.append(a0, b.data(p1, 1, -1, -1), event.FromClient)
		}
		b.replicate(clusterA)
		return b
	}
	begin, err := NewSuite(topology)
	if err != nil {
		t.Fatal(err)
	}
	stem := begun().events
	for i := range stem {
		begin.Observe(&stem[i])
	}
	suites := []*Suite{begin, begin.Clone()}
	var rest [2][]event.Event
	for k, way := range ways {
		b := begun()
		way(b)
		rest[k] = b.events[len(stem):]
	}
	for i := range max(len(rest[0]), len(rest[1])) {
		for k, s := range suites {
			if i < len(rest[k]) {
				s.Observe(&rest[k][i])
			}
		}
	}
	for k, s := range suites {
		s.Finish()
		want := judge(t, append(begun().events, rest[k]...))
		if !bytes.Equal(s.AppendState(nil), want.AppendState(nil)) {
			t.Errorf("way %d came to another state than alone", k)
		}
		if d := cmp.Diff(want.Verdicts(), s.Verdicts()); d != "" {
			t.Errorf("way %d: %s", k, d)
		}
		r, w := s.Ledger().Log(a0, t0), want.Ledger().Log(a0, t0)
		if d := cmp.Diff(w.Batches(), r.Batches()) + cmp.Diff(w.Epochs(), r.Epochs()); d != "" {
			t.Errorf("way %d, log of a0: %s", k, d)
		}
	}
}

// A state that two histories share is the same whatever their times and indexes are.
func TestStateHasNoTimesAndIndexes(t *testing.T) {
	events := f1().events
	a, b := judge(t, events), (*Suite)(nil)
	for i := range events {
		events[i].Index += 1000
		events[i].At *= 3
	}
	b = judge(t, events)
	if !bytes.Equal(a.AppendState(nil), b.AppendState(nil)) {
		t.Error("times or indexes are in the state")
	}
}

func TestStateTellsHistoriesApart(t *testing.T) {
	base := judge(t, mirrored().events).AppendState(nil)
	for name, more := range map[string]func(b *builder){
		"an append":         func(b *builder) { b.append(a0, b.data(p1, 1, -1, -1), event.FromClient) },
		"a high watermark":  func(b *builder) { b.highWatermark(b0, 2) },
		"a call":            func(b *builder) { b.call(p1, clusterA, b.data(p1, 1, 7, 3), wire.AcksAll) },
		"an intent":         func(b *builder) { b.intent(clusterB, 3) },
		"a leader epoch":    func(b *builder) { b.elect(clusterA, a0, event.EpochBump) },
		"an ISR":            func(b *builder) { b.register(clusterA, event.IsrChange, id.SetOf(a0)) },
		"a read":            func(b *builder) { b.consume(r1, clusterA, 0) },
		"a read under way":  func(b *builder) { b.on(b0, typed.StateReadCalled{Mirror: mirrorM}) },
		"a crash":           func(b *builder) { b.on(b1, typed.Crashed{}) },
		"a state":           func(b *builder) { b.store(clusterB, 5) },
		"a fetch answered":  func(b *builder) { b.fetch(clusterB, true) },
		"a log start":       func(b *builder) { b.on(a0, typed.StartMoved{LogStart: 1}) },
		"an acknowledgment": func(b *builder) { b.produce(p1, clusterA, b.data(p1, 1, 7, 3)) },
	} {
		b := mirrored()
		more(b)
		if bytes.Equal(base, judge(t, b.events).AppendState(nil)) {
			t.Errorf("%s does not show in the state", name)
		}
	}
}

// What a stop under way has noted, and what was heard of the source, shows in the state though nothing asks for it yet: an
// exploration that merges by the state found that a stop with another source epoch was the same.
func TestStateHasWhatIsAskedForLater(t *testing.T) {
	events := mirrored().events
	state := func(change func(*ledger.ClusterPart)) []byte {
		s := judge(t, events)
		cp := s.Ledger().Part(t0).In[clusterB]
		cp.Stop.Active, cp.Heard.Known = true, true
		change(cp)
		return s.AppendState(nil)
	}
	base := state(func(*ledger.ClusterPart) {})
	for name, change := range map[string]func(*ledger.ClusterPart){
		"the source's epoch at the stop": func(cp *ledger.ClusterPart) { cp.Stop.SourceEpoch++ },
		"the mirror that is stopped":     func(cp *ledger.ClusterPart) { cp.Stop.Mirror++ },
		"its run":                        func(cp *ledger.ClusterPart) { cp.Stop.Run++ },
		"the first own batch":            func(cp *ledger.ClusterPart) { cp.Stop.Fixed = !cp.Stop.Fixed },
		"the source's epoch as heard":    func(cp *ledger.ClusterPart) { cp.Heard.SourceEpoch++ },
	} {
		if bytes.Equal(base, state(change)) {
			t.Errorf("%s does not show in the state", name)
		}
	}
}

// With retention the memory of a suite does not grow with the run: the log starts move up behind the log ends.
func TestMemoryIsBoundedUnderRetention(t *testing.T) {
	s, err := NewSuite(topology)
	if err != nil {
		t.Fatal(err)
	}
	b := &builder{}
	b.boot()
	index := uint64(0)
	feed := func() {
		for i := range b.events {
			index++
			b.events[i].Index = index
			s.Observe(&b.events[i])
		}
		b.events = b.events[:0]
	}
	sequence := int32(0)
	round := func() {
		for range 10 {
			b.produce(p1, clusterA, b.data(p1, 1, 7, sequence))
			sequence++
		}
		b.consume(r1, clusterA, b.end(a0)-10)
		for _, n := range []id.Node{b.leader[clusterA], b.other(b.leader[clusterA])} {
			low := b.end(n) - 20
			if low <= b.starts[n] {
				continue
			}
			for b.logs[n][0].Last < low {
				b.logs[n] = b.logs[n][1:]
			}
			b.on(n, typed.StartMoved{LogStart: low, LogStartBefore: b.starts[n]})
			b.starts[n] = low
		}
		feed()
	}
	for range 10 {
		round()
	}
	early := len(s.AppendState(nil))
	for range 200 {
		round()
	}
	if late := len(s.AppendState(nil)); late > early {
		t.Errorf("the state has grown from %d to %d bytes", early, late)
	}
	pt := s.Ledger().Part(t0)
	for _, n := range brokers(clusterA) {
		if x := pt.Replicas[n]; cap(x.Log) > 200 || len(x.Log) != 20 {
			t.Errorf("%d batches in room for %d on %s", len(x.Log), cap(x.Log), topology.Names.Node(n))
		}
	}
	if acked := pt.In[clusterA].Acked; cap(acked) > 200 {
		t.Errorf("%d acknowledgements in room for %d", len(acked), cap(acked))
	}
	wantClean(t, s)
}

// A mirror that is created in a clone, where one was deleted before, is none of the original's.
func TestClonesCreateMirrors(t *testing.T) {
	original := judge(t, mirrored().events).ledger
	of := func(l *Ledger) id.Cluster { return l.SourceCluster(clusterB, mirrorM) }
	fold := func(l *Ledger, x typed.Event) {
		e := eventOn(bLog, x)
		l.FoldMetadata(&e)
	}
	fold(original, typed.MirrorRemoved{Mirror: mirrorM})
	clone := original.Clone()
	fold(clone, typed.MirrorCreated{Mirror: mirrorM, Source: clusterA})
	if of(original) != ledger.NoCluster || of(clone) != clusterA {
		t.Errorf("the mirror's source is %d in the original and %d in the clone, want %d and %d",
			of(original), of(clone), ledger.NoCluster, clusterA)
	}
}

// What the waits and expectations of a scenario ask for tells states apart.
func TestStateSeesWhatIsAskedFor(t *testing.T) {
	synced := typed.MirrorSynced{Mirror: mirrorM}.Pack()
	pass := func(l *Ledger) { l.FoldSynced(&synced, clusterB) }
	begun := func() *Ledger {
		l := judge(t, mirrored().events).ledger
		pass(l)
		l.ReadsOfGroup(r1, 0).On = []ledger.GroupOn{{Cluster: clusterB}}
		return l
	}
	before := string(begun().AppendState(nil))
	for name, change := range map[string]func(l *Ledger, cp *ledger.ClusterPart){
		"a pass": func(l *Ledger, _ *ledger.ClusterPart) { pass(l) },
		"a source": func(l *Ledger, _ *ledger.ClusterPart) {
			l.Sources[clusterB] = []id.Cluster{ledger.NoCluster, ledger.NoCluster}
		},
		"a description":        func(_ *Ledger, cp *ledger.ClusterPart) { cp.Described = []Description{{Mirror: mirrorM}} },
		"a failure":            func(_ *Ledger, cp *ledger.ClusterPart) { cp.Failure.Attempts++ },
		"a record read again":  func(l *Ledger, _ *ledger.ClusterPart) { l.ReadsOfGroup(r1, 0).On[0].Again++ },
		"a record passed over": func(l *Ledger, _ *ledger.ClusterPart) { l.ReadsOfGroup(r1, 0).On[0].Skipped++ },
	} {
		l := begun()
		change(l, l.Parts[0].In[clusterB])
		if string(l.AppendState(nil)) == before {
			t.Errorf("%s does not show in the state", name)
		}
	}
}
