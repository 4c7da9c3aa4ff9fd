package narrate

import (
	"fmt"
	"testing"
)

// TestPageShortensSteps: a list of many names stands with its ends, anything else as it is.
func TestPageShortensSteps(t *testing.T) {
	long := "t00"
	for n := 1; n < 50; n++ {
		long += fmt.Sprintf(" t%02d", n)
	}
	for act, want := range map[string]string{
		"stop " + long + " in B/m":                         "stop t00 … t49 in B/m",
		"delete-topics " + long + " on B":                  "delete-topics t00 … t49 on B",
		"create-partitions " + long + " on B partitions=3": "create-partitions t00 … t49 on B partitions=3",
		"stop t u v in B/m pattern=orders-.*":              "stop t u v in B/m pattern=orders-.*",
		"produce p A/t-0 3 acks=all pid=7 batch=2":         "produce p A/t-0 3 acks=all pid=7 batch=2",
	} {
		if got := Shortened(act); got != want {
			t.Errorf("%s is %s, want %s", act, got, want)
		}
	}
}
