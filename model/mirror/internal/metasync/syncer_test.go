package metasync

import (
	"testing"

	"mirrorsim/scenarios/apart"
)

// The sync's behaviour is tested through a broker, in package mirror.
func TestStateTellsFieldsApart(t *testing.T) {
	newSyncer := func() *Syncer {
		return &Syncer{passes: []*pass{{}}, newest: make([]int64, 1),
			syncs: []*groupSync{{listing: make([]listed, 1), fetches: []groupFetch{{topics: make([]syncedTopic, 1)}},
				offsets: make([]groupOffset, 1)}}}
	}
	appendState := func(m *Syncer) []byte { return m.AppendState(nil) }
	apart.Found(t, 15)(apart.Collisions(newSyncer, appendState,
		".passes.correlation", ".syncs.listing.correlation", ".syncs.offsets.correlation", ".syncs.fetches.correlation",
		".syncs.asked"))
}
