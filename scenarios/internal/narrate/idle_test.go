package narrate

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
)

// A pass is told when it made requests, and when the one before it over the same mirror did.
func TestIdlePasses(t *testing.T) {
	i := &Idle{[]id.Cluster{0, 1, 1}, map[mirrorOn]bool{}}
	var told []int
	for n, x := range []struct {
		node     id.Node
		mirror   id.Mirror
		requests int32
	}{{1, 1, 0}, {1, 1, 2}, {0, 1, 0}, {1, 2, 0}, {2, 1, 0}, {1, 1, 0}, {0, 1, 1}, {1, 1, 0}, {0, 1, 0}} {
		sync := typed.MirrorSynced{Mirror: x.mirror, Requests: x.requests}.Pack()
		sync.Node = x.node
		if !i.Pass(&sync) {
			told = append(told, n)
		}
	}
	if diff := cmp.Diff([]int{1, 4, 6, 8}, told); diff != "" {
		t.Error(diff)
	}
	if i.Pass(&event.Event{Kind: event.MirrorCreated}) {
		t.Error("an event that is no pass is idle")
	}
}
