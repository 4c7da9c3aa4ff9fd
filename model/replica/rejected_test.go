package replica_test

import (
	"testing"

	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

func TestFollowerStopsAtARejectedBatch(t *testing.T) {
	open := record.NewData(7, 0, 0, make([]record.Record, 1))
	open.Transactional = true
	conflicting := record.NewData(7, 0, 1, make([]record.Record, 1))
	f := newHost(t, b, spec{})
	f.register(a, 2, a, b)
	f.answer(f.request(), wire.FetchResponse{LogEnd: 3,
		Batches: []*record.Batch{open.Sealed().At(0, 2), conflicting.At(1, 2), plain(1, 1).At(2, 2)}})
	equal(t, "log end", f.Log.End(), int64(1))
}
