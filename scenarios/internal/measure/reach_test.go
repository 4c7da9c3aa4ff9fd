package measure

import (
	"testing"

	"mirrorsim/faults"
	"mirrorsim/model/record"
)

// A run on a fork of a world does not change what the world has reached.
func TestReachIsOfOneWorld(t *testing.T) {
	x := Reaching{Reach: NewReach()}
	y := x.Clone()
	y.Kinds[faults.Crash]++
	y.Pairs[faults.Crash][record.Mirroring]++
	if x.Kinds[faults.Crash] != 0 || x.Pairs[faults.Crash][record.Mirroring] != 0 {
		t.Error("shared")
	}
}
