package history

import (
	"bufio"
	"cmp"
	"errors"
	"fmt"
	"io"

	"github.com/go-json-experiment/json"
	"github.com/go-json-experiment/json/jsontext"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
)

// The kinds of the two lines that are no events.
const (
	liveKind = "second-phase-over"
	endKind  = "end"
)

// Writer writes a history as a run goes on. It keeps the first error, and writes nothing after it.
type Writer struct {
	out    *bufio.Writer
	about  string
	names  *names
	buf    []byte
	events uint64
	err    error
}

// NewWriter writes to out; about says for people where the history is from.
func NewWriter(out io.Writer, about string) *Writer {
	return &Writer{out: bufio.NewWriterSize(out, 1<<16), about: about}
}

// Begin writes the header of a run whose nodes have these roles. Call it once, before the first event.
func (w *Writer) Begin(t *ledger.Topology, roles []Role) {
	h := headerOf(t, roles, w.about)
	_, n, bad := h.topology()
	if bad != nil {
		w.fail(fmt.Errorf("the history's header cannot be written: %w", bad))
		return
	}
	n.of = t.Names
	w.names = n
	w.marshal(h)
}

// Event writes an event.
func (w *Writer) Event(e *event.Event) {
	if w.err != nil {
		return
	}
	w.events++
	w.buf = appendWide(append(w.buf[:0], `{"us":`...), w.time(e.At))
	w.buf = append(append(w.buf, `,"kind":"`...), e.Kind.String()...)
	w.buf = quoted(append(w.buf, `","node":`...), w.names.of.Node(e.Node))
	for i := range rows[e.Kind].fields {
		if f := &rows[e.Kind].fields[i]; !f.absent(e) {
			w.buf = append(append(append(w.buf, `,"`...), f.name...), `":`...)
			if !w.put(f, e) {
				w.fail(fmt.Errorf("event %d of the history, %s: cannot encode %s", e.Index, e.Kind, f.name))
				return
			}
		}
	}
	if e.Life != 0 {
		w.buf = appendWide(append(w.buf, `,"life":`...), e.Life)
	}
	w.buf = append(w.buf, '}')
	w.flushLine()
}

// time returns d in microseconds. It fails the history if a reader would refuse d.
func (w *Writer) time(d id.Duration) int64 {
	if d > maxTime {
		w.fail(fmt.Errorf("the time %dus is above a history's limit of 2^60us", int64(d)))
	}
	return int64(d)
}

// put appends the value of a field.
func (w *Writer) put(f *field, e *event.Event) (ok bool) {
	switch {
	case f.slot == slotBatch:
		w.buf, ok = putBatch(w.buf, w.names, e.Batch)
	case f.form.put == nil:
		w.buf, ok = putConfig(w.buf, e), true
	default:
		w.buf, ok = f.form.put(w.buf, w.names, f.slot.get(e))
	}
	return ok
}

// absent tells whether the field is left out.
func (f *field) absent(e *event.Event) bool {
	switch {
	case !f.optional:
		return false
	case f.slot == slotBatch:
		return e.Batch == nil
	case f.form.put == nil:
		return e.From == 0
	}
	return f.slot.get(e) == f.none
}

// Live writes that the second phase of the run is over: the brokers of core were to be well, and everything was to be done
// within bound. waits are what nodes say that they wait for, a line each.
func (w *Writer) Live(at id.Duration, core id.Set, bound id.Duration, waits []string) {
	if w.err != nil {
		return
	}
	set, ok := brokers.put(nil, w.names, int64(core))
	if !ok {
		w.fail(errors.New("cannot encode the core of the liveness phase"))
	}
	w.marshal(struct {
		At    wide           `json:"us"`
		Kind  string         `json:"kind"`
		Core  jsontext.Value `json:"core"`
		Bound wide           `json:"bound_us"`
		Waits []string       `json:"waits"`
	}{wide(w.time(at)), liveKind, set, wide(w.time(bound)), waits})
}

// End writes that the run is over. assertion is what the assertion says that ended it; "" if none did.
func (w *Writer) End(at id.Duration, assertion string) {
	w.marshal(struct {
		At        wide   `json:"us"`
		Kind      string `json:"kind"`
		Events    uint64 `json:"events"`
		Assertion string `json:"assertion,omitzero"`
	}{wide(w.time(at)), endKind, w.events, assertion})
}

// marshal writes a line that is no event.
func (w *Writer) marshal(line any) {
	text, err := json.Marshal(line, json.Deterministic(true))
	w.fail(err)
	w.buf = append(w.buf[:0], text...)
	w.flushLine()
}

func (w *Writer) flushLine() {
	if w.err == nil {
		w.buf = append(w.buf, '\n')
		_, err := w.out.Write(w.buf)
		w.fail(err)
	}
}

func (w *Writer) fail(err error) {
	w.err = cmp.Or(w.err, err)
}

// Close writes out what is left and answers the first error. It does not close what it writes to.
func (w *Writer) Close() error {
	if w.err == nil {
		w.err = w.out.Flush()
	}
	return w.err
}
