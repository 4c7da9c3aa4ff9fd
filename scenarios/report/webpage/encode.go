package webpage

import (
	"bytes"
	"encoding/json"
	"io"
)

// encode writes the trace as a JSON object. It encodes one item of a list at a time, because a json.Encoder holds the whole of a value
// in memory, and a large run has tens of megabytes.
func (t *trace) encode(w io.Writer) error {
	e := &encoder{w: w}
	e.json = json.NewEncoder(&e.pending)
	e.put(`{"clusters":`, t.Clusters)
	e.put(`,"nodes":`, t.Nodes)
	putList(e, `,"partitions":`, t.Partitions)
	putList(e, `,"events":`, t.Events)
	putList(e, `,"messages":`, t.Messages)
	e.put(`,"faults":`, t.Faults)
	e.put(`,"opening":`, t.Opening)
	e.pending.WriteString("}\n")
	e.flush()
	return e.err
}

// encoder writes nothing after its first error.
type encoder struct {
	w       io.Writer
	pending bytes.Buffer
	json    *json.Encoder // writes to pending
	err     error
}

// put writes the JSON text that precedes a value, and the value.
func (e *encoder) put(before string, value any) {
	if e.err != nil {
		return
	}
	e.pending.WriteString(before)
	if e.err = e.json.Encode(value); e.err == nil {
		e.pending.Truncate(e.pending.Len() - len("\n"))
		e.flush()
	}
}

func (e *encoder) flush() {
	if e.err == nil {
		_, e.err = e.pending.WriteTo(e.w)
	}
}

func putList[T any](e *encoder, before string, list []T) {
	e.pending.WriteString(before + "[")
	separator := ""
	for i := range list {
		e.put(separator, &list[i])
		separator = ","
	}
	e.pending.WriteString("]")
}
