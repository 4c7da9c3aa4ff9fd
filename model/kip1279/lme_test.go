package kip1279

import (
	"slices"
	"testing"

	"pgregory.net/rapid"
)

func TestLMEOfAFirstStop(t *testing.T) {
	unwritten := LME{-2, -2}
	afterElection, allDeleted := records{0, 2, 2}.stop(5), Stop{Log: elected(emptyLogAt(3), 2)}
	afterElection.Log = elected(afterElection.Log, 5)
	for _, c := range []struct {
		name                                    string
		stop                                    Stop
		addRemove, startStop, aligned, hardened LME
	}{
		{"mirrored records", records{0, 2, 2}.stop(5), LME{2, None}, LME{2, None}, LME{2, 3}, LME{2, 3}},
		{"the cache has a local epoch", afterElection, LME{2, None}, LME{5, None}, LME{5, 3}, LME{2, 3}},
		{"only the cache has an epoch", allDeleted, unwritten, LME{2, None}, LME{2, 3}, NoLME()},
		{"nothing was mirrored", records{}.stop(5), unwritten, unwritten, unwritten, NoLME()},
	} {
		t.Run(c.name, func(t *testing.T) {
			for name, want := range map[string]LME{
				"add-remove": c.addRemove, "start-stop": c.startStop, "aligned": c.aligned, "hardened": c.hardened,
			} {
				wantWrite := want != unwritten
				if !wantWrite {
					want = NoLME()
				}
				if got, write := revisions[name].Stop.LME(c.stop); got != want || write != wantWrite {
					t.Errorf("%s: LME = %v, %t, want %v, %t", name, got, write, want, wantWrite)
				}
			}
		})
	}
}

// Under hardened, a stop that starts again after any number of its markers finds the same offset, and keeps the stored LME.
func TestRepeatedStopDoesNotTakeItsMarkersForMirroredRecords(t *testing.T) {
	rules := Hardened().Stop
	rapid.Check(t, func(t *rapid.T) {
		// The log can hold this cluster's epochs from an earlier failover, which came back through the source.
		r := drawRecords(t, "mirrored", 0, 1, epochOf(1, 0, 0), epochOf(2, 1, 0), epochOf(3, 0, 0))
		s := r.stop(0)
		first, _ := rules.LME(s)
		for range rapid.IntRange(1, 3).Draw(t, "attempts") {
			epoch, _ := rules.Bump(s)
			r = append(r, slices.Repeat(records{epoch}, rapid.IntRange(0, 2).Draw(t, "markers"))...)
			s = r.stop(epoch)
			s.Stored, s.Repeated = &first, true
			if again, _ := rules.LME(s); again.Offset != first.Offset || rules.ReplacesLME(s) {
				t.Fatalf("with log %v the stop finds %v after %v, and replaces = %t", r, again, first, rules.ReplacesLME(s))
			}
		}
	})
}

// The stored LME is that of another replica, whose log can differ from the new leader's.
func TestRepeatedStopUnderANewLeader(t *testing.T) {
	earlier, local := epochOf(1, 0, 0), epochOf(2, 0, 0) // both are in cluster 0's ranges
	compacted := records{1, 1, 1, local}.stop(local)
	compacted.Batches = slices.Delete(compacted.Batches, 1, 3)
	expired := records{1, 1, local, local}.stop(local)
	expired.Batches = slices.Delete(expired.Batches, 1, 3)
	emptied := records{1, local, local}.stop(local)
	emptied.Batches = emptied.Batches[2:]
	for _, c := range []struct {
		name     string
		stop     Stop
		stored   LME
		offset   int64
		replaces bool
	}{
		{"it has mirrored more", records{1, 1, 2, 2}.stop(2), LME{1, 2}, 4, true},
		{"it has mirrored more of an earlier local epoch", records{earlier, earlier, earlier}.stop(local), LME{earlier, 2}, 3, true},
		{"it has mirrored less", records{1, local}.stop(local), LME{1, 2}, 1, true},
		{"it has only markers", records{local, local}.stop(local), LME{1, 2}, None, true},
		{"the cleaner has removed the batches before the markers", compacted, LME{1, 3}, 3, false},
		{"the cleaner has removed the first marker too", expired, LME{1, 2}, 2, false},
		{"the cleaner has left only the last marker", emptied, LME{1, 1}, 1, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			c.stop.Stored = &c.stored
			rules := Hardened().Stop
			if lme, _ := rules.LME(c.stop); lme.Offset != c.offset || (lme.Epoch == None) != (c.offset == None) {
				t.Errorf("LME = %v, want offset %d", lme, c.offset)
			}
			if got := rules.ReplacesLME(c.stop); got != c.replaces {
				t.Errorf("ReplacesLME = %t", got)
			}
			if !ReplaceAlways(c.stop) {
				t.Error("ReplaceAlways keeps the stored LME")
			}
		})
	}
}

// With no stored LME, only a repeated stop can race with a write of the previous leader, and it must win.
func TestOnlyARepeatedStopReplacesAnLMEThatItHasNotSeen(t *testing.T) {
	for _, repeated := range []bool{false, true} {
		s := records{1}.stop(1)
		s.Repeated = repeated
		if got := ReplaceIfOffsetDiffers(s); got != repeated {
			t.Errorf("repeated %t: replaces = %t", repeated, got)
		}
	}
}
