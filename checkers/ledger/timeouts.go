package ledger

import (
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
)

// timeouts counts the writes of one producer to a partition that have timed out one after the other, with no acknowledgement and no
// change of a fault, a leader or an ISR in between. Writes that overlap count once, because one stale answer can delay them all.
type timeouts struct {
	Count    int
	Client   id.Node
	since    id.Duration // when the first of them returned
	latest   id.Duration // when the last one did
	returned uint64      // and with which event
}

// excusableTimeouts is how many writes a faulty broker can cost: it may get the write, the metadata request and the request for a
// producer id, and each is then sent elsewhere.
const excusableTimeouts = 3

// excusableSpan is how long they can go on for one lost request, because the writes in the queue behind it expire one after the other.
// It is Kafka's default delivery.timeout.ms.
const excusableSpan = 2 * id.Minute

// fold applies the result of a write, which event e reports. calm is the time of the last change.
func (t *timeouts) fold(write *Op, code wire.Code, e *event.Event, calm id.Duration) {
	switch {
	case code != wire.RequestTimedOut:
		*t = timeouts{}
	case t.Count == 0 || t.Client != write.Client || t.since <= calm:
		*t = timeouts{Count: 1, Client: write.Client, since: e.At, latest: e.At, returned: e.Index}
	case write.Called > t.returned:
		t.Count, t.latest, t.returned = t.Count+1, e.At, e.Index
	}
}

// Persist reports whether more writes have timed out since calm than a faulty broker explains.
func (t *timeouts) Persist(calm id.Duration) bool {
	return t.Count > excusableTimeouts && t.latest-t.since > excusableSpan && t.since > calm
}
