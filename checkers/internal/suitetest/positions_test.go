package suitetest_test

import (
	"testing"

	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/record"
)

// The group reads offsets 0 to 2 on A, which then loses offset 2. The mirror commits an offset with a wrong epoch.
func TestLostBatchExcusesOnlyTheOffsetsBesideIt(t *testing.T) {
	for offset, want := range map[int64]property.Status{1: property.Violated, 3: property.NotPromised} {
		b := Mirrored()
		b.Resume(ClusterA, -1)
		b.Truncate(A1, 2, event.Diverged)
		b.Elect(ClusterA, A1, event.UncleanElection)
		b.CommitStored(ClusterB, record.CommitMirror, offset, 1)
		if v := b.Verdict(t, TwoClusters, property.GroupOffset); v.Status != want {
			t.Errorf("offset %d: %v because %q, want %v", offset, v.Status, v.Why, want)
		}
	}
}

func TestPromotedClusterWritesOnlyInItsOwnRangeOfEpochs(t *testing.T) {
	const firstRangeOf1, firstRangeOf2, thirdRangeOf9 = 1 << 20, 1<<20 | 1<<16, 3<<20 | 8<<16
	for name, c := range map[string]struct {
		numbers []int
		epoch   int32
		want    property.Status
	}{
		"its own range":           {[]int{1, 2}, firstRangeOf2 + 10, property.Holds},
		"the source's range":      {[]int{1, 2}, firstRangeOf1 + 10, property.Violated},
		"its declared range":      {[]int{2, 9}, thirdRangeOf9, property.Holds},
		"a declared source range": {[]int{9, 2}, thirdRangeOf9, property.Violated},
		"a protocol without any":  {nil, firstRangeOf1 + 10, property.Holds},
	} {
		b, topology := Stopped(), TwoClusters
		topology.ClusterNumbers = c.numbers
		b.Epoch[ClusterB] = c.epoch - 1
		b.Elect(ClusterB, B0, event.EpochBump)
		b.Produce(P2, ClusterB, b.Data(P2, 1, -1, -1))
		if v := b.Verdict(t, topology, property.EraBoundary); v.Status != c.want {
			t.Errorf("%s: %v, want %v: %v", name, v.Status, c.want, v.Violations)
		}
	}
}
