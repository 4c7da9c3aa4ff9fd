package suitetest_test

import (
	"testing"

	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/liveness"
	"mirrorsim/checkers/property"
	"mirrorsim/model/record"
)

// The liveness phase waits for a retry only if the FAILED state before it was no violation. Otherwise a late retry would extend its bound.
func TestRetryStartIsSetOnlyIfThePartitionMayStayFailed(t *testing.T) {
	stopped := tried(1, record.ReverseActive)
	stopped.Want(ClusterA, record.WantStopped)
	cases := []struct {
		name     string
		history  *Builder
		prompt   int16 // Topology.PromptRetries
		optional bool
	}{
		{"the cause persists", tried(1, record.ReverseActive), 1, true},
		{"the cause has passed, but the backoff is long", tried(2, record.SourceUnreachable), 0, true},
		{"the cause has passed", tried(1, record.SourceUnreachable), 1, false},
		{"the partition is to be stopped", stopped, 1, false},
		{"the first attempt", tried(0, record.NoReason), 1, false},
	}
	for _, c := range cases {
		l := Judge(t, c.history.Events).Ledger()
		l.Topology.PromptRetries = c.prompt
		found := false
		for _, p := range liveness.NewJudge(l, wholeCore).Pending() {
			if p.Cluster != ClusterA || p.Property != property.ReachesDesired {
				continue
			}
			found = true
			if got := p.RetryStart > 0; got != c.optional {
				t.Errorf("%s: RetryStart is %v", c.name, p.RetryStart)
			}
		}
		if !found {
			t.Errorf("%s: reaches-desired is not pending", c.name)
		}
	}
}
