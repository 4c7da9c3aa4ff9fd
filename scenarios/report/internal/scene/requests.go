package scene

import (
	"strings"

	"mirrorsim/checkers"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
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
	switch e.Kind {
	case event.AdminCalled:
		request := typed.AsAdminCalled(e)
		name := strings.TrimSuffix(wire.API(request.Request).String(), "Request")
		if action, ok := request.Request.Action(); ok {
			name = l.Topology.Names.Request(action.String())
			r.asked[wish{request.Cluster, request.Topic, desiredBy[action]}] = asking{at: e.At}
		}
		r.open[call{e.Node, request.Op, request.Topic}] = name
	case event.AdminReturned:
		response := typed.AsAdminReturned(e)
		c := call{e.Node, response.Op, response.Topic}
		if name, ok := r.open[c]; ok {
			delete(r.open, c)
			return " (" + name + ")"
		}
	case event.IntentChanged:
		intent := typed.AsIntentChanged(e)
		granted := wish{l.Cluster(e.Node), intent.Topic, intent.Desired}
		for w, a := range r.asked {
			if w.cluster == granted.cluster && w.topic == granted.topic && w != granted {
				r.asked[w] = asking{a.at, true}
			}
		}
		if a := r.asked[granted]; a.overtaken && !intent.Discovered && !intent.Excluded {
			return "; last requested at " + narrate.Timestamp(a.at)
		}
	}
	return ""
}
