package syncing_test

import (
	"slices"
	"strings"
	"testing"

	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// A group commits offsets 1 and 3 on A, and both are synced. It commits offset 4 in a new leader epoch, and then offset 1 is synced again.
func TestASyncedOffsetGoesBackOnlyToWhereItsEpochWasDiscarded(t *testing.T) {
	for name, c := range map[string]struct {
		reclamp     string
		truncations []int64
		lastEpoch   int32 // of the last commit
		outdated    bool
	}{
		"discarded there":             {"all-and-fence", []int64{1}, 1, false},
		"truncated there later":       {"all-and-fence", []int64{3, 1}, 1, false},
		"discarded at another offset": {"all-and-fence", []int64{2}, 1, true},
		"not discarded":               {"all-and-fence", nil, 1, true},
		"another epoch is discarded":  {"all-and-fence", []int64{1}, 0, true},
		"logs do not remember it":     {"all", []int64{1}, 1, true},
	} {
		t.Run(name, func(t *testing.T) {
			b, version := Mirrored(), int64(0)
			commit := func(n id.Node, origin record.CommitOrigin, m id.Mirror, offset int64, epoch int32) {
				version++
				b.On(n, typed.OffsetCommitted{Group: R1, Mirror: m, Offset: offset, Epoch: epoch, Origin: origin, StoredEnd: version})
			}
			for _, offset := range []int64{1, 3} {
				commit(A0, record.CommitAdmin, 0, offset, 0)
				commit(B0, record.CommitMirror, MirrorM, offset, 0)
			}
			b.Elect(ClusterA, A0, event.CleanElection)
			b.Plain(P1)
			commit(A0, record.CommitAdmin, 0, 4, c.lastEpoch)
			for _, end := range c.truncations {
				b.Truncate(A0, end, event.AlignedToLME)
			}
			commit(B0, record.CommitMirror, MirrorM, 1, 0)

			topology := TwoClusters
			topology.Options = map[string]string{"offset-reclamp": c.reclamp}
			violations := b.Verdict(t, topology, property.MetadataSync).Violations
			isOutdated := func(v property.Violation) bool {
				return strings.Contains(v.Sentence, "had already applied newer metadata")
			}
			if slices.ContainsFunc(violations, isOutdated) != c.outdated {
				t.Errorf("got %v; want an outdated sync: %t", violations, c.outdated)
			}
		})
	}
}
