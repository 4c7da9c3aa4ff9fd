package mirror

import (
	"encoding/binary"
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/node"
	"mirrorsim/model/protocol"
	"mirrorsim/model/replica"
	"mirrorsim/model/wire"
)

// gather collects, on behalf of somebody else, what coordinators store and what other clusters say, before a request is
// answered here or passed on: a position lookup, a description, or an admin's request on its way to the controller.
type gather struct {
	slot     uint16
	from     id.Node
	request  wire.Body
	reads    []read
	asks     []ask // of a start
	chain    chain // of a lookup
	attempts uint8
}

// read is what the coordinator stores of a partition under a mirror.
type read struct {
	mirror      id.Mirror
	partition   id.Partition
	counts      bool    // of a lookup: the position is one of those that it asks for
	server      id.Node // that has yet to answer; id.None if there is none
	correlation uint32
	answer      *wire.ReadMirrorStatesResponse // nil while it is waited for
}

// begin asks for what g lacks.
func (m *Manager) begin(g *gather, env *replica.Env) {
	i := 0
	for i < len(m.gathers) && m.gathers[i].slot == uint16(i) {
		i++
	}
	g.slot = uint16(i)
	m.gathers = slices.Insert(m.gathers, i, g)
	if g.complete() {
		m.finish(g, wire.OK, env)
		return
	}
	m.sendReads(g, env)
	m.sendAsks(g, env)
	g.await(env)
}

// await starts the timeout of the unanswered requests.
func (g *gather) await(env *replica.Env) {
	servers := node.Servers{First: env.Self}
	for _, r := range g.reads {
		if r.answer == nil {
			servers.Add(r.server)
		}
	}
	for _, a := range g.asks {
		if !a.done {
			servers.Add(a.server)
		}
	}
	env.Out.AwaitAll(gatherTimer(g), servers, env.Settings.FetchTimeout)
}

// sendReads asks every coordinator that has not answered yet.
func (m *Manager) sendReads(g *gather, env *replica.Env) {
	// A lookup leads to a truncation. So can a PREPARING that is not committed yet, if the deletion of its mirror overlooks it.
	_, lookup := g.request.(*wire.LastMirroredPositionRequest)
	_, deletion := g.request.(*wire.DeleteMirrorRequest)
	barrier := (lookup || deletion) && env.Config.ReadRule() == protocol.ReadAfterBarrier
	for i := range g.reads {
		r := &g.reads[i]
		if r.answer != nil {
			continue
		}
		m.sequence++
		r.correlation, r.server = m.sequence, coordinatorOf(r.mirror, r.partition, env)
		if r.server != id.None {
			env.Out.Send(r.server, &wire.ReadMirrorStatesRequest{Mirror: r.mirror, Partition: r.partition,
				Life: env.Image.Life(r.mirror, r.partition.Topic), Barrier: barrier, Correlation: m.sequence})
		}
	}
}

func gatherTimer(g *gather) node.Timer {
	return node.Timer{Kind: TimerGather, Partition: id.Partition{Index: g.slot}}
}

// gathered takes a coordinator's answer if a gathering waits for it. A lookup and a description pass a failure on at once,
// for who asked decides (D13) or asks again; a check asks again after a back-off, until the client's request has timed out.
func (m *Manager) gathered(res *wire.ReadMirrorStatesResponse, env *replica.Env) bool {
	for _, g := range m.gathers {
		for i := range g.reads {
			if g.reads[i].answer != nil || g.reads[i].correlation != res.Correlation {
				continue
			}
			switch {
			case res.Code == wire.OK:
				g.reads[i].answer = res
				m.proceedGather(g, env)
			case g.once():
				m.finish(g, res.Code, env)
			default:
				g.reads[i].server = id.None
				env.Out.Arm(gatherTimer(g), env.Settings.RetryBackoff, env.Settings.RetryBackoff/5)
			}
			return true
		}
	}
	return false
}

// once tells whether a gathering gives up at the first failure.
func (g *gather) once() bool {
	switch g.request.(type) {
	case *wire.LastMirroredPositionRequest, *wire.DescribeMirrorsRequest:
		return true
	}
	return false
}

// proceedGather ends a gathering that has all it asked for, unless that gives it something more to ask.
func (m *Manager) proceedGather(g *gather, env *replica.Env) {
	if g.complete() && !m.asksUpstream(g, env) {
		m.finish(g, wire.OK, env)
	}
}

func (g *gather) complete() bool {
	for i := range g.reads {
		if g.reads[i].answer == nil {
			return false
		}
	}
	for i := range g.asks {
		if !g.asks[i].done {
			return false
		}
	}
	return true
}

// gatherTries bounds how often a check asks: about as long as a client waits.
const gatherTries = 15

func (m *Manager) gatherAgain(slot uint16, env *replica.Env) {
	for _, g := range m.gathers {
		if g.slot != slot {
			continue
		}
		if g.chain.asked != 0 {
			m.upstream = g.chain.broker + 1 // only now, because a question that goes round a loop has to reach a live broker each time
		}
		if g.attempts++; g.once() || g.attempts > gatherTries {
			m.finish(g, wire.RequestTimedOut, env)
			return
		}
		m.sendReads(g, env)
		m.sendAsks(g, env)
		if g.complete() {
			m.finish(g, wire.OK, env)
			return
		}
		g.await(env)
		return
	}
}

// finish answers the request, or forwards it with what was read.
func (m *Manager) finish(g *gather, code wire.Code, env *replica.Env) {
	m.gathers = slices.DeleteFunc(m.gathers, func(x *gather) bool { return x == g })
	env.Out.Cancel(gatherTimer(g))
	switch r := g.request.(type) {
	case *wire.LastMirroredPositionRequest:
		env.Out.Send(g.from, g.position(r, code, env))
	case *wire.DescribeMirrorsRequest:
		env.Out.Send(g.from, m.described(g, r, code, env))
	default:
		if code != wire.OK {
			env.Out.Send(g.from, wire.Refuse(r, code))
			return
		}
		Forward(g.from, g.filled(), env)
	}
}

func (g *gather) clone() *gather {
	c := *g
	c.reads = append([]read(nil), g.reads...)
	c.asks = append([]ask(nil), g.asks...)
	return &c
}

// appendGathers appends the gatherings under way, correlations apart.
func (m *Manager) appendGathers(dst []byte) []byte {
	dst = append(dst, m.upstream)
	for _, g := range m.gathers {
		words := []uint64{uint64(g.from) | uint64(g.attempts)<<8 | uint64(g.slot)<<16 | uint64(g.request.API())<<32, uint64(len(g.reads)),
			uint64(g.chain.mirror) | uint64(flags(g.chain.stopping, g.chain.asked != 0))<<8 | uint64(g.chain.broker)<<16, uint64(len(g.asks))}
		words = g.request.Words(words)
		for i := range g.reads {
			r := &g.reads[i]
			words = append(words, uint64(r.mirror)|uint64(r.partition.Word())<<8|uint64(flags(r.counts))<<40|uint64(r.server)<<48)
			if r.answer != nil {
				words = r.answer.Words(words)
			}
		}
		for i := range g.asks {
			words = g.asks[i].words(words)
		}
		for _, w := range words {
			dst = binary.LittleEndian.AppendUint64(dst, w)
		}
	}
	return dst
}
