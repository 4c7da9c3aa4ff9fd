package liveness_test

import (
	"testing"

	"mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/liveness"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// A partition whose retry has been refused counts as FAILED during the next retry.
func TestRefusedInARetryIsAsFailed(t *testing.T) {
	const cluster = checktest.ClusterA
	b := checktest.Mirrored()
	b.Intent(cluster, record.WantMirroring)
	b.Store(cluster, record.Preparing)
	refuseAndRetry := func() (why string, needsStop bool) {
		b.Fail(cluster, record.ReverseActive)
		b.Store(cluster, record.Preparing)
		b.Run[cluster]-- // it is the same run
		l := checktest.Fold(b)
		return liveness.Blocked(l, l.Seek(checktest.T0), cluster, id.SetOf(checktest.A0, checktest.A1, checktest.B0, checktest.B1))
	}
	if why, _ := refuseAndRetry(); why != "" {
		t.Errorf("the first retry is blocked: %q", why)
	}
	if why, needsStop := refuseAndRetry(); why != "is FAILED: the reverse mirror is active" || !needsStop {
		t.Errorf("the second retry: blocked because %q, needs a stop: %t", why, needsStop)
	}
}
