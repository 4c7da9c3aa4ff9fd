package warnings

import (
	"fmt"

	"mirrorsim/model/id"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/diagnose/result"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/calls"
	"mirrorsim/scenarios/runner"
)

// checkRequests warns of the requests that were refused, and of those that did not complete.
func (r *Review) checkRequests(outcome *runner.Result) {
	for _, x := range outcome.Refused {
		d := r.diagnose(x)
		d.acceptedBy, d.ruledOutBy = format.ErrorIs{Step: x.Step, Code: x.Code}, format.ErrorIs{Step: x.Step, Code: wire.OK}
		r.diagnosedHarm(RequestFailed, x.Line, x.Text, d)
	}
	for _, pt := range r.Ledger().Parts {
		for c, cp := range pt.In {
			if cp.Reassigning {
				r.ineffective(StepUnused, 0, "reassign "+r.Ledger().Where(pt, id.Cluster(c)), "never completed",
					"every added replica must join the ISR, even one that a later reassignment has removed again")
			}
		}
	}
	for ticket, x := range r.Calls().All() {
		if _, done := r.Calls().Waiting(ticket); x.Step != nil && !done {
			request := string(x.Step.Do.AppendText(nil))
			r.harm(RequestFailed, x.Step.Line, request, "got no response", "send it while its client is up, and wait for it")
		}
	}
}

func (r *Review) checkUnanswered(outcome *runner.Result) {
	for _, x := range outcome.Unanswered {
		r.harm(RequestFailed, x.Line, x.Text, "had no response when the run ended",
			"wait for its result, and end the faults that block it")
	}
}

// diagnose says why a step got an error, and what the scenario can do about it.
func (r *Review) diagnose(x calls.Refusal) diagnosis {
	accept := fmt.Sprintf("add `expect error last=%v` after it", x.Code)
	if r.Seeded() {
		accept = "add `expect error last=NONE on-schedule calm` after it, which accepts any result under a seed"
	}
	switch {
	case r.Effects().TookEffect(x):
		return diagnosis{problem: fmt.Sprint("took effect, but its response was lost and the retry failed with ", x.Code),
			remedy: r.orAccept("", accept)}
	case x.Code == wire.RequestTimedOut:
		problem := "timed out, so its outcome is unknown"
		if fact := r.Situations().WhyRefused(x).Fact; fact != "" {
			problem += ": " + fact
		}
		remedy := "end the fault or create the partition that it waits for"
		if r.wasUnderAFault(x.Line) {
			remedy = "if it waits for a fault, end that fault before this step"
		}
		return diagnosis{problem: problem, remedy: r.orAccept(remedy, accept)}
	}
	line := fmt.Sprintf("`expect error last=%v`", x.Code)
	if r.Seeded() { // other schedules may get another result
		line = "`expect error`"
	}
	d := explained(fmt.Sprint("was refused with ", x.Code), r.whyRefused(x))
	d.remedy = r.orAccept(d.remedy, "accept the result with "+line)
	return d
}

// whyRefused prefers the situation that the step has met to what its error code implies.
func (r *Review) whyRefused(x calls.Refusal) result.Explanation {
	if why := r.Situations().WhyRefused(x); why.Fact != "" {
		return why
	}
	if why, ok := r.explainProducerState(x); ok {
		return why
	}
	if why := r.whyInvalid(x); why != "" {
		return result.Explanation{Fact: why, Remedy: "correct it"}
	}
	return result.Explanation{Remedy: remedyForRefusal(r.refusedAct(x), x.Code)}
}

// refusedAct returns the action of the step that got the refusal.
func (r *Review) refusedAct(x calls.Refusal) format.Act {
	for _, call := range r.Calls().All() {
		if call.Step != nil && call.Number == x.Step && string(call.Step.Do.AppendText(nil)) == x.Text {
			return call.Step.Do
		}
	}
	return nil
}

// whyInvalid says what is wrong with the name or value of a config step that was refused for it. It returns "" for other refusals.
func (r *Review) whyInvalid(x calls.Refusal) string {
	if a, ok := r.refusedAct(x).(*format.Config); ok && x.Code == wire.InvalidConfig {
		return a.WhyInvalid()
	}
	return ""
}
