package result

import (
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
)

// This file records when each cluster ceased and began to take the writes of a partition, whatever the reason was.

// noteService records a change in whether cluster c takes all writes of pt.
func (j *Journal) noteService(pt *ledger.Part, c id.Cluster, writable bool, now id.Duration) {
	all := j.outagesOf(pt)
	if all.down == nil {
		all.down = make([]bool, len(pt.In))
	}
	if all.down[c] != writable {
		return
	}
	all.down[c] = !writable
	change := entry{moment: j.tick(now), kind: wentDown, cluster: c}
	if writable {
		change.kind = cameUp
	}
	j.parts[pt.ID] = append(j.parts[pt.ID], change)
}

// downSince returns the entry since which cluster c has been refusing writes of the partition at m, or nil if it takes them all.
func (q *inquiry) downSince(c id.Cluster, m moment) *entry {
	change := last(q.ofPart, m, func(e *entry) bool { return on(wentDown, c)(e) || on(cameUp, c)(e) })
	if change == nil || change.kind == cameUp {
		return nil
	}
	return change
}

// BeganInOutage reports whether a step began during the present outage of p on a source. That outage includes the faults which have
// separated the source from a standby, without a break, until it went down. The result is false if j is nil.
func (j *Journal) BeganInOutage(l *ledger.Ledger, s *format.Step, source, standby id.Cluster, p id.Partition) bool {
	if j == nil {
		return false
	}
	q := newInquiry(l, j, &ledger.LossReport{Partition: p})
	down := q.downSince(source, j.end())
	if down == nil {
		return false
	}
	began := down.moment
	if fault := q.outageSince(moment{}, began, source, standby); fault != nil {
		began = fault.moment
	}
	return first(j.begun, began, func(begun *step) bool { return begun.Step == s }) != nil
}
