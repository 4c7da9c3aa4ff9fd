package result

import (
	"fmt"

	"mirrorsim/checkers/ledger"
	"mirrorsim/scenarios/diagnose/internal/timeline"
	"mirrorsim/scenarios/internal/expect"
	"mirrorsim/scenarios/internal/lists"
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
	same := lists.Group(list, func(a, b Avoidable) bool { return a.place == b.place && a.why == b.why && a.blamed == b.blamed })[0]
	text := fmt.Sprintf("%s of %s that %s", records(len(same)), x.place, x.why)
	if x.blamed.Step != "" {
		text += ", because of " + x.blamed.String()
	}
	return text
}

// noteAvoidable lists x if it is an avoidable loss. c is its cause.
func (b *builder) noteAvoidable(q *failovers, x expect.Breach, c cause) {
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
