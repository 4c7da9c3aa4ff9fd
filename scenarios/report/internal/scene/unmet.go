package scene

import (
	"cmp"
	"math"
	"regexp"
	"slices"
	"strings"

	"mirrorsim/checkers"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// usage is what the steps so far have asked of a client.
type usage struct {
	consumer bool
	targets  []format.TP
}

// noteStep records the partition that a step has a client read or write.
func (o *Observer) noteStep(step format.Act) {
	switch a := step.(type) {
	case *format.Consume:
		o.usage[a.Client] = usage{true, appendMissing(o.usage[a.Client].targets, a.From)}
	case *format.Process:
		o.usage[a.Client] = usage{true, appendMissing(o.usage[a.Client].targets, a.From)}
	case *format.Produce:
		o.usage[a.Client] = usage{false, appendMissing(o.usage[a.Client].targets, a.To)}
	}
}

func appendMissing[T comparable](list []T, x T) []T {
	if slices.Contains(list, x) {
		return list
	}
	return append(list, x)
}

// captureFailure returns the scene of an unmet expectation or an unfinished step. It is about the consumer that the failure names, or
// else about the first partition that it names or that its producer writes to.
func (o *Observer) captureFailure(l *checkers.Ledger, f runner.Failure) *Scene {
	statement := o.statementOf(f)
	got := strings.TrimPrefix(runner.Unmet(f).Sentence, f.Text+": ")
	got, _, _ = strings.Cut(got, "; step ") // the steps that were refused earlier can be about anything
	client, partitions := o.clientIn(statement, got), o.partitionsIn(l, statement+" "+got)
	if len(partitions) == 0 {
		for _, tp := range o.usage[client].targets {
			tp.Node = ""
			for _, p := range o.partitionsIn(l, tp.String()) {
				partitions = appendMissing(partitions, p)
			}
		}
	}
	text := f.Text + " " + f.Got
	switch {
	case len(partitions) == 0:
		return o.capture(l, text, &checkers.Violation{Sentence: text})
	case o.usage[client].consumer:
		return o.captureConsumer(l, text, client, partitions)
	}
	return o.capture(l, text, &checkers.Violation{Sentence: partitions[0].String() + " " + text})
}

// statementOf returns the text of f, or for an expected error the text of the step that it is about.
func (o *Observer) statementOf(f runner.Failure) string {
	if o.scenario == nil {
		return f.Text
	}
	for _, e := range o.scenario.Expect {
		if x, ok := e.Do.(format.ErrorIs); ok && e.Line == f.Line && e.String() == f.Text && x.Step > 0 && x.Step <= len(o.scenario.Steps) {
			return cmp.Or(x.Topic, string(o.scenario.Steps[x.Step-1].Do.AppendText(nil)))
		}
	}
	return f.Text
}

var skippingGroup = regexp.MustCompile(`^[^;]* skipped by group ([^\s;]+)`)

// clientIn returns the client that a statement names, or the group whose skipped records are the first loss in got, or "".
func (o *Observer) clientIn(statement, got string) string {
	if m := skippingGroup.FindStringSubmatch(got); m != nil {
		return m[1]
	}
	operands := strings.FieldsFunc(strings.TrimPrefix(strings.TrimPrefix(statement, "expect "), "until "),
		func(c rune) bool { return strings.ContainsRune(" =<>", c) })
	for _, word := range operands[min(1, len(operands)):] {
		if _, ok := o.usage[word]; ok {
			return word
		}
	}
	return ""
}

// partitionsIn returns the first partition that a message names, or else all partitions of the first topic that it names. Those with
// the most records in a loss category of the message come first, and then the most eventful.
func (o *Observer) partitionsIn(l *checkers.Ledger, message string) []subject {
	words := namePattern.FindAllString(message, -1)
	all, lost := o.partitions(l), map[subject]int{}
	for _, word := range words {
		if i := slices.IndexFunc(all, func(s subject) bool { return s.String() == word }); i >= 0 {
			return all[i : i+1]
		}
	}
	i := slices.IndexFunc(words, func(word string) bool {
		return slices.ContainsFunc(all, func(s subject) bool { return s.topic == word })
	})
	if i < 0 {
		return nil
	}
	for _, report := range l.LossReports() {
		about := partitionSubject(l.Topology.Names, report.Partition)
		if slices.Contains(words, "no-loss") {
			lost[about] += len(report.Owed)
		}
		for _, category := range report.Categories() {
			if slices.Contains(words, category.Name) {
				lost[about] += len(category.Records)
			}
		}
	}
	all = slices.DeleteFunc(all, func(s subject) bool { return s.topic != words[i] })
	slices.SortStableFunc(all, func(a, b subject) int { return lost[b] - lost[a] })
	return all
}

// readCost is the cost of each later read of a consumer, for an earlier one.
const readCost = 3

// captureConsumer returns the scene of a consumer and the partitions that it reads. If its group has read records twice, both reads
// are key events, and their partition comes first.
func (o *Observer) captureConsumer(l *checkers.Ledger, failure, name string, partitions []subject) *Scene {
	if o.feed != nil {
		o.feed.Flush()
	}
	client := id.Node(slices.Index(l.Topology.Names.Nodes, name))
	q := query{about: partitions[0], offset: math.MaxInt64,
		kinds: append(evidenceFor(failure), event.OffsetStored, event.OffsetFetched, event.GroupStored)}
	var entries []*entry
	var reads []*read
	for _, p := range partitions {
		entries = append(entries, where(o.timeline.about(p), func(x *entry) bool { return x.tellsAbout(client) })...)
		log := cmp.Or(o.reads[reader{client, p}], &readLog{})
		reads = append(reads, log.reads...)
		if log.repeat != nil && q.cited[1] == 0 {
			q.about, q.offset, q.cited = p, log.repeat.first, [2]uint64{log.original.Index, log.repeat.Index}
			entries = append(entries, &log.original.entry, &log.repeat.entry)
		}
	}
	slices.SortFunc(entries, func(a, b *entry) int { return cmp.Compare(b.Index, a.Index) })
	q.cluster = clusterIn(l, failure, q.about)

	s := &Scene{At: l.Now, Partition: q.about.String(), Offset: q.offset, Logs: logsOf(l, q.about)}
	s.Title = name + " and " + q.about.String()
	if len(partitions) > 1 {
		s.Title = name + " and its partitions"
	}
	for _, p := range partitions {
		if p != q.about {
			s.Logs = append(s.Logs, logsOf(l, p)...)
		}
	}
	s.Rows, s.Pivot = q.rank(l, slices.Compact(entries))
	s.Pivot = cmp.Or(q.cited[1], s.Pivot)
	slices.SortFunc(reads, func(a, b *read) int { return cmp.Compare(b.Index, a.Index) })
	for later, r := range reads {
		if !q.cites(&r.entry) {
			s.Rows = append(s.Rows, Row{r.Index, r.format(l), int(major) + later*readCost})
		}
	}
	slices.SortFunc(s.Rows, func(a, b Row) int { return cmp.Compare(a.Index, b.Index) })
	return s
}

// tellsAbout reports whether x belongs in the scene of a consumer. Other consumers' events do not, and a readLog replaces the polls.
func (x *entry) tellsAbout(client id.Node) bool {
	switch x.Kind {
	case event.ConsumerRead:
		return false
	case event.OffsetFetched, event.ConsumerMoved:
		return x.Node == client
	case event.OffsetStored:
		return typed.AsOffsetStored(&x.Event).Group == client
	case event.GroupStored:
		return typed.AsGroupStored(&x.Event).Group == client
	}
	return true
}
