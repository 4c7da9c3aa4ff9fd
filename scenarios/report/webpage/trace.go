package webpage

import (
	"strings"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/narrate"
	"mirrorsim/scenarios/report/internal/inspect"
	"mirrorsim/scenarios/report/internal/scene"
	"mirrorsim/scenarios/runner"
)

// trace is everything that the page's scripts draw. [trace.encode] writes its exported fields.
type trace struct {
	Clusters   []cluster
	Nodes      []string // cluster by cluster
	Partitions []*partition
	Events     []entry
	Messages   []message
	Faults     []fault
	Opening    opening

	run      runner.View
	probe    inspect.Probe
	observer *scene.Observer
	stale    []*partition            // changed since their state was last read
	settled  uint64                  // the number of events at that time
	acts     map[string]format.Act   // by the text of their step
	numbers  map[id.Partition]int    // indexes into Partitions
	byName   map[string][]*partition // a topic that was created again has the same names
	byTopic  map[id.Topic][]*partition
	times    []id.Duration // by event index
	down     map[id.Node]bool
	noticed  map[string]*inspect.Row // by property, the row of its first violation in run --trace
	booted   bool

	crashes  map[*inspect.Outage]*crash
	crashing *crash // the latest one, until the next step
}

type cluster struct {
	Name    string   `json:"name"`
	Brokers []string `json:"brokers"`
}

// entry is a row of the event table: an event of the history, a step of the scenario, a leader's exchange, or a violation.
type entry struct {
	Index     uint64  `json:"index"` // of the last event of the history that had happened
	Seconds   float64 `json:"seconds"`
	Kind      kind    `json:"kind"`
	Node      string  `json:"node"`
	Role      string  `json:"role,omitempty"`
	Lane      string  `json:"lane,omitempty"` // the broker or consumer whose lane has the symbol
	Verb      string  `json:"verb,omitempty"` // the symbol's caption
	Text      string  `json:"text"`
	Partition int     `json:"partition"`          // index into Partitions, or none
	Offset    int64   `json:"offset"`             // to scroll the logs to, or none
	Messages  *int    `json:"messages,omitempty"` // of a leader's exchange: how many messages precede it

	ofHistory bool    // it is an event of the history
	decides   bool    // a controller or coordinator stores something about a topic or partition, on which brokers act later
	node      id.Node // that reported it
}

const none = -1

// kind selects an entry's symbol on the timeline.
type kind string

const (
	kindDetail     kind = "detail"
	kindAppend     kind = "append"
	kindCommit     kind = "commit"
	kindRead       kind = "read"
	kindSeek       kind = "seek"
	kindSkip       kind = "skip"
	kindElection   kind = "election"
	kindFault      kind = "fault"
	kindExchange   kind = "exchange"
	kindLME        kind = "lme"
	kindRecovery   kind = "recovery"
	kindRequest    kind = "request"
	kindState      kind = "state"
	kindTruncation kind = "truncation"
	kindViolation  kind = "violation"
)

// attachTrace prepares o to collect a trace. Call finish after the run.
func attachTrace(o *runner.Options) *trace {
	t := &trace{Partitions: []*partition{}, acts: map[string]format.Act{}, numbers: map[id.Partition]int{}, down: map[id.Node]bool{},
		noticed: map[string]*inspect.Row{}, byName: map[string][]*partition{}, byTopic: map[id.Topic][]*partition{},
		observer: scene.NewObserver(), Messages: []message{}, crashes: map[*inspect.Outage]*crash{}}
	t.probe = inspect.Probe{Row: t.row, Between: t.readStates, OnlyNews: true}
	t.probe.Attach(o)
	*o = o.With(t.observer.Hooks(), runner.Hooks{OnStep: t.start, OnEvent: t.event})
	return t
}

func (t *trace) finish() {
	t.note(kindState, "", "end of the run")
	t.Faults = t.faultBars()
}

func (t *trace) start(v runner.View, note runner.Note) {
	if _, first := note.(runner.Prepared); !first {
		return
	}
	t.run = v
	r := v.Layout()
	for c, name := range r.Names.Clusters {
		t.Clusters = append(t.Clusters, cluster{Name: name})
		for n, node := range r.Names.Nodes {
			if int(r.Cluster[n]) == c {
				t.Nodes = append(t.Nodes, node)
			}
		}
	}
	for n, c := range r.Cluster[:r.Brokers] {
		t.Clusters[c].Brokers = append(t.Clusters[c].Brokers, r.Names.Nodes[n])
	}
	for _, due := range r.Scenario.Unroll() {
		if due.Step != nil {
			t.acts[due.Step.String()] = due.Step.Do
		}
	}
}

func (t *trace) row(r *inspect.Row) {
	switch r.Kind {
	case inspect.Event:
		if !r.Idle {
			t.addEvent(r)
		}
		if r.Line.Kind == event.Crashed {
			t.addCrash(r)
		}
	case inspect.Message:
		t.addMessage(r)
	case inspect.Exchange:
		t.addExchange(r)
	case inspect.Violation:
		t.noticed[r.Property] = r
	case inspect.Step:
		t.crashing = nil
		t.step(r.Text)
	case inspect.Fault, inspect.Recovery:
		t.note(kind(r.Kind), "", r.Text)
		t.Events[len(t.Events)-1].Node = r.Node
	}
}

func (t *trace) step(text string) {
	verb := "stop" // of a lasting outage, which is no step of the scenario
	if act := t.acts[text]; act != nil {
		verb = act.Keyword()
	}
	switch verb {
	case "produce", "consume", "commit", "abort", "leave", "move", "until", "wait", "live", "fault":
		t.note(kindDetail, "", text) // not an operator's request; a fault has events of its own
	default:
		t.note(kindRequest, verb, text)
	}
}

// note adds an entry that is not an event of the history.
func (t *trace) note(k kind, verb, text string) {
	t.Events = append(t.Events, entry{Index: uint64(max(len(t.times)-1, 0)), Seconds: seconds(t.run.World().Now()),
		Kind: k, Node: "scenario", Verb: verb, Text: text, Partition: none, Offset: none})
}

func (t *trace) event(_ runner.View, e *event.Event) {
	t.times = append(t.times, e.At)
	if !t.run.Booted() { // the nodes are booting, and the ledger cannot be read yet
		return
	}
	t.updateLogs(e)
	t.markStale(e)
}

func (t *trace) addEvent(r *inspect.Row) {
	e := &r.Line.Event
	x := entry{
		Index:     e.Index,
		Seconds:   seconds(e.At),
		Kind:      kindOf(e),
		Node:      r.Node,
		Role:      r.Role,
		Lane:      r.Node,
		Text:      r.Text,
		Partition: none,
		Offset:    none,
		ofHistory: true,
		node:      e.Node,
	}
	x.decides = e.Kind == event.StateStored || int(e.Node) >= t.run.Layout().Brokers && e.Partition.Topic != 0
	if number, ok := t.numbers[e.Partition]; ok && !narrate.AboutTopic(e.Kind) {
		x.Partition = number
	} else if e.Kind == event.PartitionChanged || x.Kind == kindTruncation {
		x.Kind = kindDetail // of an internal topic
	}
	switch x.Kind {
	case kindElection:
		x.Lane = t.run.Layout().Names.Node(typed.AsPartitionChanged(e).Leader)
	case kindAppend:
		x.Offset = typed.AsAppended(e).BaseOffset
	case kindTruncation:
		x.Offset = typed.AsTruncated(e).LogEnd
	case kindRead:
		read := typed.AsConsumerRead(e)
		x.Lane, x.Offset = t.consumerLane(read.Cluster, r.Node), read.From
	case kindSeek:
		move := typed.AsConsumerMoved(e)
		x.Lane, x.Offset = t.consumerLane(move.Cluster, r.Node), move.Position
		x.Text = strings.TrimSuffix(r.Text, " (NONE)") // no error
	}
	t.Events = append(t.Events, x)
}

func kindOf(e *event.Event) kind {
	when := func(condition bool, then, otherwise kind) kind {
		if condition {
			return then
		}
		return otherwise
	}
	switch e.Kind {
	case event.Crashed, event.ReplicaFailed:
		return kindFault
	case event.Started:
		return kindRecovery
	case event.LinkSet:
		return when(narrate.Faulty(typed.AsLinkSet(e)), kindFault, kindRecovery)
	case event.NodeSet:
		return when(typed.AsNodeSet(e).Begins, kindFault, kindRecovery)
	case event.Corrupted:
		return when(typed.AsCorrupted(e).Corrupt, kindFault, kindRecovery)
	case event.PartitionChanged:
		change := typed.AsPartitionChanged(e)
		return when(change.Cause == event.IsrChange || change.Leader == id.None, kindState, kindElection)
	case event.Appended:
		return kindAppend
	case event.ConsumerRead:
		return kindRead
	case event.ConsumerMoved:
		return kindSeek
	case event.Truncated:
		cut := typed.AsTruncated(e)
		return when(cut.LogEnd != cut.LogEndBefore, kindTruncation, kindDetail)
	case event.PositionStored, event.LookupReturned:
		return kindLME
	case event.AdminReturned:
		return when(typed.AsAdminReturned(e).Code != wire.OK, kindState, kindDetail)
	case event.StateEntered, event.Compacted, event.Refilled:
		return kindState
	}
	return kindDetail
}

func seconds(d id.Duration) float64 { return float64(d) / float64(id.Second) }
