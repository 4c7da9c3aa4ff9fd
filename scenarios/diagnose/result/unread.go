package result

import (
	"maps"
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/scenarios/diagnose/internal/timeline"
)

// addUnread adds the records of one partition that each group has yet to reach, or that have expired unread. If production is undecided,
// the cluster with the most counts. No verdict may depend on the count, because a healthy runbook can end with unread records.
func (b *builder) addUnread(q *inquiry, production []id.Cluster) {
	pt, subscribers := b.l.Seek(q.report.Partition), q.subscribers()
	most := map[id.Node]int64{}
	for _, c := range production {
		for group, n := range pt.Unread(b.l, c, subscribers) {
			if n > most[group] {
				most[group] = n
			}
		}
	}
	for _, group := range slices.Sorted(maps.Keys(most)) {
		b.group(b.names.Node(group)).Unread += most[group]
	}
}

// subscribers returns the groups that a step has told to read the partition. A step for a whole topic also covers the partitions that
// the topic gets later.
func (q *inquiry) subscribers() (groups []id.Node) {
	if q.timeline == nil {
		return nil
	}
	for _, s := range q.steps.Effective() {
		if r := timeline.ReadingOf(s.Do); q.scenario.Covers(r.From, q.topic, int(q.report.Partition.Index)) && q.scenario.IsGroup(r.Client) {
			groups = append(groups, q.timeline.Run.Layout().Node[r.Client])
		}
	}
	return groups
}
