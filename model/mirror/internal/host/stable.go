package host

import "mirrorsim/model/plog"

// StableEnd returns the last stable offset that the log will have once all of it is replicated: the first offset of its oldest open
// transaction, or else its end. It bounds group offsets, because a transaction that is open in a copy may yet commit, although a group
// has moved past it under the ABORT marker of a failover. The high watermark plays no part, because a new leader's may lag.
func StableEnd(log *plog.Log) int64 {
	end := log.End()
	for _, t := range log.OpenTransactions() {
		end = min(end, t.Start)
	}
	return max(end, log.Start())
}
