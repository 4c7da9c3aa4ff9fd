package warnings

import (
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
)

// pausedClients maps each paused node to the steps whose commands it has not handled yet.
type pausedClients map[id.Node][]*format.Step

func (r *Review) observePauses(e *event.Event) {
	if e.Kind == event.Crashed {
		r.warnUnhandled(e.Node)
		return
	}
	if e.Kind != event.NodeSet {
		return
	}
	switch set := typed.AsNodeSet(e); {
	case set.Hindrance != event.Paused:
	case set.Begins:
		r.paused[e.Node] = nil
	default:
		delete(r.paused, e.Node)
	}
}

// commanded records that the current step has sent a client a command that has no response. It warns if the client is down.
func (r *Review) commanded(client id.Node) {
	if r.World().Node(client) == nil {
		r.StepUnused("has no effect, because "+r.Layout().Names.Node(client)+" is down", "wait until it has restarted")
	} else if queued, paused := r.paused[client]; paused && !r.Injected(r.Current()) {
		r.paused[client] = append(queued, r.Current())
	}
}

// checkPausedClients warns of the steps whose client is still paused.
func (r *Review) checkPausedClients() {
	for n := range id.Node(r.World().Nodes()) {
		r.warnUnhandled(n)
	}
}

// warnUnhandled ends the pause of a node that will never handle its commands.
func (r *Review) warnUnhandled(client id.Node) {
	for _, step := range r.paused[client] {
		r.ineffective(StepUnused, step.Line, step.String(),
			"has no effect, because "+r.Layout().Names.Node(client)+" is paused and never resumes", "end the pause, and wait for the client")
	}
	delete(r.paused, client)
}
