package suitetest_test

import (
	"slices"
	"testing"

	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
)

type reportCase struct {
	name, want string
	build      func(b *Builder) // what happens after mirrored
}

// reportsFall is what rightly falls in the histories of some reports.
var reportsFall = map[string][]property.ID{
	"copied anew, with the new source's log start above": {property.ExactCut, property.CleanSwitch},
	"stopped when it was cut, and nothing copied yet":    {property.ExactCut, property.CleanSwitch, property.PromotionKeeps},
	"cut by the stop": {property.CleanSwitch, property.StopKeepsMirrored, property.PositionDurable},
}

var failoverReports = []reportCase{
	{"no stop", "partition t-0: no failover completed\n", func(*Builder) {}},
	{"nothing lost", `partition t-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 3, source log end 3, LME 0
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  no records lost
`, func(b *Builder) { b.StopMirror(ClusterB) }},
	{"lost at the failover, and taken after it", `partition t-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 3, source log end 4, LME 0
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  lost: 1 not yet mirrored when the failover began
    A 3@0 key=7 value=4, acknowledged
  after: 1 written to the old source after the failover and stored only there
    A 4@0 key=7 value=5
`, func(b *Builder) {
		b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 3))
		b.StopMirror(ClusterB)
		b.Append(A0, b.Data(P1, 1, 7, 4), event.FromClient)
	}},
	{"failback", `partition t-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 3, source log end 4, LME 0
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  alignment A <- B by mirror m: LME 0
  lost: 1 not yet mirrored when the failover began
    A 3@0 key=7 value=4, acknowledged
  discarded: 2 truncated during alignment and missing from the new source
    A 3@0 key=7 value=4, acknowledged
    A 4@0 key=7 value=5, acknowledged
`, func(b *Builder) {
		b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 3))
		b.StopMirror(ClusterB)
		b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 4))
		b.Start(ClusterA, true, 3, event.Diverged)
		b.CatchUp(ClusterA)
	}},
}

var alignmentReports = []reportCase{
	{"restarted at the new source's log start", `partition t-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 3, source log end 3, LME 0
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  alignment A <- B by mirror m: LME 0
  trimmed: 3 truncated, and below the new source's log start offset
    A 0@0 key=7 value=1, acknowledged
    A 1@0 key=7 value=2, acknowledged
    A 2@0 key=7 value=3, acknowledged
`, func(b *Builder) {
		b.StopMirror(ClusterB)
		b.On(B0, typed.StartMoved{LogStart: 4})
		b.Start(ClusterA, true, 3, event.Diverged)
		b.On(A0, typed.Truncated{LogEnd: 4, LogEndBefore: 3, Cause: event.RestartedAt})
		b.On(A0, typed.StartMoved{LogStart: 4})
	}},
	{"copied anew, with the new source's log start above", `partition t-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 3, source log end 3, LME 0
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  alignment A <- B by mirror m: no LME, so the log is copied from scratch
  trimmed: 2 truncated, and below the new source's log start offset
    A 0@0 key=7 value=1, acknowledged
    A 1@0 key=7 value=2, acknowledged
  not copied again: 1 truncated from a mirror, which still lacks them
    A 2@0 key=7 value=3, acknowledged
`, func(b *Builder) {
		b.StopMirror(ClusterB)
		b.On(B0, typed.StartMoved{LogStart: 2})
		b.Start(ClusterA, false, 0, event.AlignedToLME)
	}},
	{"cut by the stop", `partition t-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 2, source log end 3, LME -1
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  lost: 1 not yet mirrored when the failover began
    A 2@0 key=7 value=3, acknowledged
  cut-by-stop: 1 removed when the failover truncated to the last stable offset
    B 2@0 key=7 value=3, acknowledged
`, func(b *Builder) {
		b.Intent(ClusterB, record.WantStopped)
		b.Store(ClusterB, record.Stopping)
		b.On(B0, typed.StopStepDone{Mirror: MirrorM, Step: protocol.StepFetchers, LogEnd: 3})
		b.Truncate(B0, 2, event.CutToLastStable)
		b.On(B0, typed.StopStepDone{Mirror: MirrorM, Step: protocol.StepFetchers, LogEnd: 2})
		b.Store(ClusterB, record.Stopped)
	}},
}

func TestLossReportText(t *testing.T) {
	for _, c := range slices.Concat(failoverReports, alignmentReports, authorityReports) {
		t.Run(c.name, func(t *testing.T) {
			b := Mirrored()
			c.build(b)
			l := Fold(b)
			r := l.LossReport(T0)
			r.BothWritable = 0 // TestBothWritable
			if got := string(r.AppendText(nil, TwoClusters.Names)); got != c.want {
				t.Errorf("got\n%swant\n%s", got, c.want)
			}
			if int64(len(r.Lost)) != l.Lost(ClusterA, T0)+l.Lost(ClusterB, T0) {
				t.Error("the counts are not those of the report")
			}
			WantClean(t, Judge(t, b.Events), reportsFall[c.name]...)
		})
	}
}

// A leader that cuts what the one before it has cut already lists nothing twice, nor does a STOPPED that is stored twice.
func TestNothingIsListedTwice(t *testing.T) {
	b := Stopped()
	b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 3))
	b.Store(ClusterB, record.Stopped)
	b.Intent(ClusterA, record.WantMirroring)
	b.Store(ClusterA, record.Preparing)
	b.Truncate(A0, 3, event.AlignedToLME)
	b.Elect(ClusterA, A1, event.CleanElection)
	b.Truncate(A1, 3, event.AlignedToLME)
	r := Fold(b).LossReport(T0)
	if len(r.Discarded) != 1 || len(r.Failovers) != 1 {
		t.Errorf("%d records discarded by %d failovers, want one of each", len(r.Discarded), len(r.Failovers))
	}
}

// A transaction of the cluster's own that a stop has aborted stands under a heading that does not say that it was the source's.
func TestTurnedTransactionsOfTheClustersOwn(t *testing.T) {
	mirrored := ledger.TurnedTransaction{Source: ClusterA, Destination: ClusterB, ProducerID: 7, First: 6, Abort: 9, Records: 1,
		AtSource: "committed"}
	own := ledger.TurnedTransaction{Source: ClusterB, Destination: ClusterB, ProducerID: 8, Epoch: 2, First: 7, Abort: 10, Records: 3,
		AtSource: "aborted"}
	of := "  reversed: 1 transaction committed at the source but aborted by the failover\n" +
		"    A -> B producer 7 epoch 0 from offset 6: 1 record, aborted at offset 9; at the source it is committed\n"
	ofOwn := "  reversed: 1 transaction committed by this cluster's own coordinator but aborted by the failover\n" +
		"    B producer 8 epoch 2 from offset 7: 3 records, aborted at offset 10\n"
	for _, c := range []struct {
		name, want string
		turned     []ledger.TurnedTransaction
	}{
		{"of the source", of, []ledger.TurnedTransaction{mirrored}},
		{"its own", ofOwn, []ledger.TurnedTransaction{own}},
		{"both", of + ofOwn, []ledger.TurnedTransaction{own, mirrored}},
	} {
		t.Run(c.name, func(t *testing.T) {
			r := ledger.LossReport{Partition: T0, Authority: ClusterB, Decided: true, Turned: c.turned}
			if got, want := string(r.AppendText(nil, TwoClusters.Names)), "partition t-0: B is the active cluster\n"+c.want; got != want {
				t.Errorf("got\n%s\nwant\n%s", got, want)
			}
		})
	}
}
