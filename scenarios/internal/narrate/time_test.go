package narrate

import (
	"testing"

	"mirrorsim/model/id"
)

func TestTimesHaveOneFormat(t *testing.T) {
	const hour = 60 * id.Minute
	for d, want := range map[id.Duration][2]string{
		12345 * id.Millisecond:  {"12.345s", "12.345s"},
		id.Minute:               {"1m", "1m0.000s"},
		250208 * id.Millisecond: {"4m10s", "4m10.208s"},
		3*hour + 7*id.Second:    {"3h7s", "3h7s"},
		64*hour + 59*id.Second:  {"2d16h", "2d16h"},
		48*hour + 4*id.Minute:   {"2d4m", "2d4m"},
	} {
		if got := [2]string{Time(d), Timestamp(d)}; got != want {
			t.Errorf("%v: got %q, want %q", d, got, want)
		}
	}
}
