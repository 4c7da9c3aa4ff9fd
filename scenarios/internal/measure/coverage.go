package measure

import (
	"slices"

	"mirrorsim/checkers"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// Coverage is which of the situations that a sweep must meet a run has met, by its history.
type Coverage struct {
	FinishedStop     bool // every partition of a mirrored topic was STOPPED and writable at one time
	FinishedFailback bool // later every partition was MIRRORING with lag 0 on the other cluster, at one time
	// FaultWhileAligningOrStopping: while a partition was PREPARING or STOPPING a node was down or hindered, or a link was
	// cut or slow, other than for good, or a message was caught.
	FaultWhileAligningOrStopping bool
	LostAtFailover               bool // the loss report lists a record as lost at a failover
	PermanentFault               bool // a node was down for good in the second phase
}

// Covering folds the history into the facts of Coverage.
type Covering struct {
	Coverage
	cluster  []id.Cluster // by node; never changed
	down     []bool       // by node
	impaired []bool       // by link: cut, or slow
	hindered []bool       // by node and hindrance
	faults   int          // nodes that are down or hindered, and links that are cut or slow
	promoted id.Cluster   // the first cluster to finish a stop; set with FinishedStop
	Over     bool         // the second phase has begun: its faults are for good
	waiting  cursor
	forks    Coverage // what the forks with a lasting fault have met
}

// NewCovering returns the Covering of a run that has not begun. cluster has the cluster of each node.
func NewCovering(cluster []id.Cluster) Covering {
	n := len(cluster)
	return Covering{cluster: cluster, down: make([]bool, n), impaired: make([]bool, n*n),
		hindered: make([]bool, n*event.Hindrances)}
}

// Clone returns a copy for a fork.
func (c *Covering) Clone() Covering {
	d := *c
	d.down, d.impaired = slices.Clone(c.down), slices.Clone(c.impaired)
	d.hindered = slices.Clone(c.hindered)
	return d
}

// AddFork notes what a fork with a lasting fault has met. It does not change what the run itself is still looking for.
func (c *Covering) AddFork(fork Coverage) { c.forks = c.forks.or(fork) }

// Met returns the situations that the run or one of those forks has met.
func (c *Covering) Met() Coverage { return c.or(c.forks) }

func (c Coverage) or(d Coverage) Coverage {
	return Coverage{
		FinishedStop:                 c.FinishedStop || d.FinishedStop,
		FinishedFailback:             c.FinishedFailback || d.FinishedFailback,
		FaultWhileAligningOrStopping: c.FaultWhileAligningOrStopping || d.FaultWhileAligningOrStopping,
		LostAtFailover:               c.LostAtFailover || d.LostAtFailover,
		PermanentFault:               c.PermanentFault || d.PermanentFault,
	}
}

// Observe takes in an event that l has folded in already.
func (c *Covering) Observe(l *checkers.Ledger, e *event.Event) {
	switch e.Kind {
	case event.Started:
		c.set(&c.down[e.Node], false)
	case event.Crashed:
		c.set(&c.down[e.Node], true)
		c.set(c.hindrance(e.Node, event.Paused), false) // it ends with the process
		c.faultDuring(l)
	case event.LinkSet:
		link := typed.AsLinkSet(e)
		c.set(&c.impaired[int(e.Node)*len(c.cluster)+int(link.To)], !link.Up || link.Delay > 0)
		c.faultDuring(l)
	case event.NodeSet:
		fault := typed.AsNodeSet(e)
		c.set(c.hindrance(e.Node, fault.Hindrance), fault.Begins)
		c.faultDuring(l)
	case event.Caught:
		c.faults++
		c.faultDuring(l)
		c.faults--
	case event.StateCommitted:
		c.FaultWhileAligningOrStopping = c.FaultWhileAligningOrStopping || c.faulty() && moving(typed.AsStateCommitted(e).State)
		c.stop(l, e)
		c.failedBack(l, e)
	case event.WritableChanged:
		c.stop(l, e)
	case event.MirrorFetched, event.HighWatermark:
		c.failedBack(l, e)
	}
}

func (c *Covering) hindrance(n id.Node, h event.Hindrance) *bool {
	return &c.hindered[int(n)*event.Hindrances+int(h)]
}

// set keeps count of the faults in force.
func (c *Covering) set(fault *bool, on bool) {
	c.faults += int(id.Bit(on)) - int(id.Bit(*fault))
	*fault = on
}

// faulty tells whether a fault is in force that is not for good.
func (c *Covering) faulty() bool { return c.faults > 0 && !c.Over }

// faultDuring takes in a fault event. It scans the partitions only while the result can still change.
func (c *Covering) faultDuring(l *checkers.Ledger) {
	c.FaultWhileAligningOrStopping = c.FaultWhileAligningOrStopping || c.faulty() && c.inMotion(l)
}

func moving(s record.State) bool { return s == record.Preparing || s == record.Stopping }

// inMotion tells whether a partition is PREPARING or STOPPING on any cluster. It is asked when a fault falls.
func (c *Covering) inMotion(l *checkers.Ledger) bool {
	for _, p := range l.Partitions() {
		for n := range slices.Max(c.cluster) + 1 {
			if moving(l.State(n, p)) {
				return true
			}
		}
	}
	return false
}

// cursor is the slot of the partition that last failed a condition. The next search begins there, which keeps waiting linear.
type cursor int

// every reports whether so holds for all partitions of topic t on cluster c.
func (at *cursor) every(l *checkers.Ledger, c id.Cluster, t id.Topic, so func(*checkers.Ledger, id.Cluster, id.Partition) bool) bool {
	for range l.Parts {
		if p := l.Parts[*at].ID; p.Topic == t && !so(l, c, p) {
			return false
		}
		*at = (*at + 1) % cursor(len(l.Parts))
	}
	return true
}

func isWritable(l *checkers.Ledger, c id.Cluster, p id.Partition) bool {
	return l.State(c, p) == record.Stopped && l.Writable(c, p)
}

func isCaughtUp(l *checkers.Ledger, c id.Cluster, p id.Partition) bool {
	lag, known := l.Lag(c, p)
	return known && lag == 0 && l.State(c, p) == record.Mirroring
}

func isPromoted(l *checkers.Ledger, c id.Cluster, p id.Partition) bool {
	return l.Desired(c, p) == record.WantStopped && isWritable(l, c, p)
}

func (c *Covering) stop(l *checkers.Ledger, e *event.Event) {
	if !c.FinishedStop && c.everyPartition(l, e, isPromoted) {
		c.promoted, c.FinishedStop = c.cluster[e.Node], true
	}
}

func (c *Covering) failedBack(l *checkers.Ledger, e *event.Event) {
	if c.FinishedFailback || !c.FinishedStop || c.promoted == c.cluster[e.Node] {
		return
	}
	c.FinishedFailback = c.everyPartition(l, e, isCaughtUp)
}

// everyPartition reports whether so holds for all partitions of the event's topic, on its cluster. Trying the event's own partition first
// keeps the events of other topics from moving the cursor through every slot.
func (c *Covering) everyPartition(l *checkers.Ledger, e *event.Event, so func(*checkers.Ledger, id.Cluster, id.Partition) bool) bool {
	on := c.cluster[e.Node]
	return (l.Seek(e.Partition) == nil || so(l, on, e.Partition)) && c.waiting.every(l, on, e.Partition.Topic, so)
}
