package cluster

import "testing"

func TestOutputIsBounded(t *testing.T) {
	var o output
	for i, size := range []int{maxOutput, 1} {
		if n, err := o.Write(make([]byte, size)); n != size || err != nil || len(o.text) != maxOutput || o.truncated != (i == 1) {
			t.Errorf("write %d: got %d and %v; %d bytes kept, truncated: %t", i, n, err, len(o.text), o.truncated)
		}
	}
}
