package runner

import (
	"maps"
	"slices"

	"mirrorsim/checkers"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/readback"
	"mirrorsim/scenarios/runner/internal/filter"
)

// declare tells the outside view which topics and mirrors the operator has set up.
func (r *Execution) declare() {
	r.World.Report(r.admin[0], typed.RecordingStarted{
		Settle:             r.layout.SettlingTime(),
		StartCreatesTopics: r.config.OnMissingTopic() != protocol.StartRefuses,
	}.Pack())
	for i := range r.Scenario.Topics {
		if t := &r.Scenario.Topics[i]; !t.Absent && r.topic[topicOn{r.clusterOf(t.On), t.Name}] != 0 {
			c := r.clusterOf(t.On)
			r.World.Report(r.admin[c], typed.TopicValue{
				Stage:      event.Declared,
				Topic:      r.topic[topicOn{c, t.Name}],
				Partitions: int32(t.Partitions),
				Unclean:    t.Unclean,
			}.Pack())
			for _, config := range configRecords(t, r.topic[topicOn{c, t.Name}]) {
				value, _ := record.ParseConfig(config.Key, config.Value)
				r.World.Report(r.admin[c], typed.ConfigValue{
					Stage:  event.Declared,
					Topic:  config.Topic,
					Config: config.Key,
					Set:    true,
					Value:  value.Number,
				}.Pack())
			}
		}
	}
	for i := range r.Scenario.Mirrors {
		m := &r.Scenario.Mirrors[i]
		admin, mirror := r.admin[r.clusterOf(m.To)], r.mirror[m.Name]
		if !m.Absent {
			r.World.Report(admin, typed.MirrorValue{Stage: event.Declared, Mirror: mirror, Source: r.clusterOf(m.From)}.Pack())
		}
		r.declareTopicsOf(m)
		for _, g := range r.layout.Groups() {
			if filter.IncludesGroup(m, g.Name) {
				r.World.Report(admin, typed.MirrorIncludes{Mirror: mirror, Group: g.Client}.Pack())
			}
		}
		r.declareGroupFilters(m)
		r.declareTopicFilters(m)
	}
}

// declareTopicsOf reports the topics that the patterns of m cover.
func (r *Execution) declareTopicsOf(m *format.Mirror) {
	for _, t := range slices.Sorted(maps.Keys(r.Names.Topics)) {
		if filter.IncludesTopic(m, r.layout.TopicName(t)) {
			r.World.Report(r.admin[r.clusterOf(m.To)], typed.MirrorIncludes{Mirror: r.mirror[m.Name], Topic: t, Group: id.None}.Pack())
		}
	}
}

// readBack reads the surviving clusters until the outside view accepts what they return, or until every periodic sync has had
// ample time since the last client operation. Then it reads from the other replicas. It does nothing after a liveness violation,
// because the run is not quiet.
func (r *Execution) readBack(core id.Set) {
	if r.Lean || r.pending(core) {
		return
	}
	r.watchToChange().clock.Stop()
	if in := &r.Scenario.Initial; len(in.Logs)+len(in.Offsets) > 0 {
		r.review.StepUnused("is not judged in a scenario with an initial state", "remove `read-back`, or build the state with steps")
	}
	for deadline := r.World.Now() + format.DefaultLive; r.changing(core) && r.World.Now() < deadline && !r.ended(); {
		r.until(never, r.World.Now()+2*id.Second)
	}
	var clusters []readback.Cluster
	for c, admin := range r.admin {
		if !r.holds(core, id.Cluster(c)) {
			continue
		}
		clusters = append(clusters, readback.Cluster{ID: id.Cluster(c), Admin: admin,
			Brokers:  slices.DeleteFunc(r.brokersOf(id.Cluster(c)), func(n id.Node) bool { return !core.Has(n) }),
			Internal: []id.Topic{r.topic[topicOn{id.Cluster(c), format.StateTopic}], r.topic[topicOn{id.Cluster(c), format.GroupTopic}]}})
	}
	reader := readback.New(r.World, clusters, r.layout.Groups(), len(r.Names.Mirrors), r.layout.SettlingTime())
	refresh := r.Settings.MetadataRefresh
	deadline, operations := id.Duration(0), -1
	for pause := 4 * id.Second; !r.ended(); pause = min(2*pause, max(refresh/2, 16*id.Second)) {
		if n := r.watch().calls.TotalReturned(); n != operations { // a producer that was blocked may have begun a transaction
			operations, deadline = n, r.World.Now()+r.layout.SettlingTime()+5*refresh+r.Settings.GroupSession+r.Settings.TxnTimeout
		}
		if complete := reader.ReadLeaders(); r.World.Now() >= deadline || r.Suite().ReadBackAccepted() {
			if !reader.ReadFollowers() || !complete {
				r.review.StepUnused("could not read every log and coordinator", "end corruptions with `for`, and keep their brokers in the core")
			}
			return
		}
		r.until(never, r.World.Now()+pause)
	}
}

func (r *Execution) pending(core id.Set) bool {
	return slices.ContainsFunc(r.Ledger().Pending(core), func(p checkers.Pending) bool { return !p.Accepted && p.Excuse == "" })
}

// changing reports whether a surviving cluster is still handling an operator's request.
func (r *Execution) changing(core id.Set) bool {
	for c, admin := range r.admin {
		if r.holds(core, id.Cluster(c)) && r.watch().calls.Busy(admin) {
			return true
		}
	}
	return r.pending(core)
}
