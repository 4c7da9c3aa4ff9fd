package metasync

import (
	"testing"

	"mirrorsim/cmd/dev/apart"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// The sync's behaviour is tested through a broker, in package mirror.
func TestStateTellsFieldsApart(t *testing.T) {
	listing := func() groupListing {
		return groupListing{metadata: make(questions, 1), brokers: make(questions, 1), listed: make([]record.Group, 1),
			lookups: make([]groupLookup, 1)}
	}
	newSyncer := func() *Syncer {
		return &Syncer{passes: []*pass{{}}, newest: make([]int64, 1), writes: make([]sentWrite, 1),
			syncs: []*groupSync{{listing: listing(), fetches: []groupFetch{{topics: make([]syncedTopic, 1)}},
				offsets: make([]groupOffset, 1)}}}
	}
	appendState := func(m *Syncer) []byte { return m.AppendState(nil) }
	apart.Found(t, 15)(apart.Collisions(newSyncer, appendState,
		".passes.correlation", ".syncs.offsets.correlation", ".syncs.fetches.correlation",
		".syncs.listing.metadata.correlation", ".syncs.listing.brokers.correlation", ".syncs.listing.lookups.correlation",
		".syncs.asked", ".writes.correlation"))
}

func TestWritesAreAbandonedInOrder(t *testing.T) {
	const interval = 5 * id.Second
	m := Syncer{abandoned: 1, writes: []sentWrite{{correlation: 7, age: interval}, {correlation: 9}}}
	for i, want := range []uint32{1, 1, 7, 9, 9} {
		if got := m.AgeWrites(interval); got != want {
			t.Errorf("heartbeat %d abandons the writes up to %d, want %d", i, got, want)
		}
	}
}
