package narrate

import (
	"fmt"
	"strings"

	"mirrorsim/checkers"
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/kip1279"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
)

// Line is a line of a trace: an event, and what the earlier events add to it.
type Line struct {
	event.Event
	Role   string       // of the node, for this event; "" if it has none
	Links  [][2]id.Node // all that changed together with the first, by sender and receiver
	Remark string       // what is unusual about it, such as a transaction that its producer did not ask to abort
}

// Feed turns the events of a run into lines. It joins the links of one network fault, and leaves out idle metadata syncs.
type Feed struct {
	emit     func(*Line)
	idle     *Idle
	faulty   map[[2]id.Node]bool // the links that are down or slow
	aborting map[id.Node]bool    // the producers that have asked to abort their transaction
	links    Line                // not emitted yet
}

// NewFeed returns a feed for nodes that belong to the given clusters. emit must copy what it keeps.
func NewFeed(cluster []id.Cluster, emit func(*Line)) *Feed {
	return &Feed{emit: emit, idle: NewIdle(cluster), faulty: map[[2]id.Node]bool{}, aborting: map[id.Node]bool{}}
}

// Add takes the next event. l has folded it in, and is nil while the nodes boot.
func (f *Feed) Add(l *checkers.Ledger, e *event.Event) {
	if e.Kind == event.LinkSet {
		f.addLink(e)
		return
	}
	f.Flush()
	line := Line{Event: *e, Role: role(l, e)}
	switch state := record.TransactionState(e.To); {
	case e.Kind == event.TransactionCalled:
		f.aborting[e.Node] = e.To == 0
	case e.Kind == event.TransactionStored && state == record.PrepareAbort:
		if !f.aborting[e.Peer] && e.From != e.To {
			line.Remark = ", because it timed out or its producer was fenced"
		}
		f.aborting[e.Peer] = false
	case l != nil && EntersOwnRange(l, e):
		line.Remark = ", the first of a range that only this cluster uses (stop-bump=own-era)"
	case e.Kind == event.StopStepDone && protocol.Step(e.To) == protocol.StepTransactions && l != nil:
		if log := l.Log(e.Node, e.Partition); log != nil && len(log.Open) > 0 {
			line.Remark = fmt.Sprintf(", but the transaction from offset %d is still open (ISR size %d, min.insync.replicas %d)", log.Open[0].First,
				l.ISR(l.Cluster(e.Node), e.Partition).Len(), l.Topics[l.Seek(e.Partition).Topic].MinISR[l.Cluster(e.Node)])
		}
	}
	if !f.idle.Pass(e) {
		f.emit(&line)
	}
}

// EntersOwnRange reports whether e moves a leader epoch into its cluster's own range, which explains why the epoch is so large.
func EntersOwnRange(l *checkers.Ledger, e *event.Event) bool {
	if e.Kind != event.PartitionChanged || event.ChangeCause(e.Cause) != event.EpochBump {
		return false
	}
	cluster := uint8(l.Cluster(e.Node))
	return kip1279.OwnsEpoch(cluster, e.LeaderEpoch) && !kip1279.OwnsEpoch(cluster, e.LeaderEpoch-1)
}

func (f *Feed) addLink(e *event.Event) {
	link := [2]id.Node{e.Node, e.Peer}
	was := f.faulty[link]
	if f.faulty[link] = e.To == 0 || e.Offset > 0; !was && !f.faulty[link] {
		return // healing a node restores all of its links
	}
	if x := &f.links; x.Links == nil || x.At != e.At || x.To != e.To || x.To == 1 && x.Offset != e.Offset {
		f.Flush()
		f.links = Line{Event: *e}
	}
	f.links.Links = append(f.links.Links, link)
}

// Flush emits the links that have changed since the last line.
func (f *Feed) Flush() {
	if line := f.links; line.Links != nil {
		f.links = Line{}
		f.emit(&line)
	}
}

func role(l *checkers.Ledger, e *event.Event) string {
	switch e.Kind {
	case event.StateStored, event.PositionStored, event.EntryRemoved, event.MirrorSynced, event.TransactionStored, event.GroupStored,
		event.OffsetStored:
		return "coordinator"
	}
	if l == nil || e.Partition.Topic == 0 || e.Kind == event.NodeSet {
		return ""
	}
	return ReplicaRole(l, e.Node, e.Partition)
}

// ReplicaRole returns what broker n takes itself for: "leader", "follower" or "". A leader that the metadata log has replaced is
// an "old leader".
func ReplicaRole(l *checkers.Ledger, n id.Node, p id.Partition) string {
	switch log := l.Log(n, p); {
	case log == nil || log.Role == ledger.NoRole:
		return ""
	case log.Role == ledger.Following:
		return "follower"
	}
	if leader, _ := l.Leader(l.Cluster(n), p); leader != n {
		return "old leader"
	}
	return "leader"
}

// MirrorState describes the mirror state of p on cluster c, with the desired state where the state does not imply it. It returns ""
// only if the partition has neither.
func MirrorState(l *checkers.Ledger, c id.Cluster, p id.Partition) string {
	state, desired := l.State(c, p), l.Desired(c, p)
	name := state.Name(l.Topology.Names)
	switch {
	case desired == record.WantNone && state == record.Unknown:
		return ""
	case desired == record.WantNone, desired == record.WantMirroring && state != record.Unknown, strings.EqualFold(name, desired.String()):
		return name
	}
	return name + ", desired " + desired.String()
}

// Tell returns who acts in a line and what happens. what is "" for a line that traces omit.
func (t *Teller) Tell(x *Line) (who, what string) {
	switch {
	case x.Links != nil && x.To == 0:
		return "network", "partition " + t.Links(x.Links)
	case x.Links != nil && x.Offset > 0:
		return "network", fmt.Sprintf("delay of %v %s", id.Duration(x.Offset), t.Links(x.Links))
	case x.Links != nil:
		return "network", "is restored " + t.Links(x.Links)
	}
	return strings.TrimSpace(t.Names.Node(x.Node) + " " + x.Role), t.Sentence(&x.Event) + x.Remark
}
