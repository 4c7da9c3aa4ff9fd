package review

import (
	"fmt"
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/result"
	"mirrorsim/scenarios/runner/internal/calls"
	"mirrorsim/scenarios/runner/internal/situation"
)

// checkRequests warns of the requests that were refused, and of those that did not complete.
func (r *Review) checkRequests(outcome *Outcome) {
	for _, x := range outcome.Refused {
		r.diagnosedHarm(RequestFailed, x.Line, x.Text, r.diagnose(x))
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

func (r *Review) checkUnanswered(outcome *Outcome) {
	for _, x := range outcome.Unanswered {
		r.harm(RequestFailed, x.Line, x.Text, "had no response when the run ended",
			"wait for its result, and end the faults that block it")
	}
}

// effect records that the controller made the change that an admin request asks for, while the request awaited its response.
type effect struct {
	op    uint32
	topic id.Topic // 0 if the request is about a mirror
}

// observeEffect credits a metadata change to the oldest pending step that asks for it.
func (r *Review) observeEffect(e *event.Event) {
	if r.Sim() == nil || e.Kind.Group() != event.MetadataEvents {
		return
	}
	for _, s := range r.Calls().Of(r.Layout().Admin[r.Layout().Cluster[e.Node]]) {
		if s.Step != nil && s.InFlight() && r.asksFor(s.Step.Do, e) {
			r.effects = append(r.effects, effect{s.Op, e.Partition.Topic})
			return
		}
	}
}

// asksFor reports whether e is a change that a asks for. It knows the requests that fail when they are repeated.
func (r *Review) asksFor(a format.Act, e *event.Event) bool {
	named := func(topics []string) bool { return slices.Contains(topics, r.Layout().TopicName(e.Partition.Topic)) }
	switch a := a.(type) {
	case *format.Operate:
		if e.Kind != event.IntentChanged {
			return false
		}
		intent := typed.AsIntentChanged(e)
		bySync := intent.Discovered || intent.Excluded
		asked := intent.Desired == situation.GoalOf(a).Desired()
		return intent.Mirror == r.Layout().Mirror[a.Mirror.Name] && named(a.Topics) && asked && !bySync
	case *format.CreateTopics:
		return e.Kind == event.TopicCreated && named(a.Topics)
	case *format.DeleteTopics:
		return e.Kind == event.TopicRemoved && named(a.Topics)
	case *format.CreatePartitions:
		return e.Kind == event.TopicGrown && typed.AsTopicGrown(e).ByMirror == 0 && named(a.Topics)
	case *format.CreateMirror:
		return e.Kind == event.MirrorCreated && e.Mirror == r.Layout().Mirror[a.Mirror.Name]
	case *format.DeleteMirror:
		return e.Kind == event.MirrorRemoved && e.Mirror == r.Layout().Mirror[a.Mirror.Name]
	}
	return false
}

// TookEffect reports whether the request of x succeeded for every topic for which the admin reported an error.
func (r *Review) TookEffect(x calls.Refusal) bool {
	if r == nil {
		return false
	}
	for _, s := range r.Calls().All() {
		refused := func(t wire.TopicResult) bool {
			return t.Code != wire.OK && !slices.Contains(r.effects, effect{s.Op, t.Topic})
		}
		if s.Number == x.Step && s.Step != nil && s.Step.Line == x.Line && s.Code != wire.OK {
			return s.Op != 0 && !slices.ContainsFunc(s.Topics, refused)
		}
	}
	return false
}

// diagnose says why a step got an error, and what the scenario can do about it.
func (r *Review) diagnose(x calls.Refusal) diagnosis {
	accept := fmt.Sprintf("add `expect error last=%v` after it", x.Code)
	if r.Seeded() {
		accept = "add `expect error last=NONE on-schedule calm` after it, which accepts any result under a seed"
	}
	switch {
	case r.TookEffect(x):
		return diagnosis{problem: fmt.Sprint("took effect, but its response was lost and the retry failed with ", x.Code), remedy: accept}
	case x.Code == wire.RequestTimedOut:
		return diagnosis{
			problem: "timed out, so its outcome is unknown",
			remedy:  "end the fault or create the partition that it waits for, or " + accept,
		}
	}
	line := fmt.Sprintf("`expect error last=%v`", x.Code)
	if r.Seeded() { // other schedules may get another result
		line = "`expect error`"
	}
	return explained(fmt.Sprint("was refused with ", x.Code), r.whyRefused(x), "accept the result with "+line)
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
