package clock

import (
	"testing"

	"mirrorsim/model/id"
)

func TestABatchKeepsTheLimitOfItsFirstCleaning(t *testing.T) {
	const topic id.Topic = 1
	var h horizons
	h = h.extend(cleaningPeriod{0, topic, Day, 1 * hour, 100})
	h = h.extend(cleaningPeriod{0, topic, Day, 2 * hour, 200})
	h = h.extend(cleaningPeriod{0, topic, 14 * Day, 3 * hour, 300})
	for _, c := range []struct {
		name     string
		appended uint64
		since    id.Duration
		want     id.Duration // 0 if it has not been cleaned
	}{
		{"cleaned before the change", 150, 2 * hour, Day},
		{"cleanable only after the change", 150, 2*hour + 1, 14 * Day},
		{"an old batch that was copied after the change", 250, 0, 14 * Day},
		{"not cleaned yet", 300, 0, 0},
	} {
		if got, _ := h.limitOf(0, topic, c.appended, c.since); got != c.want {
			t.Errorf("%s: got %v, want %v", c.name, got, c.want)
		}
	}
}
