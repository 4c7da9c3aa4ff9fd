// Package committed holds the history of one partition on one cluster: every batch, whether it was committed, and its fate once
// it is gone. Package ledger fills it in. Checkers ask it instead of inferring the past from a leader's log.
//
//	if why := cp.History.Fault(0, committed.Is(b)); why != "" {
//		// An unclean election or a power loss on the whole ISR removed or restored b.
//	}
package committed
