package runner

import (
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
)

// groupFilter returns the record that sets a group filter of mirror m, with what the filter means for each group.
func (r *Execution) groupFilter(m *format.Mirror, exclude bool, entries []string) *record.GroupFilterRecord {
	filter := &record.GroupFilterRecord{Mirror: r.mirror[m.Name], Exclude: exclude, Patterns: entries}
	for _, g := range r.groups() {
		filter.Intent = append(filter.Intent, record.GroupIntent{Group: g.Client, Passes: passesFilter(exclude, entries, g.Name)})
	}
	return filter
}

// declareGroupFilters tells the outside view the two filters that m is created with, if a step changes either of them.
func (r *Execution) declareGroupFilters(m *format.Mirror) {
	if !changesGroupFilter(r.Scenario, r.Scenario.Steps, m) {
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
		if !ok || !a.Exclude {
			continue
		}
		for _, entry := range a.Patterns {
			matches := func(g record.Group) bool { return matchesAny([]string{entry}, g.Name) }
			if !slices.ContainsFunc(r.groups(), matches) {
				r.review.warn(StepUnused, due.Step.Line, string(a.AppendText(nil)), "excludes no group by "+entry, "name a group client")
			}
		}
	}
}

func changesGroupFilter(s *format.Scenario, steps []format.Step, m *format.Mirror) bool {
	return slices.ContainsFunc(steps, func(step format.Step) bool {
		switch a := step.Do.(type) {
		case *format.ConfigMirror:
			return s.FindMirror(a.Mirror) == m
		case *format.Repeat:
			return changesGroupFilter(s, a.Body, m)
		}
		return false
	})
}
