package suitetest_test

import (
	"bytes"
	"reflect"
	"testing"

	. "mirrorsim/checkers"
	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/linearize"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// What a list of losses has settled stays in the report, and is not looked at again.
func TestLossListSettles(t *testing.T) {
	b := &Builder{}
	at := func(base int64) *record.Batch { return b.Data(P1, 2, -1, -1).At(base, 0) }
	first, second, third := at(0), at(2), at(4)
	var x ledger.LossList
	for _, y := range []*record.Batch{first, second, third, second} {
		x.Add(ClusterA, y)
	}
	x.Settle(3)
	if len(x.Settled) != 1 || len(x.Live) != 2 {
		t.Fatalf("%d settled below 3, %d not", len(x.Settled), len(x.Live))
	}
	clone := x
	clone.Clip()
	clone.Add(ClusterB, at(6))
	standing := ledger.NewShadow()
	standing.Append(third.At(0, 0), 1, 0, &ledger.Topology{}) // another place
	x.Drop(standing.Mirrors)
	if len(x.All()) != 3 {
		t.Errorf("%d are left, but none of them stands in the log", len(x.All()))
	}
	standing = ledger.NewShadow()
	standing.Append(third, 1, 0, &ledger.Topology{})
	x.Drop(standing.Mirrors)
	if all := x.All(); len(all) != 2 || all[0].Batch != first || all[1].Batch != second {
		t.Errorf("%v are left when the third stands in the log", all)
	}
	if all := clone.All(); len(all) != 4 || all[2].Batch != third {
		t.Errorf("the clone has %v", all)
	}
	if !x.Named(first) || !x.Named(second) || x.Named(third) {
		t.Error("the first and the second are named, and not the third")
	}
}

// What is not listed because the cluster in charge holds it is listed again when another one is, which did not take over from it.
func TestLossListReleases(t *testing.T) {
	b := &Builder{}
	gone := b.Data(P1, 2, -1, -1).At(4, 0)
	holds, lacks := ledger.NewShadow(), ledger.NewShadow()
	holds.Append(gone, 1, 0, &ledger.Topology{})
	for _, c := range []struct {
		name        string
		before, now *ledger.Shadow
		tookOver    bool
		listed      int
		held        int
	}{
		{"the next one lacks it", holds, lacks, false, 1, 0},
		{"the next one took over", holds, lacks, true, 0, 0},
		{"the next one holds it", holds, holds, false, 0, 1},
		{"took over, and holds it", holds, holds, true, 0, 1},
		{"it had lost it itself", lacks, lacks, false, 0, 0},
		{"its log is gone", nil, lacks, false, 0, 0},
		{"the next one has no log", holds, nil, false, 1, 0},
	} {
		t.Run(c.name, func(t *testing.T) {
			var x ledger.LossList
			x.Add(ClusterA, gone)
			x.Drop(holds.Mirrors)
			if len(x.All()) != 0 || len(x.Held) != 1 {
				t.Fatalf("%d are listed and %d held", len(x.All()), len(x.Held))
			}
			x.Release(c.before, c.now, c.tookOver)
			if len(x.All()) != c.listed || len(x.Held) != c.held {
				t.Errorf("%d are listed and %d held, want %d and %d", len(x.All()), len(x.Held), c.listed, c.held)
			}
			if x.Settle(gone.Last + 1); len(x.Held) != 0 {
				t.Error("it is held below every log start")
			}
		})
	}
}

// What was lost and is tried again is not gone any more, if the cluster in charge takes it at the very offset.
func TestTakenAgain(t *testing.T) {
	b := &Builder{}
	gone := b.Data(P1, 2, -1, -1).At(4, 0)
	for _, c := range []struct {
		name    string
		cluster id.Cluster
		batch   *record.Batch
		left    int
	}{
		{"by the cluster in charge, in another leader epoch", ClusterA, gone.At(4, 1), 0},
		{"at another offset", ClusterA, gone.At(5, 1), 1},
		{"another record at that offset", ClusterA, b.Data(P1, 2, -1, -1).At(4, 1), 1},
		{"by a cluster that is not in charge", ClusterB, gone.At(4, 1), 1},
	} {
		t.Run(c.name, func(t *testing.T) {
			x := ledger.Losses{Authority: ClusterA}
			for _, list := range x.Gone() {
				list.Add(ClusterA, gone)
			}
			x.TakenAgain(c.cluster, c.batch)
			for i, list := range x.Gone() {
				if n := len(list.All()); n != c.left {
					t.Errorf("%d are left of list %d, want %d", n, i, c.left)
				}
			}
		})
	}
}

// batchesRead returns how many batches the ledger remembers the first group to have received.
func batchesRead(l *ledger.Ledger) int {
	return reflect.ValueOf(l).Elem().FieldByName("Groups").FieldByName("reads").Index(0).
		FieldByName("delivery").FieldByName("received").FieldByName("list").Len()
}

// Of a cluster that is a mirror again nothing is kept for what every log has lost to its log start, nor of what a group has read.
func TestNothingIsKeptBelowEveryLogStart(t *testing.T) {
	b := Stopped()
	for i := range 6 {
		b.Produce(P2, ClusterB, b.Data(P2, 1, 8, int32(i)))
	}
	b.Resume(ClusterB, 0)
	b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 3)) // which the failback cuts
	b.Start(ClusterA, true, 3, event.AlignedToLME)
	b.CatchUp(ClusterA)
	b.StopMirror(ClusterA)
	b.Start(ClusterB, true, b.End(B0), event.AlignedToLME)
	b.CatchUp(ClusterB)
	end := b.End(A0)
	l := Judge(t, b.Events).Ledger()
	if cp := l.Seek(T0).In[ClusterB]; len(cp.Acked) < 6 || !cp.Mirrored || batchesRead(l) < 6 {
		t.Fatalf("%d acknowledgements, mirrored %v, %d batches read", len(cp.Acked), cp.Mirrored, batchesRead(l))
	}
	b.Trim(ClusterA, end)
	b.Produce(P1, ClusterA, b.Data(P1, 1, 9, 0))
	b.CatchUp(ClusterB)
	b.Trim(ClusterB, end)
	l = Judge(t, b.Events).Ledger()
	cp := l.Seek(T0).In[ClusterB]
	if len(cp.Acked) > 0 || batchesRead(l) > 1 {
		t.Errorf("%d acknowledgements, %d batches read", len(cp.Acked), batchesRead(l))
	}
	if n := len(cp.History.Below(l.Log(B0, T0).Start)); n > 0 {
		t.Errorf("the history keeps %d batches below the log start offset", n)
	}
	cut := &l.Seek(T0).Loss.Discarded
	if len(cut.Live) != 0 || len(cut.Settled) != 1 || len(l.LossReport(T0).Discarded) != 1 {
		t.Errorf("what was cut is listed as %v and %v", cut.Settled, cut.Live)
	}
}

// The cleaner's work on one side of a clone does not show on the other.
func TestCompactionAfterAClone(t *testing.T) {
	b := &Builder{}
	b.Boot()
	for i := range 5 {
		b.Produce(P1, ClusterA, b.Data(P1, 2, 7, int32(2*i)))
	}
	stem := len(b.Events)
	b.Compact(A0, 0, 2, 4)
	original := judgeTo(t, b.Events[:stem])
	clone := original.Clone()
	before := clone.AppendState(nil)
	for i := range b.Events[stem:] {
		original.Observe(&b.Events[stem+i])
	}
	if !bytes.Equal(before, clone.AppendState(nil)) {
		t.Error("the original's compaction shows in the clone")
	}
	after := original.AppendState(nil)
	for i := range b.Events[stem:] {
		clone.Observe(&b.Events[stem+i])
	}
	if !bytes.Equal(after, original.AppendState(nil)) || !bytes.Equal(after, clone.AppendState(nil)) {
		t.Error("the clone's compaction shows in the original, or is another one")
	}
}

func judgeTo(t *testing.T, events []event.Event) *Suite {
	t.Helper()
	s, err := NewSuite(TwoClusters)
	if err != nil {
		t.Fatal(err)
	}
	for i := range events {
		s.Observe(&events[i])
	}
	return s
}

// Under retention the second opinion keeps no more than the logs do, and what consumers have still to read.
func TestSecondOpinionIsBoundedUnderRetention(t *testing.T) {
	b, c := Booted(), linearize.NewCrossCheck(TwoClusters)
	most, told := 0, 0
	for range 100 {
		from := b.End(A0)
		for range 10 {
			b.Plain(P1)
		}
		b.Consume(R1, ClusterA, from)
		if from > 20 {
			b.Trim(ClusterA, from-20)
		}
		for ; told < len(b.Events); told++ {
			c.Observe(&b.Events[told])
		}
		most = max(most, len(c.Log(ClusterA, id.Partition{Topic: TopicT}).Chain))
	}
	anomalies, counts := c.Finish(uint64(told))
	if len(anomalies) > 0 || counts.Operations < 1000 || counts.NotChecked > 0 {
		t.Errorf("%v, %+v", anomalies, counts)
	}
	if most > 80 {
		t.Errorf("%d batches were kept of a log of 20", most)
	}
}
