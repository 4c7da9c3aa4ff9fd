package replica_test

import (
	"testing"

	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// A follower does not move its log end back on a successful response, so the leader must not count its next fetch.
func TestAnEmptyFollowerAboveAMirrorsStartGetsADivergence(t *testing.T) {
	for _, row := range []struct {
		name, option string
		desired      record.Desired
		start        int64
		want         string
	}{
		{"mirroring", "no-overlap", record.WantMirroring, 5, "diverging 0"},
		{"paused", "any-topic", record.WantPaused, 5, "diverging 0"},
		{"at the leader's start", "no-overlap", record.WantMirroring, 0, "data"},
		{"stopped", "no-overlap", record.WantStopped, 5, "data"},
		{"as in Kafka", "below-start", record.WantMirroring, 5, "data"},
	} {
		t.Run(row.name, func(t *testing.T) {
			l := newHost(t, a, spec{desired: row.desired, set: []string{"follower-restart=" + row.option}})
			l.hold(t, "0-8@1").register(a, 2, a, b)
			empty := func(req *wire.FetchRequest) { req.LogStart = row.start }
			equal(t, "response to an ISR member", said(l.fetch(b, row.start, -1, empty)), row.want)
		})
	}
}
