package scene

import (
	"cmp"
	"math"
	"slices"

	"mirrorsim/checkers"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/narrate"
	"mirrorsim/scenarios/report/internal/inspect"
)

// Scene is one partition at one moment: its logs and the events that led there.
type Scene struct {
	At        id.Duration
	Partition string // such as t-0; "" if the run has none
	Title     string // what the rows are about, if that is more than the partition
	Offset    int64  // the part of a long log to show
	Pivot     uint64 // the event that did the damage, as far as the history shows it; 0 if it shows none
	Rows      []Row  // oldest first
	Logs      []Log
	Brokers   id.Set // that the failure names
	Alignment Alignment
	Exchanges []*inspect.Row
}

// Row is a candidate for the key events. Rows with a lower cost are chosen first.
type Row struct {
	Index uint64
	narrate.Cells
	cost int
}

// Alignment holds the logs of a partition at an LME lookup, before the truncation that follows it.
type Alignment struct {
	Index uint64
	Logs  []Log
}

// Key returns the n most important rows, oldest first, and the widths that align them.
func (s *Scene) Key(n int) ([]Row, narrate.Widths) {
	rows := slices.SortedStableFunc(slices.Values(s.Rows), func(a, b Row) int { return cmp.Compare(a.cost, b.cost) })
	rows = rows[:min(n, len(rows))]
	slices.SortFunc(rows, func(a, b Row) int { return cmp.Compare(a.Index, b.Index) })
	var lines []narrate.Cells
	for _, r := range rows {
		lines = append(lines, r.Cells)
	}
	return rows, narrate.WidthsOf(lines)
}

// include makes the latest event a key event, unless it has no text.
func (s *Scene) include(index uint64, line narrate.Cells) {
	if line.Text != "" {
		s.Rows = append(slices.DeleteFunc(s.Rows, func(r Row) bool { return r.Index == index }), Row{index, line, 0})
	}
}

// captureViolation returns the scene of a violation of a property.
func (o *Observer) captureViolation(l *checkers.Ledger, property string, v *property.Violation) *Scene {
	names, facts := l.Topology.Names, v.Detail
	var candidates []place
	if facts.Partition.Topic != 0 {
		candidates = append(candidates, place{facts.Cluster, partitionSubject(names, facts.Partition)})
	}
	if v.Site.Partition.Topic != 0 {
		candidates = append(candidates, place{v.Site.Cluster, partitionSubject(names, v.Site.Partition)})
	}
	if facts.Topic != 0 {
		candidates = append(candidates, place{ledger.NoCluster, subject{names.Topic(facts.Topic), wholeTopic}})
	}
	q := o.queryOf(l, candidates)
	q.kinds, q.cited = evidenceFor(property), v.Events
	if facts.Symptom != symptom.None && facts.Offset >= 0 {
		q.offset = facts.Offset
	}
	s := o.capture(l, q)
	s.Brokers = facts.Brokers
	return s
}

// place is a partition or a topic on a cluster, which may be ledger.NoCluster.
type place struct {
	cluster id.Cluster
	subject
}

// queryOf starts a query about the first candidate that is a partition of the scenario's topics. A whole topic stands for its most
// eventful partition. Without a candidate, the query is about the most eventful partition of all.
func (o *Observer) queryOf(l *checkers.Ledger, candidates []place) query {
	o.flush()
	q, all := query{cluster: ledger.NoCluster, offset: math.MaxInt64}, o.partitions(l)
	if len(all) > 0 {
		q.about = all[0]
	}
	for _, x := range candidates {
		if i := slices.IndexFunc(all, x.covers); i >= 0 {
			q.about, q.cluster = all[i], x.cluster
			break
		}
	}
	return q
}

func (s subject) covers(p subject) bool { return s == p || s == subject{p.topic, wholeTopic} }

func (o *Observer) flush() {
	if o.feed != nil {
		o.feed.Flush()
	}
}

// capture returns the scene that answers q.
func (o *Observer) capture(l *checkers.Ledger, q query) *Scene {
	s := &Scene{At: l.Now, Offset: q.offset, Logs: logsOf(l, q.about), Alignment: o.alignments[q.about],
		Exchanges: o.exchanges[q.about.String()]}
	if q.about != (subject{}) {
		s.Partition = q.about.String()
	}
	s.Rows, s.Pivot = q.rank(l, o.timeline.about(q.about))
	return s
}

// partitions returns the partitions of the scenario's topics, the most eventful first.
func (o *Observer) partitions(l *checkers.Ledger) (all []subject) {
	for _, p := range l.Partitions() {
		if s := partitionSubject(l.Topology.Names, p); !format.Internal(s.topic) {
			all = append(all, s)
		}
	}
	slices.SortStableFunc(all, func(a, b subject) int { return len(o.timeline.entries[b]) - len(o.timeline.entries[a]) })
	return all
}
