package checkers

import (
	"strings"
	"testing"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// admin writes a call of B's admin that is about the mirror, not about a topic, and what returns it.
func (b *builder) mirrorRequest(kind event.AdminRequest) (returned func(code wire.Code)) {
	b.ops++
	op := event.OpOf(uint8(bAdmin), b.ops)
	b.emit(bAdmin, typed.AdminCalled{Mirror: mirrorM, Op: op, Cluster: clusterB, Request: kind})
	return func(code wire.Code) {
		b.emit(bAdmin, typed.AdminReturned{Mirror: mirrorM, Op: op, Cluster: clusterB, Code: code})
	}
}

// desires writes a desired state of t into B's metadata log.
func (b *builder) desires(d record.Desired, recoveries int32) {
	b.on(bLog, typed.IntentChanged{Topic: topicT, Mirror: mirrorM, Desired: d, Recoveries: recoveries})
}

// discovers writes into B's metadata log that mirror-wide work has started t.
func (b *builder) discovers() {
	b.on(bLog, typed.IntentChanged{Topic: topicT, Mirror: mirrorM, Desired: record.WantMirroring, Discovered: true})
}

func (b *builder) removes(log id.Node) {
	b.on(log, typed.TopicRemoved{Topic: topicT})
}

// otherIntents are histories behind a start of t, and the words of the anomaly, "" where there is none.
var otherIntents = []struct {
	name  string
	write func(b *builder)
	words string
}{
	{"a stop by patterns alone", func(b *builder) {
		returned := b.mirrorRequest(event.AdminRequest(wire.StopMirrorTopics))
		b.desires(record.WantStopped, 0)
		returned(wire.OK)
	}, ""},
	{"a stop by patterns whose answer was lost", func(b *builder) {
		b.mirrorRequest(event.AdminRequest(wire.StopMirrorTopics))(wire.RequestTimedOut)
		b.desires(record.WantStopped, 0)
	}, ""},
	{"a stop that nobody asked for", func(b *builder) { b.desires(record.WantStopped, 0) }, "the desired state stopped"},
	{"a stop behind the request", func(b *builder) {
		b.mirrorRequest(event.AdminRequest(wire.StopMirrorTopics))(wire.OK)
		b.desires(record.WantStopped, 0)
	}, "the desired state stopped"},
	{"a pattern stops what is stopped", func(b *builder) {
		b.request(wire.StopMirrorTopics).changed().returned(wire.OK)
		b.mirrorRequest(event.AdminRequest(wire.StopMirrorTopics))
		b.desires(record.WantStopped, 0)
	}, "the desired state stopped in the metadata log, no valid order can include a stop that no pending request asked for by name"},
	{"the mirror is deleted", func(b *builder) {
		b.request(wire.StopMirrorTopics).changed().returned(wire.OK)
		returned := b.mirrorRequest(event.AdminRequest(wire.DeleteMirror))
		b.desires(record.WantNone, 0)
		returned(wire.OK)
		b.request(wire.StartMirrorTopics).changed().returned(wire.OK)
	}, ""},
	{"a mirror that is not stopped is deleted", func(b *builder) {
		returned := b.mirrorRequest(event.AdminRequest(wire.DeleteMirror))
		b.desires(record.WantNone, 0)
		returned(wire.OK)
	}, "the deletion of the mirror"},
	{"a topic leaves its mirror by itself", func(b *builder) {
		b.request(wire.StopMirrorTopics).changed().returned(wire.OK)
		b.desires(record.WantNone, 0)
	}, "the desired state none"},
	{"a recovery", func(b *builder) {
		b.desires(record.WantMirroring, 1)
		b.request(wire.StopMirrorTopics).changed()
	}, ""},
	{"a recovery that changes the desired state", func(b *builder) { b.desires(record.WantPaused, 1) }, "the desired state paused"},
	{"the source has deleted the topic", func(b *builder) {
		b.removes(aLog)
		b.desires(record.WantStopped, 0)
	}, ""},
	{"the topic is deleted and made anew", func(b *builder) {
		b.request(wire.StopMirrorTopics).changed().returned(wire.OK)
		b.removes(bLog)
		b.request(wire.StartMirrorTopics).changed().returned(wire.OK)
	}, ""},
	{"a topic that was deleted is discovered", func(b *builder) {
		b.request(wire.StopMirrorTopics).changed().returned(wire.OK)
		b.removes(bLog)
		b.discovers()
	}, ""},
	{"a topic is discovered while its start is under way", func(b *builder) {
		b.request(wire.StopMirrorTopics).changed().returned(wire.OK)
		b.removes(bLog)
		r := b.request(wire.StartMirrorTopics)
		b.discovers()
		r.returned(wire.TopicAlreadyInClusterMirror)
	}, ""},
	{"a stopped topic is discovered", func(b *builder) {
		b.request(wire.StopMirrorTopics).changed().returned(wire.OK)
		b.discovers()
	}, "the discovery of the topic"},
	{"a mirrored topic is deleted", func(b *builder) { b.removes(bLog) }, "the deletion of the topic"},
	{"a pause that is dropped", func(b *builder) { b.request(wire.PauseMirrorTopics).returned(wire.OK) }, ""},
}

// What changes a desired state besides the requests that name the topic, and what does not.
func TestIntentsOfOtherRequests(t *testing.T) {
	for _, c := range otherIntents {
		t.Run(c.name, func(t *testing.T) {
			b := booted()
			b.request(wire.StartMirrorTopics).changed().returned(wire.OK)
			c.write(b)
			x := NewCrossCheck(topology)
			x.Topology.DropsEarlyPauses, x.Topology.StopsDeleted = true, true
			for i := range b.events {
				x.Observe(&b.events[i])
			}
			anomalies, _ := x.Finish(uint64(len(b.events)))
			if c.words == "" {
				if len(anomalies) > 0 {
					t.Errorf("refused: %v", anomalies)
				}
				return
			}
			if len(anomalies) != 1 || anomalies[0].Object != "topic t on B" || !strings.Contains(anomalies[0].Sentence, c.words) {
				t.Errorf("%v, want one of topic t on B with %q", anomalies, c.words)
			}
		})
	}
	t.Run("where a pause is not dropped, and a deletion does not stop", func(t *testing.T) {
		for _, write := range []func(b *builder){
			func(b *builder) { b.request(wire.PauseMirrorTopics).returned(wire.OK) },
			func(b *builder) { b.removes(aLog); b.desires(record.WantStopped, 0) },
		} {
			b := booted()
			b.request(wire.StartMirrorTopics).changed().returned(wire.OK)
			write(b)
			if anomalies, _ := crossed(b.events); len(anomalies) != 1 {
				t.Errorf("%v, want one", anomalies)
			}
		}
	})
}
