package liveness

import (
	"testing"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

func TestAFollowerMayLackOnlyRecentBatches(t *testing.T) {
	leader := ledger.NewShadow()
	for offset, at := range []id.Duration{10 * id.Second, 20 * id.Second} {
		leader.Append(&record.Batch{Base: int64(offset), Last: int64(offset)}, 1, at, &ledger.Topology{})
		leader.Log[offset].AppendedAt = at
	}
	for name, c := range map[string]struct {
		end     int64
		overdue id.Duration
		want    bool
	}{
		"the whole log":                    {2, 30 * id.Second, true},
		"lacks a recent batch":             {1, 15 * id.Second, true},
		"lacks an overdue batch":           {1, 20 * id.Second, false},
		"lacks an overdue and a newer one": {0, 15 * id.Second, false},
	} {
		if got := hasAllUntil(c.overdue, &ledger.Shadow{End: c.end}, leader); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
