package obstacles

import (
	"cmp"
	"fmt"
	"slices"

	"mirrorsim/model/record"
	"mirrorsim/scenarios/diagnose/internal/timeline"
	"mirrorsim/scenarios/diagnose/result"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/operands"
	"mirrorsim/scenarios/runner"
)

// MissingRequest says which topics lack the start or stop that a failed statement needs. For an expectation, it also says if that request
// was only unfinished. It returns "" if the statement is not about MIRRORING or STOPPED, or if neither is the case.
func (k *Tracker) MissingRequest(failed runner.Failure) string {
	for _, part := range operands.Parts(failed.Do()) {
		x, isState := part.(format.StateIs)
		switch awaited := failed.Awaited() != nil; {
		case isState && x.State == record.Mirroring:
			return k.missing(neededStart, x.TP, awaited)
		case isState && x.State == record.Stopped:
			return k.missing(neededStop, x.TP, awaited)
		}
	}
	return ""
}

// neededRequest is the request that leads to a state.
type neededRequest struct {
	statement string
	lackedBy  []record.Desired // the desired states that call for it
	underway  record.State     // the state that it passes through
}

var (
	neededStart = neededRequest{"start", []record.Desired{record.WantNone, record.WantStopped}, record.Preparing}
	neededStop  = neededRequest{"stop", []record.Desired{record.WantMirroring, record.WantPaused}, record.Stopping}
)

func (k *Tracker) missing(request neededRequest, tp format.TP, awaited bool) string {
	var lacking []string
	var omittedBy *format.Step
	unfinished := false
	for _, r := range k.readingsOf(tp) {
		if slices.Contains(request.lackedBy, r.Desired) {
			lacking = append(lacking, k.run.Layout().TopicName(r.Topic))
			omittedBy = cmp.Or(omittedBy, k.OfTopic(r.Cluster, r.Topic).missedBy)
		}
		unfinished = unfinished || slices.ContainsFunc(r.states, func(s timeline.StoredState) bool { return s.State == request.underway })
	}
	switch {
	case request.statement == neededStop.statement && result.Cite(omittedBy) != "":
		return result.Cite(omittedBy) + " does not cover " + firstFew(lacking)
	case len(lacking) > 0:
		return fmt.Sprintf("no `%s` is in force for %s on %s", request.statement, firstFew(lacking), tp.Cluster)
	case unfinished && !awaited:
		return fmt.Sprintf("the `%s` has not finished, and `expect` does not wait as `until` does", request.statement)
	}
	return ""
}

// readingsOf returns the topics that tp names. A * names those that its cluster has, or else those that it can get.
func (k *Tracker) readingsOf(tp format.TP) (list []reading) {
	layout := k.run.Layout()
	for _, topic := range k.run.Ledger().Topics {
		name := layout.TopicName(topic.ID)
		if !format.Internal(name) && layout.Scenario.Covers(tp, name, max(tp.Partition, 0)) {
			list = append(list, k.read(timeline.TopicOn{Cluster: layout.ClusterOf(tp.Cluster), Topic: topic.ID}))
		}
	}
	isAbsent := func(r reading) bool { return len(r.states) == 0 }
	if existing := slices.DeleteFunc(slices.Clone(list), isAbsent); len(existing) > 0 {
		return existing
	}
	return list
}

// describeReader names the steps that decide what the client of a condition on reads can read. It returns "" for any other condition.
func (k *Tracker) describeReader(condition format.Condition) string {
	reads, isRead := condition.(format.ReadIs)
	if !isRead {
		return ""
	}
	for _, due := range slices.Backward(k.run.Begun()) {
		from, readsCommitted, ok := readingOf(due.Step, reads.Client)
		switch {
		case !ok:
			continue
		case due.Step.Line == 0:
			return ""
		}
		told := reads.Client + " was last told where to read by " + result.Cite(due.Step)
		if write := k.uncommittedWrite(from); write != nil && readsCommitted {
			told += ", and no `commit` has followed " + result.Cite(write)
		}
		return told
	}
	return "no `consume` or `process` step has told " + reads.Client + " to read"
}

// readingOf returns what a step tells a client to read. ok is false if it is no such step.
func readingOf(step *format.Step, client string) (from format.TP, readsCommitted, ok bool) {
	switch a := step.Do.(type) {
	case *format.Consume:
		return a.From, a.ReadCommitted, a.Client == client
	case *format.Process:
		return a.From, true, a.Client == client
	}
	return format.TP{}, false, false
}

// uncommittedWrite returns the latest transactional write to some partitions that no step has committed or aborted, or nil.
func (k *Tracker) uncommittedWrite(to format.TP) *format.Step {
	s := k.run.Layout().Scenario
	var ended []string
	for _, due := range slices.Backward(k.run.Begun()) {
		switch a := due.Step.Do.(type) {
		case *format.Commit:
			ended = append(ended, a.Client)
		case *format.Abort:
			ended = append(ended, a.Client)
		case *format.Produce:
			isTransactional := func(c format.Client) bool { return c.Name == a.Client && c.Kind == format.Transactional }
			isRead := a.To.Cluster == to.Cluster && s.Covers(to, a.To.Topic, max(a.To.Partition, 0))
			if isRead && due.Step.Line > 0 && slices.ContainsFunc(s.Clients, isTransactional) && !slices.Contains(ended, a.Client) {
				return due.Step
			}
		}
	}
	return nil
}
