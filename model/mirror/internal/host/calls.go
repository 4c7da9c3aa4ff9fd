package host

import (
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/leader"
	"mirrorsim/model/mirror/internal/metasync"
	"mirrorsim/model/node"
	"mirrorsim/model/point"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// requestKinds are the commands that have a reply. The index of each identifies its timer.
var requestKinds = [...]leader.Kind{
	leader.ReadState, leader.WriteState, leader.WriteLME, leader.LookUpOwn, leader.LookUp, leader.FindSource, leader.Fetch, leader.Refill,
	leader.Append, leader.AppendMarkers, leader.Truncate, leader.Bump, leader.LowerOffsets, leader.Await, leader.Sleep,
}

const maxDoublings = 16

// call is an outstanding request. Its timer is armed: for the timeout if it is in flight, and otherwise for its next attempt.
type call struct {
	leader.Command
	inFlight    bool
	correlation uint32
	attempts    uint8 // back-offs so far

	duringStop bool    // it was made in STOPPING
	to         id.Node // Fetch, Refill: the receiver
	forSideLog bool    // Fetch, Refill: the attempt in flight reads below the log end
	token      int64   // LowerOffsets: the fencing token
	acked      uint64  // LowerOffsets: a bit for each partition of __consumer_offsets that has answered

	pending metasync.PendingLookup // LookUp: while the request in flight is DescribeConfigs
}

func (p partition) startCall(c leader.Command) {
	p.calls = append(p.calls, call{Command: c, duringStop: p.seen.state == record.Stopping})
	started := &p.calls[len(p.calls)-1]
	if !c.BackOff {
		p.attempt(started)
		return
	}
	started.attempts, p.backOffs = p.backOffs, min(p.backOffs+1, maxDoublings)
	p.backOff(started)
}

// call returns the outstanding request of a kind, or nil. The pointer is valid until a call starts or ends.
func (h *host) call(kind leader.Kind) *call {
	for i := range h.calls {
		if h.calls[i].Kind == kind {
			return &h.calls[i]
		}
	}
	return nil
}

// cancel ends the request of a kind, and drops its reply if that is queued.
func (p partition) cancel(kind leader.Kind) {
	if c := p.call(kind); c != nil {
		p.Out.Cancel(p.timerOf(c))
		p.calls = slices.DeleteFunc(p.calls, func(c call) bool { return c.Kind == kind })
	}
	p.replies = slices.DeleteFunc(p.replies, func(r reply) bool { return r.Kind == kind })
}

// answer ends a request with a reply, which the machine gets after the given failpoints.
func (p partition) answer(in leader.Input, after ...point.Point) {
	p.cancel(in.Kind)
	p.reply(in)
	p.points = append(p.points, after...)
}

// answerSatisfied answers one request whose condition has come true, and reports whether there was one.
func (p partition) answerSatisfied() bool {
	if c := p.call(leader.Await); c != nil && c.Until.Committed {
		p.replica.CommitWaiting(p.Env.Env)
	}
	if c := p.call(leader.Await); c != nil && p.replication().Meets(c.Until) {
		p.answer(leader.Input{Kind: leader.Await})
		return true
	}
	if c := p.call(leader.Bump); c != nil && p.replica.LeaderEpoch() >= c.Epoch {
		p.stopRequestDone(c)
		p.answer(leader.Input{Kind: leader.Bump})
		return true
	}
	return false
}

// watchesReplication reports whether the progress of a follower can give the host something to do.
func (h *host) watchesReplication() bool {
	return h.seen.state == record.Stopping || h.call(leader.Await) != nil
}

func (p partition) timerOf(c *call) node.Timer {
	return node.Timer{Kind: p.Timer, Partition: p.id, Peer: id.Node(slices.Index(requestKinds[:], c.Kind))}
}

// backOff schedules the next attempt, twice as late as the last.
func (p partition) backOff(c *call) {
	s := p.Settings
	p.Out.Arm(p.timerOf(c), min(s.RetryBackoff<<c.attempts, s.RetryBackoffMax), s.RetryBackoff/5)
	c.inFlight, c.attempts = false, min(c.attempts+1, maxDoublings)
}

// expect starts the timeout of an attempt that goes to server, and returns its correlation id. Responses to earlier attempts are then
// ignored. A failed connection is noticed within interval.
func (p partition) expect(c *call, server id.Node, interval id.Duration) uint32 {
	c.inFlight, c.correlation = true, p.NextCorrelation()
	p.Out.Await(p.timerOf(c), server, interval)
	return c.correlation
}

// fired handles the end of a back-off or a sleep, or a timeout.
func (p partition) fired(t node.Timer) {
	c := p.call(requestKinds[t.Peer])
	if c == nil {
		return
	}
	if c.Kind != leader.Sleep || c.Millis > 0 {
		p.busy = 0
	}
	if c.inFlight {
		p.reportTimeout(c.Kind)
	}
	switch {
	case !c.inFlight:
		p.attempt(c)
	case c.Kind == leader.Sleep:
		p.answer(leader.Input{Kind: c.Kind})
	case c.Kind == leader.Fetch, c.Kind == leader.Refill:
		p.answer(leader.Input{Kind: c.Kind, Error: leader.TimedOut})
	case (c.Kind == leader.LookUp || c.Kind == leader.FindSource) && p.sourceTimedOut():
		p.answer(leader.Input{Kind: c.Kind, Failure: leader.SourceUnreachable})
	default:
		p.attempt(c)
	}
}

// send drops a request whose receiver is unknown. Its timeout then repeats it.
func (p partition) send(to id.Node, request wire.Body) {
	if to != id.None {
		p.Out.Send(to, request)
	}
}
