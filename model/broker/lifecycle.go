package broker

import (
	"mirrorsim/model/broker/internal/process"
	"mirrorsim/model/id"
	"mirrorsim/model/node"
	"mirrorsim/model/replica"
	"mirrorsim/model/wire"
)

// Listens reports whether the broker accepts connections. It does once it has been unfenced for the first time.
func (b *Broker) Listens() bool { return b.lifecycle.Listens() }

// refuses reports whether in is a request to a closed port. Responses and the runner's commands need no port.
func (b *Broker) refuses(in node.Input) bool {
	return !b.lifecycle.Listens() && in.Body != nil && in.From != id.None && !in.Body.API().Answer()
}

// refuseConnection handles a request to a closed port. The network has no connections, so the request times out, as at a dead broker.
// An admin would spend half of its deadline on that, where Java's reconnects at once. A retriable error stands for its failed connection.
func refuseConnection(in node.Input, out *node.Effects) {
	if res := wire.Refuse(in.Body, wire.NotController); res != nil && wire.ClientOf(in.Body) == id.None {
		out.Send(in.From, res)
	}
}

// perform does what a transition of the lifecycle asks for.
func (b *Broker) perform(a process.Action, env *replica.Env) {
	switch a {
	case process.Heartbeat:
		b.heartbeat(env)
	case process.CloseLogs:
		b.closeLogs()
	case process.None:
	}
}

// closeLogs flushes the logs, and marks the shutdown as clean if all of them work. The controller learns of an unclean shutdown from the
// next registration, so a process that has not registered only passes on the mark that it found.
func (b *Broker) closeLogs() {
	for _, r := range b.replicas {
		if !r.Failed {
			r.Log.Close()
		}
	}
	if len(b.disk.Broken) == 0 && (b.registration() != nil || b.startedClean()) {
		b.disk.CleanShutdown = b.disk.Incarnation
	}
}

// startedClean reports whether the previous process shut down cleanly.
func (b *Broker) startedClean() bool {
	return b.disk.CleanShutdown != 0 && b.disk.CleanShutdown == b.disk.Incarnation-1
}
