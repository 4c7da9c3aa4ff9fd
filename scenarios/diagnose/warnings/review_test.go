package warnings

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestNoWarningHidesHarm(t *testing.T) {
	var l list
	l.ineffective(FaultUnused, 3, "fault crash a0", plain("first", ""))
	l.ineffective(FaultUnfinished, 3, "fault crash a0", plain("second", ""))
	l.ineffective(CannotFail, 4, "expect no-loss", plain("another line", ""))
	l.harm(CannotFail, 4, "expect no-loss", plain("harm", ""))
	l.harm(CannotFail, 4, "expect no-loss", plain("more of that kind", ""))
	l.harm(AvoidableLoss, 4, "expect no-loss", plain("another kind", ""))
	var got []string
	for _, w := range l.warnings {
		got = append(got, w.Problem)
	}
	if diff := cmp.Diff([]string{"first", "another line", "harm", "another kind"}, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
