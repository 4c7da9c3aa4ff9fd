package mirror_test

import (
	"testing"

	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

func TestRejectedAppendFailsThePartition(t *testing.T) {
	open := record.NewData(7, 0, 0, make([]record.Record, 1))
	open.Transactional = true
	r := mirroring(t, []*record.Batch{open.Sealed().At(0, 0)})
	conflicting := record.NewData(7, 0, 1, make([]record.Record, 1)).At(1, 0)
	r.answer(takeMirrorFetch(r), wire.FetchResponse{Batches: join([]*record.Batch{conflicting}, plain(2, 0, 1)), LogEnd: 3})
	r.pump()
	same(t, "state, reason and log end", []any{r.stored.State, r.stored.Reason, r.end()},
		[]any{record.Failed, record.AppendRejected, int64(1)})
}
