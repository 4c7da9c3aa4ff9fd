package runner

import (
	"testing"

	"mirrorsim/checkers"
	"mirrorsim/model/id"
)

func TestPhaseEndWaitsOnlyForAnOptionalRetry(t *testing.T) {
	const start, within, limit = 100 * id.Second, 60 * id.Second, 160 * id.Second
	cases := []struct {
		name    string
		pending checkers.Pending
		want    id.Duration
	}{
		{"no retry", checkers.Pending{}, limit},
		{"a retry that has taken the whole phase", checkers.Pending{RetryStart: start - id.Second}, limit},
		{"a retry near the limit", checkers.Pending{RetryStart: limit - id.Second}, limit - id.Second + within},
		{"a retry after the limit", checkers.Pending{RetryStart: limit + id.Second}, limit + within},
		{"an accepted wait", checkers.Pending{RetryStart: limit - id.Second, Accepted: true}, limit},
	}
	for _, c := range cases {
		if got := phaseEnd([]checkers.Pending{c.pending}, limit, within); got != c.want {
			t.Errorf("%s: the phase ends at %v, want %v", c.name, got, c.want)
		}
	}
}
