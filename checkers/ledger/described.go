package ledger

import (
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// Description is what DescribeMirrors answered of a partition.
type Description struct {
	Mirror   id.Mirror
	Desired  record.Desired
	State    record.State
	Reason   record.Reason
	Attempts int16 // failures in a row; -1: not retryable
	Lag      int64 // by D43
	LagKnown bool
	Epoch    int32 // the last mirrored position; record.NoPosition if there is none
	Offset   int64
}

// foldDescribed keeps the last DescribeMirrors response of each mirror on cluster c.
func (ms *Mirrors) foldDescribed(c id.Cluster, response typed.MirrorDescribed) {
	ms.ledger.addPart(response.Partition).In[c].describe(Description{
		Mirror:   response.Mirror,
		Desired:  response.Desired,
		State:    response.State,
		Reason:   response.Reason,
		Attempts: response.Attempts,
		Lag:      response.Lag,
		LagKnown: response.LagKnown,
		Epoch:    response.Epoch,
		Offset:   response.Offset,
	})
}

// Failure is the reason and the attempts of the state of p on c that was stored last, over all mirrors: NoReason and 0 where
// it is none of a failure, and -1 where the failure is not retryable.
func (ms *Mirrors) Failure(c id.Cluster, p id.Partition) (record.Reason, int) {
	if cp := ms.ledger.cp(c, p); cp != nil {
		return cp.Failure.Reason, int(cp.Failure.Attempts)
	}
	return record.NoReason, 0
}

// Described is the last description of p on c under that mirror; 0 is whichever.
func (ms *Mirrors) Described(c id.Cluster, m id.Mirror, p id.Partition) (Description, bool) {
	cp := ms.ledger.cp(c, p)
	for i := 0; cp != nil && i < len(cp.Described); i++ {
		if d := cp.Described[len(cp.Described)-1-i]; m == 0 || d.Mirror == m {
			return d, true
		}
	}
	return Description{}, false
}
