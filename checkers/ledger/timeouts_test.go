package ledger

import (
	"testing"

	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
)

func TestOnlyUndisturbedTimeoutsInARowPersist(t *testing.T) {
	// The result of write i is event 10*i+15, and comes i+1 intervals after the start.
	type write struct {
		code     wire.Code
		client   id.Node
		overlaps bool // it was called before the previous one returned
	}
	timeout := write{code: wire.RequestTimedOut}
	for name, c := range map[string]struct {
		writes []write
		calm   id.Duration
		queued bool // the interval is a second instead of a minute
		want   bool
	}{
		"four":                    {writes: []write{timeout, timeout, timeout, timeout}, want: true},
		"a queue that expires":    {writes: []write{timeout, timeout, timeout, timeout}, queued: true},
		"three":                   {writes: []write{timeout, timeout, timeout}},
		"an acknowledgement":      {writes: []write{timeout, timeout, {code: wire.OK}, timeout, timeout}},
		"two at once":             {writes: []write{timeout, timeout, {code: wire.RequestTimedOut, overlaps: true}, timeout}},
		"another producer":        {writes: []write{timeout, timeout, timeout, {code: wire.RequestTimedOut, client: 1}}},
		"an election after one":   {writes: []write{timeout, timeout, timeout, timeout}, calm: id.Minute},
		"four after the election": {writes: []write{timeout, timeout, timeout, timeout, timeout}, calm: id.Minute, want: true},
	} {
		var counted timeouts
		interval := id.Minute
		if c.queued {
			interval = id.Second
		}
		for i, w := range c.writes {
			called := uint64(10*i + 10)
			if w.overlaps {
				called -= 10
			}
			returned := &event.Event{Index: uint64(10*i + 15), At: id.Duration(i+1) * interval}
			counted.fold(&Op{Client: w.client, Called: called}, w.code, returned, c.calm)
		}
		if got := counted.Persist(c.calm); got != c.want {
			t.Errorf("%s: persist is %v", name, got)
		}
	}
}
