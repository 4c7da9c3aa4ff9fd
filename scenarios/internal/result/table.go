package result

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"mirrorsim/checkers"
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
)

// Table is the result of a run for its topics and consumer groups.
type Table struct {
	Topics []Topic  `json:"topics"`
	Groups []Group  `json:"groups"`
	Losses []Loss   `json:"losses"`
	Notes  []string `json:"notes,omitempty"` // sentences on harm that is not a loss, such as duplicates

	Processors []Processor `json:"processors,omitempty"`

	Transactions []Transaction `json:"transactions,omitempty"` // those that a failover has broken; the first notes describe them

	judged bool // some partition has failed over or lost records
	timed  bool // the times are known
}

// Topic is the result for one topic.
type Topic struct {
	Name         string   `json:"name"`
	Production   []string `json:"production"`    // where it ends: several clusters if that is undecided, none if the topic was deleted
	Lost         int      `json:"lost"`          // records
	UnwritableUs int64    `json:"unwritable_us"` // the longest time for which no cluster accepted the writes of one of its partitions
	Mirrored     bool     `json:"mirrored"`      // at any time

	EndsUnwritable bool `json:"ends_unwritable,omitempty"` // no cluster accepts the writes of one of its partitions when the run ends
}

// Group is the result for one consumer group.
type Group struct {
	Name      string `json:"name"`
	Skipped   int    `json:"skipped"`    // records that it has moved past and never received
	ReadAgain int64  `json:"read_again"` // records
}

// Loss counts the records of one topic that were lost in the same way and for the same reason.
type Loss struct {
	Category    string `json:"category"` // a category of the loss report, or "skipped"
	Cluster     string `json:"cluster"`  // the one that had the records, or on which the group skipped them
	Topic       string `json:"topic"`
	Group       string `json:"group,omitempty"`        // that skipped them
	MissingFrom string `json:"missing_from,omitempty"` // the cluster that has to serve them
	Records     int    `json:"records"`

	Consumer  string  `json:"consumer,omitempty"`  // that skipped them, if it has no group
	Partition string  `json:"partition,omitempty"` // in which that consumer skipped them
	Offsets   []int64 `json:"offsets,omitempty"`   // that it skipped

	Line      int    `json:"line,omitempty"`      // of the statement that caused the loss
	Step      string `json:"step,omitempty"`      // the text of that statement
	Cause     string `json:"cause,omitempty"`     // what it did, and what to change
	InFlight  bool   `json:"in_flight,omitempty"` // the fault of that line caught the records before they were mirrored
	Allowance string `json:"allowance,omitempty"` // accepts the loss, after "expect no-loss except"; only if the loss may be intended

	label   string // of the category
	reason  string // equal for losses with the same cause
	allowed bool   // an allowance of the scenario accepts it
}

const skipped = "skipped"

// New returns the table of a finished run. j may be nil.
func New(l *ledger.Ledger, j *Journal) *Table {
	t := &Table{Topics: []Topic{}, Groups: []Group{}, Losses: []Loss{}, timed: j != nil}
	b := builder{Table: t, l: l, j: j, names: l.Topology.Names}
	if j != nil {
		for _, c := range j.scenario.Clients {
			if c.Kind.HasGroup() {
				b.group(c.Name)
			}
		}
	}
	reports := l.LossReports()
	b.judged = len(reports) > 0
	byTopic := map[id.Topic][]*ledger.LossReport{}
	for _, p := range l.Partitions() {
		if !l.Topics[l.Seek(p).Topic].Internal {
			report := l.LossReport(p)
			byTopic[p.Topic] = append(byTopic[p.Topic], &report)
		}
	}
	for _, p := range l.Partitions() {
		if reports := byTopic[p.Topic]; reports != nil && reports[0].Partition == p {
			b.addTopic(reports)
		}
	}
	b.Transactions = brokenTransactions(b.names, l.BrokenTransactions())
	b.Notes = append(transactionNotes(b.Transactions), notes(b.names, reports)...)
	b.addProcessors()
	b.sumAllowances()
	b.markAllowed()
	return b.Table
}

// Lossless reports whether the run has a failover to judge, and is harmless.
func (t *Table) Lossless() bool { return t.judged && t.Harmless() }

// Harmless reports whether no record was lost or skipped, no transaction was broken, and every processor has one result for each input.
func (t *Table) Harmless() bool {
	inexact := slices.ContainsFunc(t.Processors, func(p Processor) bool { return !p.exact() })
	return len(t.Losses)+len(t.Transactions) == 0 && !inexact
}

type builder struct {
	*Table
	l     *ledger.Ledger
	j     *Journal
	names *id.Names
}

func (b *builder) group(name string) *Group {
	i := slices.IndexFunc(b.Groups, func(g Group) bool { return g.Name == name })
	if i < 0 {
		i, b.Groups = len(b.Groups), append(b.Groups, Group{Name: name})
	}
	return &b.Groups[i]
}

// addTopic adds a topic, given the reports of its partitions.
func (b *builder) addTopic(reports []*ledger.LossReport) {
	topic := reports[0].Partition.Topic
	row := Topic{Name: b.names.Topic(topic), Production: b.production(reports)}
	for _, r := range reports {
		pt := b.l.Seek(r.Partition)
		row.Mirrored = row.Mirrored || len(r.Failovers)+len(r.Alignments) > 0 ||
			slices.ContainsFunc(pt.In, func(cp *ledger.ClusterPart) bool { return cp.Mirrored || len(cp.Mirrors) > 0 })
		if b.j != nil {
			row.UnwritableUs = max(row.UnwritableUs, int64(b.j.outageOf(pt).longestAt(b.j.clock.time)))
			row.EndsUnwritable = row.EndsUnwritable || b.j.outageOf(pt).down
		}
		q := newInquiry(b.l, b.j, r)
		row.Lost += b.addLosses(q)
		b.addGroups(q)
	}
	b.Topics = append(b.Topics, row)
}

// production names the clusters on which the production of a topic ends. Its partitions follow the one that has seen the most failovers.
func (b *builder) production(reports []*ledger.LossReport) []string {
	r := slices.MaxFunc(reports, func(x, y *ledger.LossReport) int { return len(x.Failovers) - len(y.Failovers) })
	clusters := r.Candidates
	switch {
	case len(clusters) > 0:
	case r.StayedOn != ledger.NoCluster && len(r.Owed) > 0: // its clients have moved with the other topics of the pattern
		clusters = []id.Cluster{r.Owed[0].On}
	case r.Authority != ledger.NoCluster:
		clusters = []id.Cluster{r.Authority}
	case !r.Decided: // no mirror has moved it
		for c, cp := range b.l.Seek(r.Partition).In {
			if cp.Registered && !cp.Mirrored {
				clusters = append(clusters, id.Cluster(c))
			}
		}
	}
	names := []string{}
	for _, c := range clusters {
		names = append(names, b.names.Cluster(c))
	}
	return names
}

// identity identifies a record of a partition on every cluster.
type identity struct {
	offset     int64
	key, value uint64
}

func identityOf(x ledger.LostRecord) identity { return identity{x.Offset, x.Key, x.Value} }

// addLosses adds the lost records of a partition, and returns their number. A record without an explanation violates loss-accounted, so
// it counts even if its producer was not yet told of its commit.
func (b *builder) addLosses(q *inquiry) int {
	type absence struct {
		identity
		on id.Cluster
	}
	r, lost, listed, labels := q.report, map[identity]bool{}, map[absence]bool{}, labelsOf(q.report)
	uncopied := map[identity]bool{}
	for _, x := range r.NotCopiedAgain {
		uncopied[identityOf(x)] = true
	}
	add := func(category string, x ledger.LostRecord, on id.Cluster) {
		at := absence{identityOf(x), on}
		if listed[at] {
			return
		}
		listed[at], lost[at.identity] = true, true
		loss := Loss{Category: category, Cluster: b.names.Cluster(x.Cluster), label: labels[category]}
		if on != x.Cluster {
			loss.MissingFrom = b.names.Cluster(on)
		}
		if category == "lost" && uncopied[at.identity] { // it had been mirrored
			b.count(loss, q, q.notCopiedAgain(on))
			return
		}
		b.count(loss, q, q.causeOf(category, x, on))
	}
	for _, x := range r.Owed {
		add(x.Fate.String(), x.LostRecord, x.On)
	}
	for _, x := range r.Missing {
		if x.Fate.String() == "unexplained" {
			add(x.Fate.String(), x.LostRecord, x.On)
		}
	}
	for _, x := range r.Undeleted {
		add("undeleted", x, x.Cluster)
	}
	for _, x := range r.Uncommitted {
		add("uncommitted", x, x.Cluster)
	}
	return len(lost)
}

func labelsOf(r *ledger.LossReport) map[string]string {
	labels := map[string]string{}
	for _, c := range r.Categories() {
		if len(c.Records) > 0 {
			labels[c.Name] = c.Label
		}
	}
	return labels
}

func (b *builder) addGroups(q *inquiry) {
	for _, g := range q.report.Groups {
		b.group(b.names.Node(g.Group)).ReadAgain += g.Again
	}
	for _, x := range q.report.Missed {
		if x.NoGroup {
			b.addConsumerSkip(q, x)
			continue
		}
		g := b.group(b.names.Node(x.Group))
		g.Skipped++
		loss := Loss{Category: skipped, Cluster: b.names.Cluster(x.Cluster), Group: g.Name, label: "Skipped by group " + g.Name}
		b.count(loss, q, q.causeOfSkip(x))
	}
}

// count adds one record to the loss that has the same category, place and cause.
func (b *builder) count(x Loss, q *inquiry, c cause) {
	x.Topic, x.reason, x.label = b.names.Topic(q.report.Partition.Topic), c.reason(), cmp.Or(c.heading, x.label, x.Category)
	for i := len(b.Losses) - 1; i >= 0 && b.Losses[i].Topic == x.Topic; i-- {
		if y := &b.Losses[i]; y.sameCause(&x) && y.Cluster == x.Cluster {
			y.Records, y.Offsets = y.Records+1, append(y.Offsets, x.Offsets...)
			return
		}
	}
	x.Records, x.Line, x.Step, x.Cause, x.InFlight = 1, c.line, c.step, c.text, c.inFlight
	if c.acceptable && slices.Contains([]string{"lost", "after", "discarded", "turned-round"}, x.Category) {
		x.Allowance = x.Category + " " + x.Cluster + "/" + q.topic
	}
	b.Losses = append(b.Losses, x)
}

func (x *Loss) sameCause(y *Loss) bool {
	sameReader := x.Group == y.Group && x.Consumer == y.Consumer && x.Partition == y.Partition
	return x.Category == y.Category && sameReader && x.MissingFrom == y.MissingFrom && x.reason == y.reason
}

// sumAllowances gives each allowance its size, which covers every acceptable loss of its category and topic.
func (b *builder) sumAllowances() {
	sizes := map[string]int{}
	for _, x := range b.Losses {
		sizes[x.Allowance] += x.Records
	}
	for i := range b.Losses {
		if x := &b.Losses[i]; x.Allowance != "" {
			x.Allowance = fmt.Sprintf("%s<=%d", x.Allowance, sizes[x.Allowance])
		}
	}
}

// notes describes the harm that is not a loss.
func notes(names *id.Names, reports []ledger.LossReport) (lines []string) {
	var aborted, hanging, duplicates int
	var others []Loss
	for i := range reports {
		r := &reports[i]
		topic := names.Topic(r.Partition.Topic)
		aborted, hanging, duplicates = aborted+len(r.Turned), hanging+len(r.Hanging), duplicates+len(r.Duplicates)
		if r.StayedOn != ledger.NoCluster {
			lines = appendNew(lines, "Left behind, although the mirror's pattern covers it: "+names.Cluster(r.StayedOn)+"/"+topic)
		}
		if len(r.Candidates) > 0 {
			lines = appendNew(lines, "Production of "+topic+" is undecided, so each of its clusters must have every record")
		}
		for _, c := range r.Categories() {
			for _, x := range c.Records {
				if c.Label != "" && slices.Contains([]string{"", "returned", "unaborted"}, c.Name) {
					others = append(others, Loss{Category: c.Label, label: c.Label, Cluster: names.Cluster(x.Cluster), Topic: topic, Records: 1})
				}
			}
		}
	}
	for _, same := range byCause(others) {
		lines = append(lines, headline(same))
	}
	var counts []string
	for i, n := range []int{aborted, hanging, duplicates} {
		if n > 0 {
			label := [...]string{"Committed transactions aborted by a failover", "Hanging transactions", "Duplicate records"}[i]
			counts = append(counts, fmt.Sprintf("%s: %d.", label, n))
		}
	}
	if len(counts) > 0 {
		lines = append(lines, strings.Join(counts, " "))
	}
	return lines
}

func appendNew(list []string, x string) []string {
	if x == "" || slices.Contains(list, x) {
		return list
	}
	return append(list, x)
}

func records(n int) string { return checkers.Several(n, "record", "records") }
