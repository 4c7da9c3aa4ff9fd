package narrate

import "testing"

func TestOffsets(t *testing.T) {
	for want, offsets := range map[string][]int64{
		"offset 3":                {3, 3},
		"offsets 3-5, 9":          {9, 4, 3, 5},
		"offsets 1, 3, 5, 7, ...": {1, 3, 5, 7, 9},
	} {
		if got := Offsets(offsets); got != want {
			t.Errorf("%v: got %q, want %q", offsets, got, want)
		}
	}
}
