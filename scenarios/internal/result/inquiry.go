package result

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"mirrorsim/checkers/ledger"
	"mirrorsim/faults"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/breach"
)

// cause explains a loss. The zero value says nothing.
type cause struct {
	line int
	step string
	text string

	heading    string // replaces the label of the category, if that would suggest another cause
	kind       string // tells apart the causes that one step can be
	client     string // if set, all steps of this client are one cause
	inFlight   bool
	acceptable bool // a runbook may intend it
}

func (c cause) reason() string { return c.kind + "\n" + cmp.Or(c.client, fmt.Sprint(c.line, c.step)) }

func (c cause) under(heading string) cause {
	c.heading = heading
	return c
}

// blame returns a cause. s is nil if no step is to blame.
func blame(s *step, text string, args ...any) cause {
	c := cause{text: fmt.Sprintf(text, args...), kind: text}
	if s != nil {
		c.line, c.step = s.Line, s.text()
	}
	return c
}

func (s *step) text() string {
	if wait, ok := s.Do.(*format.Wait); ok && wait.For%(24*60*id.Minute) == 0 && wait.For > 0 {
		return "wait " + ledger.SpellAge(wait.For)
	}
	return string(s.Do.AppendText(nil))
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
	return quote(s.Line, s.text())
}

// inquiry looks up the steps and the entries of a journal that concern one partition.
type inquiry struct {
	*Journal
	names    *id.Names
	ledger   *ledger.Ledger
	report   *ledger.LossReport
	topic    string // as steps name it
	ofTopic  []entry
	ofPart   []entry
	writes   map[record.Record]*entry // filled when first needed
	uncopied map[breach.Record]bool   // likewise
}

func newInquiry(l *ledger.Ledger, j *Journal, r *ledger.LossReport) *inquiry {
	q := &inquiry{Journal: j, names: l.Topology.Names, ledger: l, report: r}
	q.topic, _, _ = strings.Cut(q.names.Topic(r.Partition.Topic), "#")
	if j != nil {
		q.ofTopic, q.ofPart = j.topics[r.Partition.Topic], j.parts[r.Partition]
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
	produces := is(func(a *format.Produce) bool { return q.isPartition(a.To, w.cluster) })
	processes := is(func(a *format.Process) bool {
		return a.From.Cluster == q.name(w.cluster) && slices.Contains(a.To, q.topic)
	})
	return last(q.steps, w.moment, func(s *step) bool { return produces(s) || processes(s) })
}

func (q *inquiry) isPartition(tp format.TP, c id.Cluster) bool {
	return tp.Cluster == q.name(c) && tp.Topic == q.topic &&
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
	s := last(q.steps, change.moment, q.request(request, change.cluster))
	earlier := last(q.ofTopic, change.moment, on(desiredChanged, change.cluster))
	if s != nil && (earlier == nil || earlier.order < s.order) {
		return s
	}
	return cmp.Or(last(q.steps, change.moment, func(s *step) bool {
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
	s := cmp.Or(first(q.steps, m, q.request(format.StopTopics, c)), first(q.steps, m, named))
	if s == nil && last(q.ofTopic, q.end(), on(desiredChanged, c)) == nil { // the topic moves with the others of its mirror
		s = first(q.steps, m, is(func(a *format.Operate) bool { return a.Request == format.StopTopics && q.mirrorOn(a.Mirror, c) != nil }))
	}
	if s == nil {
		return nil, moment{}
	}
	return s, s.moment
}

// lastPromotion returns the last step that promoted cluster c, or nil.
func (q *inquiry) lastPromotion(c id.Cluster) *step {
	if change := last(q.ofTopic, q.end(), desired(record.WantStopped, c)); change != nil {
		return q.behind(change)
	}
	return nil
}

// outageAt returns the step whose fault separates two clusters at m, or nil. It counts a fault of some brokers only if it takes them all
// down, or cuts a link to the other cluster.
func (q *inquiry) outageAt(m moment, a, b id.Cluster) *step {
	var down []string
	for i := range q.steps {
		s := &q.steps[i]
		f, ok := s.Do.(*format.Fault)
		if !ok || s.order > m.order || q.healed(s, &f.Plan.Fault, m) {
			continue
		}
		target, k := f.Plan.Fault.Target, f.Plan.Fault.Kind
		ends := []string{q.clusterOf(target.Node), q.clusterOf(target.Peer)}
		cuts := k == faults.Cut || k == faults.Delay
		if cuts && a != b && slices.Contains(ends, q.name(a)) && slices.Contains(ends, q.name(b)) {
			return s
		}
		if target.Peer == "" && (k.Downs() || k == faults.Shutdown || cuts) {
			if down = append(down, target.Node); q.allDown(a, down) || q.allDown(b, down) {
				return s
			}
		}
	}
	return nil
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
func (q *inquiry) healed(s *step, f *faults.Fault, m moment) bool {
	heal := first(q.steps, s.moment, is(func(a *format.Fault) bool {
		t := a.Plan.Fault.Target
		covers := func(name string) bool { return name != "" && (t.Node == name || t.Node == q.clusterOf(name)) }
		return a.Plan.Fault.Kind == faults.Heal && (t == f.Target || t.Peer == "" && (covers(f.Target.Node) || covers(f.Target.Peer)))
	}))
	return heal != nil && heal.order < m.order || f.For > 0 && s.time+f.For < m.time
}

// clusterOf returns the cluster of a node. Any other name is returned as it is.
func (q *inquiry) clusterOf(name string) string {
	if n := slices.Index(q.names.Nodes, name); n >= 0 {
		return q.name(q.ledger.Cluster(id.Node(n)))
	}
	return name
}

// faultBefore returns the last fault or election before m, or nil.
func (q *inquiry) faultBefore(m moment) *step {
	return last(q.steps, m, func(s *step) bool {
		f, fault := s.Do.(*format.Fault)
		_, election := s.Do.(*format.Elect)
		return election || fault && f.Plan.Fault.Kind != faults.Heal
	})
}
