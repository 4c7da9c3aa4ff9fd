package runner

import (
	"slices"

	"mirrorsim/faults"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/clock"
	"mirrorsim/scenarios/internal/layout"
	"mirrorsim/scenarios/internal/lists"
	"mirrorsim/scenarios/internal/strike"
	"mirrorsim/scenarios/internal/traffic"
)

// roundLimit is how long the next step waits for the acknowledgements of a round.
const roundLimit = id.Second

// mostRounds is how many rounds can precede a step.
const mostRounds = 3

// everyTopic selects all topics for a round.
var everyTopic = []string{format.AllTopics}

// startRound has the running producers of some topics write a round, and returns those that do. One that still waits for an earlier write
// adds nothing.
func (r *Execution) startRound(topics []string, commit bool) (idle []traffic.Producer) {
	if len(r.watch().running.Running()) == 0 || r.InLivenessPhase() {
		return nil
	}
	for _, x := range r.watch().running.Running() {
		if !slices.Contains(topics, format.AllTopics) {
			x.Topics = lists.Filter(x.Topics, func(topic string) bool { return slices.Contains(topics, topic) })
		}
		if len(x.Topics) > 0 && !r.isBusy(x) {
			idle = append(idle, x)
		}
	}
	r.beforeChange()
	for i, x := range idle {
		sameClient := func(y traffic.Producer) bool { return y.Client == x.Client && y.Cluster == x.Cluster }
		r.performer.writeRound(x, commit && !slices.ContainsFunc(idle[i+1:], sameClient)) // one transaction has all its topics
	}
	return idle
}

func (r *Execution) isBusy(x traffic.Producer) bool { return r.watch().calls.Busy(x.Client) }

// writeBetweenSteps starts a round, and waits for it.
func (r *Execution) writeBetweenSteps(topics []string, commit bool) {
	writing := r.startRound(topics, commit)
	for limit := r.World.Now() + roundLimit; slices.ContainsFunc(writing, r.isBusy) && !r.budget.spent(); {
		if !r.elapseSkippingPolls(limit, clock.Never, shortTrip) {
			return
		}
	}
}

// writeBefore makes the rounds that precede a step. A fault strikes in the midst of traffic. The mirror's waiting fetch takes the first
// round, so the second is seldom mirrored yet, and in the slow run never.
// The third leaves a transaction open.
func (r *Execution) writeBefore(step *format.Step) {
	r.writeBetweenSteps(r.topicsDue(step), true)
	if strikes(step) {
		r.holdBeforeFault(step, r.At.Next)
		r.writeBetweenSteps(everyTopic, true)
		r.writeBetweenSteps(everyTopic, false)
	}
	if step.IsBackgroundFault() && beginsFault(step) && !r.view().Injected(step) && layout.HasStep(r.view(), (*format.Produce).KeepsRunning) {
		r.writeBeforeDelayed(step)
	}
}

// topicsDue returns the topics of the round before a step. Within a list of steps that only use or close clients, those are the step's
// own. Every topic still has a round at both ends of the list, and the cost does not grow with clients times partitions.
func (r *Execution) topicsDue(step *format.Step) []string {
	if len(r.watch().running.Running()) == 0 {
		return nil
	}
	previous, own := r.At.Steps[r.At.Next-1].Step, r.clientTopics(step.Do)
	if own == nil || step.When.Kind != format.Then || previous == nil || r.clientTopics(previous.Do) == nil {
		return everyTopic
	}
	return own
}

// clientTopics returns the topics that an act has a client use or leave, or nil for any other act.
func (r *Execution) clientTopics(act format.Act) (topics []string) {
	leave, ok := act.(*format.Leave)
	if !ok {
		_, topics = usedBy(act)
		return topics
	}
	for _, earlier := range r.At.Steps[1:r.At.Next] {
		if client, used := usedBy(earlier.Step.Do); client == leave.Client {
			topics = append(topics, used...)
		}
	}
	return topics
}

// usedBy returns the client that an act has write or read, and the topics. Both are empty for any other act.
func usedBy(act format.Act) (client string, topics []string) {
	switch a := act.(type) {
	case *format.Produce:
		return a.Client, []string{a.To.Topic}
	case *format.Consume:
		return a.Client, []string{a.From.Topic}
	case *format.Process:
		return a.Client, append([]string{a.From.Topic}, a.To...)
	}
	return "", nil
}

// writeBeforeDelayed puts the last two rounds of writeBefore on the agenda, for a fault that strikes while other steps run.
func (r *Execution) writeBeforeDelayed(step *format.Step) {
	fault, now, place := step.Do.(*format.Fault), r.World.Now(), r.At.Next
	around := func(offset id.Duration, do func(*Execution)) {
		r.Faults.add(timed{At: now + max(0, fault.In+offset), Kind: faults.Heal, target: id.None,
			do: func(run strike.Run) { do(run.(struckRun).r) }})
	}
	around(-roundLimit, func(r *Execution) {
		r.holdBeforeFault(step, place)
		r.startRound(everyTopic, true)
	})
	around(-roundLimit/2, func(r *Execution) { r.startRound(everyTopic, false) })
	around(roundLimit, (*Execution).releaseAfterFault)
}

// strikes reports whether a step begins a fault at once.
func strikes(step *format.Step) bool { return beginsFault(step) && !step.IsBackgroundFault() }

func beginsFault(step *format.Step) bool {
	fault, ok := step.Do.(*format.Fault)
	return ok && fault.Plan.Fault.Kind != faults.Heal
}
