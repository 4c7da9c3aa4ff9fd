package liveness

import (
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
)

// Blocked returns why the mirror of pt on cluster c cannot go on, and whether only a stop can end its open transactions.
func Blocked(l *ledger.Ledger, pt *ledger.Part, c id.Cluster, core id.Set) (why string, needsStop bool) {
	v, p := Judge{l, core}, placed{pt, c}
	return v.affliction(p), v.onlyAStopEndsTransactions(p)
}
