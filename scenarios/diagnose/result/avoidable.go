package result

import (
	"cmp"
	"fmt"
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/diagnose/internal/lag"
	"mirrorsim/scenarios/diagnose/internal/timeline"
	"mirrorsim/scenarios/internal/expect"
)

// Avoidable is a record that a failover has lost for another reason than the lag of a running mirror. Recorded facts decide that. The
// steps only name the line to blame.
type Avoidable struct {
	expect.Breach
	Step int // the number of the step during which it was written

	place  string // its cluster and topic
	why    string // a relative clause on the record
	blamed timeline.Statement
}

// AvoidablyLost returns the lost records that a recovery point objective does not stand for.
func AvoidablyLost(t *Table) []Avoidable { return t.avoidable }

// DescribeAvoidable counts the records that have the topic and the cause of the first one, and names that cause. The list is not empty.
func DescribeAvoidable(list []Avoidable) string {
	x := list[0]
	same := fold(list, func(a, b Avoidable) bool { return a.place == b.place && a.why == b.why && a.blamed == b.blamed })[0]
	text := fmt.Sprintf("%s of %s that %s", records(len(same)), x.place, x.why)
	if x.blamed.Step != "" {
		text += ", because of " + x.blamed.String()
	}
	return text
}

// noteAvoidable lists x if it is an avoidable loss. c is its cause.
func (b *builder) noteAvoidable(q *inquiry, x expect.Breach, c cause) {
	if q.timeline == nil || x.Category != ledger.LossNotMirrored && x.Category != ledger.LossReversed {
		return
	}
	why := q.whyAvoidable(x)
	if why == "" {
		return
	}
	found := Avoidable{Breach: x, place: q.name(x.Cluster) + "/" + q.names.Topic(x.Partition.Topic), why: why, blamed: c.Statement}
	if s := q.log.During(q.writeOf(x.LostRecord).Moment); s != nil {
		found.Step = s.Number
	}
	b.avoidable = append(b.avoidable, found)
}

// whyAvoidable returns a relative clause on the record of b, or "" if its loss is lag.
func (q *inquiry) whyAvoidable(b expect.Breach) string {
	if b.DeletedByCopy || q.wasNotCopiedAgain(b) {
		return "the standby had copied and then deleted"
	}
	return [...]string{
		lag.InLimit:    "",
		lag.Stale:      "the standby lacked after it had been behind for more than " + lag.Limit.String(),
		lag.Halted:     "a paused or stopped mirror never copied",
		lag.Unmirrored: "no mirror was copying",
	}[q.judge(b, q.successor(b.Cluster, b.On)).Kind]
}

// judge says whether it was lag that cluster to was promoted without the record of b.
func (q *inquiry) judge(b expect.Breach, to id.Cluster) lag.Verdict {
	w := q.writeOf(b.LostRecord)
	x := lag.Loss{Standby: to, Source: b.Cluster, Writer: w.Cluster, Written: w.Time}
	if b.Category == ledger.LossReversed {
		x.Committed = cmp.Or(q.markerOf(w), &entry{}).Time
	}
	return q.timeline.Lag.Judge(q.report, x)
}

// behindHalt blames the step that paused or stopped a mirror on the way from source to cluster to.
func (q *inquiry) behindHalt(v lag.Verdict, source, to id.Cluster) cause {
	halt := v.Halt
	change := q.ofTopic.Last(q.log.End(), func(e *entry) bool { return timeline.DesiredChanged.On(halt.Cluster)(e) && e.Time == halt.At })
	if change == nil {
		return blame(nil, "the mirror to %s was not running in the initial state, and had not caught up when %s was promoted.",
			q.name(halt.Cluster), q.name(to))
	}
	if change.Desired == record.WantPaused {
		return blame(q.behind(change),
			"the records waited behind the mirror that it paused, and %s was promoted without them.", q.name(to)).
			advise(catchUpAroundPause)
	}
	restart := q.ofTopic.First(change.Moment, timeline.Desired(record.WantMirroring, halt.Cluster))
	if restart != nil && restart.Time < v.Promoted {
		return blame(q.behind(restart),
			"the mirror from %s to %s had been stopped until this step, and had not caught up when %s was promoted.",
			q.name(source), q.name(halt.Cluster), q.name(to)).
			advise("Start it sooner, and let it catch up.")
	}
	return q.notRestarted(source, halt.Cluster, change, q.log.MomentAt(v.Promoted), q.name(to)+" was promoted")
}

// fellBehind blames the fault after which a stale standby did not catch up again. It blames no step if none was on its route then.
func (q *inquiry) fellBehind(v lag.Verdict) cause {
	standby, origin := v.Route[0], v.Route[len(v.Route)-1]
	since := v.CaughtUp
	if start := q.ofTopic.First(moment{}, timeline.Desired(record.WantMirroring, standby)); start != nil {
		since = max(since, start.Time)
	}
	var fault *step
	soon := q.log.MomentAt(since + 2*timeline.LongestFetch) // the last fetch with an event can be that much older than the fault
	for i := range v.Route[1:] {
		fault = cmp.Or(fault, q.faults.OutageAt(soon, v.Route[i+1], v.Route[i]))
	}
	inForce := q.faults.Between(q.log.MomentAt(since), soon, func(s *step) bool {
		return slices.ContainsFunc(v.Route, func(c id.Cluster) bool { return q.faults.Touches(s, c, soon) })
	})
	c := blame(cmp.Or(fault, latest(inForce)),
		"%s fell behind, and did not catch up while %s was able to take writes for more than %v.",
		q.name(standby), q.name(origin), lag.Limit).
		advise("End the outage sooner, `recover` the mirror if it has failed, and let it catch up.")
	return q.adviseRecoverBeforeStop(c, standby, q.log.MomentAt(since))
}
