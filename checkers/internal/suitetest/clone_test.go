package suitetest_test

import (
	"bytes"
	"testing"

	"github.com/google/go-cmp/cmp"

	. "mirrorsim/checkers"
	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
)

// At every event of F1 a clone is made; original and clone go on to the same verdicts and the same state, and neither
// sees what the other observes meanwhile.
func TestCloneIsIndependent(t *testing.T) {
	events := F1().Events
	want := Judge(t, events)
	for cut := 0; cut <= len(events); cut += 7 {
		original, err := NewSuite(TwoClusters)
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
	ways := []func(b *Builder){
		func(b *Builder) {
			b.Emit(B0, typed.Crashed{})
			b.Elect(ClusterA, A0, event.EpochBump)
			b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 3))
			b.Emit(B0, typed.Asserted{})
			b.Elect(ClusterB, B1, event.CleanElection)
			b.Store(ClusterB, 5)
		},
		func(b *Builder) {
			b.Produce(P2, ClusterA, b.Data(P2, 2, 8, 0))
			b.Elect(ClusterA, A0, event.EpochBump)
			b.Emit(B1, typed.Asserted{})
			b.Elect(ClusterB, B0, event.EpochBump)
			b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 3))
			b.StopMirror(ClusterB)
			b.Consume(R1, ClusterB, 0)
		},
	}
	// The arrays of the lists that both sides share have room left: an append there must not show on the other side.
	begun := func() *Builder {
		b := Mirrored()
		for range 6 {
			b.Emit(A0, typed.Asserted{})
			b.Elect(ClusterA, A0, event.EpochBump)
			b.Append(A0, b.Data(P1, 1, -1, -1), event.FromClient)
		}
		b.Replicate(ClusterA)
		return b
	}
	begin, err := NewSuite(TwoClusters)
	if err != nil {
		t.Fatal(err)
	}
	stem := begun().Events
	for i := range stem {
		begin.Observe(&stem[i])
	}
	suites := []*Suite{begin, begin.Clone()}
	var rest [2][]event.Event
	for k, way := range ways {
		b := begun()
		way(b)
		rest[k] = b.Events[len(stem):]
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
		want := Judge(t, append(begun().Events, rest[k]...))
		if !bytes.Equal(s.AppendState(nil), want.AppendState(nil)) {
			t.Errorf("way %d came to another state than alone", k)
		}
		if d := cmp.Diff(want.Verdicts(), s.Verdicts()); d != "" {
			t.Errorf("way %d: %s", k, d)
		}
		r, w := s.Ledger().Log(A0, T0), want.Ledger().Log(A0, T0)
		if d := cmp.Diff(w.Batches(), r.Batches()) + cmp.Diff(w.Epochs(), r.Epochs()); d != "" {
			t.Errorf("way %d, log of a0: %s", k, d)
		}
	}
}

// A state that two histories share is the same whatever their times and indexes are.
func TestStateHasNoTimesAndIndexes(t *testing.T) {
	events := F1().Events
	a, b := Judge(t, events), (*Suite)(nil)
	for i := range events {
		events[i].Index += 1000
		events[i].At *= 3
	}
	b = Judge(t, events)
	if !bytes.Equal(a.AppendState(nil), b.AppendState(nil)) {
		t.Error("times or indexes are in the state")
	}
}

func TestStateTellsHistoriesApart(t *testing.T) {
	base := Judge(t, Mirrored().Events).AppendState(nil)
	for name, more := range map[string]func(b *Builder){
		"an append":         func(b *Builder) { b.Append(A0, b.Data(P1, 1, -1, -1), event.FromClient) },
		"a high watermark":  func(b *Builder) { b.HighWatermark(B0, 2) },
		"a call":            func(b *Builder) { b.Call(P1, ClusterA, b.Data(P1, 1, 7, 3), wire.AcksAll) },
		"an intent":         func(b *Builder) { b.Intent(ClusterB, 3) },
		"a leader epoch":    func(b *Builder) { b.Elect(ClusterA, A0, event.EpochBump) },
		"an ISR":            func(b *Builder) { b.Register(ClusterA, event.IsrChange, id.SetOf(A0)) },
		"a read":            func(b *Builder) { b.Consume(R1, ClusterA, 0) },
		"a read under way":  func(b *Builder) { b.On(B0, typed.StateReadCalled{Mirror: MirrorM}) },
		"a crash":           func(b *Builder) { b.On(B1, typed.Crashed{}) },
		"a state":           func(b *Builder) { b.Store(ClusterB, 5) },
		"a fetch answered":  func(b *Builder) { b.Fetch(ClusterB, true) },
		"a log start":       func(b *Builder) { b.On(A0, typed.StartMoved{LogStart: 1}) },
		"an acknowledgment": func(b *Builder) { b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 3)) },
	} {
		b := Mirrored()
		more(b)
		if bytes.Equal(base, Judge(t, b.Events).AppendState(nil)) {
			t.Errorf("%s does not show in the state", name)
		}
	}
}

// What a stop under way has noted, and what was heard of the source, shows in the state though nothing asks for it yet: an
// exploration that merges by the state found that a stop with another source epoch was the same.
func TestStateHasWhatIsAskedForLater(t *testing.T) {
	events := Mirrored().Events
	state := func(change func(*ledger.ClusterPart)) []byte {
		s := Judge(t, events)
		cp := s.Ledger().Seek(T0).In[ClusterB]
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
	s, err := NewSuite(TwoClusters)
	if err != nil {
		t.Fatal(err)
	}
	b := &Builder{}
	b.Boot()
	index := uint64(0)
	feed := func() {
		for i := range b.Events {
			index++
			b.Events[i].Index = index
			s.Observe(&b.Events[i])
		}
		b.Events = b.Events[:0]
	}
	sequence := int32(0)
	round := func() {
		for range 10 {
			b.Produce(P1, ClusterA, b.Data(P1, 1, 7, sequence))
			sequence++
		}
		b.Consume(R1, ClusterA, b.End(A0)-10)
		for _, n := range []id.Node{b.Leader[ClusterA], b.Other(b.Leader[ClusterA])} {
			low := b.End(n) - 20
			if low <= b.Starts[n] {
				continue
			}
			for b.Logs[n][0].Last < low {
				b.Logs[n] = b.Logs[n][1:]
			}
			b.On(n, typed.StartMoved{LogStart: low, LogStartBefore: b.Starts[n]})
			b.Starts[n] = low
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
	pt := s.Ledger().Seek(T0)
	for _, n := range Brokers(ClusterA) {
		if x := pt.Replicas[n]; cap(x.Log) > 200 || len(x.Log) != 20 {
			t.Errorf("%d batches in room for %d on %s", len(x.Log), cap(x.Log), TwoClusters.Names.Node(n))
		}
	}
	if acked := pt.In[ClusterA].Acked; cap(acked) > 200 {
		t.Errorf("%d acknowledgements in room for %d", len(acked), cap(acked))
	}
	WantClean(t, s)
}

// A mirror that is created in a clone, where one was deleted before, is none of the original's.
func TestClonesCreateMirrors(t *testing.T) {
	original := Judge(t, Mirrored().Events).Ledger()
	of := func(l *Ledger) id.Cluster { return l.Metadata.SourceCluster(ClusterB, MirrorM) }
	fold := func(l *Ledger, x typed.Event) {
		e := EventOn(BLog, x)
		l.Fold(&e)
	}
	fold(original, typed.MirrorRemoved{Mirror: MirrorM})
	clone := original.Clone()
	fold(clone, typed.MirrorCreated{Mirror: MirrorM, Source: ClusterA})
	if of(original) != ledger.NoCluster || of(clone) != ClusterA {
		t.Errorf("the mirror's source is %d in the original and %d in the clone, want %d and %d",
			of(original), of(clone), ledger.NoCluster, ClusterA)
	}
}

// What the waits and expectations of a scenario ask for tells states apart.
func TestStateSeesWhatIsAskedFor(t *testing.T) {
	synced := EventOn(B0, typed.MirrorSynced{Mirror: MirrorM})
	pass := func(l *Ledger) { l.Fold(&synced) }
	begun := func() *Ledger {
		l := Judge(t, Mirrored().Events).Ledger()
		pass(l)
		return l
	}
	before := string(begun().AppendState(nil))
	for name, change := range map[string]func(l *Ledger, cp *ledger.ClusterPart){
		"a pass": func(l *Ledger, _ *ledger.ClusterPart) { pass(l) },
		"a source": func(l *Ledger, _ *ledger.ClusterPart) {
			l.Metadata.Sources[ClusterB] = []id.Cluster{ledger.NoCluster, ledger.NoCluster}
		},
		"a description": func(_ *Ledger, cp *ledger.ClusterPart) { cp.Described = []ledger.Description{{Mirror: MirrorM}} },
		"a failure":     func(_ *Ledger, cp *ledger.ClusterPart) { cp.Failure.Attempts++ },
	} {
		l := begun()
		change(l, l.Parts[0].In[ClusterB])
		if string(l.AppendState(nil)) == before {
			t.Errorf("%s does not show in the state", name)
		}
	}
}
