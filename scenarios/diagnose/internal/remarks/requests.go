package remarks

import (
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/diagnose/result"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/calls"
)

// whyRefused prefers the situation that the step has met to what its error code implies.
func (o *Observer) whyRefused(x calls.Refusal) result.Explanation {
	if x.Code == wire.RequestTimedOut {
		why := result.Explanation{
			Fact:   o.run.obstacles.Refusals.Explain(x).Fact,
			Remedy: "end the fault or create the partition that it waits for",
		}
		if o.setbacks.wasUnderAFault(x.Line) {
			why.Remedy = "if it waits for a fault, end that fault before this step"
		}
		return why
	}
	if why := o.run.obstacles.Refusals.Explain(x); why.Fact != "" {
		return why
	}
	if why, ok := o.producerIDs.explainProducerState(o.refusedAct(x), x.Code); ok {
		return why
	}
	if a, ok := o.refusedAct(x).(*format.Config); ok && x.Code == wire.InvalidConfig && a.WhyInvalid() != "" {
		return result.Explanation{Fact: a.WhyInvalid(), Remedy: "correct it"}
	}
	return result.Explanation{Remedy: remedyForRefusal(o.refusedAct(x), x.Code)}
}

// refusedAct returns the action of the step that got the refusal.
func (o *Observer) refusedAct(x calls.Refusal) format.Act {
	for _, call := range o.run.Calls().All() {
		if call.Step != nil && call.Number == x.Step && string(call.Step.Do.AppendText(nil)) == x.Text {
			return call.Step.Do
		}
	}
	return nil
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
