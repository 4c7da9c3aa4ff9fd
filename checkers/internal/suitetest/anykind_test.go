package suitetest_test

import (
	"testing"

	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
)

// The ledger's exported methods take a packed event. Each must accept every kind, and answer only for its own.
func TestLedgerMethodsAcceptEveryKind(t *testing.T) {
	for k := event.Kind(0); int(k) <= event.Kinds; k++ {
		l := ledger.NewLedger(TwoClusters)
		history := Mirrored().Events
		for i := range history {
			l.Fold(&history[i])
		}
		e := typed.PointReached{}.Pack() // its slots are empty
		e.Kind, e.Partition, e.Node, e.Mirror = k, T0, B0, MirrorM
		pt := l.Seek(T0)
		for method, answer := range map[string]struct {
			got bool
			own event.Kind
		}{
			"ProvesAligned": {l.Mirrors.ProvesAligned(pt, ClusterB, &e), event.MirrorFetched},
			"Refills":       {l.Logs.Refills(&e), event.Truncated},
		} {
			if answer.got && k != answer.own {
				t.Errorf("%s is true of a %v", method, k)
			}
		}
		if l.Mirrors.IsStaleCommit(ClusterB, &e) && k.Group() != event.MirrorEvents {
			t.Errorf("IsStaleCommit is true of a %v", k)
		}
		_, namesCluster := typed.Cluster(&e)
		if c := l.ClusterOfEvent(&e); c != ClusterB && !namesCluster {
			t.Errorf("a %v of b0 is in cluster %d", k, c)
		}
	}
}
