package live

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/checkers/liveness"
	"mirrorsim/checkers/property"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/layout"
)

func TestPhaseEndWaitsOnlyForAnOptionalRetry(t *testing.T) {
	const start, within, limit = 100 * id.Second, 60 * id.Second, 160 * id.Second
	cases := []struct {
		name    string
		pending liveness.Pending
		want    id.Duration
	}{
		{"no retry", liveness.Pending{}, limit},
		{"a retry that has taken the whole phase", liveness.Pending{RetryStart: start - id.Second}, limit},
		{"a retry near the limit", liveness.Pending{RetryStart: limit - id.Second}, limit - id.Second + within},
		{"a retry after the limit", liveness.Pending{RetryStart: limit + id.Second}, limit + within},
		{"a truncation near the limit", liveness.Pending{TruncatedAt: limit - id.Second}, limit - id.Second + within},
		{"an accepted wait", liveness.Pending{RetryStart: limit - id.Second, Accepted: true}, limit},
	}
	for _, c := range cases {
		if got := phaseEnd([]liveness.Pending{c.pending}, 0, limit, within); got != c.want {
			t.Errorf("%s: the phase ends at %v, want %v", c.name, got, c.want)
		}
	}
}

func TestWorkBehindAnAcceptedWaitGetsOnePhase(t *testing.T) {
	const within, limit = 60 * id.Second, 160 * id.Second
	failed, lag := liveness.Pending{Property: property.ReachesDesired, Accepted: true}, liveness.Pending{Property: property.LagDrains}
	var waits acceptedWaits
	for _, c := range []struct {
		name      string
		pending   []liveness.Pending
		now, want id.Duration
	}{
		{"beside the wait", []liveness.Pending{failed, lag}, limit - 2*id.Second, limit},
		{"after it", []liveness.Pending{lag}, limit - id.Second, limit - id.Second + within},
		{"only the wait", []liveness.Pending{failed}, limit, limit},
		{"after the limit", []liveness.Pending{lag}, limit + id.Second, limit + within},
	} {
		waits.observe(c.pending, c.now)
		if got := phaseEnd(c.pending, waits.ended, limit, within); got != c.want {
			t.Errorf("%s: the phase ends at %v, want %v", c.name, got, c.want)
		}
	}
}

// twoClusters is a run with only a layout: brokers a0, a1 and b0, each cluster's metadata log, and a client.
type twoClusters struct{ Run }

func (twoClusters) Layout() *layout.Layout {
	return &layout.Layout{
		Scenario: &format.Scenario{Clusters: []format.Cluster{{Name: "A", Brokers: 2}, {Name: "B", Brokers: 1}}},
		Node:     map[string]id.Node{"a0": 0, "a1": 1, "b0": 2, "a-log": 3, "b-log": 4, "p": 5},
		Cluster:  []id.Cluster{0, 0, 1, 0, 1, 1},
		Brokers:  3,
	}
}

func TestAClusterWithoutACoreBrokerIsLostButItsClientsStay(t *testing.T) {
	r := phase{Run: twoClusters{}}
	for _, c := range []struct {
		core []string
		want []bool
	}{
		{nil, []bool{true, true, true, true, true, true}},
		{[]string{"a1"}, []bool{false, true, false, true, false, true}},
	} {
		if diff := cmp.Diff(c.want, r.upForGood(r.core(&format.Live{Core: c.core}))); diff != "" {
			t.Errorf("core %v (-want +got):\n%s", c.core, diff)
		}
	}
}
