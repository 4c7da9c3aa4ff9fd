package checkers

import (
	"testing"

	"mirrorsim/model/event"
)

// The ledger's exported methods take a packed event. Each must accept every kind, and answer only for its own.
func TestLedgerMethodsAcceptEveryKind(t *testing.T) {
	for k := event.Kind(0); int(k) <= event.Kinds; k++ {
		l := NewLedger(topology)
		history := mirrored().events
		for i := range history {
			l.Fold(&history[i])
		}
		e := event.Blank(k, t0)
		e.Node, e.Mirror = b0, mirrorM
		pt := l.Part(t0)
		for method, answer := range map[string]struct {
			got bool
			own event.Kind
		}{
			"ProvesAligned": {l.ProvesAligned(pt, clusterB, &e), event.MirrorFetched},
			"Refills":       {l.Refills(&e), event.Truncated},
			"Stored":        {l.Stored(pt.In[clusterB], &e), event.StateStored},
		} {
			if answer.got && k != answer.own {
				t.Errorf("%s is true of a %v", method, k)
			}
		}
		if l.ToldLate(clusterB, &e) && k.Group() != event.MirrorEvents {
			t.Errorf("ToldLate is true of a %v", k)
		}
		if c := l.ClusterOfEvent(&e); c != clusterB {
			t.Errorf("a %v of b0 is in cluster %d", k, c)
		}
		l.FoldSynced(&e, clusterB)
		if k.Group() != event.MetadataEvents {
			l.FoldMetadata(&e)
		}
	}
}
