package broker_test

import (
	"testing"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// The record's own fields say that the topic is paused in m. Only the value counts.
func TestBrokerDetectsTheSuffixOfMirrorName(t *testing.T) {
	const dotted = id.Mirror(2)
	for _, c := range []struct {
		revision, value string
		mirror          id.Mirror
		desired         record.Desired
	}{
		{"start-stop", "m", mirrorM, record.WantMirroring},
		{"start-stop", "m.paused", mirrorM, record.WantPaused},
		{"start-stop", "m.stopped", mirrorM, record.WantStopped},
		{"add-remove", "m.removed", mirrorM, record.WantStopped},
		{"start-stop", "m.removed", mirrorM, record.WantNone},
		{"start-stop", "m.eu", dotted, record.WantMirroring},
		{"start-stop", "m.eu.stopped", dotted, record.WantStopped},
		{"start-stop", "", mirrorM, record.WantNone},
	} {
		r := running(t, "revision", c.revision)
		r.meta(&record.MirrorRecord{Mirror: dotted, Name: "m.eu", Source: 3, Bootstrap: []id.Node{20}},
			&record.MirrorTopicRecord{Topic: tp.Topic, Mirror: mirrorM, Desired: record.WantPaused, MirrorName: &c.value})
		var got typed.IntentSeen
		for i := range r.events {
			if r.events[i].Kind == event.IntentSeen {
				got = typed.AsIntentSeen(&r.events[i])
			}
		}
		if want := (typed.IntentSeen{Topic: tp.Topic, Mirror: c.mirror, Desired: c.desired}); got != want {
			t.Errorf("%s, mirror.name=%s: got %v, want %v", c.revision, c.value, got, want)
		}
	}
}
