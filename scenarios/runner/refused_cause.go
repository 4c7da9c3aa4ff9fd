package runner

import (
	"cmp"
	"fmt"
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
)

// effect records that the controller made the change that an admin request asks for, while the request awaited its response.
type effect struct {
	op    uint32
	topic id.Topic // 0 if the request is about a mirror
}

var desiredAfter = map[format.Request]record.Desired{
	format.StartTopics: record.WantMirroring, format.ResumeTopics: record.WantMirroring, format.RecoverTopics: record.WantMirroring,
	format.PauseTopics: record.WantPaused, format.StopTopics: record.WantStopped,
}

// reviewEffect credits a metadata change to the oldest pending step that asks for it.
func (r *Execution) reviewEffect(e *event.Event) {
	if r.World == nil || e.Kind.Group() != event.MetadataEvents {
		return
	}
	for _, s := range r.watch().calls.Of(r.admin[r.Cluster[e.Node]]) {
		if s.Step != nil && s.InFlight() && r.asksFor(s.Step.Do, e) {
			r.review.effects = append(r.review.effects, effect{s.Op, e.Partition.Topic})
			return
		}
	}
}

// asksFor reports whether e is a change that a asks for. It knows the requests that fail when they are repeated.
func (r *Execution) asksFor(a format.Act, e *event.Event) bool {
	named := func(topics []string) bool { return slices.Contains(topics, r.layout.TopicName(e.Partition.Topic)) }
	switch a := a.(type) {
	case *format.Operate:
		if e.Kind != event.IntentChanged {
			return false
		}
		intent := typed.AsIntentChanged(e)
		bySync := intent.Discovered || intent.Excluded
		return intent.Mirror == r.mirror[a.Mirror.Name] && named(a.Topics) && intent.Desired == desiredAfter[a.Request] && !bySync
	case *format.CreateTopics:
		return e.Kind == event.TopicCreated && named(a.Topics)
	case *format.DeleteTopics:
		return e.Kind == event.TopicRemoved && named(a.Topics)
	case *format.CreatePartitions:
		return e.Kind == event.TopicGrown && typed.AsTopicGrown(e).ByMirror == 0 && named(a.Topics)
	case *format.CreateMirror:
		return e.Kind == event.MirrorCreated && e.Mirror == r.mirror[a.Mirror.Name]
	case *format.DeleteMirror:
		return e.Kind == event.MirrorRemoved && e.Mirror == r.mirror[a.Mirror.Name]
	}
	return false
}

// tookEffect reports whether the request of x succeeded for every topic for which the admin reported an error.
func (r *Execution) tookEffect(x Refusal) bool {
	for _, s := range r.watch().calls.All() {
		refused := func(t wire.TopicResult) bool {
			return t.Code != wire.OK && !slices.Contains(r.review.effects, effect{s.Op, t.Topic})
		}
		if s.Number == x.Step && s.Step != nil && s.Step.Line == x.Line && s.Code != wire.OK {
			return s.Op != 0 && !slices.ContainsFunc(s.Topics, refused)
		}
	}
	return false
}

var refusalRemedies = map[wire.Code]string{
	wire.ReadOnlyTopic:           "put `until writable` before it",
	wire.InvalidConfig:           "use a config that clients may set",
	wire.UnknownTopicOrPartition: "declare or create the topic on that cluster first",
}

// diagnose says why a step got an error, and what the scenario can do about it.
func (r *Execution) diagnose(x Refusal) (problem, remedy string) {
	accept := fmt.Sprintf("add `expect error last=%v` after it", x.Code)
	if r.Options.Choices != nil {
		accept = "add `expect error last=NONE on-schedule calm` after it, which accepts any result under a seed"
	}
	switch {
	case r.tookEffect(x):
		return fmt.Sprint("took effect, but its response was lost and the retry failed with ", x.Code), accept
	case x.Code == wire.RequestTimedOut:
		return "timed out, so its outcome is unknown", "end the fault that blocks it first, or " + accept
	}
	remedy = cmp.Or(refusalRemedies[x.Code], "wait for the state that it needs with `until`")
	return fmt.Sprint("was refused with ", x.Code), remedy + ", or accept the result with `expect error`"
}
