package faults

import (
	"strconv"
	"strings"

	"mirrorsim/model/id"
	"mirrorsim/model/point"
	"mirrorsim/model/wire"
)

// Error says at which word a text is no fault, and what would be accepted there. Word is empty at the end of the text.
type Error struct {
	Word, Message string
	Want          []string
}

// Error is one sentence.
func (e *Error) Error() string {
	text := e.Message
	if e.Word != "" {
		text = strconv.Quote(e.Word) + ": " + text
	}
	if len(e.Want) > 0 {
		text += "; accepted: " + strings.Join(e.Want, ", ")
	}
	return text
}

// Parse reads words of the form
//
//	KIND TARGET [TP] [by=TIME | offset=N] [api=MESSAGE] [nth=N] [to=NODE]
//		[for TIME] [if-spared | overtaken] [at-point POINT [nth=N] [on=NODE]]
//
// of which each kind takes its own, and looks no name up. An error is an *Error.
func Parse(words []string) (Planned, error) {
	r := reader{words: words}
	var p Planned
	f := &p.Fault
	f.Kind = r.kind()
	f.Target = r.target(f.Kind)
	if (f.Kind == DiskError || f.Kind.OfMessages()) && r.next < len(r.words) && strings.Contains(r.words[r.next], "/") {
		f.TP = r.word("a partition")
	}
	r.amount(f)
	r.message(f)
	r.past(f)
	r.receiver(f)
	r.lasting(f)
	if f.Spare = r.skip("if-spared"); f.Spare && !f.Kind.Downs() {
		r.fail("if-spared", "this option applies only to crash and power-loss")
	}
	if f.Overtaken = r.skip("overtaken"); f.Overtaken && f.Kind != Late {
		r.fail("overtaken", "this option applies only to late")
	}
	if r.skip("at-point") {
		p.When = r.when()
	}
	r.there(&p)
	if r.err == nil && r.next < len(r.words) {
		r.fail(r.words[r.next], "unexpected word in a fault", f.Kind.options()...)
	}
	if r.err != nil {
		return Planned{}, r.err
	}
	return p, nil
}

// reader reads words; after the first error everything answers zero values.
type reader struct {
	words []string
	next  int
	err   *Error
}

func (r *reader) fail(word, message string, want ...string) {
	if r.err == nil {
		r.err = &Error{word, message, want}
	}
}

func (r *reader) word(what string) string {
	if r.err != nil {
		return ""
	}
	if r.next == len(r.words) {
		r.fail("", "incomplete fault", what)
		return ""
	}
	r.next++
	return r.words[r.next-1]
}

func (r *reader) skip(word string) bool {
	if r.err != nil || r.next == len(r.words) || r.words[r.next] != word {
		return false
	}
	r.next++
	return true
}

// option reads the next word if it begins with that prefix.
func (r *reader) option(prefix string) (value string, ok bool) {
	if r.err != nil || r.next == len(r.words) || !strings.HasPrefix(r.words[r.next], prefix) {
		return "", false
	}
	r.next++
	return r.words[r.next-1][len(prefix):], true
}

func (r *reader) kind() Kind {
	w := r.word("a kind of fault")
	k, ok := parseKind(w)
	if !ok {
		r.fail(w, "unknown kind of fault", Kinds()...)
	}
	return k
}

func (r *reader) target(k Kind) Target {
	switch k.row().falls {
	case onEntry:
		return Target{Role: r.role("coordinator")}
	case onBatch:
		return Target{Role: r.role("leader")}
	case onTransactional:
		return r.client()
	}
	w := r.word("a target")
	if !k.OfCluster() {
		if role := r.role(w); role != "" {
			return Target{Role: role}
		}
	}
	node, peer, link := strings.Cut(w, ">")
	switch {
	case node == "" || link && peer == "" || node == peer:
		r.fail(w, "not a target", k.targets()...)
	case link && !k.ofLinks():
		r.fail(w, k.String()+" cannot target a link", k.targets()...)
	}
	return Target{Node: node, Peer: peer}
}

// client reads a client, and the cluster on which it is meant.
func (r *reader) client() Target {
	t := Target{Node: r.word("a transactional client")}
	if r.skip("on") {
		t.Peer = r.word("a cluster")
	}
	return t
}

// role reads the rest of a role that begins with w. It returns "" if w begins none.
func (r *reader) role(w string) string {
	switch w {
	case There:
		return There
	case "leader":
		return "leader " + r.word("a partition")
	case "coordinator":
		return "coordinator " + r.word("the name of a mirror") + " " + r.word("a partition")
	}
	return ""
}

// there refuses a fault upon whoever is at a point where there is none, or at which no broker comes for a fault of a broker.
func (r *reader) there(p *Planned) {
	switch f := &p.Fault; {
	case f.Target.Role != There:
	case p.When.Point == point.None:
		r.fail(There, "this target requires a failpoint", "at-point POINT")
	case f.TP != "":
		r.fail(f.TP, "the node at the failpoint may not host this partition; omit it")
	case !p.When.Point.OfBroker() && (f.Kind.OfDisk() || f.Kind == Stale || f.Kind == Shutdown):
		why := f.Kind.String() + " targets a broker, but no broker reaches this failpoint"
		r.fail(p.When.Point.String(), why, pointNames(point.Point.OfBroker)...)
	}
}

// amount reads by how much something is later, or the offset of what is corrupted.
func (r *reader) amount(f *Fault) {
	if f.Kind.row().falls == onBatch {
		value, ok := r.option("offset=")
		if !ok {
			r.fail("", "corrupt needs an offset", "offset=N")
		}
		f.Amount = r.offset(value)
		return
	}
	value, ok := r.option("by=")
	switch {
	case ok && !f.Kind.Takes():
		r.fail("by="+value, f.Kind.String()+" does not take a delay")
	case !ok && f.Kind.Takes():
		r.fail("", f.Kind.String()+" needs a delay", "by=TIME")
	case ok:
		f.Amount = int64(r.time(value))
	}
}

// message reads for which message a fault waits.
func (r *reader) message(f *Fault) {
	value, ok := r.option("api=")
	if !ok && !f.Kind.OfMessages() {
		return
	}
	switch f.API, ok = wire.ParseAPI(value); {
	case !f.Kind.OfMessages():
		r.fail("api="+value, f.Kind.String()+" does not take a message type")
	case value == "":
		r.fail("", f.Kind.String()+" needs a message type", "api=MESSAGE")
	case !ok:
		r.fail("api="+value, "unknown message", messages()...)
	case f.TP != "" && (f.API != wire.Fetch+1 || f.Target.Role == ""):
		r.fail(f.TP, "a partition applies only to the fetch responses of a leader or coordinator")
	}
	if value, ok := r.option("nth="); ok {
		f.Nth = r.nth(value)
	}
}

// past reads which of the old requests is repeated.
func (r *reader) past(f *Fault) {
	if f.Kind != RepeatRequest {
		return
	}
	f.Nth = 1
	if value, ok := r.option("nth="); ok {
		if f.Nth = r.nth(value); f.Nth > MostRepeated {
			r.fail("nth="+value, "only the most recent requests can be repeated", "nth=1 to nth="+strconv.Itoa(MostRepeated))
		}
	}
}

func messages() []string {
	var names []string
	for _, a := range append(wire.Messages(), wire.ActionMessages()...) {
		names = append(names, a.String())
	}
	return names
}

// receiver reads who gets a role.
func (r *reader) receiver(f *Fault) {
	value, ok := r.option("to=")
	switch {
	case ok && !f.Kind.moves():
		r.fail("to="+value, f.Kind.String()+" does not take a destination node")
	case ok && value == "":
		r.fail("to=", "not a node", "to=NODE")
	}
	f.To = value
}

// lasting reads how long a fault lasts. One that waits for messages waits for one of them, or for all in a time.
func (r *reader) lasting(f *Fault) {
	if r.skip("for") {
		f.For = r.time(r.word("a time"))
		switch {
		case f.Kind.row().lasts == atOnce:
			r.fail("for", f.Kind.String()+" does not take a duration")
		case f.Nth > 0:
			r.fail("for", "nth= and for cannot be combined", "nth=N", "for TIME")
		}
		return
	}
	if f.Kind.row().lasts == mustLast {
		r.fail("", f.Kind.String()+" needs a duration", "for TIME")
	}
	if f.Kind.OfMessages() && f.Nth == 0 {
		f.Nth = 1
	}
}

// when reads the point at which a fault falls.
func (r *reader) when() When {
	w := When{Point: r.point(), Nth: 1}
	if value, ok := r.option("nth="); ok {
		w.Nth = r.nth(value)
	}
	if value, ok := r.option("on="); ok {
		if w.On.Role = r.role(value); w.On.Role == "" {
			w.On.Node = value
		}
		if value == "" {
			r.fail("on=", "not a node", "on=NODE", "on=leader TP", "on=coordinator MIRROR TP")
		}
	}
	return w
}

func (r *reader) time(w string) id.Duration {
	d, err := id.ParseDuration(w)
	if err != nil || d == 0 {
		r.fail(w, "not a positive duration", "numbers with d, h, m, s, ms or us, such as 500ms, 1.5s or 2d16h")
	}
	return d
}

func (r *reader) point() point.Point {
	w := r.word("a failpoint")
	p, err := point.Parse(w)
	if err != nil {
		r.fail(w, "unknown failpoint", points()...)
	}
	return p
}

func (r *reader) nth(value string) uint32 {
	n, err := strconv.ParseUint(value, 10, 32)
	if err != nil || n == 0 {
		r.fail("nth="+value, "invalid number", "an integer of at least 1")
	}
	return uint32(n)
}

func (r *reader) offset(value string) int64 {
	n, err := strconv.ParseInt(value, 10, 64)
	if err != nil || n < 0 {
		r.fail("offset="+value, "invalid number", "an integer of at least 0")
	}
	return n
}

// points are the names of the points at which a fault may fall.
func points() []string { return pointNames(func(point.Point) bool { return true }) }

func pointNames(keep func(point.Point) bool) (names []string) {
	for p := point.None + 1; int(p) < point.Points; p++ {
		if keep(p) {
			names = append(names, p.String())
		}
	}
	return names
}
