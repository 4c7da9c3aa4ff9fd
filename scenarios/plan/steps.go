package plan

import (
	"fmt"
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

const (
	bootTime    = 800 * id.Millisecond // for brokers to load their logs and coordinators
	outageTime  = 30 * id.Second       // how long an unavailable source has been so before the first step
	lagPoll     = 2 * id.Second        // before the lag is first read, so that the mirror has heard of the latest writes
	groupJoin   = 2 * id.Second        // the simulated time of move-groups
	midStep     = 500 * id.Millisecond // before the writes of a step, so that an earlier request has taken effect
	settleTime  = 5 * id.Minute        // after the last step
	longestWait = 30 * id.Minute       // a longer wait is simulated for this long
	maxBurst    = 20                   // records stored in the batch of a burst
)

// line is a line of a scenario, and what the observer does when the run reaches it.
type line struct {
	text string
	cue  cue
	step int // of the plan, from 0; set by schedule.go
}

type cue uint8

const (
	_            cue = iota
	requestCue       // the line is the step's admin request
	moveGroupCue     // groups move now
	waitEndedCue     // the step's wait has been met or has timed out
)

func linef(form string, args ...any) line { return line{text: fmt.Sprintf(form, args...)} }

// cueLine takes no time and only carries a cue.
func cueLine(c cue, comment string) line { return line{text: "wait 0us # " + comment, cue: c} }

// scriptStep is a step of the plan: its action, what producers write meanwhile, and what it waits for.
type scriptStep struct{ act, writes, waits []line }

// client is a simulated producer. A writer gets a new one each time it moves.
type client struct {
	name    string
	writer  int
	cluster int
	open    bool             // it has an open transaction
	sent    uint64           // records so far
	bursts  map[uint64]burst // by the value of the batch's first record
}

// stepWriter follows clients and clusters through the steps.
type stepWriter struct {
	*script
	active   []*client
	restored [2]bool
	wanted   [2]record.State // by cluster: the state that the last request asks for
}

var requestedStates = map[string]record.State{actStart: record.Mirroring, actResume: record.Mirroring, actStop: record.Stopped,
	actPause: record.Paused}

func (s *script) writeSteps() {
	w := &stepWriter{script: s}
	for i, x := range s.part.load.writers {
		w.startClient(i, x.cluster)
	}
	s.opening = w.boot()
	for k := range s.Steps {
		s.steps = append(s.steps, w.step(k))
	}
	s.steps = append(s.steps, w.finish())
}

func (w *stepWriter) startClient(writer, cluster int) {
	x := &client{name: fmt.Sprint("producer-", len(w.clients)+1), writer: writer, cluster: cluster, bursts: map[uint64]burst{}}
	w.clients, w.active = append(w.clients, x), append(w.active, x)
}

func link(verb string) []line {
	return []line{linef("fault %s A>B", verb), linef("fault %s B>A", verb)}
}

// boot takes down what the file says is down. A running mirror is held back while the brokers start, so that the first step finds
// the lag of the file. One whose source is unavailable has time to fail, so that no request arrives before the first fetch error.
func (w *stepWriter) boot() (lines []line) {
	p := w.part
	for c := range letters {
		for _, name := range w.brokersWith(c, lastInSync, offline, lagging) {
			lines = append(lines, linef("fault crash %s", name))
		}
	}
	fetching := slices.Contains([]record.State{record.Mirroring, record.EpochFencing, record.UleRecovery}, p.state)
	hold := fetching && p.sides[p.from].end > p.common
	if hold || !w.connected() {
		lines = append(lines, link("cut")...)
	}
	lines = append(lines, linef("wait %v", bootTime))
	if w.failing(p) {
		lines = append(lines, linef("wait %v", outageTime), linef("until state %v=FAILED within %v or-go-on", w.tp(p.to), outageTime))
	}
	for _, x := range w.active {
		if w.stalled(p, x.cluster) {
			lines = append(lines, w.produce(x, sinceMeasured)...)
		}
	}
	if hold && w.connected() {
		lines = append(lines, link("heal")...)
	}
	return lines
}

func (w *stepWriter) step(k int) (x scriptStep) {
	s := &w.Steps[k]
	switch s.Act {
	case actStopProducers, actMoveProducers:
		x.act = w.changeProducers(k)
	case actMoveGroups:
		x.act, x.waits = []line{cueLine(moveGroupCue, "groups move")}, []line{linef("wait %v", groupJoin)}
	case actRestore:
		x.act = w.restore(s.To)
	case actWait:
		half := []line{linef("wait %v", min(s.For, longestWait)/2)}
		x.act, x.waits = half, half
	default:
		if w.part.load.applies[k] {
			x = w.mirrorStep(s)
		}
	}
	for _, c := range w.active {
		x.writes = slices.Concat(x.writes, c.commit(), w.produce(c, k))
		if s.Act == actWait { // or the transaction would time out
			x.writes = append(x.writes, c.commit()...)
		}
	}
	if len(x.writes) > 0 && !operates(s.Act) && s.Act != actWait {
		x.writes = slices.Insert(x.writes, 0, linef("wait %v", min(s.Takes/2, midStep)))
	}
	return x
}

func (w *stepWriter) mirrorStep(s *Step) (x scriptStep) {
	to, within := w.Mirrors[s.Mirror].To, min(max(s.Within, id.Millisecond), longestWait)
	ended := cueLine(waitEndedCue, "the wait is over")
	switch s.Act {
	case actWaitForLag:
		x.waits = []line{linef("wait %v", lagPoll), linef("until lag %v=0 within %v or-go-on", w.tp(to), within), ended}
	case actWaitForState:
		x.waits = []line{linef("until state %v=%v within %v or-go-on", w.tp(to), s.State, within), ended}
	default:
		x.act = []line{{text: fmt.Sprintf("%s %s in %v", s.Act, w.topic, w.mirror(s.Mirror)), cue: requestCue}}
		w.wanted[to] = requestedStates[s.Act]
	}
	return x
}

func (w *stepWriter) produce(x *client, step int) []line {
	b, of := burst{x.writer, step}, &w.part.load.writers[x.writer]
	n, _ := w.burstSize(w.part, b)
	if n == 0 || !w.restored[x.cluster] && !w.part.sides[x.cluster].accepts(of.acks) {
		return nil
	}
	n = min(n, maxBurst)
	x.bursts[x.sent+1] = b
	x.sent += uint64(n)
	x.open = of.transactional
	return []line{linef("produce %s %v %d acks=%s batch=%d", x.name, w.tp(x.cluster), n, of.acks, n)}
}

func (x *client) commit() []line {
	if !x.open {
		return nil
	}
	x.open = false
	return []line{linef("commit %s", x.name)}
}

// changeProducers stops the producers that step k names, and starts them on the other cluster if it moves them.
func (w *stepWriter) changeProducers(k int) (lines []line) {
	writers := w.part.load.writers
	w.active = slices.DeleteFunc(w.active, func(x *client) bool {
		if writers[x.writer].named[k] {
			lines = append(lines, x.commit()...)
		}
		return writers[x.writer].named[k]
	})
	for i := range writers {
		if writers[i].named[k] && w.Steps[k].Act == actMoveProducers {
			w.startClient(i, w.Steps[k].To)
		}
	}
	return lines
}

func (w *stepWriter) restore(c int) (lines []line) {
	w.restored[c] = true
	for _, name := range w.brokersWith(c, lastInSync, offline) {
		lines = append(lines, linef("fault heal %s", name))
	}
	if !w.connected() {
		lines = append(lines, link("heal")...)
	}
	return lines
}

// finish commits open transactions and lets the last requests complete.
func (w *stepWriter) finish() (x scriptStep) {
	for _, c := range w.active {
		x.act = append(x.act, c.commit()...)
	}
	for c, state := range w.wanted {
		if state != record.Unknown {
			x.waits = append(x.waits, linef("until state %v=%v within %v or-go-on", w.tp(c), state, settleTime))
		}
	}
	x.waits = append(x.waits, linef("wait %v", id.Second))
	return x
}
