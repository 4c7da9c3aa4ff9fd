package ledger

import (
	"testing"

	"mirrorsim/checkers/spell"
)

func TestSeveral(t *testing.T) {
	cases := map[int64]string{0: "0 deliveries", 1: "1 delivery", 2: "2 deliveries", 11: "11 deliveries", 1000: "1000 deliveries"}
	for n, want := range cases {
		if got := spell.Several(n, "delivery", "deliveries"); got != want {
			t.Errorf("%d: %q, want %q", n, got, want)
		}
	}
}
