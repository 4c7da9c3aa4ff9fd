package warnings

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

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
