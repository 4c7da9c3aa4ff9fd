package review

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
	if use, warnings := r.Fault(), r.Finish(&Outcome{}); cleanings != 2 || use != nil || warnings != nil {
		t.Errorf("%d cleanings, fault %v, warnings %v", cleanings, use, warnings)
	}
}

func TestAStatementKeepsItsFirstWarning(t *testing.T) {
	r := New(nil)
	r.warn(FaultUnused, 3, "fault crash a0", "first", "")
	r.warn(FaultUnfinished, 3, "fault crash a0", "second", "")
	r.warn(FaultUnused, 4, "fault crash a0", "another line", "")
	want := []Warning{{FaultUnused, 3, "fault crash a0", "first", ""}, {FaultUnused, 4, "fault crash a0", "another line", ""}}
	if diff := cmp.Diff(want, r.warnings); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
