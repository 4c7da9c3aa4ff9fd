package checkers

import "mirrorsim/checkers/ledger"

// Ledger is the state of the clusters that an invariant sees. Package ledger describes it.
type Ledger = ledger.Ledger
