package child

import (
	"encoding/json"
	"reflect"
	"slices"
	"sync"

	"mirrorsim/model/assert"
	"mirrorsim/model/leader"
)

const slotCount = 64

// slot is what one of a process's machines has been told.
type slot struct {
	last *exchange
	used uint64 // the seq of its last input
}

// worker is one process at a time, with the contents of its slots.
type worker struct {
	pool *Pool

	mu    sync.Mutex // contended only if the forks of one run are stepped concurrently
	conn  *conn      // nil until the next step starts a process
	slots [slotCount]slot
}

// step sends the input of x to a machine that has had the inputs before it, and completes x.
func (w *worker) step(x *exchange) (leader.Output, *tail, *assert.Breach) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.conn == nil {
		c, err := w.pool.connect()
		if err != nil { // the leader has had no input, so the run proves nothing
			const text = "the leader's process could not be started again"
			return leader.Output{}, nil, &assert.Breach{Text: text, Detail: err.Error(), Hang: true}
		}
		w.conn, w.slots = c, [slotCount]slot{}
	}
	out, breach := w.send(x)
	if breach == nil {
		return out, &w.conn.stderr, nil
	}
	w.conn.stop()
	breach.Detail += w.conn.stderr.quote()
	w.conn = nil
	if w.pool.isClosed() {
		breach = &assert.Breach{Text: errClosed.Error(), Hang: true}
	}
	return leader.Output{}, nil, breach
}

func (w *worker) send(x *exchange) (leader.Output, *assert.Breach) {
	s, found := w.find(x.previous)
	if !found {
		if breach := w.replay(s, x.previous); breach != nil {
			return leader.Output{}, breach
		}
	}
	out, line, breach := w.conn.ask(s, x.input)
	if breach != nil {
		return out, breach
	}
	x.request, x.answer = header{w.conn.seq, s}, kept(line, answer{w.conn.seq, out})
	w.slots[s] = slot{last: x, used: w.conn.seq}
	return out, nil
}

// kept returns the copy of an answer that lasts as long as its machine. A long line is encoded again, so that padding takes no memory.
func kept(line []byte, a answer) []byte {
	if len(line) > quotedLine {
		if encoded, err := json.Marshal(a); err == nil && len(encoded) < len(line) {
			return encoded
		}
	}
	return slices.Clone(line)
}

// find returns the slot whose last exchange is last, or else the least recently used one.
func (w *worker) find(last *exchange) (s int, found bool) {
	for i := range w.slots {
		if last != nil && w.slots[i].last == last {
			return i, true
		}
		if w.slots[i].used < w.slots[s].used {
			s = i
		}
	}
	return s, false
}

// replay sends every input up to last to slot s. The first one is an election, which resets the slot.
func (w *worker) replay(s int, last *exchange) *assert.Breach {
	var history []*exchange
	for x := last; x != nil; x = x.previous {
		history = append(history, x)
	}
	for _, x := range slices.Backward(history) {
		out, line, breach := w.conn.ask(s, x.input)
		if breach != nil {
			return breach
		}
		if first, err := decode(x.answer); err != nil || !reflect.DeepEqual(first.Output, out) {
			return &assert.Breach{Text: "the leader gave a different answer when its inputs were replayed",
				Detail: transcript(w.conn.request, line) + "\nfirst answer: " + printable(x.answer, quotedLine) +
					"\nAn answer may depend only on the slot's inputs since `elected`."}
		}
	}
	return nil
}
