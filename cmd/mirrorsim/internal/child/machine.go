package child

import (
	"encoding/json"
	"fmt"

	"mirrorsim/model/assert"
	"mirrorsim/model/leader"
	"mirrorsim/model/protocol"
)

// exchange is one input with its answer. Clones share a list of them, so it does not change once the answer is set.
type exchange struct {
	previous *exchange // nil for the first input
	input    []byte    // the leader.Input
	request  header    // of the line that first carried the input
	answer   []byte    // the whole line, or a shorter one that decodes to the same
}

// machine is a leader.Machine whose state is in a process, or can be rebuilt there.
type machine struct {
	pool   *Pool
	hold   *hold     // nil without a lease
	last   *exchange // nil before the first input
	worker *worker   // of the last step
	stderr *tail     // of the process that gave the last answer
}

var (
	_ assert.Witness  = (*machine)(nil)
	_ protocol.Tenant = (*machine)(nil)
)

// Join has the machine use the same process as the others of its run.
func (m *machine) Join(l *protocol.Lease) {
	if l.Held == nil {
		h := &hold{}
		h.worker.Store(m.pool.take(nil))
		l.Held = h
	}
	m.hold, _ = l.Held.(*hold)
}

// Step panics with an assert.Breach if the process breaks the protocol.
func (m *machine) Step(in leader.Input) leader.Output {
	input, err := json.Marshal(&in)
	if err != nil {
		panic(fmt.Errorf("encoding a leader's input: %w", err))
	}
	var w *worker
	if m.hold != nil {
		w = m.hold.worker.Load()
	}
	if w == nil { // no run has reserved one, so borrow one for this step
		w = m.pool.take(m.worker)
		defer m.pool.put(w)
	}
	x := &exchange{previous: m.last, input: input}
	out, stderr, breach := w.step(x)
	if breach != nil {
		panic(*breach)
	}
	m.last, m.worker, m.stderr = x, w, stderr
	return out
}

// Clone shares the exchanges so far. The first of the two machines to step keeps the slot.
func (m *machine) Clone() leader.Machine {
	c := *m
	return &c
}

// LastExchange quotes the last input, its answer and the end of the process's stderr.
func (m *machine) LastExchange() string {
	if m.last == nil {
		return ""
	}
	return transcript(m.last.request.appendLine(nil, m.last.input), m.last.answer) + m.stderr.settled()
}
