package loss

import (
	"mirrorsim/checkers/internal/check"
	"mirrorsim/checkers/internal/committed"
	"mirrorsim/checkers/internal/depend"
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
)

// lossCheck starts a check that the active cluster has the selected batches, which cluster origin has committed.
func lossCheck(r *check.Reporter, l *ledger.Ledger, pt *ledger.Part, origin id.Cluster, batches committed.Evidence) check.Class {
	from := depend.At(origin, pt.ID)
	if pt.Loss.Authority == ledger.NoCluster {
		return check.PerRecord(r, l, from, batches)
	}
	active := depend.At(pt.Loss.Authority, pt.ID)
	return check.PerRecord(r, l, from, batches, active.Log(batches), active.MirrorStates())
}
