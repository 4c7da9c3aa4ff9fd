package scene

import (
	"strings"

	"mirrorsim/checkers"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/internal/narrate"
)

// requests links the responses and effects of admin requests to the calls, which the timeline omits.
type requests struct {
	open  map[call]string // the name of each request that has no response yet
	asked map[wish]asking // the latest call for each desired state
}

// call is the part of a request that concerns one topic.
type call struct {
	admin id.Node
	op    uint32
	topic id.Topic
}

type wish struct {
	cluster id.Cluster
	topic   id.Topic
	desired record.Desired
}

type asking struct {
	at        id.Duration
	overtaken bool // the topic has been given another desired state since
}

var desiredBy = map[wire.MirrorAction]record.Desired{
	wire.StartMirrorTopics:   record.WantMirroring,
	wire.StopMirrorTopics:    record.WantStopped,
	wire.PauseMirrorTopics:   record.WantPaused,
	wire.ResumeMirrorTopics:  record.WantMirroring,
	wire.RecoverMirrorTopics: record.WantMirroring,
}

// remark takes every event in order, and returns what the calls add to its line, or "".
func (r *requests) remark(l *checkers.Ledger, e *event.Event) string {
	c := call{e.Node, e.Op, e.Partition.Topic}
	switch e.Kind {
	case event.AdminCalled:
		r.open[c] = strings.TrimSuffix(wire.API(e.To).String(), "Request")
		if desired, ok := desiredBy[wire.MirrorAction(e.To)]; ok {
			r.open[c] = wire.MirrorAction(e.To).String()
			r.asked[wish{id.Cluster(e.From), c.topic, desired}] = asking{at: e.At}
		}
	case event.AdminReturned:
		if name, ok := r.open[c]; ok {
			delete(r.open, c)
			return " (" + name + ")"
		}
	case event.IntentChanged:
		granted := wish{l.Cluster(e.Node), c.topic, record.Desired(e.To)}
		for w, a := range r.asked {
			if w.cluster == granted.cluster && w.topic == granted.topic && w != granted {
				r.asked[w] = asking{a.at, true}
			}
		}
		if a, discovered := r.asked[granted], e.Cause == 1; a.overtaken && !discovered {
			return "; last requested at " + narrate.InSeconds(int64(a.at)) + "s"
		}
	}
	return ""
}
