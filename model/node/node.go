package node

import (
	"mirrorsim/model/disk"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/point"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// Input is exactly one of a message, a timer that fired, or the leave to go on after a point.
type Input struct {
	Body   wire.Body // a message from From; From is id.None for a command of the runner
	From   id.Node
	Timer  Timer
	Resume bool // go on after Effects.Yield

	Throttle Throttle // nil if every fetcher keeps up
}

// Throttle stands for whatever makes a mirror or a consumer lag, such as a quota, a thin link or a slow application. It is immutable.
type Throttle interface {
	// Passes returns how many of the batches that are ready for a fetcher reach it now. ready is not empty, and ends where the fetcher
	// has to stop anyway.
	Passes(leader, fetcher id.Node, p id.Partition, ready []*record.Batch) int
}

// Timer is the name of a timer: zero is none; arming one that is armed replaces it; a crash drops all.
type Timer struct {
	Kind      uint8
	Partition id.Partition
	Peer      id.Node
}

// Node is a deterministic state machine: equal state and input give equal effects. It reads no clock, draws nothing and
// stores no absolute time: a wait is a timer, and the world draws its jitter. One input is handled at once and whole;
// what may be cut in two by a fault is two steps with a point between them.
type Node interface {
	// Step handles one input. All of its effects happen when it returns.
	Step(in Input, out *Effects)
	// Clone is deep, but for immutable batches and bodies; both sides may go on. The clone keeps its durable state on
	// d, a clone of the disk that this node was booted with.
	Clone(d *disk.Disk) Node
	// AppendState appends the state in a canonical form: no map order, no capacity, no counter that only counts, no
	// durable state (the disk appends its own).
	AppendState(dst []byte) []byte
	// Waits says what each unfinished partition or operation waits for, in words and with the given names.
	Waits(names *id.Names, yield func(what string) bool)
}

// Effects is owned and reused by the world. A step that reaches a point sets Yield and returns. Sends are in order.
type Effects struct {
	Sends  []Send
	Timers []TimerOp
	Events []event.Event
	Yield  point.Point
	Exit   bool // the process ends after this step
	Halt   bool // with Exit: it ends because of its disk, and without a clean shutdown
}

// Send is a message to another node, or to the node itself (which arrives like any other, without delay or fault).
type Send struct {
	To   id.Node
	Body wire.Body
	// Others are the brokers that can take the request too. If To is down, the first of them after To that is running gets it.
	Others id.Set
	// Via is the controller that serves the message in Kafka. The message is lost if a link between Via and To is cut. Node 0 is a
	// broker, so zero means none.
	Via id.Node
	// Voters are the other controllers of a quorum of three. The message is lost unless one of them can acknowledge it to the sender. Zero
	// means that it needs none.
	Voters [2]id.Node
	// Timeout is the request timeout of the message's connection, if that is short enough for a slow link or server to exceed it. The
	// client then drops the connection, and cannot complete a new one while the round trip stays that long. Zero means no such limit.
	Timeout id.Duration
}

// TimerOp arms a timer: it fires After from now, or as the schedule decides up to After+Jitter. Jitter may be negative, down to -After.
// After < 0 cancels the timer.
type TimerOp struct {
	Timer         Timer
	After, Jitter id.Duration
	// NotBefore postpones the timer until that time. A node reads no clock, so it derives the time from a batch's timestamp.
	NotBefore id.Duration
	// Unordered says that Kafka has no usual order for the timers that are armed together. A world that jitters timers always draws it.
	Unordered bool
	// AwaitsResponse makes the timer the timeout of requests to Servers. See [Effects.Await].
	AwaitsResponse bool
	Servers        Servers
	// Joins says that the timer stays the timeout of the requests for which it is armed. See [Effects.AwaitAnother].
	Joins bool
}

// Servers are the receivers of the requests that share a timeout.
type Servers struct {
	First  id.Node // id.None if a request has no receiver
	Others id.Set
}

// Add adds a broker. If that is id.None, the timeout cannot be prolonged.
func (s *Servers) Add(broker id.Node) {
	if broker == id.None {
		s.First = id.None
		return
	}
	s.Others = s.Others.With(broker)
}

// ResponseTimeout is how long a server waits for another one that is slow: the default of Kafka's request.timeout.ms and
// replica.socket.timeout.ms.
const ResponseTimeout = 30 * id.Second

// MetadataFetchTimeout is how long a broker waits for records of the metadata log: the default of Kafka's
// controller.quorum.request.timeout.ms.
const MetadataFetchTimeout = 2 * id.Second

// Boot makes a node at the start of the run and after every crash, from what its disk kept.
type Boot func(self id.Node, d *disk.Disk, out *Effects) Node

// Send adds a message.
func (e *Effects) Send(to id.Node, b wire.Body) { e.Sends = append(e.Sends, Send{To: to, Body: b}) }

// Arm arms a timer, replacing the one of that name.
func (e *Effects) Arm(t Timer, after, jitter id.Duration) {
	e.Timers = append(e.Timers, TimerOp{Timer: t, After: after, Jitter: jitter})
}

// Await arms t as the timeout of a request to server. The world looks at the connection once per interval, and fires t if that has
// failed or [ResponseTimeout] has passed. The response does not affect t, so the node cancels it or arms it again.
func (e *Effects) Await(t Timer, server id.Node, interval id.Duration) {
	e.AwaitAll(t, Servers{First: server}, interval)
}

// AwaitAnother is like Await for one more request to a server for which t may be armed already. The timeout starts again, but t still
// fires if the connection has failed since the earlier requests were sent.
func (e *Effects) AwaitAnother(t Timer, server id.Node, interval id.Duration) {
	e.Timers = append(e.Timers, TimerOp{Timer: t, After: interval, AwaitsResponse: true, Servers: Servers{First: server}, Joins: true})
}

// AwaitAll is like Await for requests to several servers. One failed connection fires t.
func (e *Effects) AwaitAll(t Timer, servers Servers, interval id.Duration) {
	e.Timers = append(e.Timers, TimerOp{Timer: t, After: interval, AwaitsResponse: true, Servers: servers})
}

// Cancel drops a timer.
func (e *Effects) Cancel(t Timer) { e.Timers = append(e.Timers, TimerOp{Timer: t, After: -1}) }

// Report adds an event, which a struct of package typed has packed. The world sets Index, At and Node.
func (e *Effects) Report(packed event.Event) { e.Events = append(e.Events, packed) }

// Reset empties the effects for the next step and keeps the memory.
func (e *Effects) Reset() {
	clear(e.Sends)
	e.Exit, e.Halt = false, false
	e.Sends, e.Timers, e.Events, e.Yield = e.Sends[:0], e.Timers[:0], e.Events[:0], point.None
}
