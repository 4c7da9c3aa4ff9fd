package suitetest_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	. "mirrorsim/checkers"
	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/liveness"
	"mirrorsim/checkers/spell"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

func TestQueriesAfterF1(t *testing.T) {
	l := Fold(F1())
	leader, epoch := l.Leader(ClusterB, T0)
	position, offset, known := l.Position(ClusterB, T0)
	lag, heard := l.Lag(ClusterA, T0)
	_, heardB := l.Lag(ClusterB, T0)
	got := []any{leader, epoch, l.ISR(ClusterB, T0), l.State(ClusterA, T0), l.State(ClusterB, T0), l.Desired(ClusterA, T0),
		l.Writable(ClusterB, T0), position, offset, known, lag, heard, heardB, l.Clients.RecordsRead(R1), pendingOps(l, P1),
		len(l.LossReport(T0).Discarded), l.Lost(ClusterA, T0), len(l.LossReport(T0).CutByStop), l.Logs.LastStable(B0, T0), l.Partitions()}
	want := []any{B0, int32(1), id.SetOf(B0, B1), record.Mirroring, record.Stopped, record.WantMirroring,
		true, int32(0), int64(3), true, int64(0), true, false, int64(4), 0,
		2, int64(0), 0, int64(5), []id.Partition{T0}}
	if d := cmp.Diff(want, got); d != "" {
		t.Error(d)
	}
	s := l.Log(A1, T0)
	var strip string
	for _, b := range s.Batches() {
		strip += " " + spell.Batch(b)
	}
	const batches = " offset 0 (leader epoch 0) offset 1 (leader epoch 0) offset 2 (leader epoch 0)" +
		" offset 3 (leader epoch 1, reset marker) offset 4 (leader epoch 1)"
	if strip != batches || s.Start != 0 || s.End != 5 || s.HighWatermark != 5 {
		t.Errorf("a1 holds%s, start %d, end %d, high watermark %d", strip, s.Start, s.End, s.HighWatermark)
	}
	if d := cmp.Diff([]ledger.Epoch{{Epoch: 0, Start: 0}, {Epoch: 1, Start: 3}}, s.Epochs()); d != "" {
		t.Error(d)
	}
}

func TestNothingIsKnownOfWhatTheHistoryHasNotNamed(t *testing.T) {
	l := ledger.NewLedger(TwoClusters)
	other := id.Partition{Topic: TopicT, Index: 7}
	if n, epoch := l.Leader(ClusterA, other); n != id.None || epoch != -1 {
		t.Errorf("leader %v in epoch %d", n, epoch)
	}
	if _, known := l.Lag(ClusterB, other); known || l.Log(A0, other) != nil || l.State(ClusterA, other) != record.Unknown {
		t.Error("lag, log or state of an unknown partition")
	}
	if l.LossReport(other).Decided || len(l.LossReports()) > 0 || l.Logs.LastStable(A0, other) != 0 {
		t.Error("losses or last stable offset of an unknown partition")
	}
}

// pendingOps is the number of operations that a client has called and that have not returned. A produce counts from the
// moment that its batch is first handed to sending.
func pendingOps(l *Ledger, client id.Node) int {
	return l.Clients.ByNode[client].Called - l.Clients.ByNode[client].Returned
}

// lastResult is the newest result of a client; false if it has none.
func lastResult(l *Ledger, client id.Node) (ledger.OpResult, bool) {
	if last := l.Clients.ByNode[client].Last; last != nil {
		return *last, true
	}
	return ledger.OpResult{}, false
}

func TestOperationResults(t *testing.T) {
	b := Mirrored()
	op := b.Call(P1, ClusterA, b.Data(P1, 1, 7, 3), wire.AcksAll)
	l := Fold(b)
	if n := pendingOps(l, P1); n != 1 {
		t.Errorf("%d operations pending, want 1", n)
	}
	if last, _ := lastResult(l, P1); last.Op == op {
		t.Error("an operation under way has a result")
	}
	b.Returned(P1, ClusterA, op, -1, wire.ReadOnlyTopic)
	l = Fold(b)
	want := ledger.OpResult{Op: op, Code: uint8(wire.ReadOnlyTopic), Base: -1}
	got, _ := lastResult(l, P1)
	if d := cmp.Diff(want, got, cmp.AllowUnexported(ledger.OpResult{})); d != "" {
		t.Error(d)
	}
}

// An admin request for two topics has returned when both have, and its code is the first error.
func TestAdminResultOverTopics(t *testing.T) {
	b := &Builder{}
	b.Boot()
	b.On(AAdmin, typed.AdminCalled{Op: 77, Topic: TopicT})
	b.On(AAdmin, typed.AdminCalled{Op: 77, Topic: TopicT + 1})
	b.On(AAdmin, typed.AdminReturned{Op: 77, Topic: TopicT, Code: wire.OK})
	if n := pendingOps(Fold(b), AAdmin); n != 1 {
		t.Errorf("%d requests pending after one of two results, want 1", n)
	}
	b.On(AAdmin, typed.AdminReturned{Op: 77, Topic: TopicT + 1, Code: wire.InvalidClusterMirrorState})
	l := Fold(b)
	if r, ok := lastResult(l, AAdmin); !ok || wire.Code(r.Code) != wire.InvalidClusterMirrorState || pendingOps(l, AAdmin) != 0 {
		t.Errorf("result %+v, %d pending", r, pendingOps(l, AAdmin))
	}
}

func TestQuietSaysWhatIsPending(t *testing.T) {
	for _, c := range []struct {
		name, want string
		build      func(b *Builder)
	}{
		{"nothing", "", func(*Builder) {}},
		{"a produce", "a request from p1 is still in flight", func(b *Builder) {
			b.Call(P1, ClusterA, b.Data(P1, 1, 7, 3), wire.AcksAll)
		}},
		{"no leader", "A/t-0 has no leader", func(b *Builder) {
			b.Leader[ClusterA] = id.None
			b.Register(ClusterA, event.NoLeader, id.SetOf(A0))
		}},
		{"an election", "A/t-0 is waiting for a1 to become leader in epoch 1", func(b *Builder) {
			b.Leader[ClusterA], b.Epoch[ClusterA] = A1, 1
			b.Register(ClusterA, event.CleanElection, id.SetOf(A0, A1))
		}},
		{"uncommitted", "A/t-0 has high watermark 3, below the log end offset 4", func(b *Builder) {
			b.Append(A0, b.Data(P1, 1, -1, -1), event.FromClient)
		}},
		{"a follower", "A/t-0 is waiting for a1 to catch up to offset 4", func(b *Builder) {
			b.Append(A0, b.Data(P1, 1, -1, -1), event.FromClient)
			b.HighWatermark(A0, 4)
		}},
		{"nothing of a broker that is down", "", func(b *Builder) {
			b.On(A1, typed.Crashed{})
			b.Append(A0, b.Data(P1, 1, -1, -1), event.FromClient)
			b.HighWatermark(A0, 4)
			b.CatchUp(ClusterB)
		}},
		{"lag", "B/t-0 has lag 1", func(b *Builder) {
			b.Append(A0, b.Data(P1, 1, -1, -1), event.FromClient)
			b.Replicate(ClusterA)
			b.Fetch(ClusterB, false)
		}},
		{"unheard", "B/t-0 has had no fetch response from its source yet", func(b *Builder) {
			b.On(B0, typed.MirrorFetchStarted{Mirror: MirrorM, Source: A0})
		}},
		{"a stop", "B/t-0 is MIRRORING instead of STOPPED", func(b *Builder) { b.Intent(ClusterB, record.WantStopped) }},
		{"not writable yet", "B/t-0 is STOPPED, but its leader does not accept writes yet", func(b *Builder) {
			b.Intent(ClusterB, record.WantStopped)
			b.Store(ClusterB, record.Stopping)
			b.Store(ClusterB, record.Stopped)
		}},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := Mirrored()
			c.build(b)
			if quiet, why := liveness.Quiet(Fold(b)); why != c.want || quiet != (c.want == "") {
				t.Errorf("quiet %v: %q, want %q", quiet, why, c.want)
			}
		})
	}
}

// What a coordinator committed before it died is known when the next one has loaded, though no event said so.
func TestLoadedStatesAreCommitted(t *testing.T) {
	b := &Builder{}
	b.Boot()
	states := id.Partition{Topic: id.NewTopic(ClusterB, 9)}
	x := record.NewStates([]record.MirrorState{
		{Kind: record.MirrorPartitionState, Mirror: MirrorM, Partition: T0, State: record.Paused},
		{Kind: record.LastMirroredEpochs, Mirror: MirrorM, Partition: T0, Epoch: 4, Offset: 9}}).At(0, 0)
	b.On(B1, typed.Appended{Partition: states, LogEnd: 2, Origin: event.FromLeader, Batch: x})
	if s := Fold(b).State(ClusterB, T0); s != record.Unknown {
		t.Errorf("state %v before the load", s)
	}
	b.On(BLog, typed.PartitionChanged{Partition: states, Leader: B0, LeaderEpoch: 1, ISR: id.SetOf(B0)})
	b.On(B1, typed.CoordinatorLoaded{Partition: states, Entries: 1})
	if s := Fold(b).State(ClusterB, T0); s != record.Unknown {
		t.Errorf("state %v, by one that was deposed before it had loaded", s)
	}
	b.On(BLog, typed.PartitionChanged{Partition: states, Leader: B1, LeaderEpoch: 2, PartitionEpoch: 1, ISR: id.SetOf(B1)})
	b.On(B1, typed.CoordinatorLoaded{Partition: states, Entries: 1})
	l := Fold(b)
	epoch, offset, _ := l.Position(ClusterB, T0)
	if l.State(ClusterB, T0) != record.Paused || epoch != 4 || offset != 9 {
		t.Errorf("state %v, position %d at %d", l.State(ClusterB, T0), epoch, offset)
	}
}

func TestLastStableOffset(t *testing.T) {
	marker := func(c record.Control) *record.Batch { return record.NewMarker(c, 5, 0, 0) }
	open := func(b *Builder, producer int64) *record.Batch {
		x := b.Data(P1, 1, producer, 0)
		x.Transactional = true
		return x.Sealed()
	}
	for _, c := range []struct {
		name   string
		closes bool
		want   int64
		build  func(b *Builder) []*record.Batch
		hw     int64
	}{
		{"no transaction", false, 1, func(b *Builder) []*record.Batch { return []*record.Batch{b.Data(P1, 1, -1, -1)} }, 1},
		{"open", false, 0, func(b *Builder) []*record.Batch { return []*record.Batch{open(b, 5)} }, 1},
		{"ended", false, 2, func(b *Builder) []*record.Batch { return []*record.Batch{open(b, 5), marker(record.Commit)} }, 2},
		{"marker not below the high watermark", false, 0,
			func(b *Builder) []*record.Batch { return []*record.Batch{open(b, 5), marker(record.Abort)} }, 1},
		{"reset clears producers", false, 0,
			func(b *Builder) []*record.Batch { return []*record.Batch{open(b, 5), record.NewReset()} }, 2},
		{"reset closes transactions", true, 2,
			func(b *Builder) []*record.Batch { return []*record.Batch{open(b, 5), record.NewReset()} }, 2},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := &Builder{}
			b.Boot()
			for _, x := range c.build(b) {
				b.Append(A0, x, event.FromClient)
			}
			b.HighWatermark(A0, c.hw)
			rules := TwoClusters
			rules.ResetClosesTransactions = c.closes
			l := ledger.NewLedger(rules)
			for i := range b.Events {
				l.Fold(&b.Events[i])
			}
			if got := l.Logs.LastStable(A0, T0); got != c.want {
				t.Errorf("last stable offset %d, want %d", got, c.want)
			}
		})
	}
}
