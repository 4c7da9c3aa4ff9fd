package warnings

import (
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
)

// expectedState returns the state that e expects of one partition.
func expectedState(e format.Expectation) (_ format.StateIs, ok bool) {
	now, _ := e.(format.Now)
	is, ok := now.Condition.(format.StateIs)
	return is, ok
}

// tpOf returns the name of a place in a scenario.
func (r *Review) tpOf(at place) format.TP {
	return format.TP{
		Cluster:   r.Layout().Names.Cluster(at.cluster),
		Topic:     r.Layout().TopicName(at.partition.Topic),
		Partition: int(at.partition.Index),
	}
}

func (r *Review) placeOf(tp format.TP) place {
	c, p := r.Partition(tp)
	return place{c, p}
}

// quoteLine spells an expectation for a remedy, with the revision's name of a state.
func (r *Review) quoteLine(e format.Expectation) string {
	text := string(e.AppendText(nil))
	if is, ok := expectedState(e); ok {
		text = "state " + is.TP.String() + "=" + is.State.Name(r.Layout().Names)
	}
	return "`expect " + text + "`"
}

// acceptAtEnd is the clause of a remedy that names the line which accepts the harm.
func (r *Review) acceptAtEnd(e format.Expectation) string {
	return "accept it with a final " + r.quoteLine(e)
}

func stateLine(tp format.TP, s record.State) format.Expectation {
	return format.Now{Condition: format.StateIs{TP: tp, State: s}}
}
