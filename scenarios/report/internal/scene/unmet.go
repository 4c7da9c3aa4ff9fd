package scene

import (
	"cmp"
	"slices"

	"mirrorsim/checkers"
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/operands"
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
	o.flush()
	operands, named := operands.Of(f.Do()), f.Partitions
	if x, ok := f.Do().(format.ErrorIs); ok {
		operands = o.operandsOfStep(x)
		named = operands.Partitions
	}
	client := cmp.Or(f.Reader, o.firstUsed(operands.Clients))
	if len(named) == 0 {
		for _, topic := range operands.Topics {
			named = append(named, format.TP{Topic: topic, Partition: format.AllPartitions})
		}
	}
	partitions := o.partitionsOf(l, f, named)
	if len(partitions) == 0 {
		for _, tp := range o.usage[client].targets {
			for _, p := range o.partitionsOf(l, f, []format.TP{tp}) {
				partitions = appendMissing(partitions, p)
			}
		}
	}
	var candidates []place
	if len(partitions) > 0 {
		candidates = []place{{clusterOf(l, f.Partitions, partitions[0]), partitions[0]}}
	}
	q := o.queryOf(l, candidates)
	q.kinds = evidenceFor(namesOf(f)...)
	if len(partitions) > 0 && o.usage[client].consumer {
		return o.captureConsumer(l, q, client, partitions)
	}
	if f.Offset >= 0 {
		q.offset = f.Offset
	}
	return o.capture(l, q)
}

// namesOf returns the names of a failure in the evidence table, including its error codes. If a log was absent, so was its leader.
func namesOf(f runner.Failure) (names []string) {
	for _, part := range operands.Parts(f.Do()) {
		names = append(names, evidenceNames(part)...)
	}
	for _, code := range f.Codes {
		names = append(names, code.String())
	}
	if f.Found.Kind == format.FoundNothing {
		names = append(names, "leader")
	}
	return names
}

// evidenceNames returns the names under which the evidence table lists one part of a statement.
func evidenceNames(part any) []string {
	switch x := part.(type) {
	case format.LeaderIs, format.ISRIs:
		return []string{"leader"}
	case format.StateIs:
		return []string{"state"}
	case operands.Writable:
		return []string{"writable"}
	case format.Config, format.ConfigIs, format.ConfigMirror, format.AlterAcl:
		return []string{"config"}
	case format.AclIs:
		return namesIf(!x.Absent, "acl")
	case format.CommittedIs:
		return []string{"committed"}
	case format.GroupReadIs:
		return namesIf(!x.PassedOver, "read-again")
	case format.OffsetIs:
		return namesIf(x.Which == format.LastStable, "lso")
	case format.NoLoss, format.PositionIs:
		return []string{"position"}
	case format.DescribedIs:
		return append(namesIf(x.State != "", "state"), namesIf(x.Position != "", "position")...)
	case format.ReportIs:
		return []string{x.Heading.String()}
	case format.ErrorIs:
		return []string{x.Code.String()}
	case format.Holds:
		return []string{x.Property}
	case format.Excused:
		return x.Properties
	}
	return nil
}

func namesIf(applies bool, names ...string) []string {
	if !applies {
		return nil
	}
	return names
}

// operandsOfStep returns the operands of the step that an expected error is about, or only the topic that the expectation names.
func (o *Observer) operandsOfStep(x format.ErrorIs) operands.Operands {
	if x.Topic != "" || o.scenario == nil || x.Step < 1 || x.Step > len(o.scenario.Steps) {
		return operands.Of(x)
	}
	return operands.Of(o.scenario.Steps[x.Step-1].Do)
}

// firstUsed returns the first of the clients that a step has had read or write, or "".
func (o *Observer) firstUsed(clients []string) string {
	for _, client := range clients {
		if _, ok := o.usage[client]; ok {
			return client
		}
	}
	return ""
}

// partitionsOf returns the first single partition in named, or else all partitions of the first topic. Those with the most records in the
// loss category that f is about come first, and then the most eventful.
func (o *Observer) partitionsOf(l *checkers.Ledger, f runner.Failure, named []format.TP) []subject {
	all := o.partitions(l)
	for _, tp := range named {
		if p := (subject{tp.Topic, tp.Partition}); slices.Contains(all, p) {
			return []subject{p}
		}
	}
	i := slices.IndexFunc(named, func(tp format.TP) bool { return slices.ContainsFunc(all, subject{tp.Topic, wholeTopic}.covers) })
	if i < 0 {
		return nil
	}
	count, counts := f.Do().(format.ReportIs)
	lost := map[subject]int{}
	for _, report := range l.LossReports() {
		about := partitionSubject(l.Topology.Names, report.Partition)
		if f.IsNoLoss() {
			lost[about] += len(report.Owed)
		}
		for _, category := range report.Categories() {
			if counts && category.Name == count.Heading.String() {
				lost[about] += len(category.Records)
			}
		}
	}
	all = slices.DeleteFunc(all, func(s subject) bool { return s.topic != named[i].Topic })
	slices.SortStableFunc(all, func(a, b subject) int { return lost[b] - lost[a] })
	return all
}

// clusterOf returns the first cluster on which a failure names partition p, or ledger.NoCluster.
func clusterOf(l *checkers.Ledger, named []format.TP, p subject) id.Cluster {
	for _, tp := range named {
		if c := slices.Index(l.Topology.Names.Clusters, tp.Cluster); c >= 0 && p == (subject{tp.Topic, tp.Partition}) {
			return id.Cluster(c)
		}
	}
	return ledger.NoCluster
}

// readCost is the cost of each later read of a consumer, for an earlier one.
const readCost = 3

// captureConsumer returns the scene of a consumer and the partitions that it reads. If its group has read records twice, both reads
// are key events, and their partition comes first.
func (o *Observer) captureConsumer(l *checkers.Ledger, q query, name string, partitions []subject) *Scene {
	client := id.Node(slices.Index(l.Topology.Names.Nodes, name))
	q.kinds = append(q.kinds, event.OffsetStored, event.OffsetFetched, event.GroupStored)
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
	if q.about != partitions[0] {
		q.cluster = ledger.NoCluster
	}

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
