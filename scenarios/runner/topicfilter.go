package runner

import (
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner/internal/filter"
)

// declareTopicFilters tells the checkers the two lists that m is created with, if a config step changes either of them.
func (r *Execution) declareTopicFilters(m *format.Mirror) {
	if !r.changesFilter(m, true) {
		return
	}
	for _, list := range []*record.TopicFilterRecord{filter.TopicRecord(r.layout, m, false, m.Include), filter.TopicRecord(r.layout, m, true, m.Exclude)} {
		for _, x := range list.Intent {
			r.World.Report(r.admin[r.clusterOf(m.To)], typed.TopicFilterValue{
				Stage:   event.Declared,
				Mirror:  list.Mirror,
				Topic:   x.Topic,
				Exclude: list.Exclude,
				Passes:  x.Passes,
			}.Pack())
		}
	}
}
