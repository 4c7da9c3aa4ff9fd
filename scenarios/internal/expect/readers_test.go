package expect

import (
	"slices"
	"testing"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
)

const group id.Node = 3

func observe(r *Readers, events ...typed.Event) {
	for _, x := range events {
		e := x.Pack()
		e.Node = group
		r.Observe(0, &e)
	}
}

func TestAReaderSettlesWhenAFetchAtItsPositionIsAccepted(t *testing.T) {
	at5, accepted := typed.ConsumerMoved{Position: 5}, typed.FetchAnswered{To: group, Fetcher: event.Consumer, FetchOffset: 5}
	for _, c := range []struct {
		name    string
		events  []typed.Event
		settled bool
	}{
		{"no position", nil, false},
		{"a position", []typed.Event{at5}, false},
		{"an accepted fetch", []typed.Event{at5, accepted}, true},
		{"a refused fetch", []typed.Event{at5,
			typed.FetchAnswered{To: group, Fetcher: event.Consumer, FetchOffset: 5, Code: wire.OffsetOutOfRange}}, false},
		{"a fetch at an earlier position", []typed.Event{typed.ConsumerMoved{Position: 9}, accepted}, false},
		{"a reset", []typed.Event{at5, accepted, typed.ConsumerMoved{Position: 9}}, false},
		{"a truncation below it", []typed.Event{at5, accepted, typed.Truncated{LogEnd: 4, LogEndBefore: 7}}, false},
		{"a truncation above it", []typed.Event{at5, accepted, typed.Truncated{LogEnd: 5, LogEndBefore: 7}}, true},
		{"an error", []typed.Event{typed.ConsumerMoved{Code: wire.OffsetOutOfRange}}, true},
		{"a leave", []typed.Event{typed.GroupCalled{Leave: true}}, true},
		{"a commit", []typed.Event{typed.GroupCalled{}}, false},
	} {
		var r Readers
		observe(&r, typed.ConsumerAssigned{})
		observe(&r, c.events...)
		if got := len(r.Unsettled()) == 0; got != c.settled {
			t.Errorf("after %s, settled is %t", c.name, got)
		}
	}
}

func TestACloneIsIndependent(t *testing.T) {
	var r Readers
	observe(&r, typed.ConsumerAssigned{})
	clone := r.Clone()
	observe(&clone, typed.ConsumerRead{To: 1})
	if len(r.Unsettled()) != 1 || slices.Equal(r.AppendState(nil), clone.AppendState(nil)) {
		t.Error("a read in the clone shows in the original, or not in the fingerprint")
	}
}
