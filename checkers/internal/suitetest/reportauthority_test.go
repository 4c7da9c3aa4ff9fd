package suitetest_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
)

// newer has A take a record that is not mirrored, B stopped, and B take one.
func newer(b *Builder) {
	b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 3))
	b.StopMirror(ClusterB)
	b.Produce(P2, ClusterB, b.Data(P2, 1, 7, 0))
}

// Stops that come when the logs are not equal, and starts over one another.
var authorityReports = []reportCase{
	{"stopped before it was aligned", `partition t-0: A is the active cluster
  failover A -> B by mirror m: mirrored up to offset 3, source log end 4, LME 0
  failover B -> A by mirror m: mirrored up to offset 3, destination log end 6, source log end 5, LME -1
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  lost: 1 not yet mirrored when the failover began
    B 4@1 key=8 value=5, acknowledged
  after: 1 written to the old source after the failover and stored only there
    B 5@1 key=8 value=8, acknowledged
`, func(b *Builder) {
		newer(b)
		b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 4))
		b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 5))
		b.Prepare(ClusterA)
		b.StopMirror(ClusterA)
		b.Produce(P2, ClusterB, b.Data(P2, 1, 7, 1))
	}},
	{"stopped when it was cut, and nothing copied yet", `partition t-0: A is the active cluster
  failover A -> B by mirror m: mirrored up to offset 3, source log end 3, LME 0
  failover B -> A by mirror m: mirrored up to offset 1, source log end 4, LME -1
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  lost: 2 not yet mirrored when the failover began
    B 1@0 key=7 value=2, acknowledged
    B 2@0 key=7 value=3, acknowledged
  not copied again: 2 truncated from a mirror, which still lacks them
    A 1@0 key=7 value=2, acknowledged
    A 2@0 key=7 value=3, acknowledged
`, func(b *Builder) {
		b.StopMirror(ClusterB)
		b.Prepare(ClusterA)
		b.Cut(ClusterA, 1, event.AlignedToLME)
		b.StopMirror(ClusterA)
	}},
	{"started again without a failback", `partition t-0: A is the active cluster
  failover A -> B by mirror m: mirrored up to offset 3, source log end 4, LME 0, undone
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  alignment B <- A by mirror m: LME 0
  discarded: 1 truncated during alignment and missing from the new source
    B 4@1 key=8 value=5, acknowledged
`, func(b *Builder) {
		newer(b)
		b.Start(ClusterB, true, 3, event.AlignedToLME)
		b.CatchUp(ClusterB)
	}},
	{"started again, and not aligned yet", `partition t-0: A is the active cluster
  failover A -> B by mirror m: mirrored up to offset 3, source log end 4, LME 0, undone
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  after: 1 written to the old source after the failover and stored only there
    B 4@1 key=8 value=5, acknowledged
`, func(b *Builder) {
		newer(b)
		b.Prepare(ClusterB)
	}},
	{"the failback began before the stop was done", `partition t-0: no failover completed, A was the original source
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  discarded: 1 truncated during alignment and missing from the new source
    A 3@0 key=7 value=4, acknowledged
`, func(b *Builder) {
		b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 3))
		b.Intent(ClusterB, record.WantStopped)
		b.Store(ClusterB, record.Stopping)
		b.On(B0, typed.StopStepDone{Mirror: MirrorM, Step: protocol.StepFetchers, LogEnd: 3})
		b.Prepare(ClusterA)
		b.Cut(ClusterA, 3, event.AlignedToLME)
	}},
	{"nobody leads the old source", `partition t-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 3, source log end unknown, LME 0
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  lost: 1 not yet mirrored when the failover began
    A 3@0 key=7 value=4, acknowledged
`, func(b *Builder) {
		b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 3))
		b.Leader[ClusterA] = id.None
		b.Epoch[ClusterA]++
		b.Register(ClusterA, event.NoLeader, id.SetOf(A0))
		b.Epoch[ClusterA] = 0 // the position that B records is that of the batches
		b.StopMirror(ClusterB)
	}},
	{"nobody leads the old source, and it takes another when it is back", `partition t-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 3, source log end unknown, LME 0
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  lost: 1 not yet mirrored when the failover began
    A 3@0 key=7 value=4, acknowledged
  after: 1 written to the old source after the failover and stored only there
    A 4@2 key=7 value=5, acknowledged
`, func(b *Builder) {
		b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 3))
		b.Leader[ClusterA] = id.None
		b.Epoch[ClusterA]++
		b.Register(ClusterA, event.NoLeader, id.SetOf(A0))
		b.Epoch[ClusterA] = 0
		b.StopMirror(ClusterB)
		b.Epoch[ClusterA] = 1
		b.Elect(ClusterA, A0, event.CleanElection)
		b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 4))
	}},
}

// opposite starts the mirror to A while the one to B runs, and each cuts the other's source (case F7).
func opposite(b *Builder) {
	b.Prepare(ClusterA)
	b.Cut(ClusterA, 0, event.AlignedToLME)
	b.Fetch(ClusterB, true)
	b.Cut(ClusterB, 0, event.Diverged)
}

func TestOppositeMirrorsAreNotAccountedFor(t *testing.T) {
	for _, c := range []struct {
		name  string
		build func(b *Builder)
	}{
		{"no stop", func(*Builder) {}},
		{"B stopped", func(b *Builder) { b.StopMirror(ClusterB) }},
		{"A stopped", func(b *Builder) { b.StopMirror(ClusterA) }},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := Mirrored()
			opposite(b)
			c.build(b)
			WantViolated(t, Judge(t, b.Events), property.LossAccounted.String(),
				"A/t-0 acknowledged offset 2 (leader epoch 0, key=7 value=3) to p1, but the batch is missing from the final log of",
				"no failover explains the loss")
			r := Fold(b).LossReport(T0)
			if len(r.Unexplained) != 3 || len(r.Followed) != 3 || len(r.Recopied)+len(r.Discarded)+len(r.Lost) > 0 {
				t.Errorf("%d records unexplained and %d followed, want 3 of each and nothing else:\n%s", len(r.Unexplained),
					len(r.Followed), r.AppendText(nil, TwoClusters.Names))
			}
		})
	}
}

// The same after a failover: what was in charge is B's log, and A's earlier discarding does not account for it.
func TestMirrorStartedOverItsOwnSource(t *testing.T) {
	b := Mirrored()
	newer(b)
	b.Start(ClusterA, true, 3, event.AlignedToLME)
	b.CatchUp(ClusterA)
	b.Prepare(ClusterB)
	b.Cut(ClusterB, 0, event.AlignedToLME)
	b.Fetch(ClusterA, true)
	b.Cut(ClusterA, 0, event.Diverged)
	WantViolated(t, Judge(t, b.Events), property.LossAccounted.String(),
		"B/t-0 acknowledged offset 4 (leader epoch 1, key=8 value=5) to p2, but the batch is missing from the final log of B/t-0 "+
			"on b0", "no failover explains the loss")
}

// skip has B mirror a later record of A and not the one before it.
func skip(b *Builder) {
	b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 3))
	b.Elect(ClusterA, A0, event.CleanElection)
	b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 4))
	b.Append(b.Leader[ClusterB], b.Logs[A0][4], event.FromMirror)
	b.Replicate(ClusterB)
}

// A stop excuses what was not mirrored: a record that is missing between mirrored ones is none of it.
func TestRecordMissingBelowTheBoundary(t *testing.T) {
	b := Mirrored()
	skip(b)
	b.StopMirror(ClusterB)
	WantViolated(t, Judge(t, b.Events), property.LossAccounted.String(), "A/t-0 acknowledged offset 3 (leader epoch 0, key=7 value=4) to p1",
		"no failover explains the loss")
}

// An unclean election that removes nothing excuses no loss, whenever the record was acknowledged.
func TestLossBeyondTheBudgetOfAnotherCluster(t *testing.T) {
	unclean := func(b *Builder) { b.Elect(ClusterB, B1, event.UncleanElection) }
	for _, c := range []struct {
		name  string
		want  property.Status
		build func(b *Builder)
	}{
		{"acknowledged before", property.Violated, func(b *Builder) { skip(b); unclean(b) }},
		{"acknowledged after", property.Violated, func(b *Builder) { unclean(b); skip(b) }},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := Mirrored()
			c.build(b)
			b.StopMirror(ClusterB)
			if v := VerdictOf(t, Judge(t, b.Events), property.LossAccounted.String()); v.Status != c.want {
				t.Errorf("loss-accounted is %v because %q, want %v", v.Status, v.Why, c.want)
			}
		})
	}
}

// A source that begins another history after an unclean election takes records at offsets below the end of a mirror that
// has not heard of it. They are lost at its stop like what lies beyond the boundary.
func TestSourceBeganAnotherHistory(t *testing.T) {
	b := Mirrored()
	b.Truncate(A1, 2, event.Diverged)
	b.Elect(ClusterA, A1, event.UncleanElection)
	b.Truncate(A0, 2, event.Diverged)
	b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 3))
	b.StopMirror(ClusterB)
	r := Fold(b).LossReport(T0)
	want := []ledger.LostRecord{{Cluster: ClusterA, Offset: 2, Epoch: 1, Key: 7, Value: 4, Acknowledged: true}}
	if d := cmp.Diff(want, r.Lost); d != "" || r.Failovers[0].Common != 2 || r.Failovers[0].Boundary != 3 {
		t.Errorf("common %d, boundary %d, want 2 and 3; lost:\n%s", r.Failovers[0].Common, r.Failovers[0].Boundary, d)
	}
	if v := VerdictOf(t, Judge(t, b.Events), property.LossAccounted.String()); v.Status != property.Holds {
		t.Errorf("loss-accounted is %v: %v", v.Status, v.Violations)
	}
}

// A STOPPED that is stored again after another stop does not put its cluster in charge again.
func TestEarlierStopStoredAgain(t *testing.T) {
	b := Mirrored()
	newer(b)
	b.Prepare(ClusterA)
	b.StopMirror(ClusterA)
	b.Store(ClusterB, record.Stopped)
	if r := Fold(b).LossReport(T0); r.Authority != ClusterA || len(r.Failovers) != 2 {
		t.Errorf("authority %v after %d failovers, want A after 2", r.Authority, len(r.Failovers))
	}
}

// Two clusters that write on their own may use one leader epoch. Where their logs part is told by the records then.
func TestLogsPartWithinOneEpoch(t *testing.T) {
	b := Mirrored()
	b.Elect(ClusterA, A0, event.CleanElection)
	newer(b)
	b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 4))
	b.Prepare(ClusterA)
	b.StopMirror(ClusterA)
	r := Fold(b).LossReport(T0)
	want := []ledger.LostRecord{{Cluster: ClusterB, Offset: 4, Epoch: 1, Key: 8, Value: 5, Acknowledged: true}}
	if d := cmp.Diff(want, r.Lost); d != "" {
		t.Error(d)
	}
	WantClean(t, Judge(t, b.Events))
}

// An old source that lost its tail to an unclean election after the failover takes records below the boundary, where the
// cluster in charge has others (case F5).
func TestTakenBelowTheBoundary(t *testing.T) {
	b := Stopped()
	b.Truncate(A1, 2, event.Diverged)
	b.Elect(ClusterA, A1, event.UncleanElection)
	b.Truncate(A0, 2, event.Diverged)
	b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 3))
	want := []ledger.LostRecord{{Cluster: ClusterA, Offset: 2, Epoch: 1, Key: 7, Value: 4, Acknowledged: true}}
	if d := cmp.Diff(want, Fold(b).LossReport(T0).After); d != "" {
		t.Errorf("after:\n%s", d)
	}
	b.Start(ClusterA, true, 2, event.AlignedToLME)
	r := Fold(b).LossReport(T0)
	if d := cmp.Diff(want, r.Discarded); d != "" || len(r.Followed) > 0 {
		t.Errorf("%d followed; discarded:\n%s", len(r.Followed), d)
	}
}

// What a cluster took while it was in charge is judged also when its failover was undone.
func TestUndoneFailoverIsJudged(t *testing.T) {
	b := Mirrored()
	newer(b)
	b.Prepare(ClusterB)
	b.Truncate(B1, 4, event.Diverged)
	b.Elect(ClusterB, B1, event.CleanElection)
	WantViolated(t, Judge(t, b.Events), property.LossAccounted.String(), "B/t-0 acknowledged offset 4 (leader epoch 1, key=8 value=5) to p2",
		"no failover explains the loss")
}

// A deposed leader, of the mirror or of its source, asks or answers without divergence; its successor does not. What the
// old source took after the failover is discarded then, and not taken for a copy that followed.
func TestDeposedLeadersProveNothing(t *testing.T) {
	for deposed := ClusterA; deposed <= ClusterB; deposed++ {
		t.Run(TwoClusters.Names.Cluster(deposed), func(t *testing.T) {
			b := Mirrored()
			newer(b)
			b.Prepare(ClusterA)
			b.Elect(deposed, b.Leader[deposed], event.EpochBump)
			b.Epoch[deposed]--
			b.Fetch(ClusterA, false)
			b.Epoch[deposed]++
			b.Fetch(ClusterA, true)
			b.Cut(ClusterA, 3, event.Diverged)
			b.CatchUp(ClusterA)
			if r := Fold(b).LossReport(T0); len(r.Discarded) != 1 || len(r.Followed) > 0 {
				t.Errorf("%d discarded, %d followed, want 1 and 0", len(r.Discarded), len(r.Followed))
			}
		})
	}
}

// The source's leader came back with nothing when the stop came, and the logs had not been aligned. Another replica has
// it all; what it takes is not mirrored, although it stands below the boundary.
func TestStopOverAnEmptySource(t *testing.T) {
	b := Stopped()
	for i := int32(3); i < 8; i++ {
		b.Produce(P1, ClusterA, b.Data(P1, 1, 7, i))
	}
	b.Prepare(ClusterA)
	b.Truncate(B0, 0, event.Diverged)
	b.StopMirror(ClusterA)
	b.Elect(ClusterB, B1, event.CleanElection)
	b.Follow(B1, B0)
	b.Produce(P2, ClusterB, b.Data(P2, 1, 7, 0))
	r := Fold(b).LossReport(T0)
	if len(r.After) != 1 || r.After[0].Offset != 4 || r.Failovers[1].Common != 0 || r.Failovers[1].Boundary != 8 {
		t.Errorf("got\n%swant 1 record after, at 4, common 0 and boundary 8", r.AppendText(nil, TwoClusters.Names))
	}
	if v := VerdictOf(t, Judge(t, b.Events), property.LossAccounted.String()); v.Status != property.Holds {
		t.Errorf("loss-accounted is %v: %v", v.Status, v.Violations)
	}
}

// A cluster that was never a source or a mirror becomes the mirror of an empty one, and its own records go. They are no
// copies, and there was no failover.
func TestFirstMirrorOverOwnRecords(t *testing.T) {
	b := &Builder{}
	b.Boot()
	b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 0))
	b.Start(ClusterA, false, 0, event.AlignedToLME)
	b.CatchUp(ClusterA)
	b.StopMirror(ClusterA)
	WantViolated(t, Judge(t, b.Events), property.LossAccounted.String(), "A/t-0 acknowledged offset 0 (leader epoch 0, key=7 value=1) to p1",
		"no failover explains the loss")
	if r := Fold(b).LossReport(T0); len(r.Unexplained) != 1 || len(r.Followed) > 0 {
		t.Errorf("%d unexplained, %d followed, want 1 and 0", len(r.Unexplained), len(r.Followed))
	}
}

// A coordinator that was deposed and has not heard of STOPPED goes on storing states of the run that is over. Who acts on them
// undoes nothing; who acts on what the present one stores of the next run does.
func TestDeposedCoordinatorUndoesNothing(t *testing.T) {
	states := id.Partition{Topic: id.NewTopic(ClusterB, 9)}
	for _, c := range []struct {
		name        string
		coordinator id.Node
		run         int32
		want        id.Cluster
	}{
		{"deposed", B0, 1, ClusterB},
		{"present", B1, 2, ClusterA},
		{"present, with a run that it has lost", B1, 1, ClusterA},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := Stopped()
			b.On(B1, typed.Appended{
				Partition: states,
				LogEnd:    1,
				Origin:    event.FromInternal,
				Batch:     record.NewStates([]record.MirrorState{{Mirror: MirrorM, Partition: T0, State: record.Preparing}}).At(0, 0),
			})
			b.On(BLog, typed.PartitionChanged{
				Partition:   states,
				Leader:      c.coordinator,
				LeaderEpoch: 1,
				ISR:         id.SetOf(B0, B1),
				Replicas:    id.SetOf(B0, B1),
				Cause:       event.CleanElection,
			})
			b.On(B1, typed.StateStored{Mirror: MirrorM, Writer: B1, Before: record.Preparing, State: record.Preparing, Run: c.run})
			b.On(B1, typed.StateCommitted{Mirror: MirrorM, StoredIn: states, State: record.Preparing, Run: c.run})
			b.Enter(ClusterB, record.Preparing, c.run)
			if r := Fold(b).LossReport(T0); r.Authority != c.want {
				t.Errorf("authority %v, want %v", r.Authority, c.want)
			}
		})
	}
}

// B is started again and stopped at once, before its PREPARING is committed: it reads STOPPED all the time, and A fails back to it.
// The failover stands, and A discards what it took after it. If B cannot go on before, A waits (D20), and the failover is undone.
func TestMerelyStoredPreparingUndoesNothing(t *testing.T) {
	b := Mirrored()
	newer(b)
	b.StoreOnly(ClusterB, record.Preparing)
	b.Start(ClusterA, true, 3, event.AlignedToLME)
	b.CatchUp(ClusterA)
	WantClean(t, Judge(t, b.Events))
	r := Fold(b).LossReport(T0)
	if r.Authority != ClusterB || r.Failovers[0].Undone || len(r.Lost) != 1 || len(r.Discarded) != 1 || len(r.Unexplained) > 0 {
		t.Errorf("want B in charge, and A's record at 3 lost and discarded:\n%s", r.AppendText(nil, TwoClusters.Names))
	}
	b.Enter(ClusterB, record.Preparing, b.Run[ClusterB])
	if r := Fold(b).LossReport(T0); r.Authority != ClusterB || r.Failovers[0].Undone {
		t.Errorf("B acts on it when A follows it: want B in charge:\n%s", r.AppendText(nil, TwoClusters.Names))
	}
}

// The same where it is the old source whose PREPARING is never committed: B, started again, is aligned to it, and the failover is undone.
func TestMerelyStoredFailbackKeepsNothing(t *testing.T) {
	b := Mirrored()
	newer(b)
	b.StoreOnly(ClusterA, record.Preparing)
	b.Start(ClusterB, true, 3, event.AlignedToLME)
	b.CatchUp(ClusterB)
	WantClean(t, Judge(t, b.Events))
	if r := Fold(b).LossReport(T0); r.Authority != ClusterA || !r.Failovers[0].Undone || len(r.Discarded) != 1 || len(r.Unexplained) > 0 {
		t.Errorf("want A in charge, and B's record at 4 discarded:\n%s", r.AppendText(nil, TwoClusters.Names))
	}
}
