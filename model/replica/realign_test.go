package replica_test

import (
	"fmt"
	"slices"
	"testing"

	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

func TestRealign(t *testing.T) {
	shared, foreign := plain(5, 9).At(5, 6), plain(5, 90).At(5, 6)
	older, reset := plain(5, 0).At(0, 5), record.NewReset().At(10, 6)
	for _, row := range []struct {
		name, option  string
		start, offset int64
		tail          wire.LogTail
		want          string
	}{
		{"same batch", "realign", 0, 10, wire.LogTail{LastData: shared, Last: shared}, "data"},
		{"other batch in the same epoch", "realign", 0, 10, wire.LogTail{LastData: foreign, Last: foreign}, "diverging 5"},
		{"epochs alone miss it", "fetch-only", 0, 10, wire.LogTail{LastData: foreign, Last: foreign}, "data"},
		{"equal markers after different data", "realign", 0, 11, wire.LogTail{LastData: foreign, Last: reset}, "diverging 5"},
		{"log start inside the other batch", "realign", 8, 10, wire.LogTail{LastData: foreign, Last: foreign}, "diverging 8"},
		{"log start inside the same batch", "realign", 8, 10, wire.LogTail{LastData: shared, Last: shared}, "data"},
		{"gap where the leader has records", "realign", 0, 10, wire.LogTail{LastData: older, Last: older}, "diverging 5"},
		{"all below the log start", "realign", 5, 5, wire.LogTail{LastData: older, Last: older}, "diverging 5"},
		{"empty above the log start", "realign", 0, 5, wire.LogTail{}, "diverging 0"},
		{"empty at the log start", "realign", 8, 8, wire.LogTail{}, "data"},
	} {
		t.Run(row.name, func(t *testing.T) {
			l := newHost(t, a, spec{set: []string{"absent-replica=" + row.option}})
			l.want(record.WantMirroring)
			l.register(a, 7, a, b)
			for _, batch := range []*record.Batch{older, shared, reset, plain(1, 20).At(11, 6)} {
				l.AppendMirrored(batch, &l.env)
			}
			l.commit(10).Log.MoveStart(row.start, l.env.Out)
			withTail := func(req *wire.FetchRequest) { req.Tail = row.tail }
			equal(t, "outside the ISR", said(l.fetch(c, row.offset, 6, withTail)), row.want)
			if row.tail.Last != nil {
				equal(t, "inside the ISR", said(l.fetch(b, row.offset, 6, withTail)), "data")
			}
		})
	}
}

// said is an answer in a word.
func said(res *wire.FetchResponse) string {
	switch {
	case res.Code != wire.OK:
		return res.Code.String()
	case res.Diverging:
		return fmt.Sprint("diverging ", res.DivergingOffset)
	}
	return "data"
}

// Only distinct leader epochs show that a gap in the leader's log once held the follower's last batch.
func TestRealignKeepsABatchThatTheLeaderHasCompacted(t *testing.T) {
	older, compacted := plain(5, 0).At(0, 5), plain(5, 9).At(5, 6)
	hardened := []string{"absent-replica=realign", "stop-bump=own-era", "alignment-wait=source-then-isr-or-all"}
	for option, want := range map[string]string{"divergence": "data", "lme": "diverging 5"} {
		l := newHost(t, a, spec{set: append(slices.Clone(hardened), "alignment-truncation="+option)})
		l.want(record.WantMirroring)
		l.register(a, 7, a, b)
		for _, batch := range []*record.Batch{older, compacted, plain(1, 20).At(10, 6)} {
			l.AppendMirrored(batch, &l.env)
		}
		l.commit(11).Log.Compact([]int64{0, 1, 2, 3, 4, 10}, l.env.Out)
		withTail := func(req *wire.FetchRequest) { req.Tail = wire.LogTail{LastData: compacted, Last: compacted} }
		equal(t, option, said(l.fetch(c, 10, 6, withTail)), want)
	}
}
