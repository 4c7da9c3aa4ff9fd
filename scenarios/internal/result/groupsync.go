package result

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
)

// groupStatement matches the canonical text of a wait or an expectation that depends on a group's offset. It captures the keyword, the
// group, and any cluster and partitions. Package format does not export those for whole topics. Skips have their cause in the table.
var groupStatement = regexp.MustCompile(`^(?:until|expect) (committed|read-again|reads) ([^ =]+)(?: ([^ /]+)/([^ =<]+))?`)

// SyncOfGroup says how the offset sync has left a group with a wrong offset, if a statement that has just failed depends on that offset.
// It returns "" for any other statement, or if j is nil.
func (j *Journal) SyncOfGroup(l *ledger.Ledger, text string) (fact string) {
	match := groupStatement.FindStringSubmatch(text)
	if j == nil || match == nil {
		return ""
	}
	keyword, group, cluster, partitions := match[1], match[2], match[3], cmp.Or(match[4], format.AllTopics)
	for _, p := range l.Partitions() {
		topic := topicInquiry(l, j, p.Topic).topic
		spellings := []string{format.AllTopics, topic + "-*", fmt.Sprint(topic, "-", p.Index)}
		if format.Internal(topic) || !slices.Contains(spellings, partitions) {
			continue
		}
		if q := newInquiry(l, j, new(l.LossReport(p))); keyword == "committed" {
			fact = q.syncBeforeCheck(group, cluster)
		} else {
			fact = q.syncBeforeRereading(group)
		}
		if fact != "" {
			break
		}
	}
	return fact
}

// syncBeforeRereading is about the offsets from which a group has started, if it has read records of the partition again.
func (q *inquiry) syncBeforeRereading(group string) string {
	var again int64
	for _, g := range q.report.Groups {
		if q.names.Node(g.Group) == group {
			again += g.Again
		}
	}
	if again == 0 {
		return ""
	}
	for _, s := range slices.Backward(q.steps()) {
		a, ok := s.Do.(*format.Consume)
		if !ok || a.Client != group || !q.scenario.Covers(a.From, q.topic, int(q.report.Partition.Index)) {
			continue
		}
		if text := q.describeSync(group, a.From.Cluster, &s); text != "" {
			return text
		}
	}
	return ""
}

// syncBeforeCheck is about the offset that a group has on a cluster now.
func (q *inquiry) syncBeforeCheck(group, cluster string) string {
	latest := q.during(q.end())
	if latest == nil {
		return ""
	}
	return q.describeSync(group, cluster, &step{Step: latest.Step, moment: q.end(), number: latest.number})
}

// describeSync says that the sync had moved a group's offset back when a step needed it, or had passed the group over. It returns "" if
// neither happened.
func (q *inquiry) describeSync(client, cluster string, needs *step) string {
	group, c := id.Node(slices.Index(q.names.Nodes, client)), id.Cluster(slices.Index(q.names.Clusters, cluster))
	partition := format.TP{Cluster: cluster, Topic: q.topic, Partition: int(q.report.Partition.Index)}
	if own, synced := q.rewind(group, c, needs.moment); own != nil {
		return fmt.Sprintf("the offset sync moved the offset of %s for %v back from %d to %d during %v, while the group had no member on %s",
			client, partition, own.to, synced.to, q.during(synced.moment), cluster)
	}
	why, ok := q.passedOver(group, c, needs, needs.moment, fmt.Sprintf("its offset for %v was not updated", partition))
	if !ok {
		return ""
	}
	return fmt.Sprintf("%s had a member on %s since %v: %s", client, cluster, why.statement, why.fullText())
}

// rewind returns a group's last own offset on cluster c before m, and the sync that has lowered it. Both are nil unless the offset is
// still lower at m.
func (q *inquiry) rewind(group id.Node, c id.Cluster, m moment) (own, synced *entry) {
	stored := func(e *entry) bool { return on(offsetStored, c)(e) && e.group == group }
	own = last(q.ofPart, m, func(e *entry) bool { return stored(e) && !e.bySync })
	if latest := q.lastOffset(group, c, m); own == nil || latest.kind == offsetRemoved || latest.to >= own.to {
		return nil, nil
	}
	return own, first(q.ofPart, own.moment, func(e *entry) bool { return stored(e) && e.to < own.to })
}

// passedOver blames a group's member on a standby, if that member is why the standby lacks the source's offset at m, when a step needs
// it. The clause so describes the consequence.
func (q *inquiry) passedOver(group id.Node, standby id.Cluster, needs *step, m moment, so string) (_ cause, ok bool) {
	onSource := q.offsetToSync(group, standby, m)
	if onSource == nil {
		return cause{}, false
	}
	u := q.unsynced(onSource, standby, m, so)
	u.commit = onSource
	switch local := q.lastOffset(group, standby, m); {
	case local == nil:
	case local.kind == offsetRemoved:
		u.outdatedAt = local.time
	case local.order < onSource.order && local.to < onSource.to:
		u.outdatedAt = onSource.time
	default:
		return cause{}, false
	}
	c := u.explain(needs, m)
	return c, c.byMember
}
