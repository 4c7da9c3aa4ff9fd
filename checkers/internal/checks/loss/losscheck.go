package loss

import (
	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/internal/facts/committed"
	"mirrorsim/checkers/internal/facts/depend"
	"mirrorsim/checkers/ledger"
)

// lossCheck starts a check that the cluster which has to serve x has the selected batches. Damage on the cluster that lost x counts if it
// has removed x there, or can have reached the serving cluster.
func lossCheck(r *checks.Reporter, l *ledger.Ledger, pt *ledger.Part, x ledger.AccountEntry, batches committed.Evidence) checks.Class {
	return checks.PerRecord(r, l, depend.At(x.On, pt.ID), batches, depend.At(x.Cluster, pt.ID).Log(batches))
}
