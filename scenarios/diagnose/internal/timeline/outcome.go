package timeline

import (
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
)

// TopicOutcome is how a topic ends a run.
type TopicOutcome struct {
	Topic      id.Topic
	Reports    []*ledger.LossReport // one for each partition
	Production []id.Cluster         // several if that is undecided, and none if the topic was deleted
	Mirrored   bool                 // at any time

	// A history has none of these.
	LongestOutage   id.Duration  // in which production refused the writes of one partition
	EndsUnwritable  bool         // production refuses the writes of a partition when the run ends
	EndedUnwritable bool         // it did so once the last step was over, whatever has happened while the run settled
	Downtime        *id.Duration // the longest time in which no running producer could write in production; nil if none ever could
}

// Outcomes returns those of a finished run. All callers share them.
func (t *Timeline) Outcomes() []TopicOutcome {
	if t.outcomes != nil {
		return t.outcomes
	}
	l := t.Run.Ledger()
	t.outcomes = OutcomesIn(l)
	for i := range t.outcomes {
		x := &t.outcomes[i]
		if downtime, ok := t.traffic.downtime(x, t.Log.clock.Time); ok {
			x.Downtime = &downtime
		}
		for _, r := range x.Reports {
			pt := l.Seek(r.Partition)
			longest, endsDown := t.Service.LongestOutage(pt)
			x.LongestOutage = max(x.LongestOutage, longest)
			x.EndedUnwritable = x.EndedUnwritable || t.downAtRest[pt.ID]
			x.EndsUnwritable = x.EndsUnwritable || endsDown || t.Service.RefusesWrites(l, pt, x.Production)
		}
	}
	return t.outcomes
}

// OutcomesIn returns what a ledger alone shows of each topic but the internal ones.
func OutcomesIn(l *ledger.Ledger) (all []TopicOutcome) {
	index := map[id.Topic]int{}
	for _, p := range l.Partitions() {
		pt := l.Seek(p)
		if l.Topic(pt).Internal {
			continue
		}
		if _, listed := index[p.Topic]; !listed {
			index[p.Topic], all = len(all), append(all, TopicOutcome{Topic: p.Topic})
		}
		x, r := &all[index[p.Topic]], l.LossReport(p)
		x.Reports = append(x.Reports, &r)
		x.Mirrored = x.Mirrored || len(r.Failovers)+len(r.Alignments) > 0 ||
			slices.ContainsFunc(pt.In, func(cp *ledger.ClusterPart) bool { return cp.Mirrored || len(cp.Mirrors) > 0 })
	}
	for i := range all {
		all[i].Production = productionOf(l, all[i].Reports)
	}
	return all
}

// productionOf returns the clusters on which the production of a topic ends. Its partitions follow the one with the most failovers.
func productionOf(l *ledger.Ledger, reports []*ledger.LossReport) []id.Cluster {
	r := slices.MaxFunc(reports, func(x, y *ledger.LossReport) int { return len(x.Failovers) - len(y.Failovers) })
	clusters := r.Candidates
	switch {
	case len(clusters) > 0:
	case r.StayedOn != ledger.NoCluster && len(r.Owed) > 0: // its clients have moved with the other topics of the pattern
		clusters = []id.Cluster{r.Owed[0].On}
	case r.Authority != ledger.NoCluster:
		clusters = []id.Cluster{r.Authority}
	case !r.Decided: // no mirror has moved it
		for c, cp := range l.Seek(r.Partition).In {
			if cp.Registered && !cp.Mirrored && !Follows(l.Desired(id.Cluster(c), r.Partition)) {
				clusters = append(clusters, id.Cluster(c))
			}
		}
	}
	return clusters
}
