package result

import (
	"cmp"
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/diagnose/lag"
	"mirrorsim/scenarios/format"
)

// This file records which writes of a partition each cluster took over time, whatever the reason was.

// noteService records a change in the writes of pt that cluster c takes. Writes that wait for a lost ISR member count as refused if
// the ISR will be too small without it, so an outage begins with its fault and not when the ISR shrinks.
func (j *Journal) noteService(l *ledger.Ledger, pt *ledger.Part, c id.Cluster, accepts lag.Acceptance) {
	if accepts == lag.AllWrites && j.workingISR(l, pt, c).Len() < minISR(l, pt, c) {
		accepts = lag.LeaderOnlyWrites
	}
	all := j.outagesOf(pt)
	if all.accepts == nil {
		all.accepts = slices.Repeat([]lag.Acceptance{lag.AllWrites}, len(pt.In))
	}
	if all.accepts[c] != accepts {
		all.accepts[c] = accepts
		j.parts[pt.ID] = append(j.parts[pt.ID], entry{moment: j.tick(l.Now), kind: serviceChanged, cluster: c, accepts: accepts})
	}
}

// workingISR returns the ISR members of pt on cluster c that are running and are not cut off from the leader.
func (j *Journal) workingISR(l *ledger.Ledger, pt *ledger.Part, c id.Cluster) id.Set {
	working, leader := pt.In[c].ISR&^j.frozen, pt.In[c].Leader
	for n := range id.Node(len(l.Nodes)) {
		if working.Has(n) && (l.Nodes[n].Down || isCut(l, leader, n) || isCut(l, n, leader)) {
			working = working.Without(n)
		}
	}
	return working
}

// isCut reports whether a fault drops the messages from one node to another.
func isCut(l *ledger.Ledger, from, to id.Node) bool {
	for _, x := range l.Outages {
		if x.Active && x.Drops && x.From == from && x.To == to {
			return true
		}
	}
	return false
}

// takesNoWrites reports whether cluster c takes no write of the partition at m, not even with acks=1.
func (q *inquiry) takesNoWrites(c id.Cluster, m moment) bool {
	change := last(q.ofPart, m, on(serviceChanged, c))
	return change != nil && change.accepts == lag.NoWrites
}

// outageStart returns the entry since which cluster c has been refusing some or all writes of the partition, or nil if it takes all now.
func (q *inquiry) outageStart(c id.Cluster) *entry {
	healthy := last(q.ofPart, q.end(), func(e *entry) bool { return on(serviceChanged, c)(e) && e.accepts == lag.AllWrites })
	return first(q.ofPart, cmp.Or(healthy, &entry{}).moment, on(serviceChanged, c))
}

// onset returns the moment at which the fault of a step was due. With `in`, that is later than the step.
func (q *inquiry) onset(fault *step) moment {
	m := moment{fault.order, fault.time + fault.Do.(*format.Fault).In}
	if earlier := last(q.begun, q.end(), func(s *step) bool { return s.time < m.time }); earlier != nil {
		m.order = max(m.order, earlier.order)
	}
	for _, entries := range [][]entry{q.ofTopic, q.ofPart, q.groups} {
		if earlier := last(entries, q.end(), func(e *entry) bool { return e.time < m.time }); earlier != nil {
			m.order = max(m.order, earlier.order)
		}
	}
	return m
}

// RanInOutage reports whether a step ran during the present outage of p on a source. That outage includes the faults which have
// separated the source from a standby, without a break, until it went down. The result is false if j is nil.
func (j *Journal) RanInOutage(l *ledger.Ledger, s *format.Step, source, standby id.Cluster, p id.Partition) bool {
	if j == nil {
		return false
	}
	q := newInquiry(l, j, &ledger.LossReport{Partition: p})
	down := q.outageStart(source)
	if down == nil {
		return false
	}
	began := down.moment
	for fault := q.outageAt(began, source, standby); fault != nil; {
		began = q.onset(fault)
		fault = q.outageAt(moment{began.order, began.time - 1}, source, standby)
	}
	underWay := q.during(moment{order: began.order + 1})
	return underWay != nil && underWay.Step == s || first(j.begun, began, func(begun *step) bool { return begun.Step == s }) != nil
}
