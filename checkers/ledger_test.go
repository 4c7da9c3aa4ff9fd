package checkers

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// fold is a ledger of the builder's history.
func fold(b *builder) *Ledger {
	l := NewLedger(topology)
	for i := range b.events {
		l.Fold(&b.events[i])
	}
	return l
}

func TestQueriesAfterF1(t *testing.T) {
	l := fold(f1())
	leader, epoch := l.Leader(clusterB, t0)
	position, offset, known := l.Position(clusterB, t0)
	lag, heard := l.Lag(clusterA, t0)
	_, heardB := l.Lag(clusterB, t0)
	got := []any{leader, epoch, l.ISR(clusterB, t0), l.State(clusterA, t0), l.State(clusterB, t0), l.Desired(clusterA, t0),
		l.Writable(clusterB, t0), position, offset, known, lag, heard, heardB, l.ReadTo(r1, clusterB, t0), pendingOps(l, p1),
		l.Discarded(clusterA, t0), l.Lost(clusterA, t0), l.CutByStop(clusterB, t0), l.LastStable(b0, t0), l.Partitions()}
	want := []any{b0, int32(1), id.SetOf(b0, b1), record.Mirroring, record.Stopped, record.WantMirroring,
		true, int32(0), int64(3), true, int64(0), true, false, int64(4), 0,
		int64(2), int64(0), int64(0), int64(5), []id.Partition{t0}}
	if d := cmp.Diff(want, got); d != "" {
		t.Error(d)
	}
	s := l.Log(a1, t0)
	var strip string
	for _, b := range s.Batches() {
		strip += " " + ledger.Spell(b)
	}
	const batches = " offset 0 (leader epoch 0) offset 1 (leader epoch 0) offset 2 (leader epoch 0)" +
		" offset 3 (leader epoch 1, reset marker) offset 4 (leader epoch 1)"
	if strip != batches || s.Start != 0 || s.End != 5 || s.HighWatermark != 5 {
		t.Errorf("a1 holds%s, start %d, end %d, high watermark %d", strip, s.Start, s.End, s.HighWatermark)
	}
	if d := cmp.Diff([]Epoch{{Epoch: 0, Start: 0}, {Epoch: 1, Start: 3}}, s.Epochs()); d != "" {
		t.Error(d)
	}
}

func TestNothingIsKnownOfWhatTheHistoryHasNotNamed(t *testing.T) {
	l := NewLedger(topology)
	other := id.Partition{Topic: topicT, Index: 7}
	if n, epoch := l.Leader(clusterA, other); n != id.None || epoch != -1 {
		t.Errorf("leader %v in epoch %d", n, epoch)
	}
	if _, known := l.Lag(clusterB, other); known || l.Log(a0, other) != nil || l.State(clusterA, other) != record.Unknown {
		t.Error("lag, log or state of an unknown partition")
	}
	if l.LossReport(other).Decided || len(l.LossReports()) > 0 || l.LastStable(a0, other) != 0 ||
		l.ReadTo(r1, clusterA, other) != 0 {
		t.Error("losses, last stable offset or reads of an unknown partition")
	}
}

// pendingOps is the number of operations that a client has called and that have not returned. A produce counts from the
// moment that its batch is first handed to sending.
func pendingOps(l *Ledger, client id.Node) int {
	return l.Clients[client].Called - l.Clients[client].Returned
}

// lastResult is the newest result of a client; false if it has none.
func lastResult(l *Ledger, client id.Node) (OpResult, bool) {
	done := l.Clients[client].Done
	if len(done) == 0 {
		return OpResult{}, false
	}
	return done[len(done)-1], true
}

func TestOperationResults(t *testing.T) {
	b := mirrored()
	op := b.call(p1, clusterA, b.data(p1, 1, 7, 3), wire.AcksAll)
	l := fold(b)
	if n := pendingOps(l, p1); n != 1 {
		t.Errorf("%d operations pending, want 1", n)
	}
	if _, done := l.Op(op); done {
		t.Error("an operation under way has a result")
	}
	b.returned(p1, clusterA, op, -1, wire.ReadOnlyTopic)
	l = fold(b)
	want := OpResult{Op: op, Client: p1, Partition: t0, Done: true, Code: uint8(wire.ReadOnlyTopic), Base: -1}
	got, _ := l.Op(op)
	if d := cmp.Diff(want, got, cmp.AllowUnexported(OpResult{})); d != "" {
		t.Error(d)
	}
	if last, _ := lastResult(l, p1); last != got {
		t.Errorf("the last result is %+v", last)
	}
}

// An admin request for two topics has returned when both have, and its code is the first error.
func TestAdminResultOverTopics(t *testing.T) {
	b := &builder{}
	b.boot()
	b.on(aAdmin, typed.AdminCalled{Op: 77, Topic: topicT})
	b.on(aAdmin, typed.AdminCalled{Op: 77, Topic: topicT + 1})
	b.on(aAdmin, typed.AdminReturned{Op: 77, Topic: topicT, Code: wire.OK})
	if n := pendingOps(fold(b), aAdmin); n != 1 {
		t.Errorf("%d requests pending after one of two results, want 1", n)
	}
	b.on(aAdmin, typed.AdminReturned{Op: 77, Topic: topicT + 1, Code: wire.InvalidClusterMirrorState})
	l := fold(b)
	if r, ok := lastResult(l, aAdmin); !ok || wire.Code(r.Code) != wire.InvalidClusterMirrorState || pendingOps(l, aAdmin) != 0 {
		t.Errorf("result %+v, %d pending", r, pendingOps(l, aAdmin))
	}
}

func TestQuietSaysWhatIsPending(t *testing.T) {
	for _, c := range []struct {
		name, want string
		build      func(b *builder)
	}{
		{"nothing", "", func(*builder) {}},
		{"a produce", "a request from p1 is still in flight", func(b *builder) {
			b.call(p1, clusterA, b.data(p1, 1, 7, 3), wire.AcksAll)
		}},
		{"no leader", "A/t-0 has no leader", func(b *builder) {
			b.leader[clusterA] = id.None
			b.register(clusterA, event.NoLeader, id.SetOf(a0))
		}},
		{"an election", "A/t-0 is waiting for a1 to become leader in epoch 1", func(b *builder) {
			b.leader[clusterA], b.epoch[clusterA] = a1, 1
			b.register(clusterA, event.CleanElection, id.SetOf(a0, a1))
		}},
		{"uncommitted", "A/t-0 has high watermark 3, below the log end offset 4", func(b *builder) {
			b.append(a0, b.data(p1, 1, -1, -1), event.FromClient)
		}},
		{"a follower", "A/t-0 is waiting for a1 to catch up to offset 4", func(b *builder) {
			b.append(a0, b.data(p1, 1, -1, -1), event.FromClient)
			b.highWatermark(a0, 4)
		}},
		{"nothing of a broker that is down", "", func(b *builder) {
			b.on(a1, typed.Crashed{})
			b.append(a0, b.data(p1, 1, -1, -1), event.FromClient)
			b.highWatermark(a0, 4)
			b.catchUp(clusterB)
		}},
		{"lag", "B/t-0 has lag 1", func(b *builder) {
			b.append(a0, b.data(p1, 1, -1, -1), event.FromClient)
			b.replicate(clusterA)
			b.fetch(clusterB, false)
		}},
		{"unheard", "B/t-0 has had no fetch response from its source yet", func(b *builder) {
			b.on(b0, typed.MirrorFetchStarted{Mirror: mirrorM, Source: a0})
		}},
		{"a stop", "B/t-0 is MIRRORING instead of STOPPED", func(b *builder) { b.intent(clusterB, record.WantStopped) }},
		{"not writable yet", "B/t-0 is STOPPED, but its leader does not accept writes yet", func(b *builder) {
			b.intent(clusterB, record.WantStopped)
			b.store(clusterB, record.Stopping)
			b.store(clusterB, record.Stopped)
		}},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := mirrored()
			c.build(b)
			if quiet, why := fold(b).Quiet(); why != c.want || quiet != (c.want == "") {
				t.Errorf("quiet %v: %q, want %q", quiet, why, c.want)
			}
		})
	}
}

// What a coordinator committed before it died is known when the next one has loaded, though no event said so.
func TestLoadedStatesAreCommitted(t *testing.T) {
	b := &builder{}
	b.boot()
	states := id.Partition{Topic: id.NewTopic(clusterB, 9)}
	x := record.NewStates([]record.MirrorState{
		{Kind: record.MirrorPartitionState, Mirror: mirrorM, Partition: t0, State: record.Paused},
		{Kind: record.LastMirroredEpochs, Mirror: mirrorM, Partition: t0, Epoch: 4, Offset: 9}}).At(0, 0)
	b.on(b1, typed.Appended{Partition: states, LogEnd: 2, Origin: event.FromLeader, Batch: x})
	if s := fold(b).State(clusterB, t0); s != record.Unknown {
		t.Errorf("state %v before the load", s)
	}
	b.on(bLog, typed.PartitionChanged{Partition: states, Leader: b0, LeaderEpoch: 1, ISR: id.SetOf(b0)})
	b.on(b1, typed.CoordinatorLoaded{Partition: states, Entries: 1})
	if s := fold(b).State(clusterB, t0); s != record.Unknown {
		t.Errorf("state %v, by one that was deposed before it had loaded", s)
	}
	b.on(bLog, typed.PartitionChanged{Partition: states, Leader: b1, LeaderEpoch: 2, PartitionEpoch: 1, ISR: id.SetOf(b1)})
	b.on(b1, typed.CoordinatorLoaded{Partition: states, Entries: 1})
	l := fold(b)
	epoch, offset, _ := l.Position(clusterB, t0)
	if l.State(clusterB, t0) != record.Paused || epoch != 4 || offset != 9 {
		t.Errorf("state %v, position %d at %d", l.State(clusterB, t0), epoch, offset)
	}
}

func TestLastStableOffset(t *testing.T) {
	marker := func(c record.Control) *record.Batch { return record.NewMarker(c, 5, 0, 0) }
	open := func(b *builder, producer int64) *record.Batch {
		x := b.data(p1, 1, producer, 0)
		x.Transactional = true
		return x.Sealed()
	}
	for _, c := range []struct {
		name   string
		closes bool
		want   int64
		build  func(b *builder) []*record.Batch
		hw     int64
	}{
		{"no transaction", false, 1, func(b *builder) []*record.Batch { return []*record.Batch{b.data(p1, 1, -1, -1)} }, 1},
		{"open", false, 0, func(b *builder) []*record.Batch { return []*record.Batch{open(b, 5)} }, 1},
		{"ended", false, 2, func(b *builder) []*record.Batch { return []*record.Batch{open(b, 5), marker(record.Commit)} }, 2},
		{"marker not below the high watermark", false, 0,
			func(b *builder) []*record.Batch { return []*record.Batch{open(b, 5), marker(record.Abort)} }, 1},
		{"reset clears producers", false, 0,
			func(b *builder) []*record.Batch { return []*record.Batch{open(b, 5), record.NewReset()} }, 2},
		{"reset closes transactions", true, 2,
			func(b *builder) []*record.Batch { return []*record.Batch{open(b, 5), record.NewReset()} }, 2},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := &builder{}
			b.boot()
			for _, x := range c.build(b) {
				b.append(a0, x, event.FromClient)
			}
			b.highWatermark(a0, c.hw)
			rules := topology
			rules.ResetClosesTransactions = c.closes
			l := NewLedger(rules)
			for i := range b.events {
				l.Fold(&b.events[i])
			}
			if got := l.LastStable(a0, t0); got != c.want {
				t.Errorf("last stable offset %d, want %d", got, c.want)
			}
		})
	}
}
