package responses_test

import (
	"testing"

	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
)

// A consumer has read offsets 0 and 1 in leader epoch 0. The leader truncates to offset 1, and the consumer later reads on from 2.
func TestReadingPastAReplacedRecordIsReported(t *testing.T) {
	newEpoch := func(b *Builder) { b.Elect(ClusterA, A0, event.EpochBump) }
	truncate := func(b *Builder) {
		b.Truncate(A0, 1, event.Diverged)
		b.Truncate(A1, 1, event.Diverged)
	}
	seek := func(b *Builder) { b.On(R1, typed.ConsumerMoved{Cluster: ClusterA, Position: 2, Epoch: -1, Seek: true}) }
	for _, c := range []struct {
		name     string
		steps    []func(*Builder)
		violated bool
	}{
		{"a new epoch follows the truncation", []func(*Builder){truncate, newEpoch}, true},
		{"the truncation follows the new epoch, and so perhaps the validation", []func(*Builder){newEpoch, truncate}, false},
		{"nothing is truncated", []func(*Builder){newEpoch}, false},
		{"the application has set the position", []func(*Builder){truncate, newEpoch, seek}, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := &Builder{}
			b.Boot()
			b.Plain(P1)
			b.Plain(P1)
			b.Consume(R1, ClusterA, 0)
			for _, step := range c.steps {
				step(b)
			}
			b.Plain(P1)
			b.Plain(P1)
			b.Consume(R1, ClusterA, 2)
			if v := VerdictOf(t, Judge(t, b.Events), property.ClientEpoch.String()); (v.Status == property.Violated) != c.violated {
				t.Errorf("%v: %v", v.Status, v.Violations)
			}
		})
	}
}
