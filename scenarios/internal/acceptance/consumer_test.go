package acceptance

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

func TestOnlyAGroupNoticesARefillWithinOneLeaderEpoch(t *testing.T) {
	text := readFile(t, "testdata/stalled-consumer-in-a-drill.scn")
	asGroup := strings.NewReplacer("r consumer", "r group", "expect reads r=17\n", "", "r B/t=4", "r B/t=0").Replace(text)
	for _, text := range []string{text, asGroup} {
		if r := runText(t, text); r.Violated() {
			t.Errorf("violated %v, failures %v, of\n%s", r.ViolatedProperties(), r.Failures, text)
		}
	}
}
