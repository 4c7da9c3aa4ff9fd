package calls

import (
	"maps"
	"slices"

	"mirrorsim/model/event/typed"
	"mirrorsim/model/record"
)

// resends follows a producer's batches across operations. A producer that renumbers or moves a batch ends its operation with an error,
// and sends the same records in a new one. A batch is known by its first record, which is unique in a run. The zero value is empty.
type resends struct {
	open   map[uint32]record.Record // the batch of each operation that has not returned
	failed map[record.Record][]int  // for each unacknowledged batch, the calls that got its errors; never changed in place
}

func (r *resends) sent(sent typed.BatchSent) {
	if r.open == nil {
		r.open, r.failed = map[uint32]record.Record{}, map[record.Record][]int{}
	}
	r.open[sent.Op] = sent.Batch.Records[0]
}

// fail notes that the call with that index got the error of an operation.
func (r *resends) fail(op uint32, call int) {
	if batch, ok := r.open[op]; ok {
		delete(r.open, op)
		r.failed[batch] = append(slices.Clip(r.failed[batch]), call)
	}
}

// acknowledge notes that an operation has succeeded. It returns a call's index for each earlier error of the same batch.
func (r *resends) acknowledge(op uint32) (calls []int) {
	if batch, ok := r.open[op]; ok {
		calls = r.failed[batch]
		delete(r.open, op)
		delete(r.failed, batch)
	}
	return calls
}

func (r *resends) clone() resends { return resends{maps.Clone(r.open), maps.Clone(r.failed)} }
