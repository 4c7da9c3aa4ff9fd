package kip1279

import (
	"testing"

	"pgregory.net/rapid"
)

// epochOf composes a leader epoch as BumpToOwnRange documents it.
func epochOf(generation int32, cluster uint8, elections int32) int32 {
	return generation<<20 | int32(cluster)<<16 | elections
}

func drawEpoch(t *rapid.T, label string) int32 {
	return epochOf(rapid.Int32Range(0, 3).Draw(t, label+" generation"), rapid.Uint8Range(0, 15).Draw(t, label+" cluster"),
		rapid.Int32Range(0, 3).Draw(t, label+" elections"))
}

func TestLocalRecordsGetAHigherEpochThanMirroredOnes(t *testing.T) {
	for name, revision := range revisions {
		t.Run(name, func(t *testing.T) {
			rapid.Check(t, func(t *rapid.T) {
				mirrored := drawEpoch(t, "last batch")
				s := records{mirrored}.stop(drawEpoch(t, "leader"))
				s.Cluster = rapid.Uint8Range(0, 15).Draw(t, "cluster")
				minimum, needed := revision.Stop.Bump(s)
				if minimum <= mirrored {
					t.Fatalf("the leader would write in epoch %d after a mirrored batch of epoch %d", minimum, mirrored)
				}
				if needed && minimum <= s.LeaderEpoch || !needed && minimum != s.LeaderEpoch {
					t.Fatalf("Bump = %d, %t in leader epoch %d", minimum, needed, s.LeaderEpoch)
				}
			})
		})
	}
}

func TestBumpsOfTheKIPAndThePrototype(t *testing.T) {
	afterElection := records{3}.stop(5)
	afterElection.Log = elected(afterElection.Log, 5)
	for _, c := range []struct {
		name                 string
		stop                 Stop
		aboveLog, ifNotAbove int32
	}{
		{"the leader epoch is below the log's", records{3}.stop(1), 4, 4},
		{"the leader epoch equals the log's", records{3}.stop(3), 4, 4},
		{"the leader epoch is above the log's", records{3}.stop(5), 6, 5},
		{"the leader epoch is in the cache", afterElection, 6, 6},
		{"the log is empty", records{}.stop(0), 1, 0},
	} {
		t.Run(c.name, func(t *testing.T) {
			if got, needed := BumpAboveLog(c.stop); got != c.aboveLog || !needed {
				t.Errorf("BumpAboveLog = %d, %t, want %d", got, needed, c.aboveLog)
			}
			if got, needed := BumpIfNotAbove(c.stop); got != c.ifNotAbove || needed != (c.ifNotAbove != c.stop.LeaderEpoch) {
				t.Errorf("BumpIfNotAbove = %d, %t, want %d", got, needed, c.ifNotAbove)
			}
		})
	}
}

// Two clusters that are promoted from the same log never write in the same epoch, even after elections.
func TestBumpToOwnRangeGivesEachEpochOneWriter(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := records{drawEpoch(t, "last batch")}.stop(drawEpoch(t, "leader"))
		s.Cluster, s.RequestedEpoch = rapid.Uint8Range(0, 15).Draw(t, "cluster"), drawEpoch(t, "requested")
		minimum, _ := BumpToOwnRange(s)
		epoch := minimum + rapid.Int32Range(0, 1<<16-1).Draw(t, "later elections")
		for cluster := range uint8(16) {
			if owns := OwnsEpoch(cluster, epoch); owns != (cluster == s.Cluster) {
				t.Fatalf("cluster %d writes in epoch %#x, and OwnsEpoch(%d) = %t", s.Cluster, epoch, cluster, owns)
			}
		}
	})
}

func TestNoClusterOwnsTheEpochsBeforeTheFirstStop(t *testing.T) {
	for cluster := range uint8(16) {
		for _, epoch := range []int32{None, 0, epochOf(0, cluster, 1)} {
			if OwnsEpoch(cluster, epoch) {
				t.Errorf("cluster %d owns epoch %#x", cluster, epoch)
			}
		}
	}
}

func TestBumpToOwnRangeTakesTheNextGeneration(t *testing.T) {
	const own, source = 2, 5
	for _, c := range []struct {
		name                       string
		lastBatch, requested, want int32
	}{
		{"the first stop", 7, 0, epochOf(1, own, 0)},
		{"after the source's generation", epochOf(3, source, 9), 0, epochOf(4, own, 0)},
		{"above a bump into the source's range that is in flight", 7, epochOf(3, source, 10), epochOf(4, own, 0)},
		{"a retry repeats its request", 7, epochOf(1, own, 0), epochOf(1, own, 0)},
		{"the last generation", epochOf(2046, source, 0), 0, epochOf(2047, own, 0)},
		{"no overflow once the generations are used up", epochOf(2047, source, 3), 0, epochOf(2047, source, 4)},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := records{c.lastBatch}.stop(0)
			s.Cluster, s.RequestedEpoch = own, c.requested
			if got, needed := BumpToOwnRange(s); got != c.want || !needed {
				t.Errorf("got %#x, %t, want %#x", got, needed, c.want)
			}
		})
	}
}

// Fencing refuses a batch above the leader epoch. It bumps to the source's epoch + 10 once a batch is less than 3 epochs below.
func TestEpochFencing(t *testing.T) {
	const leaderEpoch, sourceLeaderEpoch = 8, 20
	fenced, unfenced := FetchRules{FencesEpochs: true}, FetchRules{}
	for _, c := range []struct {
		batchEpoch      int32
		admitted, bumps bool
	}{{None, true, false}, {5, true, false}, {6, true, true}, {8, true, true}, {9, false, true}} {
		if got := fenced.AdmitsEpoch(c.batchEpoch, leaderEpoch); got != c.admitted {
			t.Errorf("AdmitsEpoch(%d, %d) = %t", c.batchEpoch, leaderEpoch, got)
		}
		if minimum, needed := fenced.BumpAhead(c.batchEpoch, sourceLeaderEpoch, leaderEpoch); needed != c.bumps || needed && minimum != 30 {
			t.Errorf("batch epoch %d: BumpAhead = %d, %t, want 30, %t", c.batchEpoch, minimum, needed, c.bumps)
		}
		_, needed := unfenced.BumpAhead(c.batchEpoch, sourceLeaderEpoch, leaderEpoch)
		if needed || !unfenced.AdmitsEpoch(c.batchEpoch, leaderEpoch) {
			t.Errorf("without fencing, batch epoch %d is refused or causes a bump", c.batchEpoch)
		}
	}
}

func TestOtherBumpReplacesBumpAhead(t *testing.T) {
	var got [3]int32
	rules := FetchRules{FencesEpochs: true, OtherBump: func(batchEpoch, sourceLeaderEpoch, leaderEpoch int32) (int32, bool) {
		got = [...]int32{batchEpoch, sourceLeaderEpoch, leaderEpoch}
		return 99, true
	}}
	if minimum, needed := rules.BumpAhead(1, 20, 8); minimum != 99 || !needed || got != [...]int32{1, 20, 8} {
		t.Errorf("BumpAhead(1, 20, 8) = %d, %t, and OtherBump was called with %v", minimum, needed, got)
	}
}
