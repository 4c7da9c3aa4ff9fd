package suitetest_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/liveness"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// A mirror of a deleted one's name begins anew: its states, its runs, its failovers.
func TestADeletedMirrorEnds(t *testing.T) {
	b := Stopped()
	b.Produce(P2, ClusterB, b.Data(P2, 1, 7, 0))
	b.DeleteMirror(ClusterB)
	s := Judge(t, b.Events)
	WantClean(t, s)
	l := s.Ledger()
	_, _, known := l.Position(ClusterB, T0)
	if known || l.State(ClusterB, T0) != record.Unknown || l.Metadata.SourceCluster(ClusterB, MirrorM) != ledger.NoCluster {
		t.Errorf("position known: %v, state %v, source %v", known, l.State(ClusterB, T0), l.Metadata.SourceCluster(ClusterB, MirrorM))
	}
	if quiet, why := liveness.Quiet(l); !quiet {
		t.Errorf("the mirror is deleted, but %s", why)
	}
	b.CreateMirror(ClusterB)
	b.Start(ClusterB, false, 0, event.AlignedToLME)
	b.CatchUp(ClusterB)
	b.StopMirror(ClusterB)
	s = Judge(t, b.Events)
	if v := VerdictOf(t, s, property.LegalState.String()); v.Status != property.Holds {
		t.Errorf("legal-state: %v %v", v.Status, v.Violations)
	}
	if r := s.Ledger().LossReport(T0); len(r.Failovers) != 2 || r.Failovers[0].Run != 1 || r.Failovers[1].Run != 1 {
		t.Errorf("the failovers are %+v, want one of each mirror, both in run 1", r.Failovers)
	}
}

// What was stored before the tombstone may be committed, and told so, behind it: it is gone all the same.
func TestCommitsBehindATombstone(t *testing.T) {
	b := Stopped()
	b.DeleteMirror(ClusterB)
	b.On(B1, typed.StateCommitted{Mirror: MirrorM, State: record.Stopped, StateEpoch: 4, Run: 1})
	b.On(B1, typed.PositionCommitted{Mirror: MirrorM, Epoch: 0, Offset: 3, Run: 1})
	s := Judge(t, b.Events)
	l := s.Ledger()
	if _, _, known := l.Position(ClusterB, T0); known || l.State(ClusterB, T0) != record.Unknown {
		t.Errorf("position known: %v, state %v", known, l.State(ClusterB, T0))
	}
	b.CreateMirror(ClusterB)
	b.Start(ClusterB, false, 0, event.AlignedToLME)
	if l := Judge(t, b.Events).Ledger(); l.State(ClusterB, T0) != record.Mirroring {
		t.Errorf("the state of a new mirror is %v", l.State(ClusterB, T0))
	}
	b.Position(ClusterB, 4)
	if _, _, known := Judge(t, b.Events).Ledger().Position(ClusterB, T0); !known {
		t.Error("the position of a new mirror is not known")
	}
}

func TestReadsAfterADeletion(t *testing.T) {
	readOf := func(b *Builder, state record.State, version int32) {
		b.Ops++
		op := event.OpOf(uint8(B0), b.Ops)
		b.On(B0, typed.StateReadCalled{Mirror: MirrorM, Op: op})
		b.On(B0, typed.StateReadReturned{Mirror: MirrorM, Op: op, State: state, StateEpoch: version, Run: 1})
	}
	for _, c := range []struct {
		name string
		want property.Status
		then func(b *Builder)
	}{
		{"what was committed before the tombstone", property.Holds, func(b *Builder) { readOf(b, record.Stopped, 4) }},
		{"nothing", property.Holds, func(b *Builder) { readOf(b, record.Unknown, 0) }},
		{"anything, since the mirror is gone", property.Holds, func(b *Builder) { readOf(b, record.Mirroring, 2) }},
		{"what was committed before, when a new mirror has stored a state", property.Violated, func(b *Builder) {
			b.CreateMirror(ClusterB)
			b.Store(ClusterB, record.Preparing)
			readOf(b, record.Stopped, 4)
		}},
		{"a read that was called before the tombstone", property.Holds, func(b *Builder) {
			i := Find(t, b.Events, 0, KindOn(event.EntryRemoved, B1))
			call := EventOn(B0, typed.StateReadCalled{Partition: T0, Mirror: MirrorM, Op: 99})
			b.Events = append(b.Events[:i:i], append([]event.Event{call}, b.Events[i:]...)...)
			b.On(B0, typed.StateReadReturned{Mirror: MirrorM, Op: 99, State: record.Stopped, StateEpoch: 4, Run: 1})
		}},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := Stopped()
			b.DeleteMirror(ClusterB)
			c.then(b)
			if v := VerdictOf(t, Judge(t, b.Events), property.LegalState.String()); v.Status != c.want {
				t.Errorf("%v, want %v: %v", v.Status, c.want, v.Violations)
			}
		})
	}
}

// From the deletion of a mirror or a topic in the metadata log on, a read may be told that there is nothing, though no tombstone is
// stored; and not before.
func TestReadsBeforeTheTombstone(t *testing.T) {
	mirror := typed.MirrorRemoved{Mirror: MirrorM}
	topic := typed.TopicRemoved{Topic: TopicT}
	for _, c := range []struct {
		name          string
		want          property.Status
		before, after func(b *Builder) // the call of the read
	}{
		{"nothing is deleted", property.Violated, func(*Builder) {}, func(*Builder) {}},
		{"the mirror", property.Holds, func(b *Builder) { b.On(BLog, mirror) }, func(*Builder) {}},
		{"the topic", property.Holds, func(b *Builder) { b.On(BLog, topic) }, func(*Builder) {}},
		{"the mirror, while it is read", property.Holds, func(*Builder) {}, func(b *Builder) { b.On(BLog, mirror) }},
		{"the other cluster's mirror", property.Violated, func(b *Builder) { b.On(ALog, mirror) }, func(*Builder) {}},
		{"another mirror", property.Violated, func(b *Builder) { b.On(BLog, typed.MirrorRemoved{Mirror: MirrorM + 1}) }, func(*Builder) {}},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := Stopped()
			c.before(b)
			b.On(B0, typed.StateReadCalled{Mirror: MirrorM, Op: 99})
			c.after(b)
			b.On(B0, typed.StateReadReturned{Mirror: MirrorM, Op: 99, State: record.Unknown})
			if v := VerdictOf(t, Judge(t, b.Events), property.LegalState.String()); v.Status != c.want {
				t.Errorf("%v, want %v: %v", v.Status, c.want, v.Violations)
			}
		})
	}
}

// A topic of a deleted one's id begins anew, in epoch 0, with nothing promised of what was deleted.
func TestADeletedTopicEnds(t *testing.T) {
	b := Stopped()
	b.Produce(P2, ClusterB, b.Data(P2, 1, 7, 0))
	b.DeleteTopic(ClusterB)
	l := Judge(t, b.Events).Ledger()
	n, epoch := l.Leader(ClusterB, T0)
	got := []any{n, epoch, l.ISR(ClusterB, T0), l.Desired(ClusterB, T0), l.Log(B0, T0).End, liveness.NewJudge(l, wholeCore).Pending()}
	if d := cmp.Diff([]any{id.None, int32(-1), id.Set(0), record.WantNone, int64(0), []liveness.Pending(nil)}, got); d != "" {
		t.Errorf("(-want +got)\n%s", d)
	}
	b.Elect(ClusterB, B1, event.PartitionCreated)
	b.Produce(P2, ClusterB, b.Data(P2, 1, 8, 0))
	b.Elect(ClusterB, B0, event.CleanElection)
	b.Report(event.ReportEnd, B0, B1)
	s := Judge(t, b.Events)
	WantClean(t, s)
	r := s.Ledger().LossReport(T0)
	if text := string(r.AppendText(nil, TwoClusters.Names)); !strings.HasPrefix(text, "partition t-0: A is the active cluster\n") {
		t.Error(text)
	}
	b.DeleteTopic(ClusterA)
	r = Judge(t, b.Events).Ledger().LossReport(T0)
	if text := string(r.AppendText(nil, TwoClusters.Names)); !strings.HasPrefix(text,
		"partition t-0: no active cluster, the topic was deleted\n") {
		t.Error(text)
	}
}

func TestTransactionResults(t *testing.T) {
	b := Transactions()
	op := event.OpOf(uint8(P1), 777)
	b.Emit(P1, typed.TransactionCalled{Op: op, ProducerID: 7, Commit: true})
	if n := pendingOps(Fold(b), P1); n != 1 {
		t.Errorf("%d operations pending, want 1", n)
	}
	b.Emit(P1, typed.TransactionReturned{Op: op, ProducerID: 7, Code: wire.UnknownLeaderEpoch, Commit: true})
	r, ok := lastResult(Fold(b), P1)
	want := ledger.OpResult{Op: op, Code: uint8(wire.UnknownLeaderEpoch)}
	if d := cmp.Diff(want, r, cmp.AllowUnexported(ledger.OpResult{})); d != "" || !ok {
		t.Error(d)
	}
}

var transactionReports = []reportCase{
	{"turned round, and then at the old source too", `partition t-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 7, source log end 7, LME 0
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  alignment A <- B by mirror m: LME 0
  turned-round: 1 committed by their producer, but aborted or left open by the failover
    A 6@0 key=7 value=5, acknowledged
  reversed: 1 transaction committed at the source but aborted by the failover
    A -> B producer 7 epoch 0 from offset 6: 1 record, aborted at offset 7; at the source it is aborted
`, func(b *Builder) {
		b.StopWith(ClusterB, b.AbortByStop(ClusterB, 7))
		b.Marker(ClusterA, record.Commit, 7, 0)
		b.Committed(ClusterA, 7, 0)
		b.Start(ClusterA, true, 7, event.Diverged)
		b.CatchUp(ClusterA)
	}},
	{"committed at the source before the stop, and not mirrored", `partition t-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 7, source log end 8, LME 0
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  turned-round: 1 committed by their producer, but aborted or left open by the failover
    A 6@0 key=7 value=5, acknowledged
  reversed: 1 transaction committed at the source but aborted by the failover
    A -> B producer 7 epoch 0 from offset 6: 1 record, aborted at offset 7; at the source it is committed
`, func(b *Builder) {
		b.Marker(ClusterA, record.Commit, 7, 0)
		b.Committed(ClusterA, 7, 0)
		b.StopWith(ClusterB, b.AbortByStop(ClusterB, 7))
	}},
	{"decided at the source before the stop, and the marker is on its way", `partition t-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 7, source log end 7, LME 0
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  reversed: 1 transaction committed at the source but aborted by the failover
    A -> B producer 7 epoch 0 from offset 6: 1 record, aborted at offset 7; at the source it is open
`, func(b *Builder) {
		b.Coordinates(ClusterA, 7, 1, record.PrepareCommit)
		b.StopWith(ClusterB, b.AbortByStop(ClusterB, 7))
	}},
	{"a later one is decided, and that of another producer, and another cluster's", `partition t-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 7, source log end 7, LME 0
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  no records lost
`, func(b *Builder) {
		b.Coordinates(ClusterB, 7, 1, record.PrepareCommit)
		b.Coordinates(ClusterA, 8, 1, record.PrepareCommit)
		b.Coordinates(ClusterA, 7, 2, record.PrepareCommit)
		b.StopWith(ClusterB, b.AbortByStop(ClusterB, 7))
	}},
	{"aborted on both sides", `partition t-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 7, source log end 7, LME 0
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  no records lost
`, func(b *Builder) {
		b.StopWith(ClusterB, b.AbortByStop(ClusterB, 7))
		b.Marker(ClusterA, record.Abort, 7, 0)
	}},
	{"cut by the stop, and in charge again where it was never cut", `partition t-0: A is the active cluster
  failover A -> B by mirror m: mirrored up to offset 6, source log end 7, LME 0
  failover B -> A by mirror m: mirrored up to offset 6, destination log end 7, source log end 7, LME -1
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  no records lost
`, func(b *Builder) {
		b.StopWith(ClusterB, func() { b.Cut(ClusterB, 6, event.CutToLastStable) })
		b.Prepare(ClusterA)
		b.StopWith(ClusterA, func() {})
		b.Marker(ClusterA, record.Abort, 7, 0)
	}},
	{"a record that was tried again after the reset", `partition t-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 7, source log end 7, LME 0
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  duplicates: 1 record stored both before and after a reset marker
    B key=8 value=4 at offsets 5 and 9
`, func(b *Builder) {
		b.StopWith(ClusterB, b.AbortByStop(ClusterB, 7))
		x := *b.Logs[B0][5]
		x.LeaderEpoch = -1
		b.Produce(P2, ClusterB, &x)
	}},
}

func TestTransactionReportText(t *testing.T) {
	for _, c := range transactionReports {
		t.Run(c.name, func(t *testing.T) {
			b := MirroredTransactions()
			b.Coordinates(ClusterA, 7, 0, record.TransactionOngoing)
			c.build(b)
			s := Judge(t, b.Events)
			r := s.Ledger().LossReport(T0)
			r.BothWritable = 0
			if got := string(r.AppendText(nil, TwoClusters.Names)); got != c.want {
				t.Errorf("got\n%swant\n%s", got, c.want)
			}
			if v := VerdictOf(t, s, property.LossAccounted.String()); v.Status != property.Holds {
				t.Errorf("loss-accounted: %v %v", v.Status, v.Violations)
			}
		})
	}
}

// A stop that comes before the log was cut for the mirror finds a transaction of the cluster itself open. Its coordinator may have
// committed it, and gone on: the marker found a mirror. Or it may do so later.
func TestOwnTransactionIsTurnedRound(t *testing.T) {
	const ongoing, decided, done, aborts = record.TransactionOngoing, record.PrepareCommit, record.CompleteCommit, record.PrepareAbort
	type stored struct {
		epoch int16
		state record.TransactionState
	}
	for _, c := range []struct {
		name          string
		before, after []stored
		want          int
	}{
		{"decided, and the next one under way", []stored{{1, decided}, {1, done}, {1, ongoing}}, nil, 1},
		{"decided, and the next one too", []stored{{1, decided}, {1, done}, {1, ongoing}, {2, decided}, {2, done}}, nil, 1},
		{"decided later", nil, []stored{{1, decided}}, 1},
		{"under way", []stored{{0, ongoing}}, nil, 0},
		{"aborted", []stored{{1, aborts}}, []stored{{1, ongoing}}, 0},
		{"a later one is decided", []stored{{2, decided}}, nil, 0},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := Transactions()
			store := func(all []stored) {
				for _, x := range all {
					b.Coordinates(ClusterA, 7, x.epoch, x.state)
				}
			}
			b.Prepare(ClusterA)
			store(c.before)
			b.StopWith(ClusterA, b.AbortByStop(ClusterA, 7))
			store(c.after)
			all := Fold(b).LossReport(T0).Turned
			if len(all) != c.want || len(all) > 0 && (all[0].Source != ClusterA || all[0].Destination != ClusterA) {
				t.Errorf("turned round are %+v, want %d of A, on A", all, c.want)
			}
		})
	}
}

// What nobody ends hangs: on the cluster that took over, whose coordinator does not know it, and on one whose own has lost it.
func TestHangingTransactions(t *testing.T) {
	hanging := func(b *Builder) (all []ledger.HangingTransaction) {
		for _, r := range Fold(b).LossReports() {
			all = append(all, r.Hanging...)
		}
		return all
	}
	b := Transactions()
	b.Coordinates(ClusterA, 7, 0, record.TransactionOngoing)
	if got := hanging(b); got != nil {
		t.Errorf("a transaction under way hangs: %+v", got)
	}
	b.Coordinates(ClusterA, 7, 1, record.PrepareAbort)
	if got := hanging(b); got != nil {
		t.Errorf("a transaction that is being aborted hangs: %+v", got)
	}
	at := b.Events[Find(t, b.Events, 0, func(e *event.Event) bool {
		return e.Kind == event.Appended && e.Node == A0 && typed.AsAppended(e).Batch.ProducerID == 7
	})].At
	b.Coordinates(ClusterA, 7, 1, record.TransactionOngoing)
	last := func() id.Duration { return b.Events[len(b.Events)-1].At }
	want := []ledger.HangingTransaction{{Cluster: ClusterA, ProducerID: 7, Epoch: 0, First: 6, Age: last() - at}}
	if d := cmp.Diff(want, hanging(b)); d != "" {
		t.Errorf("one that its coordinator has gone past (-want +got)\n%s", d)
	}
	if text := string(Fold(b).LossReports()[0].AppendText(nil, TwoClusters.Names)); !strings.HasPrefix(text,
		"partition t-0: no failover completed\n  hanging: 1 transaction that no coordinator will end\n"+
			"    A t-0 producer 7 epoch 0 from offset 6, open for ") {
		t.Errorf("the report says\n%s", text)
	}
	b.Coordinates(ClusterA, 7, 0, record.TransactionOngoing)
	b.Start(ClusterB, false, 0, event.AlignedToLME)
	b.CatchUp(ClusterB)
	if got := hanging(b); got != nil {
		t.Errorf("a mirrored transaction, which its source is going to end, hangs: %+v", got)
	}
	b.StopMirror(ClusterB)
	if got := hanging(b); len(got) != 1 || got[0].Cluster != ClusterB || got[0].First != 6 {
		t.Errorf("after a stop that leaves it open: %+v", got)
	}
}

// The account of what clients were told has commits too: one that the report does not explain violates.
func TestUntoldOutcomeIsReported(t *testing.T) {
	b := MirroredTransactions()
	b.Marker(ClusterA, record.Commit, 7, 0)
	b.Committed(ClusterA, 7, 0)
	b.StopWith(ClusterB, b.AbortByStop(ClusterB, 7))
	EditAll(b.Events, func(appended *typed.Appended) {
		if appended.Batch.Control == record.Abort && appended.Batch.ProducerID == 7 {
			appended.Origin = event.FromLeader // nothing tells that the stop did it
		}
	})
	WantViolated(t, Judge(t, b.Events), property.LossAccounted.String(),
		"A/t-0 stored offset 6 (leader epoch 0, key=7 value=5) in a transaction (producer 7, epoch 0) that p1 committed "+
			"successfully, but the transaction is not committed in the final log of B/t-0 on b0, and no failover explains that")
}
