package history

import (
	"bufio"
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/dustin/go-humanize/english"
	"github.com/go-json-experiment/json"
	"github.com/go-json-experiment/json/jsontext"

	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/spell"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/textfile"
)

// maxLine bounds a line, in bytes.
const maxLine = 4 << 20

// Reader reads a history line by line. Of past events, it keeps only the times at which batches were first appended.
type Reader struct {
	file     string
	lines    *bufio.Scanner
	number   int // of the line, from 1
	header   *fileHeader
	topology *ledger.Topology
	names    *names
	line     line
	event    event.Event
	events   uint64
	now      id.Duration
	lived    bool
	ended    bool
	unknown  []Unknown
	stamps   timestamps
}

// Unknown is a kind of events that this version does not know.
type Unknown struct {
	Kind   string
	Events uint64
}

// Live is the line that the second phase is over: see Writer.Live.
type Live struct {
	Core  id.Set
	Bound id.Duration
	Waits []string
}

// End is the line that the history is over.
type End struct{ Assertion string }

// Line is one line behind the header; all are nil for an event of an unknown kind. Event is good until the next line.
type Line struct {
	Event *event.Event
	Live  *Live
	End   *End
}

// NewReader reads the header of a history. file is its name for errors, which are of type *format.SyntaxError, or those of
// src. src is UTF-8 or UTF-16, optionally compressed with gzip.
func NewReader(file string, src io.Reader) (*Reader, error) {
	r := &Reader{file: file}
	src, err := textfile.NewReader(src)
	if err != nil {
		return nil, r.readError(err)
	}
	r.lines = bufio.NewScanner(src)
	r.lines.Buffer(make([]byte, 0, 1<<16), maxLine)
	text, err := r.next()
	if err == io.EOF {
		return nil, r.at(problem("", "the file is empty", "a header of schema "+Schema), 1)
	}
	if err != nil {
		return nil, err
	}
	header, bad := parseHeader(text)
	if bad == nil {
		r.header = header
		r.topology, r.names, bad = header.topology()
	}
	if bad != nil {
		return nil, r.at(bad, r.number)
	}
	return r, nil
}

// Topology is what the header says.
func (r *Reader) Topology() ledger.Topology { return *r.topology }

// About is where the history is from, in the words of its header.
func (r *Reader) About() string { return r.header.About }

// Unknown are the kinds of events that were not understood, in the order in which they came; beyond 32 the last one stands for
// all others.
func (r *Reader) Unknown() []Unknown { return r.unknown }

// Events is how many events there were so far, those of unknown kinds too, and Now the time of the last line.
func (r *Reader) Events() (n uint64, now id.Duration) { return r.events, r.now }

// LineNumber returns the number of the last line read, from 1.
func (r *Reader) LineNumber() int { return r.number }

// Ended tells whether the line was read that says that the history is whole.
func (r *Reader) Ended() bool { return r.ended }

// next returns the next line that is not blank.
func (r *Reader) next() ([]byte, error) {
	for r.lines.Scan() && r.lines.Err() == nil { // after a read error, Scan still yields the partial line
		r.number++
		if len(bytes.TrimSpace(r.lines.Bytes())) > 0 {
			return r.lines.Bytes(), nil
		}
	}
	if err := r.lines.Err(); err != nil {
		return nil, r.readError(err)
	}
	return nil, io.EOF
}

// readError adds the position to an error from reading the next line.
func (r *Reader) readError(err error) error {
	var encoding *textfile.Error
	switch {
	case errors.Is(err, bufio.ErrTooLong):
		return r.at(problem("", "the line is too long", fmt.Sprintf("at most %d bytes", maxLine)), r.number+1)
	case errors.As(err, &encoding):
		return r.at(problem("", encoding.Message, encoding.Want...), r.number+1)
	}
	return fmt.Errorf("%s: %w", r.file, err)
}

func (r *Reader) at(x *format.SyntaxError, line int) *format.SyntaxError {
	x.File, x.Line = r.file, line
	x.Word, x.Message = textfile.Clip(x.Word), textfile.ClipMessage(x.Message)
	return x
}

// Next is the next line; io.EOF behind the last one.
func (r *Reader) Next() (Line, error) {
	text, err := r.next()
	if err != nil {
		return Line{}, err
	}
	l, bad := r.parse(text)
	if bad != nil {
		return Line{}, r.at(bad, r.number)
	}
	return l, nil
}

// fieldError says what is wrong with a field of the line.
func fieldError(kind, name string, raw jsontext.Value, bad *refusal) *format.SyntaxError {
	word := string(raw)
	if text, err := jsontext.AppendUnquote(nil, raw); err == nil {
		word = string(text)
	}
	return problem(clipped(word, 40), "field "+name+" of "+kind+": "+bad.message, bad.want...)
}

// clipped shortens text to about n bytes.
func clipped(text string, n int) string {
	if len(text) <= n {
		return text
	}
	return strings.ToValidUTF8(text[:n], "") + "..."
}

func missing(kind, name, accepts string) *format.SyntaxError {
	return problem(name, "the field is missing: "+kind+" needs it", accepts)
}

// parse reads one line.
func (r *Reader) parse(text []byte) (Line, *format.SyntaxError) {
	if r.ended {
		return Line{}, problem("", "unexpected line after the end of the history", "nothing after the line of kind "+endKind)
	}
	if bad := r.line.split(text); bad != nil {
		return Line{}, bad
	}
	raw := r.line.take("kind")
	if raw == nil {
		return Line{}, missing("every line", "kind", "the kind of an event")
	}
	word, ok := r.names.text(raw)
	if !ok || len(word) == 0 {
		return Line{}, fieldError("a line", "kind", raw, refuse("not a kind", "a string"))
	}
	k, known := kinds[string(word)]
	kind := k.String()
	if !known {
		kind = string(word)
	}
	if bad := r.time(kind); bad != nil {
		return Line{}, bad
	}
	switch {
	case kind == liveKind:
		return r.live()
	case kind == endKind:
		return r.end()
	case !known:
		r.events++
		r.count(kind)
		return Line{}, nil
	}
	if bad := r.fill(k); bad != nil {
		return Line{}, bad
	}
	r.events++
	return Line{Event: &r.event}, nil
}

// time takes the time of the line. It never goes back.
func (r *Reader) time(kind string) *format.SyntaxError {
	v, raw, bad := r.required(kind, "us", duration, duration.accepts)
	if bad != nil {
		return bad
	}
	if id.Duration(v) < r.now {
		accepted := fmt.Sprintf("microseconds from %d", int64(r.now))
		return fieldError(kind, "us", raw, refuse("the line is out of order: its time is before the previous line's", accepted))
	}
	r.now = id.Duration(v)
	return nil
}

// count counts an event of an unknown kind.
func (r *Reader) count(kind string) {
	const most, longest = 32, 64
	kind = clipped(kind, longest)
	i := slices.IndexFunc(r.unknown, func(u Unknown) bool { return u.Kind == kind })
	if i < 0 {
		if i = min(len(r.unknown), most); i == most {
			kind = "other kinds"
		}
		if i == len(r.unknown) {
			r.unknown = append(r.unknown, Unknown{Kind: kind})
		}
	}
	r.unknown[i].Events++
}

// fill makes the event of the line.
func (r *Reader) fill(k event.Kind) *format.SyntaxError {
	row, kind := &rows[k], k.String()
	e := &r.event
	*e = event.Event{Index: r.events, At: r.now, Kind: k, Peer: id.None}
	v, raw, bad := r.required(kind, "node", anyNode, "a node of the header")
	if bad != nil {
		return bad
	}
	if role := r.names.role[v]; !slices.Contains(row.from, role) {
		return fieldError(kind, "node", raw, refuse("this event cannot come from a node with role "+role.String(), row.roles()...))
	}
	e.Node = id.Node(v)
	for i := range row.fields {
		f := &row.fields[i]
		raw := r.line.take(f.name)
		switch {
		case raw != nil:
			if bad := r.value(f, raw); bad != nil {
				return fieldError(kind, f.name, raw, bad)
			}
		case !f.optional:
			return missing(kind, f.name, f.form.accepts)
		case f.slot != slotBatch:
			f.slot.set(e, f.none)
		}
	}
	if raw := r.line.take("life"); raw != nil && (json.Unmarshal(raw, (*lenientWide)(&e.Life)) != nil || e.Life < -1) {
		return fieldError(kind, "life", raw, refuse("not an incarnation", "a metadata offset, or -1"))
	}
	if name, ok := r.line.left(); ok {
		return &format.SyntaxError{Word: name, Message: kind + " has no such field", Want: row.names()}
	}
	if bad := contradiction(e); bad != nil {
		return bad
	}
	r.stamps.restore(e)
	if k == event.TopicCreated || k == event.TopicGrown {
		t := e.Partition.Topic
		r.names.partitions[t] = max(r.names.partitions[t], int64(e.Sequence))
	}
	return nil
}

// value puts the value of a field into the event.
func (r *Reader) value(f *field, raw jsontext.Value) *refusal {
	e := &r.event
	switch {
	case f.slot == slotBatch:
		b, bad := takeBatch(raw, r.names)
		if bad != nil {
			return bad
		}
		return setBatch(e, b)
	case f.form.take == nil:
		return takeConfig(raw, r.names, e)
	}
	v, bad := f.form.take(raw, r.names)
	if bad == nil {
		f.slot.set(e, v)
	}
	return bad
}

// live reads the line that the second phase is over.
func (r *Reader) live() (Line, *format.SyntaxError) {
	if r.lived {
		return Line{}, problem(liveKind, "the liveness phase has already ended", "one such line")
	}
	core, _, badCore := r.required(liveKind, "core", brokers, brokers.accepts)
	bound, _, badBound := r.required(liveKind, "bound_us", duration, duration.accepts)
	if bad := cmp.Or(badCore, badBound); bad != nil {
		return Line{}, bad
	}
	x := &Live{Core: id.Set(core), Bound: id.Duration(bound)}
	if raw := r.line.take("waits"); raw != nil && !each(raw, func(v jsontext.Value) bool {
		text, ok := r.names.text(v)
		x.Waits = append(x.Waits, string(text))
		return ok
	}) {
		return Line{}, fieldError(liveKind, "waits", raw, refuse("not a list of strings", "a list of strings"))
	}
	if name, ok := r.line.left(); ok {
		return Line{}, problem(name, liveKind+" has no such field", "us", "kind", "core", "bound_us", "waits")
	}
	r.lived = true
	return Line{Live: x}, nil
}

// end reads the line that the history is over.
func (r *Reader) end() (Line, *format.SyntaxError) {
	x := &End{}
	v, raw, bad := r.required(endKind, "events", offset, "the number of events")
	if bad != nil {
		return Line{}, bad
	}
	if uint64(v) != r.events {
		verb := english.PluralWord(int(r.events), "is", "are")
		wrong := refuse(fmt.Sprintf("there %s %s before it", verb, spell.Several(r.events, "event", "events")), fmt.Sprint(r.events))
		return Line{}, fieldError(endKind, "events", raw, wrong)
	}
	if raw := r.line.take("assertion"); raw != nil {
		text, ok := r.names.text(raw)
		if !ok {
			return Line{}, fieldError(endKind, "assertion", raw, refuse("not a string", "a string"))
		}
		x.Assertion = string(text)
	}
	if name, ok := r.line.left(); ok {
		return Line{}, problem(name, endKind+" has no such field", "us", "kind", "events", "assertion")
	}
	r.ended = true
	return Line{End: x}, nil
}

// roles are those that such an event comes from.
func (r *row) roles() (list []string) {
	for _, x := range r.from {
		list = append(list, x.String())
	}
	return list
}

// names are the fields of such an event.
func (r *row) names() []string {
	list := []string{"us", "kind", "node"}
	for i := range r.fields {
		list = append(list, r.fields[i].name)
	}
	return list
}

// required reads a field that the line must have. accepts describes it if it is missing.
func (r *Reader) required(kind, name string, f form, accepts string) (int64, jsontext.Value, *format.SyntaxError) {
	raw := r.line.take(name)
	if raw == nil {
		return 0, nil, missing(kind, name, accepts)
	}
	v, bad := f.take(raw, r.names)
	if bad != nil {
		return 0, raw, fieldError(kind, name, raw, bad)
	}
	return v, raw, nil
}
