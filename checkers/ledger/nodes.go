package ledger

import (
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
)

// nodeState is what the world and the metadata log say of a node.
type nodeState struct {
	Cluster     id.Cluster
	Down        bool
	Fenced      bool          // the controller does not elect it
	lostPower   bool          // its last crash was a power loss
	lossUnheard bool          // it has lost writes, and has not been unfenced since. A later clean shutdown does not bring them back
	erased      bool          // its disk was lost, and it has not restarted since
	WasFull     bool          // its disk has been full
	States      *id.Partition // the partition of __mirror_state that it has appended to last; nil if it has to none

	MetadataLog bool // it has announced a controller's election
}

// setFenced records the controller's decision. If the broker is down, that is about an incarnation which has ended.
func (n *nodeState) setFenced(fenced bool) {
	n.Fenced, n.lossUnheard = fenced, n.lossUnheard && (fenced || n.Down)
}

// Controller is the active controller of c as its metadata log says, id.None before the first.
func (md *Metadata) Controller(c id.Cluster) id.Node { return md.controllers[c] }

// IsControl reports whether a node is a metadata log or an active controller.
func (md *Metadata) IsControl(n id.Node) bool {
	return md.Nodes[n].MetadataLog || slices.Contains(md.controllers, n)
}

// Coordinates tells whether n leads a partition of __mirror_state of its cluster by the metadata log.
func (md *Metadata) Coordinates(n id.Node) bool {
	c := md.ledger.Cluster(n)
	return c != NoCluster && slices.ContainsFunc(md.ledger.Parts, func(pt *Part) bool {
		return md.Topics[pt.Topic].MirrorStates && pt.In[c].Leader == n
	})
}

// Up returns the running nodes among those that a set can hold, which include all brokers.
func (md *Metadata) Up() (up id.Set) {
	for n := range min(len(md.Nodes), id.MaxBrokers) {
		if !md.Nodes[n].Down {
			up = up.With(id.Node(n))
		}
	}
	return up
}

// foldNode applies a start, a crash or an injected fault to the state of its node.
func (md *Metadata) foldNode(e *event.Event) {
	md.LastChange = e.At
	n := &md.Nodes[e.Node]
	switch e.Kind {
	case event.NodeSet:
		n.WasFull = n.WasFull || typed.AsNodeSet(e).Hindrance == event.DiskFull
	case event.Started:
		md.started = true
		n.Down, n.erased = false, false
	case event.Crashed:
		cause := typed.AsCrashed(e).Cause
		n.Down, n.lostPower = true, n.Down && n.lostPower || cause.LosesWrites()
		n.lossUnheard = n.lossUnheard || cause.LosesWrites()
		n.erased = n.erased || cause == event.DiskLost
		for i := range md.Topics {
			md.forgetSeen(int32(i), e.Node) // a broker replays the metadata log again when it starts
		}
	}
}

// storedStatesIn records that broker n has appended mirror states to pt, a partition of __mirror_state.
func (md *Metadata) storedStatesIn(pt *Part, n id.Node) { md.Nodes[n].States = &pt.ID }
