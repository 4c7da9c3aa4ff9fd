package host

import (
	"cmp"
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/leader"
	"mirrorsim/model/metadata"
	"mirrorsim/model/node"
	"mirrorsim/model/point"
	"mirrorsim/model/record"
	"mirrorsim/model/replica"
	"mirrorsim/model/wire"
)

// Env is the broker, for the duration of one input.
type Env struct {
	*replica.Env
	Manager
	Timer uint8 // the kind of timer whose expiry the broker reports with Fired
}

// Manager is what a host needs from the mirror manager.
type Manager interface {
	NextCorrelation() uint32
	// RaiseFence returns a fencing token for r that is above every earlier one.
	RaiseFence(r *replica.Replica) int64
	// AwaitsConfigs reports whether the configs in a lookup's response have yet to be applied here.
	AwaitsConfigs(x id.Mirror, res *wire.LastMirroredPositionResponse, env *replica.Env) bool
}

// Hosts has a host for each mirrored partition that a broker leads. The zero value is empty.
type Hosts struct {
	list []*host        // ordered by partition
	held []id.Partition // in the order in which they reached a failpoint
}

// Changed reports that this broker leads r, and that its leadership or its topic's metadata may have changed.
func (s *Hosts) Changed(r *replica.Replica, t *metadata.Topic, env Env) {
	h := s.find(r.ID())
	switch {
	case h != nil && t.Desired == record.WantNone:
		s.remove(h, env) // an ordinary, writable topic from now on
	case h != nil && t.Mirror == h.mirror:
		s.run(h, env)
	case t.Desired != record.WantNone:
		s.Lost(r.ID(), env) // each mirror stores its own state
		h = newHost(r, t, env)
		i, _ := s.search(r.ID())
		s.list = slices.Insert(s.list, i, h)
		s.run(h, env)
	}
}

// Lost reports that this broker no longer leads x. The machine is dropped, whatever it was doing.
func (s *Hosts) Lost(x id.Partition, env Env) {
	if h := s.find(x); h != nil {
		h.with(env).setWritable(false)
		s.remove(h, env)
	}
}

func (s *Hosts) remove(h *host, env Env) {
	p := h.with(env)
	for len(p.calls) > 0 {
		p.cancel(p.calls[0].Kind)
	}
	p.fetcherStopped()
	s.list = slices.DeleteFunc(s.list, func(other *host) bool { return other == h })
	s.held = slices.DeleteFunc(s.held, func(x id.Partition) bool { return x == h.id })
}

// Progressed reports that the ISR, the high watermark or a follower's log end offset of x may have changed.
func (s *Hosts) Progressed(x id.Partition, env Env) {
	if h := s.find(x); h != nil && h.watchesReplication() {
		s.run(h, env)
	}
}

// Scan lets every host look for a change of which it was not told.
func (s *Hosts) Scan(env Env) {
	for _, h := range s.list {
		s.run(h, env)
	}
}

// SyncSourceLeaders asks the source who leads each partition whose machine is fetching (source-leader=synced).
func (s *Hosts) SyncSourceLeaders(env Env) {
	for _, h := range s.list {
		if h.call(leader.Fetch) != nil || h.call(leader.Refill) != nil {
			h.source.newest.Sync(h.mirror, h.id, env.NextCorrelation, env.Env)
		}
	}
}

// Fired handles the timeout or back-off of a request.
func (s *Hosts) Fired(t node.Timer, env Env) {
	if h := s.find(t.Partition); h != nil {
		h.with(env).fired(t)
		s.run(h, env)
	}
}

// Responded passes on a response about partition x, and reports whether x has a host.
func (s *Hosts) Responded(from id.Node, x id.Partition, correlation uint32, res wire.Body, env Env) bool {
	h := s.find(x)
	if h != nil {
		h.with(env).responded(from, correlation, res)
		s.run(h, env)
	}
	return h != nil
}

// ConfigsDescribed passes the source's configs to the host whose lookup has asked for them, if there is one.
func (s *Hosts) ConfigsDescribed(configs *wire.DescribeConfigsResponse, env Env) {
	for _, h := range s.list {
		if c := h.call(leader.LookUp); c != nil && c.pending.Waiting() && c.correlation == configs.Correlation {
			from, res := c.pending.Complete(configs)
			h.with(env).lookedUp(c, from, res)
			s.run(h, env)
			return
		}
	}
}

// run lets h continue until it has nothing to do or reaches a failpoint. A host at a failpoint only queues its inputs.
func (s *Hosts) run(h *host, env Env) {
	if h.heldAt != point.None {
		return
	}
	if h.heldAt = h.with(env).run(); h.heldAt != point.None {
		s.held = append(s.held, h.id)
	}
}

// Point returns the failpoint that a host has reached first, or point.None.
func (s *Hosts) Point() point.Point {
	if len(s.held) == 0 {
		return point.None
	}
	return s.find(s.held[0]).heldAt
}

// Resume continues after that failpoint, which must exist, and returns the partition.
func (s *Hosts) Resume(env Env) id.Partition {
	h := s.find(s.held[0])
	s.held = slices.Delete(s.held, 0, 1)
	h.heldAt = point.None
	s.run(h, env)
	return h.id
}

// Status is what the rest of the broker needs to know about a hosted partition. The zero value admits nobody.
type Status struct {
	State       record.State // last read or stored
	StateKnown  bool
	Writable    bool
	SyncOffsets bool
	MarkerError wire.Code // for a local transaction coordinator, while the topic follows its source
	Lag         int64
	LagKnown    bool
}

// Status returns the status of x, and whether x has a host.
func (s *Hosts) Status(x id.Partition) (Status, bool) {
	h := s.find(x)
	if h == nil {
		return Status{}, false
	}
	return h.status(), true
}

func (s *Hosts) search(x id.Partition) (int, bool) {
	return slices.BinarySearchFunc(s.list, x.Word(), func(h *host, word uint32) int { return cmp.Compare(h.id.Word(), word) })
}

func (s *Hosts) find(x id.Partition) *host {
	if i, ok := s.search(x); ok {
		return s.list[i]
	}
	return nil
}
