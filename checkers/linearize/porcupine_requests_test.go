package linearize_test

import (
	"strings"
	"testing"

	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/linearize"
	"mirrorsim/model/event"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// otherIntents are histories behind a start of t, and the words of the anomaly, "" where there is none.
var otherIntents = []struct {
	name  string
	write func(b *Builder)
	words string
}{
	{"a stop by patterns alone", func(b *Builder) {
		returned := b.MirrorRequest(event.AdminRequest(wire.StopMirrorTopics))
		b.Desires(record.WantStopped, 0)
		returned(wire.OK)
	}, ""},
	{"a stop by patterns whose answer was lost", func(b *Builder) {
		b.MirrorRequest(event.AdminRequest(wire.StopMirrorTopics))(wire.RequestTimedOut)
		b.Desires(record.WantStopped, 0)
	}, ""},
	{"a stop that nobody asked for", func(b *Builder) { b.Desires(record.WantStopped, 0) }, "the desired state stopped"},
	{"a stop behind the request", func(b *Builder) {
		b.MirrorRequest(event.AdminRequest(wire.StopMirrorTopics))(wire.OK)
		b.Desires(record.WantStopped, 0)
	}, "the desired state stopped"},
	{"a pattern stops what is stopped", func(b *Builder) {
		b.Request(wire.StopMirrorTopics).Changed().Returned(wire.OK)
		b.MirrorRequest(event.AdminRequest(wire.StopMirrorTopics))
		b.Desires(record.WantStopped, 0)
	}, "the desired state stopped in the metadata log, no valid order can include a stop that no pending request asked for by name"},
	{"the mirror is deleted", func(b *Builder) {
		b.Request(wire.StopMirrorTopics).Changed().Returned(wire.OK)
		returned := b.MirrorRequest(event.AdminRequest(wire.DeleteMirror))
		b.Desires(record.WantNone, 0)
		returned(wire.OK)
		b.Request(wire.StartMirrorTopics).Changed().Returned(wire.OK)
	}, ""},
	{"a mirror that is not stopped is deleted", func(b *Builder) {
		returned := b.MirrorRequest(event.AdminRequest(wire.DeleteMirror))
		b.Desires(record.WantNone, 0)
		returned(wire.OK)
	}, "the deletion of the mirror"},
	{"a topic leaves its mirror by itself", func(b *Builder) {
		b.Request(wire.StopMirrorTopics).Changed().Returned(wire.OK)
		b.Desires(record.WantNone, 0)
	}, "the desired state none"},
	{"a recovery", func(b *Builder) {
		b.Desires(record.WantMirroring, 1)
		b.Request(wire.StopMirrorTopics).Changed()
	}, ""},
	{"a recovery that changes the desired state", func(b *Builder) { b.Desires(record.WantPaused, 1) }, "the desired state paused"},
	{"the source has deleted the topic", func(b *Builder) {
		b.Removes(ALog)
		b.Desires(record.WantStopped, 0)
	}, ""},
	{"the topic is deleted and made anew", func(b *Builder) {
		b.Request(wire.StopMirrorTopics).Changed().Returned(wire.OK)
		b.Removes(BLog)
		b.Request(wire.StartMirrorTopics).Changed().Returned(wire.OK)
	}, ""},
	{"a topic that was deleted is discovered", func(b *Builder) {
		b.Request(wire.StopMirrorTopics).Changed().Returned(wire.OK)
		b.Removes(BLog)
		b.Discovers()
	}, ""},
	{"a topic is discovered while its start is under way", func(b *Builder) {
		b.Request(wire.StopMirrorTopics).Changed().Returned(wire.OK)
		b.Removes(BLog)
		r := b.Request(wire.StartMirrorTopics)
		b.Discovers()
		r.Returned(wire.TopicAlreadyInClusterMirror)
	}, ""},
	{"a stopped topic is discovered", func(b *Builder) {
		b.Request(wire.StopMirrorTopics).Changed().Returned(wire.OK)
		b.Discovers()
	}, "the discovery of the topic"},
	{"a mirrored topic is deleted", func(b *Builder) { b.Removes(BLog) }, "the deletion of the topic"},
	{"a pause that is dropped", func(b *Builder) { b.Request(wire.PauseMirrorTopics).Returned(wire.OK) }, ""},
}

// What changes a desired state besides the requests that name the topic, and what does not.
func TestIntentsOfOtherRequests(t *testing.T) {
	for _, c := range otherIntents {
		t.Run(c.name, func(t *testing.T) {
			b := Booted()
			b.Request(wire.StartMirrorTopics).Changed().Returned(wire.OK)
			c.write(b)
			x := linearize.NewCrossCheck(TwoClusters)
			x.Topology.DropsEarlyPauses, x.Topology.StopsDeleted = true, true
			for i := range b.Events {
				x.Observe(&b.Events[i])
			}
			anomalies, _ := x.Finish(uint64(len(b.Events)))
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
		for _, write := range []func(b *Builder){
			func(b *Builder) { b.Request(wire.PauseMirrorTopics).Returned(wire.OK) },
			func(b *Builder) { b.Removes(ALog); b.Desires(record.WantStopped, 0) },
		} {
			b := Booted()
			b.Request(wire.StartMirrorTopics).Changed().Returned(wire.OK)
			write(b)
			if anomalies, _ := CrossChecked(b.Events); len(anomalies) != 1 {
				t.Errorf("%v, want one", anomalies)
			}
		}
	})
}
