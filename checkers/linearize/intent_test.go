package linearize_test

import (
	"slices"
	"strings"
	"testing"

	"mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/linearize"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// B mirrors t from A. Each history ends with a stop that no admin has requested.
func TestALeaderMayStopOnlyATopicThatItsSourceLacked(t *testing.T) {
	topology := checktest.TwoClusters
	topology.StopsDeleted = true
	thirdLog := id.Node(len(topology.Cluster))
	topology.Cluster = append(slices.Clone(topology.Cluster), checktest.ClusterB+1)

	type step func(*checktest.Builder)
	request := func(action wire.MirrorAction, desired record.Desired) step {
		return func(b *checktest.Builder) {
			r := b.Request(action)
			b.Desires(desired, 0)
			r.Returned(wire.OK)
		}
	}
	start := request(wire.StartMirrorTopics, record.WantMirroring)
	stop := request(wire.StopMirrorTopics, record.WantStopped)
	pause := request(wire.PauseMirrorTopics, record.WantPaused)
	resume := request(wire.ResumeMirrorTopics, record.WantMirroring)
	create := func(b *checktest.Builder) {
		b.Register(checktest.ClusterA, event.PartitionCreated, id.SetOf(checktest.A0))
	}
	remove := func(b *checktest.Builder) { b.Removes(checktest.ALog) }
	removeElsewhere := func(b *checktest.Builder) { b.Removes(thirdLog) }
	allAtTimeZero := func(b *checktest.Builder) {
		for i := range b.Events {
			b.Events[i].At = 0
		}
	}

	for _, c := range []struct {
		name    string
		steps   []step
		allowed bool
	}{
		{"never created", []step{start}, true},
		{"created after the start", []step{start, create}, true},
		{"created before a repeated start", []step{start, create, start}, true},
		{"created during a pause", []step{start, pause, create, resume}, true},
		{"deleted and created again", []step{create, start, remove, create}, true},
		{"created before the start", []step{create, start}, false},
		{"registered again after the start", []step{create, start, create}, false},
		{"declared after the start in an initial state", []step{start, create, allAtTimeZero}, false},
		{"missing only at an earlier start", []step{start, create, stop, start}, false},
		{"deleted on a third cluster", []step{create, start, removeElsewhere}, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := &checktest.Builder{}
			b.On(checktest.BLog, typed.MirrorCreated{Mirror: checktest.MirrorM, Source: checktest.ClusterA})
			for _, do := range c.steps {
				do(b)
			}
			b.Desires(record.WantStopped, 0)

			check := linearize.NewCrossCheck(topology)
			for i := range b.Events {
				check.Observe(&b.Events[i])
			}
			anomalies, _ := check.Finish(uint64(len(b.Events)))
			switch {
			case c.allowed && len(anomalies) > 0:
				t.Errorf("got %v, want no anomaly", anomalies)
			case !c.allowed && (len(anomalies) != 1 || !strings.Contains(anomalies[0].Sentence, "the desired state stopped")):
				t.Errorf("got %v, want one anomaly about the stop", anomalies)
			}
		})
	}
}
