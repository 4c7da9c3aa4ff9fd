package narrate

import (
	"fmt"
	"strings"

	"mirrorsim/checkers"
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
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
	Intent IntentCause  // of an IntentChanged event
	Remark string       // what is unusual about it, such as a transaction that its producer did not ask to abort
}

// Feed turns the events of a run into lines. It joins the links of one network fault, and leaves out idle metadata syncs.
type Feed struct {
	emit     func(*Line)
	idle     *Idle
	intents  *intents
	faulty   map[[2]id.Node]bool // the links that are down or slow
	aborting map[id.Node]bool    // the producers that have asked to abort their transaction
	line     Line                // the one that is being emitted
	links    Line                // not emitted yet
	fetcher  event.Event         // the latest MirrorFetched or Truncated
}

// NewFeed returns a feed for nodes that belong to the given clusters. emit must copy what it keeps.
func NewFeed(cluster []id.Cluster, emit func(*Line)) *Feed {
	return &Feed{emit: emit, idle: NewIdle(cluster), intents: newIntents(cluster), faulty: map[[2]id.Node]bool{},
		aborting: map[id.Node]bool{}}
}

// Add takes the next event. l has folded it in, and is nil while the nodes boot.
func (f *Feed) Add(l *checkers.Ledger, e *event.Event) {
	if e.Kind == event.LinkSet {
		f.addLink(e)
		return
	}
	f.Flush()
	line := &f.line
	*line = Line{Event: *e, Role: role(l, e), Intent: f.intents.observe(l, e)}
	switch e.Kind {
	case event.TransactionCalled:
		f.aborting[e.Node] = !typed.AsTransactionCalled(e).Commit
	case event.TransactionStored:
		line.Remark = f.abortRemark(typed.AsTransactionStored(e))
	case event.PartitionChanged:
		if l != nil && EntersOwnRange(l, e) {
			line.Remark = ", the first of a range that only this cluster uses (stop-bump=own-era)"
		}
	case event.StartMoved:
		line.Remark = logStartRemark(l, e, &f.fetcher)
	case event.MirrorFetched, event.Truncated:
		f.fetcher = *e
	case event.StopStepDone:
		if l != nil && typed.AsStopStepDone(e).Step == protocol.StepTransactions {
			line.Remark = openTransactionRemark(l, e.Node, e.Partition)
		}
	}
	if !f.idle.Pass(e) {
		f.emit(line)
	}
}

// abortRemark explains an abort that the producer did not ask for. Any abort uses up the producer's request.
func (f *Feed) abortRemark(stored typed.TransactionStored) string {
	if stored.State != record.PrepareAbort {
		return ""
	}
	requested := f.aborting[stored.TransactionalID]
	f.aborting[stored.TransactionalID] = false
	if requested || stored.Before == record.PrepareAbort {
		return ""
	}
	return ", because it timed out or its producer was fenced"
}

// openTransactionRemark names the first transaction that is open in broker n's log of p. It returns "" if there is none.
func openTransactionRemark(l *checkers.Ledger, n id.Node, p id.Partition) string {
	log := l.Log(n, p)
	if log == nil || len(log.Open) == 0 {
		return ""
	}
	cluster := l.Cluster(n)
	return fmt.Sprintf(", but the transaction from offset %d is still open (ISR size %d, min.insync.replicas %d)",
		log.Open[0].First, l.ISR(cluster, p).Len(), l.Topic(l.Seek(p)).MinISR[cluster])
}

// EntersOwnRange reports whether e moves a leader epoch into its cluster's own range, which explains why the epoch is so large.
func EntersOwnRange(l *checkers.Ledger, e *event.Event) bool {
	if e.Kind != event.PartitionChanged {
		return false
	}
	change := typed.AsPartitionChanged(e)
	if change.Cause != event.EpochBump {
		return false
	}
	cluster := uint8(l.Cluster(e.Node))
	return kip1279.OwnsEpoch(cluster, change.LeaderEpoch) && !kip1279.OwnsEpoch(cluster, change.LeaderEpoch-1)
}

// Faulty reports whether a change leaves its link down or slow.
func Faulty(change typed.LinkSet) bool { return !change.Up || change.Delay > 0 }

func (f *Feed) addLink(e *event.Event) {
	change := typed.AsLinkSet(e)
	link := [2]id.Node{e.Node, change.To}
	wasFaulty := f.faulty[link]
	f.faulty[link] = Faulty(change)
	if !wasFaulty && !Faulty(change) {
		return // healing a node restores all of its links
	}
	if !f.continuesLinks(e.At, change) {
		f.Flush()
		f.links = Line{Event: *e}
	}
	f.links.Links = append(f.links.Links, link)
}

// continuesLinks reports whether the links that are not emitted yet changed at the same time and in the same way.
func (f *Feed) continuesLinks(at id.Duration, change typed.LinkSet) bool {
	if f.links.Links == nil || f.links.At != at {
		return false
	}
	first := typed.AsLinkSet(&f.links.Event)
	return first.Up == change.Up && (!change.Up || first.Delay == change.Delay)
}

// Flush emits the links that have changed since the last line.
func (f *Feed) Flush() {
	if f.links.Links == nil {
		return
	}
	f.line, f.links = f.links, Line{}
	f.emit(&f.line)
}

func role(l *checkers.Ledger, e *event.Event) string {
	switch e.Kind {
	case event.StateStored, event.PositionStored, event.EntryRemoved, event.MirrorSynced, event.TransactionStored, event.GroupStored,
		event.OffsetStored, event.OffsetFetchHeld, event.OffsetSyncBlocked:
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
	who, clause := t.TellInParts(x)
	return who, clause.String() + x.Remark
}

// TellInParts is Tell without the line's remark, and with the subject apart.
func (t *Teller) TellInParts(x *Line) (who string, what Clause) {
	if x.Kind != event.LinkSet || x.Links == nil {
		if what = t.clause(&x.Event); x.Intent != plainRequest {
			what.Predicate = t.intentChanged(typed.AsIntentChanged(&x.Event), x.Intent)
		}
		return strings.TrimSpace(t.Names.Node(x.Node) + " " + x.Role), what
	}
	change := typed.AsLinkSet(&x.Event)
	switch {
	case !change.Up:
		return "network", plainf("partition %s", t.Links(x.Links))
	case change.Delay > 0:
		return "network", plainf("delay of %v %s", change.Delay, t.Links(x.Links))
	}
	return "network", plainf("is restored %s", t.Links(x.Links))
}
