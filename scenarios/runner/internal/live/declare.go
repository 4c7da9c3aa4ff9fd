package live

import (
	"maps"
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/layout"
)

// Declare tells the outside view which topics and mirrors the operator has set up. It must be the run's first event.
func Declare(r Run) {
	layout := r.Layout()
	r.Sim().Report(layout.Admin[0], typed.RecordingStarted{
		Settle:             layout.SettlingTime(),
		StartCreatesTopics: layout.Protocol.OnMissingTopic() != protocol.StartRefuses,
	}.Pack())
	for i := range layout.Scenario.Topics {
		declareTopic(r, &layout.Scenario.Topics[i])
	}
	for i := range layout.Scenario.Mirrors {
		d := declarationOf(r, &layout.Scenario.Mirrors[i])
		d.source()
		d.includedTopics()
		d.includedGroups()
		d.groupFilters()
		d.topicFilters()
	}
}

// DeclareIncludedTopics reports only the topics that each mirror's patterns cover. The loss report needs these even without the outside
// view.
func DeclareIncludedTopics(r Run) {
	mirrors := r.Layout().Scenario.Mirrors
	for i := range mirrors {
		declarationOf(r, &mirrors[i]).includedTopics()
	}
}

// declareTopic reports a topic and its configs, if it exists at the start.
func declareTopic(r Run, t *format.Topic) {
	c := r.Layout().ClusterOf(t.On)
	admin, topic := r.Layout().Admin[c], r.DeclaredTopic(c, t.Name)
	if t.Absent || topic == 0 {
		return
	}
	r.Sim().Report(admin, typed.TopicValue{Stage: event.Declared, Topic: topic, Partitions: int32(t.Partitions), Unclean: t.Unclean}.Pack())
	for _, config := range t.ConfigRecords() {
		value, _ := record.ParseConfig(config.Key, config.Value) // the parser has accepted it
		r.Sim().Report(admin, typed.ConfigValue{Stage: event.Declared, Topic: topic, Config: config.Key, Set: true, Value: value.Number}.Pack())
	}
}

// declaration reports the parts of one mirror statement.
type declaration struct {
	layout    *layout.Layout
	statement *format.Mirror
	mirror    id.Mirror
	report    func(typed.Event) // as the admin of the destination
}

func declarationOf(r Run, m *format.Mirror) declaration {
	layout := r.Layout()
	admin := layout.Admin[layout.ClusterOf(m.To)]
	return declaration{layout, m, layout.Mirror[m.Name], func(e typed.Event) { r.Sim().Report(admin, e.Pack()) }}
}

func (d declaration) source() {
	if !d.statement.Absent {
		d.report(typed.MirrorValue{Stage: event.Declared, Mirror: d.mirror, Source: d.layout.ClusterOf(d.statement.From)})
	}
}

func (d declaration) includedTopics() {
	for _, t := range slices.Sorted(maps.Keys(d.layout.Names.Topics)) {
		if layout.IncludesTopic(d.statement, d.layout.TopicName(t)) {
			d.report(typed.MirrorIncludes{Mirror: d.mirror, Topic: t, Group: id.None})
		}
	}
}

func (d declaration) includedGroups() {
	for _, g := range d.layout.Groups() {
		if layout.IncludesGroup(d.statement, g.Name) {
			d.report(typed.MirrorIncludes{Mirror: d.mirror, Group: g.Client})
		}
	}
}

// groupFilters reports the two group filters that the mirror is created with, if a step changes either of them.
func (d declaration) groupFilters() {
	if !d.isChanged(d.layout.Scenario.Steps, ofGroups) {
		return
	}
	include := layout.GroupFilterRecord(d.layout, d.statement, false, d.statement.Groups)
	exclude := layout.GroupFilterRecord(d.layout, d.statement, true, d.statement.NoGroups)
	for _, list := range []*record.GroupFilterRecord{include, exclude} {
		for _, x := range list.Intent {
			d.report(typed.GroupFilterValue{Stage: event.Declared, Mirror: d.mirror, Group: x.Group, Exclude: list.Exclude, Passes: x.Passes})
		}
	}
}

// topicFilters reports the two topic lists that the mirror is created with, if a step changes either of them.
func (d declaration) topicFilters() {
	if !d.isChanged(d.layout.Scenario.Steps, ofTopics) {
		return
	}
	include := layout.TopicFilterRecord(d.layout, d.statement, false, d.statement.Include)
	exclude := layout.TopicFilterRecord(d.layout, d.statement, true, d.statement.Exclude)
	for _, list := range []*record.TopicFilterRecord{include, exclude} {
		for _, x := range list.Intent {
			d.report(typed.TopicFilterValue{Stage: event.Declared, Mirror: d.mirror, Topic: x.Topic, Exclude: list.Exclude, Passes: x.Passes})
		}
	}
}

func ofTopics(a *format.ConfigMirror) bool { return a.Topics }

func ofGroups(a *format.ConfigMirror) bool { return !a.Topics }

// isChanged reports whether one of the steps changes a matching filter of the mirror.
func (d declaration) isChanged(steps []format.Step, matches func(*format.ConfigMirror) bool) bool {
	return slices.ContainsFunc(steps, func(step format.Step) bool {
		switch a := step.Do.(type) {
		case *format.ConfigMirror:
			return matches(a) && d.layout.Scenario.FindMirror(a.Mirror) == d.statement
		case *format.Repeat:
			return d.isChanged(a.Body, matches)
		}
		return false
	})
}
