package result

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"mirrorsim/checkers/ledger"
	"mirrorsim/faults"
	"mirrorsim/model/id"
	"mirrorsim/model/point"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/expect"
)

// cause explains a loss. The zero value says nothing.
type cause struct {
	statement
	text   string // what happened
	remedy string // what to change, with every alternative; it may be empty

	counts    string // figures behind text, which a short report leaves out
	likeliest string // remedy without the alternatives
	section   string // of the runbook reference that has them

	heading     string // replaces the label of the category, if that would suggest another cause
	kind        string // tells apart the causes that one step can be
	remedyKind  string // and their remedies
	client      string // if set, all steps of this client are one cause
	afterStop   int    // the line of the stop that had moved production away before a blamed write
	inFlight    bool
	awaitsStart bool // a later start of the mirror would have copied the records
	acceptable  bool // a runbook may intend it
}

// statement is a line of a scenario. One of a generated scenario has only its number as a step. The zero value is none.
type statement struct {
	line, number int
	step         string
}

// String names the statement within a sentence.
func (s statement) String() string {
	const longest = 70
	text := s.step
	if len(text) > longest {
		text = text[:strings.LastIndexByte(text[:longest], ' ')+1] + "..."
	}
	switch {
	case s.line > 0:
		return fmt.Sprintf("line %d (`%s`)", s.line, text)
	case s.number > 0:
		return fmt.Sprintf("step %d (`%s`)", s.number, text)
	}
	return "`" + text + "`"
}

func (c cause) reason() string {
	return c.kind + c.remedyKind + "\n" + cmp.Or(c.client, fmt.Sprint(c.statement))
}

func (c cause) under(heading string) cause {
	c.heading = heading
	return c
}

// advise returns c with a further sentence of remedy. Causes whose remedies have different formats are of different kinds.
func (c cause) advise(remedy string, args ...any) cause {
	c.remedy = strings.TrimSpace(c.remedy + " " + fmt.Sprintf(remedy, args...))
	c.likeliest = strings.TrimSpace(c.likeliest + " " + fmt.Sprintf(remedy, args...))
	c.remedyKind += " " + remedy
	return c
}

// orElse is like advise, for an alternative or further steps. A short report links to a section of the runbook reference instead.
func (c cause) orElse(section, remedy string, args ...any) cause {
	likeliest := c.likeliest
	c = c.advise(remedy, args...)
	c.likeliest, c.section = likeliest, section
	return c
}

func (c cause) withoutRemedy() cause {
	c.remedy, c.remedyKind, c.likeliest, c.section = "", "", "", ""
	return c
}

// asTold returns c as a table tells it. Nobody edits the steps of a generated scenario, so its causes have no remedy and no allowance.
func (b *builder) asTold(c cause) cause {
	if b.j != nil && format.IsGenerated(b.j.scenario.Name) {
		c = c.withoutRemedy()
		c.acceptable = false
	}
	return c
}

// fullText returns the explanation, followed by its figures and its remedies.
func (c cause) fullText() string {
	return strings.Join(slices.DeleteFunc([]string{c.text, c.counts, c.remedy}, func(part string) bool { return part == "" }), " ")
}

// blame returns a cause. s is nil if no step is to blame.
func blame(s *step, text string, args ...any) cause {
	c := cause{text: fmt.Sprintf(text, args...), kind: text}
	if s != nil {
		c.statement = s.statement()
	}
	return c
}

func (s *step) statement() statement {
	if s.Line > 0 {
		return statement{line: s.Line, step: s.text()}
	}
	return statement{number: s.number, step: s.text()}
}

// text spells the step as a person would, with whole days as such.
func (s *step) text() string {
	inDays := func(d id.Duration) bool { return d > 0 && d%(24*60*id.Minute) == 0 }
	text := string(s.Do.AppendText(nil))
	switch a := s.Do.(type) {
	case *format.Wait:
		if inDays(a.For) {
			return "wait " + ledger.SpellAge(a.For)
		}
	case *format.Fault:
		if d := a.Plan.Fault.For; inDays(d) {
			return strings.Replace(text, " for "+d.String(), " for "+ledger.SpellAge(d), 1)
		}
	}
	return text
}

// writer returns the client of a produce or process step.
func (s *step) writer() string {
	if a, ok := s.Do.(*format.Process); ok {
		return a.Client
	}
	return s.Do.(*format.Produce).Client
}

// String names the step within a sentence.
func (s *step) String() string {
	if s == nil {
		return "the initial state"
	}
	return s.statement().String()
}

// ref names a step that the same paragraph has quoted. Unlike "this step", it is unambiguous after a second quotation.
func (s *step) ref() string {
	if s == nil || s.Line == 0 {
		return s.String()
	}
	return fmt.Sprintf("line %d", s.Line)
}

// inquiry looks up the steps and the entries of a journal that concern one partition.
type inquiry struct {
	*Journal
	names     *id.Names
	ledger    *ledger.Ledger
	report    *ledger.LossReport
	topicID   id.Topic
	topic     string // as steps name it
	ofTopic   []entry
	ofPart    []entry
	writes    map[record.Record]*entry    // filled when first needed
	uncopied  map[expect.Record]bool      // likewise
	effective []step                      // likewise; see steps
	faultAt   map[outageQuery]*step       // the results of outageAt, which every lost record asks for
	missedBy  map[id.Cluster]*format.Step // the results of stopThatMissed
}

// outageQuery has the arguments of outageAt.
type outageQuery struct {
	at   moment
	a, b id.Cluster
}

func newInquiry(l *ledger.Ledger, j *Journal, r *ledger.LossReport) *inquiry {
	q := topicInquiry(l, j, r.Partition.Topic)
	q.report, q.faultAt, q.missedBy = r, map[outageQuery]*step{}, map[id.Cluster]*format.Step{}
	if j != nil {
		q.ofPart = j.parts[r.Partition]
	}
	return q
}

// topicInquiry returns an inquiry that answers only questions about a whole topic.
func topicInquiry(l *ledger.Ledger, j *Journal, t id.Topic) *inquiry {
	q := &inquiry{Journal: j, names: l.Topology.Names, ledger: l, topicID: t}
	q.topic = q.names.BaseName(t)
	if j != nil {
		q.ofTopic = j.topics[t]
	}
	return q
}

// writeOf returns the latest write of a record. One of an initial log was written before the first step.
func (q *inquiry) writeOf(x ledger.LostRecord) *entry {
	if q.writes == nil {
		q.writes = map[record.Record]*entry{}
		for i := range q.ofPart {
			if w := &q.ofPart[i]; w.kind == written {
				for _, r := range w.batch.Records {
					q.writes[r] = w
				}
			}
		}
	}
	return cmp.Or(q.writes[record.Record{Key: x.Key, Value: x.Value}], &entry{cluster: x.Cluster})
}

// producer returns the step that made a write, or nil.
func (q *inquiry) producer(w *entry) *step {
	client, ok := q.writer(w)
	if !ok {
		return nil
	}
	produces := is(func(a *format.Produce) bool { return a.Client == client && q.isPartition(a.To, w.cluster) })
	processes := is(func(a *format.Process) bool {
		return a.Client == client && a.From.Cluster == q.name(w.cluster) && slices.Contains(a.To, q.topic)
	})
	return last(q.steps(), w.moment, func(s *step) bool { return produces(s) || processes(s) })
}

func (q *inquiry) isPartition(tp format.TP, c id.Cluster) bool {
	return tp.Cluster == q.name(c) && q.hasTopic([]string{tp.Topic}) &&
		(tp.Partition == format.AllPartitions || tp.Partition == int(q.report.Partition.Index))
}

func (q *inquiry) name(c id.Cluster) string { return q.names.Cluster(c) }

func (q *inquiry) hasTopic(topics []string) bool {
	return slices.Contains(topics, q.topic) || slices.Contains(topics, "*")
}

// removal returns the first entry of a kind after m that removed an offset from cluster c, or nil.
func (q *inquiry) removal(k kind, c id.Cluster, offset int64, m moment) *entry {
	return first(q.ofPart, m, func(x *entry) bool { return on(k, c)(x) && x.from <= offset && offset < x.to })
}

// mirrorOn returns the statement of the mirror that a step names, if that mirror can be on cluster c.
func (q *inquiry) mirrorOn(ref format.MirrorRef, c id.Cluster) *format.Mirror {
	i := slices.IndexFunc(q.scenario.Mirrors, func(m format.Mirror) bool { return m.Name == ref.Name && m.To == q.name(c) })
	if i < 0 || ref.Cluster != "" && ref.Cluster != q.name(c) {
		return nil
	}
	return &q.scenario.Mirrors[i]
}

// request matches the steps that make a request to a mirror on cluster c, for the topic or by a pattern.
func (q *inquiry) request(r format.Request, c id.Cluster) func(*step) bool {
	return is(func(a *format.Operate) bool {
		return a.Request == r && q.mirrorOn(a.Mirror, c) != nil && (q.hasTopic(a.Topics) || len(a.Patterns) > 0)
	})
}

// behind returns the step that led to a change of the desired state: its request, or else the step that was under way.
func (q *inquiry) behind(change *entry) *step {
	request := format.StartTopics
	switch change.desired {
	case record.WantStopped:
		request = format.StopTopics
	case record.WantPaused:
		request = format.PauseTopics
	}
	s := last(q.steps(), change.moment, q.request(request, change.cluster))
	earlier := last(q.ofTopic, change.moment, on(desiredChanged, change.cluster))
	if s != nil && (earlier == nil || earlier.order < s.order) {
		return s
	}
	return cmp.Or(last(q.steps(), change.moment, func(s *step) bool {
		switch a := s.Do.(type) {
		case *format.ConfigMirror:
			return a.Topics && q.mirrorOn(a.Mirror, change.cluster) != nil
		case *format.DeleteTopics:
			return q.hasTopic(a.Topics)
		}
		return false
	}), q.during(change.moment))
}

// desired matches the entries that give the topic a desired state on cluster c.
func desired(d record.Desired, c id.Cluster) func(*entry) bool {
	return func(x *entry) bool { return on(desiredChanged, c)(x) && x.desired == d }
}

// promotionAfter returns the first step after m that promotes cluster c, and the moment at which its mirror ended. It may return nil.
func (q *inquiry) promotionAfter(m moment, c id.Cluster) (*step, moment) {
	named := is(func(a *format.Production) bool { return a.On == q.name(c) && q.hasTopic(a.Topics) })
	if change := first(q.ofTopic, m, desired(record.WantStopped, c)); change != nil {
		return q.behind(change), change.moment
	}
	s := cmp.Or(q.acceptedStop(m, c, func(t id.Topic) bool { return t == q.report.Partition.Topic }), first(q.steps(), m, named))
	if s == nil && last(q.ofTopic, q.end(), on(desiredChanged, c)) == nil { // the topic moves with the others of its mirror
		s = q.acceptedStop(m, c, func(id.Topic) bool { return true })
	}
	if s == nil {
		return nil, moment{}
	}
	return s, s.moment
}

// acceptedStop returns the first step after m whose stop cluster c has accepted for a topic that counts, or nil. A refused stop promotes
// nothing.
func (q *inquiry) acceptedStop(m moment, c id.Cluster, counts func(id.Topic) bool) (s *step) {
	stops := is(func(a *format.Operate) bool { return a.Request == format.StopTopics && q.mirrorOn(a.Mirror, c) != nil })
	accepted := first(q.stops, m, func(e *entry) bool {
		s = last(q.begun, e.moment, stops) // its effect can be on another topic
		return e.cluster == c && counts(e.topic) && s != nil && s.order > m.order
	})
	if accepted == nil {
		return nil
	}
	return s
}

// lastPromotion returns the last step that promoted cluster c, or nil.
func (q *inquiry) lastPromotion(c id.Cluster) *step {
	if change := last(q.ofTopic, q.end(), desired(record.WantStopped, c)); change != nil {
		return q.behind(change)
	}
	return nil
}

// longestFetch is for how long a mirror may wait for a slow source before that counts as an outage: Kafka's request.timeout.ms.
const longestFetch = 30 * id.Second

// outageAt returns the step whose fault separates two clusters at m, or nil. It counts a fault of some brokers only if it takes them all
// down, or cuts a link to the other cluster. It does not count one through which the mirror on cluster b has gone on fetching.
func (q *inquiry) outageAt(m moment, a, b id.Cluster) *step {
	query := outageQuery{m, a, b}
	fault, known := q.faultAt[query]
	if !known {
		fault = q.findOutage(m, a, b)
		q.faultAt[query] = fault
	}
	return fault
}

func (q *inquiry) findOutage(m moment, a, b id.Cluster) *step {
	var down []string
	for i := range q.begun {
		s := &q.begun[i]
		f, ok := s.Do.(*format.Fault)
		if !ok || s.order > m.order || s.time+f.In > m.time || q.healed(s, f, m) {
			continue
		}
		target, k := f.Plan.Fault.Target, f.Plan.Fault.Kind
		ends := []string{q.clusterOf(target.Node), q.clusterOf(target.Peer)}
		cuts := k == faults.Cut || k == faults.Delay
		separates := cuts && a != b && slices.Contains(ends, q.name(a)) && slices.Contains(ends, q.name(b))
		silences := q.kills(k) || k == faults.Shutdown || k == faults.Pause || k == faults.Isolate && a != b
		if target.Peer == "" && (silences || cuts) {
			down = append(down, target.Node)
			separates = q.allDown(a, down) || q.allDown(b, down)
		}
		if separates && !q.copiedThrough(s, f, a, b, m) {
			return s
		}
	}
	return nil
}

// outageSince is like outageAt, but goes back through overlapping faults, as far as the one that was in force at an earlier moment.
func (q *inquiry) outageSince(earlier, m moment, a, b id.Cluster) *step {
	fault := q.outageAt(m, a, b)
	if fault == nil || fault.order < earlier.order {
		return fault
	}
	return cmp.Or(q.outageSince(earlier, moment{fault.order - 1, fault.time}, a, b), fault)
}

// copiedThrough reports whether cluster c was still copying from source at m, despite the fault f of step s. A fetch shows that only if
// the time at which the fault struck is known.
func (q *inquiry) copiedThrough(s *step, f *format.Fault, source, c id.Cluster, m moment) bool {
	struck := s.time + f.In
	if f.Plan.Fault.Kind == faults.Delay && m.time-struck < longestFetch {
		return true
	}
	return f.Plan.When.Point == point.None && q.lag.CopiedBetween(q.report.Partition, source, c, struck, m.time)
}

func (q *inquiry) allDown(c id.Cluster, down []string) bool {
	for n, replica := range q.ledger.Seek(q.report.Partition).Replicas {
		if replica != nil && q.ledger.Cluster(id.Node(n)) == c && !slices.Contains(down, q.names.Node(id.Node(n))) {
			return slices.Contains(down, q.name(c))
		}
	}
	return slices.ContainsFunc(down, func(name string) bool { return q.clusterOf(name) == q.name(c) })
}

// healed reports whether the fault of step s has ended by m.
func (q *inquiry) healed(s *step, fault *format.Fault, m moment) bool {
	f := &fault.Plan.Fault
	heal := first(q.steps(), s.moment, is(func(a *format.Fault) bool {
		t := a.Plan.Fault.Target
		covers := func(name string) bool { return name != "" && (t.Node == name || t.Node == q.clusterOf(name)) }
		return a.Plan.Fault.Kind == faults.Heal && (t == f.Target || t.Peer == "" && (covers(f.Target.Node) || covers(f.Target.Peer)))
	}))
	return heal != nil && heal.order < m.order || f.For > 0 && s.time+fault.In+f.For < m.time
}

// clusterOf returns the cluster of a broker or a controller. Any other name is returned as it is: a client is no part of a cluster.
func (q *inquiry) clusterOf(name string) string {
	if n := slices.Index(q.names.Nodes, name); n >= 0 && !q.isClient(name) {
		return q.name(q.ledger.Cluster(id.Node(n)))
	}
	return name
}

// isClient reports whether a name is that of a declared client, or of a cluster's admin client.
func (q *inquiry) isClient(name string) bool {
	return slices.ContainsFunc(q.scenario.Clients, func(c format.Client) bool { return c.Name == name }) ||
		slices.ContainsFunc(q.scenario.Clusters, func(c format.Cluster) bool { return c.Admin() == name })
}

func (q *inquiry) isProcessor(name string) bool {
	return slices.ContainsFunc(q.scenario.Clients, func(c format.Client) bool { return c.Name == name && c.Kind == format.Processor })
}

// isServerFault reports whether a step begins a fault that is not aimed at a client.
func (q *inquiry) isServerFault(s *step) bool {
	a, ok := s.Do.(*format.Fault)
	if !ok {
		return false
	}
	f := a.Plan.Fault
	return f.Kind != faults.Heal && !q.isClient(f.Target.Node) && !q.isClient(f.Target.Peer)
}

// faultsBetween returns the matching steps with such a fault that was in force at some time between two moments, in the order of the run.
func (q *inquiry) faultsBetween(from, to moment, match func(*step) bool) (found []*step) {
	for i := range q.begun {
		s := &q.begun[i]
		if !q.isServerFault(s) || s.order > to.order {
			continue
		}
		if f := s.Do.(*format.Fault); s.time+f.In <= to.time && !q.healed(s, f, from) && match(s) {
			found = append(found, s)
		}
	}
	return found
}

// touches reports whether the fault of step s, if it was due by m, is aimed at cluster c or at a link to it.
func (q *inquiry) touches(s *step, c id.Cluster, m moment) bool {
	return q.faultOn(s, c, m) != nil || q.clusterOf(s.Do.(*format.Fault).Plan.Fault.Target.Peer) == q.name(c)
}

// sole returns the only candidate for a cause. It returns nil if the facts leave several, or none.
func sole(candidates []*step) *step {
	if len(candidates) == 0 || slices.ContainsFunc(candidates, func(s *step) bool { return s.Step != candidates[0].Step }) {
		return nil
	}
	return candidates[0]
}

// latest returns the last of some faults that have acted together, or nil.
func latest(together []*step) *step {
	if len(together) == 0 {
		return nil
	}
	return together[len(together)-1]
}

// awaitsSameLog reports whether a step between two moments waits until the partition on cluster c equals another log.
func (q *inquiry) awaitsSameLog(c id.Cluster, from, to moment) bool {
	here := q.name(c) + "/"
	spellings := []string{here + format.AllTopics, here + q.topic, here + q.topic + "-*", q.partitionOn(c).String()}
	wait := first(q.begun, from, is(func(a *format.Until) bool {
		words := strings.Fields(string(a.Cond.AppendText(nil))) // package format hides the type of a wait for a whole topic
		return words[0] == "same-log" && slices.ContainsFunc(words[1:], func(log string) bool { return slices.Contains(spellings, log) })
	}))
	return wait != nil && wait.order < to.order
}

// markerOf returns the COMMIT marker that followed the write w on its cluster, or nil.
func (q *inquiry) markerOf(w *entry) *entry {
	if w.batch == nil {
		return nil
	}
	return first(q.ofPart, w.moment, func(e *entry) bool { return on(committed, w.cluster)(e) && e.batch.ProducerID == w.batch.ProducerID })
}

// partitionOn returns the partition as a step names it on cluster c.
func (q *inquiry) partitionOn(c id.Cluster) format.TP {
	return format.TP{Cluster: q.name(c), Topic: q.topic, Partition: int(q.report.Partition.Index)}
}
