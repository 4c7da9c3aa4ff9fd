package syncing_test

import (
	"testing"

	"mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event/typed"
)

func TestALateSyncMustChangeNothing(t *testing.T) {
	afterVersion5 := func(version int64, changed bool) func(*checktest.Builder) {
		return func(b *checktest.Builder) {
			sync := typed.SyncAcknowledged{Mirror: checktest.MirrorM, Source: checktest.ClusterA, Version: 5}
			b.On(checktest.B0, sync)
			sync.Version, sync.Changed = version, changed
			b.On(checktest.B0, sync)
		}
	}
	checktest.RunStates(t, property.MetadataSync, []checktest.StateCase{
		{Name: "an older version changes something", Want: property.Violated, Build: afterVersion5(4, true)},
		{Name: "an older version changes nothing", Want: property.NotExercised, Build: afterVersion5(4, false)},
		{Name: "the same version changes something", Want: property.NotExercised, Build: afterVersion5(5, true)},
		{Name: "a newer version changes something", Want: property.NotExercised, Build: afterVersion5(6, true)},
	})
}
