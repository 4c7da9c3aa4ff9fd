package checktest

import (
	"slices"
	"testing"

	"mirrorsim/checkers"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/linearize"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// StatesP is the partition of __mirror_state of both clusters in these tests.
var StatesP = id.Partition{Topic: id.NewTopic(ClusterB, 2)}

// WantClean holds that no property is violated but those that are named, and that these are.
func WantClean(t *testing.T, s *checkers.Suite, but ...property.ID) {
	t.Helper()
	for _, v := range s.Verdicts() {
		if slices.ContainsFunc(but, func(p property.ID) bool { return p.String() == v.Property }) {
			if v.Status != property.Violated {
				t.Errorf("%s is %v, want violated", v.Property, v.Status)
			}
			continue
		}
		for _, x := range v.Violations {
			t.Errorf("%s is %v: %s", v.Property, v.Status, x.Sentence)
		}
	}
}

// Paused is mirrored, and B's mirror paused.
func Paused() *Builder {
	b := Mirrored()
	b.Intent(ClusterB, record.WantPaused)
	b.Store(ClusterB, record.Pausing)
	b.On(B0, typed.MirrorFetchStopped{Mirror: MirrorM, LeaderEpoch: b.Epoch[ClusterB], LogEnd: b.End(B0)})
	b.Store(ClusterB, record.Paused)
	return b
}

// Fold is a ledger of the builder's history.
func Fold(b *Builder) *checkers.Ledger {
	l := ledger.NewLedger(TwoClusters)
	for i := range b.Events {
		l.Fold(&b.Events[i])
	}
	return l
}

// StateTopic is __mirror_state of cluster B; b1 coordinates it.
var StateTopic = id.NewTopic(ClusterB, 9)

// CrossChecked runs events through a CrossCheck.
func CrossChecked(events []event.Event) ([]linearize.Anomaly, linearize.CrossCounts) {
	c := linearize.NewCrossCheck(TwoClusters)
	for i := range events {
		c.Observe(&events[i])
	}
	return c.Finish(uint64(len(events)))
}

// Booted returns a Builder whose clusters have started.
func Booted() *Builder {
	b := &Builder{}
	b.Boot()
	return b
}

// request writes a request of B's admin, as the parts of its way in order: called, changed (the metadata log takes it), and
// the error code with which it returns.
type request struct {
	*Builder
	op     uint32
	action wire.MirrorAction
}

func (r *request) Changed() *request {
	want := [...]record.Desired{record.WantMirroring, record.WantStopped}[r.action]
	r.On(BLog, typed.IntentChanged{Topic: TopicT, Mirror: MirrorM, Desired: want})
	return r
}

func (r *request) Returned(code wire.Code) *request {
	r.On(BAdmin, typed.AdminReturned{Topic: TopicT, Mirror: MirrorM, Op: r.op, Cluster: ClusterB, Code: code})
	return r
}

// Transactions is a committed, an aborted and an open transaction on A, and a plain record: 0, 1 committed by producer 5 (2),
// 3 aborted by producer 6 (4), 5 plain, 6 open of producer 7.
func Transactions() *Builder {
	b := &Builder{}
	b.Boot()
	b.Produce(P1, ClusterA, b.InTransaction(5, 0, 0))
	b.Produce(P1, ClusterA, b.InTransaction(5, 0, 1))
	b.Marker(ClusterA, record.Commit, 5, 0)
	b.Committed(ClusterA, 5, 0)
	b.Produce(P1, ClusterA, b.InTransaction(6, 0, 0))
	b.Marker(ClusterA, record.Abort, 6, 0)
	b.Produce(P2, ClusterA, b.Data(P2, 1, -1, -1))
	b.Produce(P1, ClusterA, b.InTransaction(7, 0, 0))
	return b
}

// MirroredTransactions is transactions, mirrored to B.
func MirroredTransactions() *Builder {
	b := Transactions()
	b.Start(ClusterB, false, 0, event.AlignedToLME)
	b.CatchUp(ClusterB)
	return b
}

// JudgeBy is judge under other rules.
func JudgeBy(t *testing.T, rules ledger.Topology, events []event.Event) *checkers.Suite {
	t.Helper()
	s, err := checkers.NewSuite(rules)
	if err != nil {
		t.Fatal(err)
	}
	for i := range events {
		s.Observe(&events[i])
	}
	s.Finish()
	return s
}

// UncleanlyLost has A lose its 3@0, which B has mirrored, by an unclean election, take others, and delete all; then it is a mirror of B.
func UncleanlyLost(more func(*Builder)) *Builder {
	b := Mirrored()
	b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 3))
	b.CatchUp(ClusterB)
	b.StopMirror(ClusterB)
	b.Truncate(A1, 3, event.Diverged)
	b.Elect(ClusterA, A1, event.UncleanElection)
	b.Truncate(A0, 3, event.Diverged)
	b.Register(ClusterA, event.IsrChange, id.SetOf(A0, A1))
	for i := range 2 {
		b.Produce(P1, ClusterA, b.Data(P1, 1, 9, int32(i)))
	}
	more(b)
	b.Trim(ClusterA, b.End(A1))
	b.Start(ClusterA, true, b.End(A1), event.AlignedToLME)
	b.CatchUp(ClusterA)
	b.StopMirror(ClusterA)
	return b
}

// Change is F1 with one event changed.
func Change[T typed.Event](t *testing.T, nth int, fits func(*event.Event) bool, with func(*T)) []event.Event {
	t.Helper()
	events := F1().Events
	Edit(&events[Find(t, events, nth, fits)], with)
	return events
}

// Rewritten changes the batch of every append of offset base by one of the nodes.
func Rewritten(base int64, with func(*record.Batch), nodes ...id.Node) []event.Event {
	events := F1().Events
	for i := range events {
		e := &events[i]
		if e.Kind == event.Appended && slices.Contains(nodes, e.Node) && typed.AsAppended(e).BaseOffset == base {
			Edit(e, func(appended *typed.Appended) {
				b := *appended.Batch
				with(&b)
				b.Sealed()
				appended.Batch, appended.BatchEpoch = &b, b.LeaderEpoch
			})
		}
	}
	return events
}

// OtherRecord replaces a batch's records with one that no client has written.
func OtherRecord(b *record.Batch) { b.Records = []record.Record{{Key: 99, Value: 99}} }

// Mirrored is three records on A, mirrored to B, which is MIRRORING with lag 0.
func Mirrored() *Builder {
	b := &Builder{}
	b.Boot()
	for i := range 3 {
		b.Produce(P1, ClusterA, b.Data(P1, 1, 7, int32(i)))
	}
	b.Start(ClusterB, false, 0, event.AlignedToLME)
	b.CatchUp(ClusterB)
	return b
}

// Stopped is mirrored, and B's mirror stopped.
func Stopped() *Builder {
	b := Mirrored()
	b.StopMirror(ClusterB)
	return b
}
