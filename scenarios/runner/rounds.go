package runner

import (
	"slices"

	"mirrorsim/faults"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/clock"
	"mirrorsim/scenarios/internal/layout"
	"mirrorsim/scenarios/internal/strike"
	"mirrorsim/scenarios/internal/traffic"
)

// roundLimit is how long the next step waits for the acknowledgements of a round.
const roundLimit = id.Second

// mostRounds is how many rounds can precede a step.
const mostRounds = 3

// startRound has the running producers write a round, and returns those that do. One that still waits for an earlier write adds nothing.
func (r *Execution) startRound(commit bool) (idle []traffic.Producer) {
	if len(r.watch().running.Running()) == 0 || r.InLivenessPhase() {
		return nil
	}
	idle = slices.DeleteFunc(slices.Clone(r.watch().running.Running()), r.isBusy)
	r.beforeChange()
	for i, x := range idle {
		sameClient := func(y traffic.Producer) bool { return y.Client == x.Client && y.Cluster == x.Cluster }
		r.performer.writeRound(x, commit && !slices.ContainsFunc(idle[i+1:], sameClient)) // one transaction has all its topics
	}
	return idle
}

func (r *Execution) isBusy(x traffic.Producer) bool { return r.watch().calls.Busy(x.Client) }

// writeBetweenSteps starts a round, and waits for it.
func (r *Execution) writeBetweenSteps(commit bool) {
	writing := r.startRound(commit)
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
	r.writeBetweenSteps(true)
	if strikes(step) {
		r.holdBeforeFault(step, r.At.Next)
		r.writeBetweenSteps(true)
		r.writeBetweenSteps(false)
	}
	if step.IsBackgroundFault() && beginsFault(step) && !r.view().Injected(step) && layout.HasStep(r.view(), (*format.Produce).KeepsRunning) {
		r.writeBeforeDelayed(step)
	}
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
		r.startRound(true)
	})
	around(-roundLimit/2, func(r *Execution) { r.startRound(false) })
	around(roundLimit, (*Execution).releaseAfterFault)
}

// strikes reports whether a step begins a fault at once.
func strikes(step *format.Step) bool { return beginsFault(step) && !step.IsBackgroundFault() }

func beginsFault(step *format.Step) bool {
	fault, ok := step.Do.(*format.Fault)
	return ok && fault.Plan.Fault.Kind != faults.Heal
}
