package warnings

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/model/event"
	"mirrorsim/scenarios/format"
)

// A run without a review must still perform its steps.
func TestANilReviewOnlyRunsTheCleanings(t *testing.T) {
	var r *Review
	cleanings := 0
	r.Observe(&event.Event{Kind: event.AclChanged})
	r.Assigned("g", format.TP{})
	r.Expectation(&format.Expect{}, false)
	r.StepUnused("timed out", "wait longer")
	r.Retention(&format.Retention{}, func() { cleanings++ })
	r.Compaction(&format.Compact{}, func() { cleanings++ })
	if use, warnings := r.Fault(), r.Finish(&Outcome{}, nil); cleanings != 2 || use != nil || warnings != nil {
		t.Errorf("%d cleanings, fault %v, warnings %v", cleanings, use, warnings)
	}
}

func TestNoWarningHidesHarm(t *testing.T) {
	r := New(nil)
	r.ineffective(FaultUnused, 3, "fault crash a0", "first", "")
	r.ineffective(FaultUnfinished, 3, "fault crash a0", "second", "")
	r.ineffective(CannotFail, 4, "expect no-loss", "another line", "")
	r.harm(CannotFail, 4, "expect no-loss", "harm", "")
	r.harm(CannotFail, 4, "expect no-loss", "more of that kind", "")
	r.harm(AvoidableLoss, 4, "expect no-loss", "another kind", "")
	var got []string
	for _, w := range r.warnings {
		got = append(got, w.Problem)
	}
	if diff := cmp.Diff([]string{"first", "another line", "harm", "another kind"}, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
