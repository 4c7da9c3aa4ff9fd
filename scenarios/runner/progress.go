package runner

import (
	"maps"
	"slices"
	"sort"

	"mirrorsim/checkers/property"
	"mirrorsim/faults"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner/internal/bound"
	"mirrorsim/sim"
	"mirrorsim/sim/choice"
)

// Execution is a scenario in progress, for searches that step and fork it; most callers want [Run].
// It can be forked between any two inputs: what it waits for is data, and what it is to do later
// works on the run that it is given.
type Execution struct {
	*wiring
	Options Options
	World   *sim.World
	At      progress
	Due     []timed         // ends of faults and starts of background faults, ordered by time
	doing   *format.Step    // nil before the first one
	turns   uint            // of waits, for Options.Stop
	created map[topicOn]int // create-topics steps so far
	Result  *Result

	audience audience

	epochNames map[format.TP]map[int64]int64 // bound so far by expectations and waits

	doubted []doubtedFailure // never changed in place

	large     bool // the scenario has so many partitions that idle fetches are always skipped
	quietHint uint // where isQuiet resumes its search; no result depends on it

	noise stayNoise

	meter           bound.Meter
	inputs          int64              // that the nodes have handled
	verdictsAtBound []property.Verdict // nil unless the run has reached the bound; never changed

	FaultsEnd bool // faults that have not fallen yet never do
}

// progress is how far a run has come in its scenario, and what it waits for.
type progress struct {
	Steps []format.Due // of the whole scenario; never changed
	Next  int          // the step that is waited for or under way
	Phase phase
	wait  done
	Limit id.Duration // since the start of the run: when the wait is over

	complete bool // every step has finished
}

// phase is where a run stands with a step.
type phase uint8

const (
	awaited  phase = iota // the step is not due yet
	UnderWay              // it has begun and not completed
	Settling              // the last step has completed, and what is pending goes on
	Finished              // nothing is left to do
)

type timed struct {
	At   id.Duration
	Line int // of the step that began it; 0: none did
	Kind faults.Kind
	do   func(*Execution)

	target id.Node // the first node that the fault has hit; id.None if it has not fired yet
}

// stepLimit bounds a step that waits for operations of clients: longer than delivery.timeout.ms and the admin's time-out.
const stepLimit = 10 * id.Minute

// settleLimit bounds how long a run goes on behind its last step until nothing is pending.
const settleLimit = 2 * id.Minute

func newRun(w *wiring, o Options) *Execution {
	return &Execution{wiring: w, Options: o, created: map[topicOn]int{}, epochNames: map[format.TP]map[int64]int64{},
		Result: &Result{Names: &w.Names, Unpromised: o.Unpromised, Class: w.Scenario.Class}}
}

// runOf is the run that goes on in w.
func runOf(w *sim.World) *Execution { return w.Host().(*Execution) }

// Fork is a second run that goes on from here, answered by c (nil: the same chooser, which both then share). Nobody listens to
// it, and it takes no history down. It must not be called in the midst of a step.
func (r *Execution) Fork(c choice.Chooser) *Execution {
	f := new(Execution)
	*f = *r
	f.Options.Deliver, f.Options.Observers, f.Options.History, f.Options.Progress = nil, nil, nil, nil
	f.audience = audience{}
	f.World = r.World.Fork(c)
	f.World.SetHost(f)
	f.World.SetMeter(handle{f})
	f.Due = slices.Clone(r.Due)
	f.created, f.epochNames = maps.Clone(r.created), maps.Clone(r.epochNames)
	f.Result = new(Result)
	*f.Result = *r.Result
	f.Result.Failures = slices.Clone(r.Result.Failures)
	return f
}

// steps does the scenario's steps, and judges the expectations behind each when it has completed. A step that does not
// complete ends the run: what follows was meant to come after it.
func (r *Execution) steps() {
	for r.Begin(); r.Turn(); {
	}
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
	if r.watch().cues != (outageCues{}) && r.At.Phase != Finished {
		r.tryOutages()
	}
	return true
}

// Begin judges what is expected before the first step.
func (r *Execution) Begin() {
	r.At = progress{Steps: r.Scenario.Unroll()}
	r.judge(r.At.Steps[0].Expect)
	r.await(1)
}

// await waits until the nth step is due; behind the last one the run is over.
func (r *Execution) await(n int) {
	if n == len(r.At.Steps) {
		r.settle()
		r.settleReaders()
		r.settleProcessors()
		r.At.Phase, r.At.complete = Finished, !r.abandoned()
		r.judgeLossesAtEnd()
		return
	}
	r.At.Next, r.At.Phase, r.At.wait, r.At.Limit = n, awaited, done{met: never}, r.dueAt(r.At.Steps[n].Step.When)
}

// dueAt is when a step is due that is the next one now.
func (r *Execution) dueAt(w format.When) id.Duration {
	switch w.Kind {
	case format.At:
		return max(r.World.Now(), w.Time)
	case format.After:
		return r.World.Now() + w.Time
	}
	return r.World.Now()
}

// Waiting tells whether something must happen before the run goes on. Until then it does the steps as far as they go by
// themselves.
func (r *Execution) Waiting() bool {
	for r.At.Phase != Finished {
		switch {
		case r.stopped():
			r.At.Phase = Finished
		case !r.At.wait.over(r):
			return true
		default:
			r.completed()
		}
	}
	return false
}

// Elapse lets one thing happen, at most at that time: an input is handled, a fault ends, or retention is checked. It returns false when
// nothing is left to happen by then, or nothing at all.
func (r *Execution) Elapse(at id.Duration) bool {
	limit := at
	if len(r.Due) > 0 && r.Due[0].At < at {
		limit = r.Due[0].At
	}
	r.noise.update(r.World, &r.Options.Net)
	if r.watch().clock.Idle(&r.Settings, r.World.Now()) && !r.Options.neverSkip {
		if skipped := r.watchToChange().clock.Skip(handle{r}, min(limit, r.earliestEndOfWait())); skipped > 0 {
			r.Result.Skipped += skipped
			r.meter.Skip(skipped)
		}
	}
	check := r.nextCheck()
	switch {
	case r.World.NextUntil(min(limit, check)):
		return true
	case r.World.Halted():
		return false
	case check < limit:
		r.watchToChange().clock.Check(handle{r})
		return true
	case limit == at:
		return false
	}
	d := r.Due[0]
	r.Due = r.Due[1:]
	r.beforeChange()
	d.do(r)
	return true
}

func (r *Execution) nextCheck() id.Duration { return r.watch().clock.NextCheck() }

// GiveUp ends a wait when no more happens in its time. A step that is waited for is due then.
func (r *Execution) GiveUp() {
	step := &r.At.Steps[r.At.Next]
	switch {
	case r.abandoned():
		r.At.Phase = Finished
	case r.At.Phase == awaited:
		r.noise.stepBegins(r.World, r.Options.Net, format.IsGenerated(r.Scenario.Name))
		r.start(step)
		if !r.Options.Lean {
			r.watchToChange().cues.stepBegun = true
		}
	case r.At.Phase == UnderWay && (!r.At.wait.orGoOn || r.failed()):
		found := r.waitsFor(r.At.wait.met)
		if !r.ended() {
			r.audience.tell(StepTimedOut{Found: found})
		}
		r.fail(r.factsOfUnfinished(step.Step, found))
		r.At.Phase = Finished
	default:
		if _, until := step.Step.Do.(*format.Until); until && r.At.Phase == UnderWay && r.audience.present() {
			r.audience.tell(StepTimedOut{Found: r.waitsFor(r.At.wait.met), GoesOn: true})
		}
		r.completed()
	}
}

// waitsFor says what is so instead of what is waited for.
func (r *Execution) waitsFor(met condition) string {
	if text, failed := r.World.Failure(); failed {
		return "a failed model assertion ended the run: " + text
	}
	waits, _ := met(r)
	return waits
}

// start begins a step.
func (r *Execution) start(step *format.Due) {
	r.doing = step.Step
	r.audience.tell(StepBegun{step})
	r.beforeChange()
	if _, fault := step.Step.Do.(*format.Fault); fault && r.FaultsEnd {
		r.At.wait = atOnce
	} else {
		r.At.wait = r.do(step.Number, step.Step.Do)
	}
	r.audience.tell(StepPerformed{step.Step})
	if next := r.At.Next + 1; next < len(r.At.Steps) && r.At.Steps[next].Step.When.Kind == format.At && len(step.Expect) == 0 {
		r.await(next) // it begins at its time, whether or not this one has completed
		return
	}
	r.At.Phase, r.At.Limit = UnderWay, r.World.Now()+r.At.wait.limit
}

// completed judges what is expected behind a step and goes on to the next; behind the last one the run comes to rest first, so
// that the end is judged at rest.
func (r *Execution) completed() {
	if r.At.Phase == UnderWay {
		r.audience.tell(StepCompleted{})
	}
	last := r.At.Next == len(r.At.Steps)-1
	if last && r.At.Phase == UnderWay && !r.At.wait.atRest {
		r.At.Phase, r.At.wait, r.At.Limit = Settling, onceQuiet, r.World.Now()+settleLimit
		return
	}
	r.judge(r.At.Steps[r.At.Next].Expect)
	r.await(r.At.Next + 1)
}

// until lets things happen until met, at most until that time. If it was not met it says what is so instead.
func (r *Execution) until(met condition, at id.Duration) (waits string, ok bool) {
	for {
		if waits, ok = met(r); ok || r.stopped() {
			return waits, ok
		}
		if !r.Elapse(at) {
			return r.waitsFor(met), false
		}
	}
}

// stopEvery is how many waits, or inputs, lie between two questions whether to stop: far less than a second's work.
const stopEvery = 512

// stopped tells whether the run is to end at once.
func (r *Execution) stopped() bool {
	slow := len(r.Options.Invariants) > 0 || r.config.Leader != nil // the caller's code may take any time in each turn
	if r.turns++; slow || r.turns%stopEvery == 0 {
		r.pollStop()
	}
	return r.abandoned()
}

func (r *Execution) pollStop() {
	r.reportProgress()
	r.Result.Stopped = r.Options.Stop != nil && r.Options.Stop() || r.Result.Stopped
}

// abandoned reports whether the caller or the bound on work has ended the run.
func (r *Execution) abandoned() bool { return r.Result.Stopped || r.Result.ReachedBound }

func (r *Execution) failed() bool {
	_, failed := r.World.Failure()
	return failed
}

// after has a fault of that kind ended at a later time of the run, whatever the steps do meanwhile.
func (r *Execution) after(d id.Duration, of faults.Kind, target id.Node, do func(*Execution)) {
	t := timed{At: r.World.Now() + d, Kind: of, do: do, target: target}
	if r.doing != nil {
		t.Line = r.doing.Line
	}
	i := sort.Search(len(r.Due), func(i int) bool { return r.Due[i].At > t.At })
	r.Due = slices.Insert(r.Due, i, t)
}

// finishFaults ends the temporary faults that healing a node does not: corruptions, and shutdowns of brokers that are not in kept.
func (r *Execution) finishFaults(kept id.Set) {
	for _, t := range r.Due {
		if t.Kind == faults.Corrupt || t.Kind == faults.Shutdown && !kept.Has(t.target) {
			t.do(r)
		}
	}
}

// ended tells whether nothing happens any more.
func (r *Execution) ended() bool { return r.failed() || r.abandoned() }
