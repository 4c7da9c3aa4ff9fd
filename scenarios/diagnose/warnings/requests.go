package warnings

import (
	"fmt"

	"mirrorsim/model/id"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/diagnose/result"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/calls"
	"mirrorsim/scenarios/internal/layout"
	"mirrorsim/scenarios/runner"
)

// requests finds the steps that got an error or no response. It explains each.
type requests struct {
	subject
	setbacks    *setbacks
	producerIDs *producerIDs
}

// checkRequests warns of the requests that were refused, and of those that did not complete.
func (rq *requests) checkRequests(outcome *runner.Result) {
	for _, x := range outcome.Refused {
		d := rq.diagnose(x)
		d.acceptedBy, d.ruledOutBy = format.ErrorIs{Step: x.Step, Code: x.Code}, format.ErrorIs{Step: x.Step, Code: wire.OK}
		rq.warn.harm(RequestFailed, x.Line, x.Text, d)
	}
	for _, pt := range rq.run.Ledger().Parts {
		for c, cp := range pt.In {
			if cp.Reassigning {
				rq.warn.ineffective(StepUnused, 0, "reassign "+rq.run.Ledger().Where(pt, id.Cluster(c)), plain("never completed",
					"every added replica must join the ISR, even one that a later reassignment has removed again"))
			}
		}
	}
	for ticket, x := range rq.run.Calls().All() {
		if _, done := rq.run.Calls().Waiting(ticket); x.Step != nil && !done {
			request := string(x.Step.Do.AppendText(nil))
			rq.warn.harm(RequestFailed, x.Step.Line, request, plain("got no response", "send it while its client is up, and wait for it"))
		}
	}
}

func (rq *requests) checkUnanswered(outcome *runner.Result) {
	for _, x := range outcome.Unanswered {
		rq.warn.harm(RequestFailed, x.Line, x.Text, plain("had no response when the run ended",
			"wait for its result, and end the faults that block it"))
	}
}

// diagnose says why a step got an error, and what the scenario can do about it.
func (rq *requests) diagnose(x calls.Refusal) diagnosis {
	accept := fmt.Sprintf("add `expect error last=%v` after it", x.Code)
	if rq.run.Seeded() {
		accept = "add `expect error last=NONE on-schedule calm` after it, which accepts any result under a seed"
	}
	switch {
	case rq.run.timeline.Requests.TookEffect(x):
		return diagnosis{symptom: fmt.Sprint("took effect, but its response was lost and the retry failed with ", x.Code),
			remedy: rq.warn.orAccept("", accept)}
	case x.Code == wire.RequestTimedOut:
		remedy := "end the fault or create the partition that it waits for"
		if rq.setbacks.wasUnderAFault(x.Line) {
			remedy = "if it waits for a fault, end that fault before this step"
		}
		return detailed("timed out, so its outcome is unknown", rq.run.obstacles.Refusals.Explain(x).Fact, rq.warn.orAccept(remedy, accept))
	}
	line := fmt.Sprintf("`expect error last=%v`", x.Code)
	if rq.run.Seeded() { // other schedules may get another result
		line = "`expect error`"
	}
	d := explained(fmt.Sprint("was refused with ", x.Code), rq.whyRefused(x))
	d.remedy = rq.warn.orAccept(d.remedy, "accept the result with "+line)
	return d
}

// whyRefused prefers the situation that the step has met to what its error code implies.
func (rq *requests) whyRefused(x calls.Refusal) result.Explanation {
	if why := rq.run.obstacles.Refusals.Explain(x); why.Fact != "" {
		return why
	}
	if why, ok := rq.producerIDs.explainProducerState(rq.refusedAct(x), x.Code); ok {
		return why
	}
	if a, ok := rq.refusedAct(x).(*format.Config); ok && x.Code == wire.InvalidConfig && a.WhyInvalid() != "" {
		return result.Explanation{Fact: a.WhyInvalid(), Remedy: "correct it"}
	}
	return result.Explanation{Remedy: remedyForRefusal(rq.refusedAct(x), x.Code)}
}

// refusedAct returns the action of the step that got the refusal.
func (rq *requests) refusedAct(x calls.Refusal) format.Act {
	for _, call := range rq.run.Calls().All() {
		if call.Step != nil && call.Number == x.Step && string(call.Step.Do.AppendText(nil)) == x.Text {
			return call.Step.Do
		}
	}
	return nil
}

// checkConsumers warns of a consumer that has stopped with an error, unless the scenario expects that error.
func (rq *requests) checkConsumers() {
	for _, x := range rq.run.Calls().Assignments() {
		expected := func(e format.ErrorIs) bool { return e.Step == x.Number && e.Code == x.Code }
		if x.Code == wire.OK || x.Step == nil || layout.Expects(rq.run.Layout().Scenario, expected) {
			continue
		}
		accept := fmt.Sprintf("end the scenario with `expect error %d=%v`", x.Number, x.Code)
		rq.warn.harm(RequestFailed, x.Step.Line, string(x.Step.Do.AppendText(nil)), diagnosis{
			symptom:    fmt.Sprintf("stopped with %v on %s, and reads no more there", x.Code, rq.run.Layout().Names.Partition(x.Partition)),
			remedy:     rq.warn.orAccept(remedyForStop(x.Step.Do, x.Code), accept),
			acceptedBy: format.ErrorIs{Step: x.Number, Code: x.Code},
			notBefore:  result.PositionDuring(rq.run.timeline, x.Stopped), // a later step may have truncated the log
		})
	}
}

// remedyForStop says how to keep the client of a consume or process step from stopping with an error.
func remedyForStop(step format.Act, code wire.Code) string {
	switch _, processes := step.(*format.Process); {
	case !processes:
		return "give it a valid offset or another reset="
	case code == wire.ReadOnlyTopic:
		return "if production is to move there, promote its output topics first (`until caught-up`, `stop`, then `until writable`); " +
			"otherwise run it where they are writable, or `leave` before they become read-only"
	default:
		return "remove the cause and repeat the `process` step"
	}
}
