package report

import (
	"cmp"
	"math"
	"regexp"
	"slices"
	"strconv"

	"mirrorsim/checkers"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/inspect"
	"mirrorsim/scenarios/internal/narrate"
)

// observer follows a run or a history and takes a snapshot when a property is first violated. That is when its checker reports
// it, which can be later than the events that the violation cites.
type observer struct {
	timeline   timeline
	feed       *narrate.Feed
	ledger     *checkers.Ledger
	last       narrate.Line
	causes     []cause                   // of the errors that clients got, in order
	step       int                       // the one that began last
	alignments map[subject]alignment     // the latest of each partition
	exchanges  map[string][]*inspect.Row // by partition, the last of a leader under test
	snapshots  []*snapshot               // in order of detection
}

func newObserver() *observer {
	return &observer{
		timeline:   timeline{entries: map[subject]map[class][]*entry{}, latest: map[subject]*entry{}},
		alignments: map[subject]alignment{},
		exchanges:  map[string][]*inspect.Row{},
	}
}

// cause is the event behind an error that a client got during or after a step.
type cause struct {
	step int
	code wire.Code
	row  string
}

// alignment holds the logs of a partition at an LME lookup, before the truncation that follows it.
type alignment struct {
	index uint64
	logs  []replicaLog
}

// snapshot is one partition at one moment: its logs and the events that led there.
type snapshot struct {
	property  string // that was violated then, if any
	at        id.Duration
	about     subject
	offset    int64 // the part of a long log to show
	rows      []row
	logs      []replicaLog
	alignment alignment
	exchanges []*inspect.Row
}

// observe takes an event that the suite has already seen.
func (o *observer) observe(suite *checkers.Suite, e *event.Event) {
	l := suite.Ledger()
	if o.feed == nil {
		o.feed = narrate.NewFeed(l.Topology.Cluster, func(x *narrate.Line) { o.last = *x; o.timeline.add(o.ledger, x) })
	}
	o.ledger = l
	o.feed.Add(l, e)
	o.noteCause(e)
	if e.Kind == event.LookupReturned && e.To == 0 && importanceOf(l, e) == major {
		about := subjectOf(l.Topology.Names, e)
		o.alignments[about] = alignment{e.Index, logsOf(l, about)}
	}
	if suite.Fallen() > len(o.snapshots) {
		o.notice(l, suite.Verdicts(), e)
	}
}

// noteCause keeps the cause of the first error of each code in each step.
func (o *observer) noteCause(e *event.Event) {
	returned := e.Kind == event.ProduceReturned || e.Kind == event.TransactionReturned || e.Kind == event.AdminReturned || e.Kind == event.GroupReturned
	if !returned || e.To == 0 || o.causeOf(o.step, wire.Code(e.To)) != nil {
		return
	}
	c := cause{step: o.step, code: wire.Code(e.To)}
	if x := o.timeline.cause(o.ledger, e); x != nil {
		c.row = x.format(o.ledger)
	}
	o.causes = append(o.causes, c)
}

func (o *observer) causeOf(step int, code wire.Code) *cause {
	for i := range o.causes {
		if c := &o.causes[i]; c.step >= step && c.code == code {
			return c
		}
	}
	return nil
}

// notice takes a snapshot for each newly violated property. trigger is nil unless an event revealed the violation.
func (o *observer) notice(l *checkers.Ledger, verdicts []checkers.Verdict, trigger *event.Event) {
	for _, v := range verdicts {
		if v.Status != checkers.Violated || slices.ContainsFunc(o.snapshots, func(s *snapshot) bool { return s.property == v.Property }) {
			continue
		}
		first := v.Violations[0]
		// The site is the fallback for a sentence that names no partition.
		s := o.snapshot(l, v.Property, first.Sentence+" "+l.Topology.Names.Partition(first.Site.Partition), first.Events[:])
		if trigger != nil && o.last.Index == trigger.Index {
			if text := (&entry{Line: o.last}).format(l); text != "" {
				s.rows = append(slices.DeleteFunc(s.rows, func(r row) bool { return r.index == trigger.Index }), row{trigger.Index, text, 0})
			}
		}
		o.snapshots = append(o.snapshots, s)
	}
}

var (
	namePattern   = regexp.MustCompile(`[\w.-]*\w`)
	offsetPattern = regexp.MustCompile(`offsets? (\d+)| (\d+)(?:-\d+)?@\d`)
)

// snapshot captures the partition and the offset that a message is about.
func (o *observer) snapshot(l *checkers.Ledger, property, message string, cited []uint64) *snapshot {
	if o.feed != nil {
		o.feed.Flush()
	}
	about := o.subjectIn(l, message)
	s := &snapshot{property: property, at: l.Now, about: about, offset: math.MaxInt64,
		rows: o.timeline.rows(l, about, cmp.Or(property, message), cited), logs: logsOf(l, about), alignment: o.alignments[about]}
	s.exchanges = o.exchanges[about.String()]
	if m := offsetPattern.FindStringSubmatch(message); m != nil {
		s.offset, _ = strconv.ParseInt(m[1]+m[2], 10, 64) // an overflow gives the default
	}
	return s
}

// subjectIn returns the first partition that a message names. Failing that it returns the most eventful partition of a topic
// that the message names, or of any topic.
func (o *observer) subjectIn(l *checkers.Ledger, message string) subject {
	var all []subject
	for _, p := range l.Partitions() {
		if s := partitionSubject(l.Topology.Names, p); !format.Internal(s.topic) {
			all = append(all, s)
		}
	}
	if len(all) == 0 {
		return subject{}
	}
	slices.SortStableFunc(all, func(a, b subject) int { return len(o.timeline.entries[b]) - len(o.timeline.entries[a]) })
	words := namePattern.FindAllString(message, -1)
	for _, word := range words {
		if i := slices.IndexFunc(all, func(s subject) bool { return s.String() == word }); i >= 0 {
			return all[i]
		}
	}
	return all[max(0, slices.IndexFunc(all, func(s subject) bool { return slices.Contains(words, s.topic) }))]
}
