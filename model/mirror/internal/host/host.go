package host

import (
	"cmp"

	"mirrorsim/model/id"
	"mirrorsim/model/internal/refill"
	"mirrorsim/model/leader"
	"mirrorsim/model/metadata"
	"mirrorsim/model/point"
	"mirrorsim/model/replica"
	"mirrorsim/model/wire"
)

// host runs the machine of one partition.
type host struct {
	id      id.Partition
	replica *replica.Replica
	mirror  id.Mirror

	machine leader.Machine
	access  leader.Access
	shown   shownMetadata // in the machine's last input
	last    leader.Kind   // of that input
	inputs  uint64        // a digest of all inputs, which determine the machine's state
	busy    int           // inputs since the machine last waited or made progress

	// The queues, in the order in which run serves them.
	heldAt   point.Point
	points   []point.Point
	commands []leader.Command
	replies  []reply

	calls    []call
	backOffs uint8 // requests with BackOff since the last success
	source   sourceState
	fetched  *wire.FetchResponse // the last one that the machine has seen without an error
	side     refill.SideLog
	seen     observed
}

// reply is an input that waits for its turn. Its View is filled in then.
type reply struct {
	leader.Input
	response *wire.FetchResponse // of a Fetch
}

// partition is a host together with its broker, for the duration of one input.
type partition struct {
	*host
	Env
}

func (h *host) with(env Env) partition { return partition{h, env} }

func (env Env) clusterNumber() uint8 { return cmp.Or(env.Number, uint8(env.Cluster)+1) }

func newHost(r *replica.Replica, t *metadata.Topic, env Env) *host {
	const millisecond = id.Millisecond
	config := &leader.Config{
		Revision:       env.Config.Leader.Revision,
		Node:           int32(env.Self),
		Topic:          t.Name,
		Partition:      int32(r.ID().Index),
		ClusterNumber:  env.clusterNumber(),
		RetryMillis:    int64(env.Settings.FailureRetry / millisecond),
		RetryMaxMillis: int64(env.Settings.FailureRetryMax / millisecond),
		RetryAttempts:  env.Settings.FailureAttempts,
	}
	h := &host{id: r.ID(), replica: r, mirror: t.Mirror, source: sourceState{leader: id.None}}
	h.machine = env.Config.Leader.New(env.Config.Reference())
	h.shown = h.with(env).metadata()
	h.reply(leader.Input{Kind: leader.Elected, Config: config})
	return h
}

// run works through the queues, and returns the failpoint that it has reached, or point.None once they are empty.
// The machine gets no input until all of its commands have run, and no reply until it has heard of the latest metadata.
func (p partition) run() point.Point {
	for {
		p.observeStop()
		switch {
		case len(p.points) > 0:
			at := p.points[0]
			p.points = p.points[1:]
			return at
		case len(p.commands) > 0:
			if next := p.commands[0]; p.announce(&next) {
				p.commands = p.commands[1:]
				p.execute(next)
			}
		case p.metadata() != p.shown:
			p.metadataChanged()
		case p.answerSatisfied():
		case len(p.replies) > 0:
			next := p.replies[0]
			p.replies = p.replies[1:]
			p.deliver(next)
		default:
			return point.None
		}
	}
}

func (p partition) metadataChanged() {
	now := p.metadata()
	if now.leaderEpoch != p.shown.leaderEpoch {
		p.fetcherStopped() // the next fetch starts one in the new epoch
	}
	p.shown = now
	p.step(leader.Input{Kind: leader.Changed})
}

func (p partition) deliver(r reply) {
	if r.Record != nil {
		p.stateKnown(r.Kind, r.Record)
	}
	if r.response == nil {
		p.step(r.Input)
		return
	}
	matches := p.matchesLog(r.response)
	if r.Fetched != nil {
		p.fetched = r.response
	}
	p.step(r.Input)
	p.fetchDelivered(r.response, matches)
}

// step passes one input to the machine, applies its access and queues its commands.
func (p partition) step(in leader.Input) {
	in.View = p.view()
	p.last, p.inputs = in.Kind, mixInput(p.inputs, &in)
	p.reportCauses(&in)
	out := p.checkedStep(in)
	p.commands = out.Commands
	if out.Access.Produce {
		p.actsOnState()
	}
	p.setWritable(out.Access.Produce)
	p.access = out.Access
}

func (h *host) reply(in leader.Input) { h.replies = append(h.replies, reply{Input: in}) }

func (h *host) status() Status {
	s := Status{State: h.seen.state, StateKnown: h.seen.known, Writable: h.access.Produce, SyncOffsets: h.access.OffsetSync}
	switch h.access.Markers {
	case leader.AcceptMarkers:
		s.MarkerError = wire.OK
	case leader.RefuseMarkers:
		s.MarkerError = wire.ReadOnlyTopic
	case leader.RetryMarkers:
		s.MarkerError = wire.NotLeaderOrFollower
	}
	if h.seen.hasSourceHW {
		s.Lag, s.LagKnown = h.seen.sourceHW-h.replica.Log.HighWatermark(), true
	}
	return s
}
