package runner

import (
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
)

// groupFilter returns the record that sets a group filter of mirror m, with what the filter means for each group.
func (r *Execution) groupFilter(m *format.Mirror, exclude bool, entries []string) *record.GroupFilterRecord {
	filter := &record.GroupFilterRecord{Mirror: r.mirror[m.Name], Exclude: exclude, Patterns: entries}
	for _, g := range r.layout.Groups() {
		filter.Intent = append(filter.Intent, record.GroupIntent{Group: g.Client, Passes: passesFilter(exclude, entries, g.Name)})
	}
	return filter
}

// declareGroupFilters tells the outside view the two filters that m is created with, if a step changes either of them.
func (r *Execution) declareGroupFilters(m *format.Mirror) {
	if !r.changesFilter(m, false) {
		return
	}
	for _, filter := range []*record.GroupFilterRecord{r.groupFilter(m, false, m.Groups), r.groupFilter(m, true, m.NoGroups)} {
		for _, x := range filter.Intent {
			r.World.Report(r.admin[r.clusterOf(m.To)], typed.GroupFilterValue{
				Stage:   event.Declared,
				Mirror:  filter.Mirror,
				Group:   x.Group,
				Exclude: filter.Exclude,
				Passes:  x.Passes,
			}.Pack())
		}
	}
}

// reviewGroupFilters warns of a step that excludes no group by one of its entries, which is usually a misspelt name.
func (r *Execution) reviewGroupFilters() {
	for _, due := range r.At.Steps[1:] {
		a, ok := due.Step.Do.(*format.ConfigMirror)
		if !ok || !a.Exclude || a.Topics {
			continue
		}
		for _, entry := range a.Patterns {
			matches := func(g record.Group) bool { return matchesAny([]string{entry}, g.Name) }
			if !slices.ContainsFunc(r.layout.Groups(), matches) {
				r.review.warn(StepUnused, due.Step.Line, string(a.AppendText(nil)), "excludes no group by "+entry, "name a group client")
			}
		}
	}
}

// changesFilter reports whether a step changes one of the topic filters of m, or else one of its group filters.
func (r *Execution) changesFilter(m *format.Mirror, topics bool) bool {
	var changes func(format.Step) bool
	changes = func(step format.Step) bool {
		switch a := step.Do.(type) {
		case *format.ConfigMirror:
			return a.Topics == topics && r.Scenario.FindMirror(a.Mirror) == m
		case *format.Repeat:
			return slices.ContainsFunc(a.Body, changes)
		}
		return false
	}
	return slices.ContainsFunc(r.Scenario.Steps, changes)
}

// changedFilter is the last change to a group filter of a mirror on a cluster, for one group.
type changedFilter struct {
	cluster id.Cluster
	typed.GroupFilterChanged
}

// observeGroupFilters keeps the filters that differ from those of a mirror's statement.
func (w *watch) observeGroupFilters(e *event.Event) {
	c := w.cluster[e.Node]
	if e.Kind == event.GroupFilterChanged {
		w.filters = append(slices.Clip(w.filters), changedFilter{c, typed.AsGroupFilterChanged(e)})
		return
	}
	removed := typed.AsMirrorRemoved(e).Mirror
	w.filters = slices.DeleteFunc(slices.Clone(w.filters), func(x changedFilter) bool { return x.cluster == c && x.Mirror == removed })
}

// syncsGroup reports whether the present filters of mirror m on cluster c let a group through.
func (r *Execution) syncsGroup(c id.Cluster, m id.Mirror, group id.Node) bool {
	declared, name := r.Scenario.FindMirror(format.MirrorRef{Cluster: r.Names.Cluster(c), Name: r.Names.Mirror(m)}), r.Names.Node(group)
	passes := map[bool]bool{false: passesFilter(false, declared.Groups, name), true: passesFilter(true, declared.NoGroups, name)}
	for _, x := range r.watch().filters {
		if x.cluster == c && x.Mirror == m && x.Group == group {
			passes[x.Exclude] = x.Passes
		}
	}
	return passes[false] && passes[true]
}
