package scenarios

import (
	"strings"
	"testing"
)

func TestConsumerResetsAfterATruncationWithinOneLeaderEpoch(t *testing.T) {
	r := runText(t, readFile(t, "testdata/truncation-same-epoch.scn"))
	if violated := r.ViolatedProperties(); len(violated) > 0 {
		t.Errorf("violated: %v", violated)
	}
	if len(r.Failures) != 1 || !strings.Contains(r.Failures[0].Text, "read-again") || !strings.Contains(r.Failures[0].Got, "10") {
		t.Errorf("failures %v, want 10 records read again", r.Failures)
	}
}
