package responses_test

import (
	"testing"

	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// A batch is appended, and its producer writes later ones. The leader then refuses a retry of the first.
func TestARefusedRetryIsReportedWithinTheWindow(t *testing.T) {
	restart := func(b *Builder) { b.RestartsWith(A0, event.ProcessCrash, b.End(A0)) }
	for _, c := range []struct {
		name     string
		later    int32
		before   func(*Builder) // the retry
		after    func(*Builder) // the retry, and before the producer reports the refusal
		givesUp  bool           // the producer reports the refusal as the outcome, and not with its next attempt
		violated bool
	}{
		{name: "the oldest of five", later: 4, violated: true},
		{name: "the oldest of five, and the producer gives up", later: 4, givesUp: true, violated: true},
		{name: "the oldest of six", later: 5},
		{name: "the newest, after a restart", before: restart, violated: true},
		{name: "an older one, after a restart", later: 1, before: restart},
		{name: "the oldest of six, and the others are then truncated", later: 5, after: func(b *Builder) { b.Truncate(A0, 1, event.Diverged) }},
		{name: "a follower then restarts", after: func(b *Builder) { b.RestartsWith(A1, event.ProcessCrash, 0) }, violated: true},
		{name: "truncated", before: func(b *Builder) { b.Truncate(A0, 0, event.Diverged) }},
		{name: "below a reset marker", before: func(b *Builder) { b.Append(A0, record.NewReset(), event.FromStop) }},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := &Builder{}
			b.Boot()
			first := b.Data(P1, 1, 7, 0)
			op := b.Call(P1, ClusterA, first, wire.AcksAll)
			b.Append(A0, first, event.FromClient)
			for sequence := range c.later {
				b.Produce(P1, ClusterA, b.Data(P1, 1, 7, sequence+1))
			}
			if c.before != nil {
				c.before(b)
			}
			b.On(P1, typed.ProduceSent{Op: op, Broker: A0, Cluster: ClusterA, Attempt: 1})
			if c.after != nil {
				c.after(b)
			}
			if c.givesUp {
				b.Returned(P1, ClusterA, op, -1, wire.OutOfOrderSequenceNumber)
			} else {
				b.On(P1, typed.ProduceSent{Op: op, Broker: A0, Cluster: ClusterA, Attempt: 2, OutOfOrder: true})
			}
			if v := VerdictOf(t, Judge(t, b.Events), property.AckOffset.String()); (v.Status == property.Violated) != c.violated {
				t.Errorf("%v: %v", v.Status, v.Violations)
			}
		})
	}
}

// The first attempt overtakes an earlier batch and is refused. A duplicate of it is appended before the producer has heard of that.
func TestARefusalBeforeTheAppendIsNotReported(t *testing.T) {
	b := &Builder{}
	b.Boot()
	batch := b.Data(P1, 1, 7, 0)
	op := b.Call(P1, ClusterA, batch, wire.AcksAll)
	b.Append(A0, batch, event.FromClient)
	b.On(P1, typed.ProduceSent{Op: op, Broker: A0, Cluster: ClusterA, Attempt: 1, OutOfOrder: true})
	if v := VerdictOf(t, Judge(t, b.Events), property.AckOffset.String()); v.Status == property.Violated {
		t.Error(v.Violations)
	}
}
