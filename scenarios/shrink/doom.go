package shrink

import (
	"cmp"
	"context"
	"slices"

	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
	"mirrorsim/sim"
	"mirrorsim/sim/choice"
)

// DefaultDoomRuns is how many continuations a moment is measured by where nothing else is said.
const DefaultDoomRuns = 40

// DoomOptions say of which failing run it is looked for where it was lost, and how.
type DoomOptions struct {
	Design  *runner.Design // nil: the protocol that the scenario names
	Choices choice.Chooser // of the failing run; nil: the file's choose lines
	Net     sim.Network    // of the failing run
	// Noise is the network of the continuations; nil: that of the failing run, or the package's Noise where that one is calm.
	Noise *sim.Network
	// FaultsEnd has continuations go without the faults of the scenario that have not fallen yet.
	FaultsEnd bool
	Runs      int // continuations of a moment, from 1; 0: DefaultDoomRuns
	// Property names the failure that is meant; empty: the first one of the run. Group has those count only that are of this group
	// too; empty: every violation of the property counts.
	Property, Group string
	Progress        func(runs, about int) // how many continuations are done, of about how many
}

// noise is the network of the continuations.
func (o *DoomOptions) noise() sim.Network {
	switch {
	case o.Noise != nil:
		return *o.Noise
	case o.Net == sim.Network{}:
		return runner.Noise()
	}
	return o.Net
}

// Doom looks for the moments of a failing run between which its failure became inevitable. Each moment that it looks at is
// measured: forks of the run go on from there, each answered by its own seed, and those count that fail by the same property. The
// moments are found by halving what lies between one where few fail and one where all do. When the context is done, the answer is
// what is known by then. The error is a *NoFailureError, the context's, or that of Run.
func Doom(ctx context.Context, name string, s *format.Scenario, o DoomOptions) (*DoomReport, error) {
	var err error
	if o.Design, err = o.Design.Resolve(s); err != nil {
		return nil, err
	}
	if err := runner.Runnable(s, o.Design.Config); err != nil {
		return nil, err
	}
	d, err := newDooming(ctx, name, s, o)
	if err != nil {
		return nil, err
	}
	defer d.giveUp()
	d.overview()
	d.narrow()
	return d.report(), nil
}

// Doom is Doom of the shrunk run, under the design that it was shrunk under; faultsEnd is DoomOptions.FaultsEnd. Progress may be nil.
func (x *Shrunk) Doom(ctx context.Context, d *runner.Design, faultsEnd bool, progress func(runs, about int)) (*DoomReport, error) {
	return Doom(ctx, x.Scenario.Name, x.Scenario, DoomOptions{Design: d, Property: x.Problem.Property, FaultsEnd: faultsEnd, Progress: progress})
}

// dooming is a search under way. Moments are known by their place in list, from the start of the run on; the last entry, which
// cannot be measured, is the failure itself.
type dooming struct {
	ctx      context.Context
	giveUp   func() // ends the search as if ctx were done
	name     string
	scenario *format.Scenario
	options  DoomOptions
	run      runner.Options // of the run and its continuations
	chooser  choice.Chooser // of the failing run
	noise    sim.Network
	problem  runner.Problem
	number   property.ID // of the problem's property; not of an expectation

	list     []moment
	kept     []*runner.Execution // forks of the failing run, by turns
	turns    []int               // after which each of them was made, ascending
	measured map[int]*sample
	runs     int // continuations so far
	// An edge did not stand up to a second measuring: from then on one measuring is not enough.
	doubtDoomed, doubtSafe bool
	// count has continuations n to m-1 of a moment go to their ends, and counts those that fail; ok is false when the context was
	// done before. It is goOn but in tests.
	count func(at, n, m int) (fail, group int, ok bool)
}

// sample is what continuations of one moment came to.
type sample struct {
	fail, group int // of the continuations: those that failed; those that failed in the same group
	again       int // of as many others, where the moment was measured again: those that failed
	twice       bool
}

// Judged are the ids of the properties that continuations can be judged by, and Expectation.
func Judged() []string {
	all := []string{runner.Expectation}
	for _, p := range property.Properties() {
		if !p.Sampled {
			all = append(all, p.ID)
		}
	}
	return all
}

// newDooming runs the failing run twice: for its failure, then for its moments.
func newDooming(ctx context.Context, name string, s *format.Scenario, o DoomOptions) (*dooming, error) {
	d := &dooming{ctx: ctx, name: name, scenario: s, options: o, chooser: o.Choices, noise: o.noise(), measured: map[int]*sample{}}
	d.count = d.goOn
	d.ctx, d.giveUp = context.WithCancel(ctx)
	if d.chooser == nil {
		d.chooser = choice.Replay(s.Schedule, nil)
	}
	d.options.Runs = cmp.Or(o.Runs, DefaultDoomRuns)
	d.run = runner.Options{Protocol: o.Design.Config, Choices: d.chooser, Net: o.Net, Stop: func() bool { return ctx.Err() != nil }}
	diagnosis, err := diagnose.Run(s, d.run)
	if err != nil {
		return nil, err
	}
	r := diagnosis.Result
	if r.Stopped {
		return nil, ctx.Err()
	}
	leftOut := func(p *runner.Problem) bool { return p.Property == runner.Expectation && calmOnly(s, r, p) }
	if d.problem, err = meant(r, name, o.Property, o.Group, leftOut); err != nil {
		return nil, err
	}
	d.number = property.ID(slices.IndexFunc(property.Properties(), func(x property.Property) bool { return x.ID == d.problem.Property }))
	if err := d.pass(s); err != nil {
		return nil, err
	}
	return d, ctx.Err()
}

// calmOnly tells whether an expectation that was not met is asked of the calm schedule alone.
func calmOnly(s *format.Scenario, r *runner.Result, p *runner.Problem) bool {
	return slices.ContainsFunc(r.Failures, func(f runner.Failure) bool {
		calm := func(e format.Expect) bool { return e.Line == f.Line && e.Calm }
		return f.Problem().Group == p.Group && slices.ContainsFunc(s.Expect, calm)
	})
}

// failed tells whether the run has failed so far in the way that counts.
func (d *dooming) failed(r *runner.Execution) bool {
	if d.problem.Property == runner.Expectation {
		return slices.ContainsFunc(r.Result.Failures, func(f runner.Failure) bool { return f.Problem().Group == d.problem.Group })
	}
	if d.problem.Property == runner.LeaderContract {
		_, found := r.ResultSoFar().Find(d.problem.Property, d.problem.Group)
		return found
	}
	suite := r.Suite()
	if suite.Count(d.number) == 0 || d.options.Group == "" {
		return suite.Count(d.number) > 0
	}
	so := r.ResultSoFar()
	so.Assertion, _ = r.World.Failure()
	_, found := so.Find(d.problem.Property, d.options.Group)
	return found
}

// at is the failing run after so many turns. It is forked from the latest one before that is kept.
func (d *dooming) at(turn int) *runner.Execution {
	i, found := slices.BinarySearch(d.turns, turn)
	if !found {
		r := d.kept[i-1].Fork(nil)
		for range turn - d.turns[i-1] {
			r.Turn()
		}
		d.kept, d.turns = slices.Insert(d.kept, i, r), slices.Insert(d.turns, i, turn)
	}
	return d.kept[i]
}

// continued is a fork of the failing run that goes on from the moment, answered by c. Where that is in the midst of a turn, the
// turn is done again up to there by the failing run's own choices.
func (d *dooming) continued(m *moment, c choice.Chooser) *runner.Execution {
	if m.nth == 0 {
		f := d.at(m.turn).Fork(c)
		d.anew(f)
		return f
	}
	turn := &turning{now: d.chooser}
	f := d.at(m.turn - 1).Fork(turn)
	f.Observe(runner.Listener(d.turnAtPoint(m.nth, f, turn, c)))
	return f
}

// finished returns the result of a run that goes on from the moment to its end, answered by c.
func (d *dooming) finished(m *moment, c choice.Chooser) *runner.Result {
	if !d.scenario.RulesOutHarm() {
		return finish(d.continued(m, c))
	}
	observer := diagnose.Policy{}.Observer()
	return observer.Diagnose(finish(d.repeated(m, c, observer))).Result
}

func finish(r *runner.Execution) *runner.Result {
	for r.Turn() {
	}
	r.Finish()
	return r.Result
}

// repeated is like continued, but repeats the run from its start, because a fork has no observer to judge a no-harm line.
func (d *dooming) repeated(m *moment, c choice.Chooser, observer runner.Observer) *runner.Execution {
	turn, listen := &turning{now: d.chooser}, func(*event.Event) {}
	o := d.run.With(observer, runner.Listener(func(e *event.Event) { listen(e) }))
	o.Choices = turn
	r, err := startRun(d.scenario, o)
	if err != nil {
		panic(err) // the failing run has started in the same way
	}
	for range m.turn - min(m.nth, 1) {
		r.Turn()
	}
	if listen = d.turnAtPoint(m.nth, r, turn, c); m.nth == 0 {
		turn.now = c
		d.anew(r)
	}
	return r
}

// turnAtPoint returns a listener that lets c answer from the nth failpoint on. It does nothing if nth is 0.
func (d *dooming) turnAtPoint(nth int, r *runner.Execution, turn *turning, c choice.Chooser) func(*event.Event) {
	return func(e *event.Event) {
		if e.Kind != event.PointReached {
			return
		}
		if nth--; nth == 0 {
			turn.now = c
			d.anew(r)
		}
	}
}

// anew has a fork go on as continuations do.
func (d *dooming) anew(f *runner.Execution) {
	f.SetNetwork(d.noise)
	if d.options.FaultsEnd {
		f.Faults.Ended = true
		f.World.Disarm()
	}
}

// turning asks one chooser and, from some moment on, another.
type turning struct{ now choice.Chooser }

// Choose has whoever's turn it is answer.
func (t *turning) Choose(k choice.Key, n uint32, odds uint16) uint32 { return t.now.Choose(k, n, odds) }

// continuation is the seed of a continuation, beyond the seeds that a command takes. It is the same at each moment, so that two
// moments differ by what lies between them and by little else.
func continuation(n int) choice.Chooser {
	const beyond = 1 << 60
	return choice.Seeded(beyond + uint64(n))
}

// goOn counts as dooming.count says.
func (d *dooming) goOn(at, n, m int) (fail, group int, ok bool) {
	for ; n < m; n++ {
		if d.ctx.Err() != nil {
			return 0, 0, false
		}
		r := d.finished(&d.list[at], continuation(n))
		cutShort := r.Hung() || r.ReachedBound && !r.Violated() ||
			r.Breach != nil && d.problem.Property != runner.LeaderContract
		if r.Stopped || cutShort { // such a continuation must not count as one that passed
			d.giveUp()
			return 0, 0, false
		}
		d.runs++
		if d.options.Progress != nil {
			d.options.Progress(d.runs, d.about())
		}
		_, same := r.Find(d.problem.Property, d.problem.Group)
		if same {
			group++
		}
		// An expectation is no property, so only the same one counts.
		if same || d.options.Group == "" && slices.Contains(r.ViolatedProperties(), d.problem.Property) {
			fail++
		}
	}
	return fail, group, true
}
