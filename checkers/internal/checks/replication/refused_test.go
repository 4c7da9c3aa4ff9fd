package replication_test

import (
	"testing"

	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// A leader that asks for another state may fetch the same a few times more, also when it was refused and waits to ask again; one that
// was refused and asks no more is stuck.
func TestDivergenceWhileAStateIsAskedFor(t *testing.T) {
	for _, c := range []struct {
		name    string
		refused bool
		fetches int
		want    property.Status
	}{
		{"not answered yet", false, 20, property.Holds},
		{"refused a moment ago", true, 4, property.Holds},
		{"refused, and asked for no more", true, 20, property.Violated},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := Mirrored()
			b.On(B0, typed.StateWriteCalled{Mirror: MirrorM, Op: 7, State: record.UleRecovery})
			if c.refused {
				b.On(B0, typed.StateWriteReturned{Mirror: MirrorM, Op: 7, State: record.UleRecovery, Code: wire.NotCoordinator})
			}
			for range c.fetches {
				b.Fetch(ClusterB, true)
			}
			for _, v := range Judge(t, b.Events).Verdicts() {
				if v.Property == property.Convergence.String() && v.Status != c.want {
					t.Errorf("%v, want %v: %v", v.Status, c.want, v.Violations)
				}
			}
		})
	}
}
