package replica_test

import (
	"testing"

	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

func asMirror(r *wire.FetchRequest) { r.Mirror = true }

func withoutWait(r *wire.FetchRequest) { r.MaxWait = 0 }

// source returns the leader of 0-4@5 5-9@6, of which hw is committed. Its follower b is in the ISR and has not fetched yet.
func source(t *testing.T, hw int64, set string) *host {
	t.Helper()
	l := newHost(t, a, spec{desired: record.WantMirroring, set: []string{set, "leader-cut=forget"}}).hold(t, "0-4@5 5-9@6").commit(hw)
	l.register(a, 7, a, b)
	return l
}

func TestMirrorHearsOfATruncationAfterTheISR(t *testing.T) {
	l := source(t, 10, "append-wait=isr")
	l.fetch(b, 10, 6)
	l.TruncateOwn(5, event.Diverged, &l.env)
	equal(t, "without a wait", l.fetch(id.None, 10, 6, asMirror, withoutWait).Code, wire.OffsetNotAvailable)
	equal(t, "parked", l.fetch(id.None, 10, 6, asMirror) == nil, true)
	l.fetch(b, 5, 5, withoutWait)
	equal(t, "before b has heard of the truncation", l.fetch(id.None, 10, 6, asMirror) == nil, true)
	res := l.fetch(b, 5, 5, cut(1)) // which is parked itself, so this answers the mirror
	equal(t, "rejected", res != nil && (res.Diverging || res.Code == wire.OffsetOutOfRange), true)
}

func TestWithheldRejections(t *testing.T) {
	for _, test := range []struct {
		name     string
		set      string
		hw       int64
		change   func(l *host)
		withheld bool
	}{
		{"b may have missed the previous leader's truncation", "append-wait=isr", 5, func(*host) {}, true},
		{"b has fetched", "append-wait=isr", 5, func(l *host) { l.fetch(b, 5, 5) }, false},
		{"the logs part at a committed record", "append-wait=isr", 6, func(*host) {}, false},
		{"b cannot be elected", "append-wait=isr", 5, func(l *host) { l.RestartOwn(9, &l.env); l.register(a, 7, a) }, false},
		{"a restart above the mirror", "append-wait=isr", 10, func(l *host) { l.RestartOwn(9, &l.env) }, true},
		{"b is in the ELR", "append-wait=isr", 5, func(l *host) {
			l.RestartOwn(9, &l.env)
			l.reg.Eligible = id.SetOf(b)
			l.register(a, 7, a)
		}, true},
		{"without the option", "append-wait=none", 5, func(*host) {}, false},
	} {
		t.Run(test.name, func(t *testing.T) {
			l := source(t, test.hw, test.set)
			test.change(l)
			res := l.fetch(id.None, 7, 5, asMirror, withoutWait)
			equal(t, "withheld", res.Code == wire.OffsetNotAvailable, test.withheld)
			equal(t, "rejected", res.Diverging || res.Code == wire.OffsetOutOfRange, !test.withheld)
		})
	}
}
