package scene

import (
	"cmp"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"mirrorsim/checkers"
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/narrate"
	"mirrorsim/scenarios/report/internal/inspect"
	"mirrorsim/scenarios/runner"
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

var (
	namePattern   = regexp.MustCompile(`[\w.-]*\w`)
	offsetPattern = regexp.MustCompile(`offsets? (\d+)| (\d+)(?:-\d+)?@\d`)
)

// capture returns the scene of v. failure is its property, or the text of an unmet expectation.
func (o *Observer) capture(l *checkers.Ledger, failure string, v *checkers.Violation) *Scene {
	if o.feed != nil {
		o.feed.Flush()
	}
	message := v.Sentence
	if v.Site.Partition.Topic != 0 { // the fallback for a sentence that names no partition
		message += " " + l.Topology.Names.Cluster(v.Site.Cluster) + "/" + l.Topology.Names.Partition(v.Site.Partition)
	}
	q := query{about: o.subjectIn(l, message), kinds: evidenceFor(failure), cited: v.Events, offset: math.MaxInt64}
	q.cluster = clusterIn(l, message, q.about)
	if m := offsetPattern.FindStringSubmatch(message); m != nil {
		q.offset, _ = strconv.ParseInt(m[1]+m[2], 10, 64) // an overflow gives the default
	}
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

// subjectIn returns the first partition that a message names. Failing that it returns the most eventful partition of a topic
// that the message names, or of any topic.
func (o *Observer) subjectIn(l *checkers.Ledger, message string) subject {
	all := o.partitions(l)
	if len(all) == 0 {
		return subject{}
	}
	words := namePattern.FindAllString(message, -1)
	for _, word := range words {
		if i := slices.IndexFunc(all, func(s subject) bool { return s.String() == word }); i >= 0 {
			return all[i]
		}
	}
	return all[max(0, slices.IndexFunc(all, func(s subject) bool { return slices.Contains(words, s.topic) }))]
}

// clusterIn returns the first cluster on which a message names the partition, or ledger.NoCluster.
func clusterIn(l *checkers.Ledger, message string, about subject) id.Cluster {
	before, _, found := strings.Cut(message, "/"+about.String())
	words := namePattern.FindAllString(before, -1)
	if found && len(words) > 0 {
		if c := slices.Index(l.Topology.Names.Clusters, words[len(words)-1]); c >= 0 {
			return id.Cluster(c)
		}
	}
	return ledger.NoCluster
}

// Ending says that a run was cut short or left requests open, or returns "".
func Ending(r *runner.Result) string {
	open := checkers.Several(len(r.Unanswered), "step", "steps") + " had no response yet"
	switch {
	case len(r.Unanswered) == 0:
		return r.CutShort
	case r.CutShort == "":
		return open + " when the run ended"
	}
	return r.CutShort + "; " + open
}
