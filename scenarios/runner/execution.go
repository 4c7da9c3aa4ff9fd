package runner

import (
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/narrate"
	"mirrorsim/scenarios/runner/internal/live"
	"mirrorsim/sim/choice"
)

// Execution is a scenario in progress, for searches that step and fork it; most callers want [Run].
// It can be forked between any two inputs: what it waits for is data, and what it is to do later works on the run that it is given.
//
// Only an Execution lets time pass. Each of its parts owns some state, and copies that for a fork.
type Execution struct {
	runState
	Options Options // changes after Boot have no effect
	Faults  agenda

	performer performer
	judge     judge
	pacer     pacer
	budget    budget
	trials    trials
	slow      slowRun
}

func newRun(w *wiring, o Options) *Execution {
	r := &Execution{Options: o}
	r.wiring, r.Result = w, &Result{Names: &w.Names, Unpromised: o.Unpromised, Origin: w.Scenario.Origin}
	r.audience = audience{r.view(), o.Observers}
	return r
}

// Fork is a second run that goes on from here, answered by c (nil: the same chooser, which both then share). Nobody listens to
// it, and it takes no history down. It must not be called in the midst of a step.
func (r *Execution) Fork(c choice.Chooser) *Execution {
	f := &Execution{runState: r.forkState(c), Options: r.Options, Faults: r.Faults.fork(), slow: r.slow}
	f.Options.Deliver, f.Options.Observers, f.Options.History, f.Options.Progress = nil, nil, nil, nil
	f.performer = r.performer.fork(f)
	f.judge = r.judge.fork(f)
	f.pacer = r.pacer.fork(&f.runState)
	f.budget = r.budget.fork(&f.runState)
	f.trials = r.trials.fork(&f.runState)
	f.World.SetHost(f)
	f.World.SetMeter(&f.budget)
	return f
}

// steps does the scenario's steps, and judges the expectations behind each when it has completed. A step that does not
// complete ends the run: what follows was meant to come after it.
func (r *Execution) steps() {
	for r.Begin(); r.Turn(); {
	}
}

// Begin judges what is expected before the first step.
func (r *Execution) Begin() {
	r.At = cursor{Steps: r.Scenario.Unroll()}
	r.chooseLag()
	r.advance()
}

// Turn goes on by what comes next: an input is handled, a fault ends, a step begins, or a wait is given up. It answers false when
// the run is over. Between two turns a run can be forked.
func (r *Execution) Turn() bool {
	if !r.Waiting() {
		return false
	}
	if !r.elapseInWait() {
		r.GiveUp()
	}
	if r.trials.haveCues() {
		r.trials.choose(r.tryOutage)
	}
	return true
}

// Waiting tells whether something must happen before the run goes on. Until then it does the steps as far as they go by
// themselves.
func (r *Execution) Waiting() bool {
	r.performer.assignAddedPartitions() // a search takes its turns without Elapse
	for r.At.Phase != Finished {
		switch {
		case r.budget.spent():
			r.At.Phase = Finished
		case !r.At.wait.over(r.judge.view()):
			return true
		default:
			r.completed()
		}
	}
	return false
}

// GiveUp ends a wait when no more happens in its time. A step that is waited for is due then.
func (r *Execution) GiveUp() {
	switch {
	case r.abandoned():
		r.At.Phase = Finished
	case r.At.Phase == awaited:
		r.pacer.beginStep()
		r.writeBefore(r.At.step().Step)
		r.start()
		r.trials.beginStep()
	case r.prolongWait():
	case r.At.Phase == UnderWay && (!r.At.wait.orGoOn || r.failed()):
		r.judge.failUnfinished()
		r.At.Phase = Finished
	default:
		if r.At.awaitedCondition() != nil && r.audience.present() {
			r.audience.tell(StepTimedOut{Found: r.judge.view().found(r.At.wait.met), GoesOn: true})
		}
		r.completed()
	}
}

// start begins the step that is due.
func (r *Execution) start() {
	step := r.At.step()
	r.releaseForStep(step.Step)
	r.At.doing = step.Step
	r.audience.tell(StepBegun{step})
	r.tellIfLate()
	r.beforeChange()
	wait := r.do(step.Number, step.Step.Do)
	r.audience.tell(StepPerformed{step.Step})
	r.releaseForWait(&wait)
	next := r.At.Next
	if r.At.waitFor(wait, r.World.Now()); r.At.Next != next {
		r.holdForStep()
	}
}

// tellIfLate says so if the current step of a runbook has missed its time by more than the rounds of running producers account for.
func (r *Execution) tellIfLate() {
	var rounds id.Duration
	if len(r.watch().running.Started()) > 0 {
		rounds = mostRounds * roundLimit
	}
	if r.At.late > rounds && r.Scenario.Origin.IsRunbook() {
		start := narrate.Time(r.At.doing.When.Time + r.At.late)
		r.audience.tell(StepIneffective{"starts only at " + start + ", because the steps above it take that long"})
	}
}

// do begins the action of a step, and says when it has completed.
func (r *Execution) do(number int, act format.Act) done {
	switch a := act.(type) {
	case *format.Fault:
		if !r.Faults.Ended {
			r.struck().inject(a)
		}
		return atOnce
	case *format.Live:
		r.setBacklog(nil)
		live.Step(r.live(), a)
		return done{met: always, atRest: true}
	}
	return r.performer.do(number, act)
}

// beforeChange precedes whatever the scenario does to the world. The change begins a new wait, and may let a stalled processor go on.
func (r *Execution) beforeChange() {
	r.budget.meter.BeginWait(r.World.Now())
	r.performer.wakeProcessors()
}

// completed follows a wait that is over.
func (r *Execution) completed() {
	if r.At.Phase == UnderWay {
		r.audience.tell(StepCompleted{})
		r.waitEnded()
	}
	if !r.At.comeToRest(r.World.Now()) {
		r.advance()
	}
}

// advance judges the expectations after the current step, and goes on to the next one. After the last one the run settles, and is over.
func (r *Execution) advance() {
	r.awaitExpectations(r.At.step().Expect)
	r.judge.check(r.At.step().Expect)
	if !r.At.atLastStep() {
		r.At.await(r.At.Next+1, r.World.Now())
		r.holdForStep()
		if r.At.step().Step.When.Kind == format.After { // a delay is a wait, with a round at each end
			r.writeBetweenSteps(everyTopic, true)
		}
		return
	}
	r.setBacklog(nil)
	r.writeBetweenSteps(everyTopic, true)
	r.settle()
	r.settleReaders()
	r.settleProcessors()
	r.At.Phase, r.At.complete = Finished, !r.abandoned()
	r.judge.checkLossesAtEnd()
}
