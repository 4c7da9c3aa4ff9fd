package sim

import (
	"math/bits"

	"mirrorsim/model/id"
	"mirrorsim/model/node"
	"mirrorsim/model/wire"
)

// A Kafka node waits for a response until its request times out or its connection fails. The network has no connections, so the world
// decides which of the two applies. The connection from a client to a server fails when the server crashes, and whenever a request or
// a response meets something that TCP rules out: it is lost, refused, overtaken or delivered twice.
//
// A world with a quantum may fire any timer early, so it prolongs none.

// patience is what lets a request's timeout be prolonged. The zero value belongs to a timer that fires when it is due.
type patience struct {
	servers node.Servers
	since   id.Duration // when the first request was sent
	left    id.Duration // by how much the timer can still be prolonged
}

// patienceOf returns the patience of t once op has armed it.
func (w *World) patienceOf(t *timer, op *node.TimerOp) patience {
	if !op.AwaitsResponse || w.quantum > 0 {
		return patience{}
	}
	since := w.now
	if op.Joins && t.armed {
		since = t.patience.since
	}
	return patience{servers: op.Servers, since: since, left: node.ResponseTimeout - op.After}
}

// prolong makes a timer that is due wait once more if the response can still come, and reports whether it did.
func (w *World) prolong(slot uint32) bool {
	t := &w.timers.slots[slot]
	p := &t.patience
	if p.left <= 0 || !w.connected(t.node, p.servers.First, p.since, t.at) {
		return false
	}
	for others := uint64(p.servers.Others); others != 0; others &= others - 1 {
		if !w.connected(t.node, id.Node(bits.TrailingZeros64(others)), p.since, t.at) {
			return false
		}
	}
	by := min(t.wait, p.left)
	t.at, p.left = t.at+by, p.left-by
	w.queueTimer(slot)
	return true
}

// connected reports whether the connection from client to server has held from since until now. A server that has been paused for a
// whole request timeout has lost its connections, and completes no new one.
func (w *World) connected(client, server id.Node, since, now id.Duration) bool {
	if server == id.None {
		return false
	}
	s := &w.nodes[server]
	unresponsive := s.paused && now-s.pausedAt >= node.ResponseTimeout
	return !unresponsive && !w.separated(client, server) && w.flow(client, server).connectedSince <= since
}

// timeOut applies the timeout of a message, and reports whether the message is lost.
//
// The first request that takes too long still arrives. Its sender then drops the connection. A new one begins with ApiVersions, which
// has the same timeout, so no further request is sent until the round trip is short enough. A response that is too late is always lost.
func (w *World) timeOut(from id.Node, s *node.Send) (lost bool) {
	if s.Body.API().Answer() {
		return w.roundTrip(s.To, from) > s.Timeout || s.Via != 0 && w.roundTrip(s.To, s.Via) > s.Timeout
	}
	f, tooSlow := w.flow(from, s.To), w.roundTrip(from, s.To) > s.Timeout
	if f.timedOut == tooSlow {
		return tooSlow
	}
	f.timedOut, w.prints.links.known = tooSlow, false
	return false
}

// roundTrip returns how long the lasting faults and the latency make a request and its response take. A slow client also notices its
// timeout late, so its own delay does not count.
func (w *World) roundTrip(client, server id.Node) id.Duration {
	there, back, s := w.link(client, server), w.link(server, client), &w.nodes[server]
	return there.latency + there.delay + s.slow + s.answers + back.latency + back.delay
}

// disconnect fails the connection from client to server, and with it every request that has been sent so far.
func (w *World) disconnect(client, server id.Node) {
	w.flow(client, server).connectedSince = w.now + 1
}

// failConnection fails the connection that carries a message.
func (w *World) failConnection(from, to id.Node, b wire.Body) {
	switch {
	case from == id.None:
	case b.API().Answer():
		w.disconnect(to, from)
	default:
		w.disconnect(from, to)
	}
}

// failIfRefused fails the connection of a request to a node that has restarted, and has yet to open its port.
func (w *World) failIfRefused(n id.Node, in node.Input) {
	if w.nodes[n].life > 0 && in.Body != nil && !in.Body.API().Answer() && !w.listens(n) {
		w.failConnection(in.From, n, in.Body)
	}
}
