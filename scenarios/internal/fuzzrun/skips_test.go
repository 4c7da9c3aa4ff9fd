package fuzzrun

import "testing"

func TestTooManySkips(t *testing.T) {
	for _, c := range []struct {
		skipped, inputs int
		want            bool
	}{
		{0, 0, false},
		{4, 4, false},
		{5, 5, true},
		{5, 99, true},
		{5, 100, false},
		{100, 2000, false},
		{101, 2000, true},
	} {
		skips := Skips{Skipped: make([]Skip, c.skipped), Inputs: c.inputs, Selected: true}
		if got := skips.TooMany(); got != c.want {
			t.Errorf("%d of %d: too many is %t", c.skipped, c.inputs, got)
		}
	}
}

func TestAWholeTargetMustDecideAnInput(t *testing.T) {
	for _, c := range []struct {
		skipped, inputs int
		want            bool
	}{
		{0, 0, false},
		{1, 1, true},
		{4, 4, true},
		{4, 5, false},
	} {
		skips := Skips{Skipped: make([]Skip, c.skipped), Inputs: c.inputs}
		if got := skips.TooMany(); got != c.want {
			t.Errorf("%d of %d: too many is %t", c.skipped, c.inputs, got)
		}
	}
}
