package intent

import (
	"slices"

	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/spell"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// intentObeyed: once PAUSING, PAUSED, STOPPING or STOPPED is stored and its action has run, the broker that ran it appends
// no mirrored batch any more, until another state is stored. The action has run when the fetchers step of the stop is done,
// or when the leader has entered one of the others. A broker that lost the leadership meanwhile begins anew.
//
// Between a leader's sight of the intent and that moment appends are legal, for at most intentBound while its coordinator
// can be reached. No event says that, so the time is counted from the last thing that may have delayed it: the end of a fault
// of a server that it needs, a registration or a controller that changed, and a request to the coordinator that was refused or repeated.
type intentObeyed struct {
	checks.Defaults
	halts  []halt // by slot of the partition and cluster
	sights []sight
}

// intentBound is how long a leader that sees a pause or a stop may go on mirroring while nothing goes wrong: four times
// what a request that is lost costs.
const intentBound = 120 * id.Second

// halt is what is known of a pause or a stop of one partition on one cluster.
type halt struct {
	stored   record.State // if isStored
	isStored bool
	storedAt uint64
	ran      bool // the action, by node
	node     id.Node
	asked    bool // the leader waits for its coordinator
	trouble  id.Duration
}

// sight is that a broker sees a topic that is not to be mirrored.
type sight struct {
	node  id.Node
	topic id.Topic
	at    id.Duration
	index uint64
}

// Properties are those that this checker judges.
func (*intentObeyed) Properties() []property.ID { return []property.ID{property.IntentObeyed} }

// Kinds are the events that it looks at.
func (*intentObeyed) Kinds() []event.Kind {
	return []event.Kind{event.IntentSeen, event.StateStored, event.StateEntered, event.StopStepDone, event.BecameFollower,
		event.Crashed, event.StateReadCalled, event.StateWriteCalled, event.PositionWriteCalled, event.StateReadReturned,
		event.StateWriteReturned, event.PositionWriteReturned, event.Appended}
}

// Clone copies what is known of the partitions.
func (c *intentObeyed) Clone() checks.Checker {
	return &intentObeyed{halts: slices.Clone(c.halts), sights: slices.Clone(c.sights)}
}

// AppendState appends what is stored and what has run.
func (c *intentObeyed) AppendState(dst []byte) []byte {
	for i := range c.halts {
		h := &c.halts[i]
		dst = append(dst, byte(h.stored), id.Bit(h.isStored)|id.Bit(h.ran)<<1|id.Bit(h.asked)<<2, byte(h.node))
	}
	for _, x := range c.sights {
		dst = ledger.Words(dst, uint64(x.node)<<16|uint64(x.topic))
	}
	return dst
}

// halts tells whether a state is one in which nothing is mirrored.
func halts(s record.State) bool {
	return s == record.Pausing || s == record.Paused || s == record.Stopping || s == record.Stopped
}

// Observe judges e.
func (c *intentObeyed) Observe(l *ledger.Ledger, e *event.Event, r *checks.Reporter) {
	switch e.Kind {
	case event.Appended:
		if appended := typed.AsAppended(e); appended.Origin == event.FromMirror {
			c.appended(l, appended, e, r)
		}
		return
	case event.IntentSeen:
		c.seen(e)
		return
	case event.Crashed:
		c.sights = slices.DeleteFunc(c.sights, func(x sight) bool { return x.node == e.Node })
		for i := range c.halts {
			c.halts[i].ran = c.halts[i].ran && c.halts[i].node != e.Node
		}
		return
	}
	cl := l.Cluster(e.Node)
	if cl == ledger.NoCluster {
		return
	}
	h := c.halt(l, l.Seek(e.Partition), cl)
	switch e.Kind {
	case event.StateStored:
		c.stored(l, h, cl, e, r)
	case event.StateEntered:
		if s := typed.AsStateEntered(e).State; s != record.Stopping {
			h.run(e.Node, halts(s), r)
		}
	case event.StopStepDone:
		if typed.AsStopStepDone(e).Step == protocol.StepFetchers {
			h.run(e.Node, true, r)
		}
	case event.BecameFollower:
		h.ran = h.ran && h.node != e.Node
	default:
		h.ask(e)
	}
}

func (c *intentObeyed) halt(l *ledger.Ledger, pt *ledger.Part, cl id.Cluster) *halt {
	k := int(pt.Slot)*l.Clusters + int(cl)
	for len(c.halts) <= k {
		c.halts = append(c.halts, halt{node: id.None})
	}
	return &c.halts[k]
}

func (c *intentObeyed) seen(e *event.Event) {
	want := typed.AsIntentSeen(e).Desired
	is := func(x sight) bool { return x.node == e.Node && x.topic == e.Partition.Topic }
	switch i := slices.IndexFunc(c.sights, is); {
	case want != record.WantPaused && want != record.WantStopped:
		c.sights = slices.DeleteFunc(c.sights, is)
	case i < 0:
		c.sights = append(c.sights, sight{e.Node, e.Partition.Topic, e.At, e.Index})
	}
}

// stored takes a state as stored. A coordinator that was deposed may append what nobody will hear of.
func (c *intentObeyed) stored(l *ledger.Ledger, h *halt, cl id.Cluster, e *event.Event, r *checks.Reporter) {
	if l.Mirrors.IsDeposedCoordinator(cl, e.Node) {
		return
	}
	s := typed.AsStateStored(e).State
	h.stored, h.isStored, h.storedAt = s, halts(s), e.Index
	if h.isStored && h.ran {
		r.Exercised(property.IntentObeyed)
	}
}

// run notes that node has, or has not, run the action of a pause or a stop.
func (h *halt) run(node id.Node, ran bool, r *checks.Reporter) {
	if ran && h.isStored {
		r.Exercised(property.IntentObeyed)
	}
	h.ran, h.node = ran, node
}

// ask follows the requests to the coordinator: one that is called again before it has returned was lost.
func (h *halt) ask(e *event.Event) {
	switch e.Kind {
	case event.StateReadCalled, event.StateWriteCalled, event.PositionWriteCalled:
		if h.asked {
			h.trouble = e.At
		}
		h.asked = true
	default:
		if code, _ := typed.Code(e); code != wire.OK {
			h.trouble = e.At
		}
		h.asked = false
	}
}

// appended judges a mirrored batch.
func (c *intentObeyed) appended(l *ledger.Ledger, mirrored typed.Appended, e *event.Event, r *checks.Reporter) {
	pt := l.Seek(e.Partition)
	cl := l.Cluster(e.Node)
	h := c.halt(l, pt, cl)
	if h.isStored && h.ran && h.node == e.Node {
		subject := checks.Replica(l, symptom.LateMirroring, pt, e.Node).Batch(mirrored.Batch).InState(h.stored)
		r.Violated(property.IntentObeyed, subject.Complaint(subject.Replica()+" appended "+spell.Batch(mirrored.Batch)+
			" from the source in leader epoch "+spell.Num(int64(mirrored.LeaderEpoch))+
			", after "+h.stored.Name(l.Topology.Names)+" was stored and the fetcher was removed",
			h.stored.Name(l.Topology.Names)+" is stored, and "+l.Name(e.Node)+" has removed its fetcher",
			l.Name(e.Node)+" appended "+spell.Batch(mirrored.Batch)+" from the source", h.storedAt, e))
	}
	for i := range c.sights {
		x := &c.sights[i]
		if x.node != e.Node || x.topic != pt.ID.Topic {
			continue
		}
		work := checks.Transition(pt, cl, e.Node)
		if class, due := checks.Structural(r).Bounded(l, work, max(x.at, h.trouble), checks.After(l, intentBound)); due {
			subject := checks.Replica(l, symptom.LateMirroring, pt, e.Node).Batch(mirrored.Batch)
			class.Violated(property.IntentObeyed, subject.Complaint(subject.Replica()+" appended "+spell.Batch(mirrored.Batch)+" from the source "+
				(e.At-x.at).String()+" after it saw the desired state '"+l.Topic(pt).Seen[e.Node].String()+
				"', and no fault explains the delay",
				l.Name(e.Node)+" saw the desired state change to "+l.Topic(pt).Seen[e.Node].String(),
				l.Name(e.Node)+" still appended "+spell.Batch(mirrored.Batch)+" from the source", x.index, e))
		}
	}
}
