package warnings

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestNoWarningHidesHarm(t *testing.T) {
	var l list
	l.ineffective(FaultUnused, 3, "fault crash a0", plain("first"))
	l.ineffective(FaultUnfinished, 3, "fault crash a0", plain("second"))
	l.ineffective(CannotFail, 4, "expect no-loss", plain("another line"))
	l.harm(CannotFail, 4, "expect no-loss", plain("harm"))
	l.harm(CannotFail, 4, "expect no-loss", plain("more of that kind"))
	l.harm(AvoidableLoss, 4, "expect no-loss", plain("another kind"))
	var got []string
	for _, w := range l.warnings {
		got = append(got, w.Problem)
	}
	if diff := cmp.Diff([]string{"first", "another line", "harm", "another kind"}, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestTheSeedFollowsTheSymptom(t *testing.T) {
	for want, d := range map[string]diagnosis{
		`f:3: warning: "stop" failed under seed 7`:                plain("failed"),
		`f:3: warning: "stop" failed under seed 7: t is FAILED`:   detailed("failed", "t is FAILED"),
		`f:3: warning: "stop" failed under seed 7; see page`:      linked("failed", "page"),
		`f:3: warning: "stop" names "a: b" under seed 7: no such`: detailed(`names "a: b"`, "no such"),
	} {
		w := d.warning(Harm, RequestFailed, 3, "stop")
		w.Seed = new(uint64(7))
		if got := w.In("f"); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}
