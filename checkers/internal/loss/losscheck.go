package loss

import (
	"mirrorsim/checkers/internal/check"
	"mirrorsim/checkers/internal/committed"
	"mirrorsim/checkers/internal/depend"
	"mirrorsim/checkers/ledger"
)

// lossCheck starts a check that the cluster which has to serve x has the selected batches.
func lossCheck(r *check.Reporter, l *ledger.Ledger, pt *ledger.Part, x ledger.AccountEntry, batches committed.Evidence) check.Class {
	serving := depend.At(x.On, pt.ID)
	return check.PerRecord(r, l, depend.At(x.Cluster, pt.ID), batches, serving.Log(batches), serving.MirrorStates())
}
