package metasync

import (
	"testing"

	"mirrorsim/scenarios/apart"
)

// The sync's behaviour is tested through a broker, in package mirror.
func TestStateTellsFieldsApart(t *testing.T) {
	apart.Found(t, 15)(apart.Collisions(func() *Syncer {
		return &Syncer{passes: []*pass{{}}, newest: make([]int64, 1),
			syncs: []*groupSync{{listing: make([]listed, 1), offsets: make([]groupOffset, 1)}}}
	}, func(m *Syncer) []byte { return m.AppendState(nil) }, ".passes.correlation", ".syncs.listing.correlation", ".syncs.offsets.correlation"))
}
