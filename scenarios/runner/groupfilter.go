package runner

import (
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner/internal/filter"
)

// declareGroupFilters tells the outside view the two filters that m is created with, if a step changes either of them.
func (r *Execution) declareGroupFilters(m *format.Mirror) {
	if !r.changesFilter(m, false) {
		return
	}
	for _, list := range []*record.GroupFilterRecord{filter.GroupRecord(r.layout, m, false, m.Groups), filter.GroupRecord(r.layout, m, true, m.NoGroups)} {
		for _, x := range list.Intent {
			r.World.Report(r.admin[r.clusterOf(m.To)], typed.GroupFilterValue{
				Stage:   event.Declared,
				Mirror:  list.Mirror,
				Group:   x.Group,
				Exclude: list.Exclude,
				Passes:  x.Passes,
			}.Pack())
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
