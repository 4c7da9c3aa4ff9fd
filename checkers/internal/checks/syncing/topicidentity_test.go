package syncing_test

import (
	"testing"

	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
)

func TestTopicIdentityDefectsAreReported(t *testing.T) {
	other := id.Partition{Topic: id.NewTopic(ClusterA, 2)}
	strayed := func(n id.Node, origin event.Origin) func(*testing.T) []event.Event {
		return func(*testing.T) []event.Event {
			b := Mirrored()
			x := b.Data(P1, 1, 7, 0)
			b.On(P1, typed.ProduceCalled{
				Partition:  other,
				Op:         1,
				ProducerID: 7,
				CRC:        x.CRC,
				Records:    1,
				Acks:       wire.AcksAll,
			})
			x = x.At(3, 0)
			for _, m := range []id.Node{A0, B0} { // which lead both partitions
				b.On(m, typed.Appended{Partition: other, LogEnd: 4, Batch: x})
			}
			b.Append(n, x, origin)
			return b.Events
		}
	}
	for _, d := range []Defect{
		{"a client's batch", property.TopicIdentity,
			[]string{"A/t-0 on a0 appended offset 3 (leader epoch 0, key=7 value=4) from A/topic2-0, which has a different topic id (2, not 1)",
				"which has a different topic id (2, not 1)"},
			strayed(A0, event.FromClient)},
		{"a mirrored batch", property.TopicIdentity,
			[]string{"B/t-0 on b0 appended offset 3 (leader epoch 0, key=7 value=4) from A/topic2-0, which has a different topic id (2, not 1)"},
			strayed(B0, event.FromMirror)},
		{"a replicated batch", property.TopicIdentity,
			[]string{"B/t-0 on b1 appended offset 3 (leader epoch 0, key=7 value=4) from B/topic2-0, which has a different topic id (2, not 1)"},
			strayed(B1, event.FromLeader)},
	} {
		t.Run(d.Name, Detects(d))
	}
	b := Mirrored()
	b.Append(B0, b.Data(P1, 1, 7, 3).At(3, 0), event.FromMirror)
	if v := VerdictOf(t, Judge(t, b.Events), property.TopicIdentity.String()); v.Status != property.Holds {
		t.Errorf("a batch that its source has lost since: %v %v", v.Status, v.Violations)
	}
	events := Mirrored().Events
	for i := range events {
		if events[i].Kind == event.TopicCreated && typed.AsTopicCreated(&events[i]).Flags == event.MirrorStateTopic {
			events[i] = event.Event{Index: events[i].Index, Kind: event.PointReached}
		}
	}
	if v := VerdictOf(t, Judge(t, events), property.TopicIdentity.String()); v.Status != property.NotExercised {
		t.Errorf("with one topic: %v", v.Status)
	}
}
