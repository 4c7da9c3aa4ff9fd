package host

import (
	"testing"

	"mirrorsim/model/leader"
)

func TestAnIllegalCommandListsTheAlternatives(t *testing.T) {
	for _, c := range []struct {
		command leader.Command
		want    string
	}{
		{leader.Command{Kind: leader.Bump, Offset: 3}, `it does not use the field "offset"; its fields are kind, backOff, epoch`},
		{leader.Command{Kind: leader.StopTopic, BackOff: true}, `it does not use the field "backOff"; its fields are kind`},
		{leader.Command{Kind: leader.Changed}, "there is no such kind; the kinds are append, append-markers, await, bump, cancel, fetch, " +
			"find-source, look-up, look-up-own, lower-offsets, move-start, read-state, refill, restart, sleep, stop-topic, truncate, " +
			"write-lme, write-state"},
	} {
		if err := checkCommand(&c.command); err == nil || err.Error() != c.want {
			t.Errorf("%s: got %v, want %s", c.command.Kind, err, c.want)
		}
	}
}
