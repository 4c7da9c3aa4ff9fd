package result

import (
	"fmt"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
)

// GroupOffset names the offset that a group has for a partition on one cluster.
type GroupOffset struct {
	Group     id.Node
	Cluster   id.Cluster
	Partition id.Partition
}

// offsetInquiry is an inquiry about one such offset.
type offsetInquiry struct {
	*inquiry
	group   id.Node
	cluster id.Cluster
}

func (j *Journal) inquireInto(l *ledger.Ledger, x GroupOffset) offsetInquiry {
	return offsetInquiry{newInquiry(l, j, &ledger.LossReport{Partition: x.Partition}), x.Group, x.Cluster}
}

// WhyOutdated says how the offset sync has left one of the offsets behind what its group has committed. It returns "" if the sync has done
// no such thing, or if j is nil.
func (j *Journal) WhyOutdated(l *ledger.Ledger, offsets []GroupOffset) string {
	if j == nil || len(j.begun) == 0 {
		return ""
	}
	latest := j.during(j.end())
	check := &step{Step: latest.Step, moment: j.end(), number: latest.number}
	for _, x := range offsets {
		q := j.inquireInto(l, x)
		if mirror := q.filterAgainst(q.group, q.cluster, j.end()); mirror != nil {
			if filter := q.filteredGroup(mirror, j.end(), ""); filter.line > 0 {
				return fmt.Sprintf("the filter of %v keeps the offsets of %s from being synced", filter.statement, q.names.Node(q.group))
			}
		}
		if own, synced := q.rewind(j.end()); own != nil {
			return q.describeRewind(own, synced)
		}
		if why, _, ok := q.passedOver(q.group, q.cluster, check, j.end(), q.notUpdated()); ok {
			return q.names.Node(q.group) + " " + q.describeMember(why)
		}
	}
	return ""
}

func (q offsetInquiry) partition() format.TP {
	return format.TP{Cluster: q.name(q.cluster), Topic: q.topic, Partition: int(q.report.Partition.Index)}
}

// lastCommit returns the latest offset that a member of the group has committed on any cluster before m, or nil.
func (q offsetInquiry) lastCommit(m moment) *entry {
	return last(q.ofPart, m, func(e *entry) bool {
		return e.kind == offsetStored && e.group == q.group && e.origin == record.CommitMember
	})
}

// rewind returns the group's last own offset on the cluster before m, and the sync that has lowered it. Both are nil unless the offset
// is still lower at m, and has not been overtaken.
func (q offsetInquiry) rewind(m moment) (own, synced *entry) {
	stored := func(e *entry) bool { return on(offsetStored, q.cluster)(e) && e.group == q.group }
	own = last(q.ofPart, m, func(e *entry) bool { return stored(e) && e.origin != record.CommitMirror })
	present := q.lastOffset(q.group, q.cluster, m)
	if own == nil || present.kind == offsetRemoved || present.to >= own.to || q.isOvertaken(own, m) {
		return nil, nil
	}
	return own, first(q.ofPart, own.moment, func(e *entry) bool { return stored(e) && e.to < own.to })
}

// isOvertaken reports whether a failback has truncated the log below the group's own offset, and the group has since committed on
// another cluster. The own offset is then obsolete.
func (q offsetInquiry) isOvertaken(own *entry, m moment) bool {
	later, cut := q.lastCommit(m), q.removal(truncated, q.cluster, own.to-1, own.moment)
	return later != nil && later.order > own.order && cut != nil && cut.order < m.order
}

// describeRewind returns the result of rewind as a clause.
func (q offsetInquiry) describeRewind(own, synced *entry) string {
	return fmt.Sprintf("the offset sync moved the offset of %s for %v back from %d to %d during %v, while the group had no member on %s",
		q.names.Node(q.group), q.partition(), own.to, synced.to, q.during(synced.moment), q.name(q.cluster))
}

// notUpdated returns the consequence of a sync that has skipped the group, as a clause.
func (q offsetInquiry) notUpdated() string {
	return fmt.Sprintf("its offset for %v was not updated", q.partition())
}

// describeMember returns the cause that passedOver has found, as a sentence without its subject, which is the group.
func (q offsetInquiry) describeMember(why cause) string {
	return fmt.Sprintf("had a member on %s since %v: %s", q.name(q.cluster), why.statement, why.fullText())
}
