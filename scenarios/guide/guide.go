package guide

import (
	"context"
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/faults"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/generate"
	"mirrorsim/scenarios/runner"
	"mirrorsim/sim/choice"
)

// GuideOptions say which runs a guided search makes.
type GuideOptions struct {
	Start  uint64 // the first seed; all are at most 2^53-1
	Count  int    // of runs, from 1: those of new seeds and extensions
	Level  faults.Level
	Design *runner.Design
	Blind  bool // every run is of a new seed: what a sweep does, counted in the same way
	// Deliveries ends the search when so many were handled; 0: only Count does.
	Deliveries uint64
	// Each is called after each run; it may be nil.
	Each func(x *GuidedRun)

	unchecked bool // failing runs are not done again from their files
}

// GuidedRun is one run of a guided search: that of a seed, or an extension of an earlier run from a moment of it on.
type GuidedRun struct {
	Number     int    // of the search, from 1
	Seed       uint64 // of the generated scenario, and of its choices up to the first branch
	Branches   []Branch
	Deliveries uint64 // that this run itself has handled
	Total      uint64 // of the search so far
	Problems   []runner.Problem
	Differs    bool // the file of a failing run did not run to the same history
	scenario   *format.Scenario
	result     *runner.Result
}

// Branch is where an extension leaves the run that it extends.
type Branch struct {
	Turn   int      `json:"turn"`   // of the run, from 1: what follows it is new
	Seed   uint64   `json:"seed"`   // of the choices from there on, which are no generated scenario's; up to 2^53-1
	Faults []string `json:"faults"` // what the adversary has added, as steps of the scenario
	State  string   `json:"state"`  // the coarse state that had been entered
}

// guide is a guided search under way. It is one goroutine's: what it does next depends on all that it has seen.
type guide struct {
	ctx     context.Context
	options GuideOptions
	rules   runner.Options
	seed    uint64 // the next new one
	seen    map[ledger.Coarse]int
	pool    pool
	runs    int
	total   uint64
}

// Guide makes runs of generated scenarios, keeps snapshots of those that enter a coarse state that was rarely seen, and has about
// every second run extend one of these by new choices instead of beginning anew; half of the extensions meet one more fault. It
// ends early when the context is done. Equal options give equal runs. The error is that of Run.
func Guide(ctx context.Context, o GuideOptions) (*GuideReport, error) {
	var err error
	if o.Design, err = o.Design.Resolve(nil); err != nil {
		return nil, err
	}
	g := &guide{ctx: ctx, options: o, seed: o.Start, seen: map[ledger.Coarse]int{},
		rules: runner.Options{Protocol: o.Design.Config, Stop: func() bool { return ctx.Err() != nil }}}
	rep := &GuideReport{Schema: "mirrorsim.guide/1", Version: runner.Version, Protocol: o.Design.Report(), Faults: o.Level.String(),
		Simulation: runner.SimulationVersion(),
		Blind:      o.Blind, SeedStart: o.Start, Count: o.Count, Failures: []*GuideFailure{}}
	for g.runs < o.Count && (o.Deliveries == 0 || g.total < o.Deliveries) && ctx.Err() == nil {
		x, err := g.next()
		if err != nil {
			return nil, err
		}
		if x == nil {
			break
		}
		rep.add(g, x)
		if o.Each != nil {
			o.Each(x)
		}
	}
	rep.finish(g)
	return rep, nil
}

// next makes one run; nil when the context was done in its midst.
func (g *guide) next() (*GuidedRun, error) {
	g.runs++
	var p *path
	var err error
	// Whether a snapshot is extended depends on the run's number alone, so that half of the runs look elsewhere, however
	// promising the pool is.
	if !g.options.Blind && g.runs%2 == 0 && len(g.pool) > 0 {
		p = g.extend(g.pool.pick(g.seen))
	} else if p, err = g.begin(); err != nil {
		return nil, err
	}
	for p.turn() {
	}
	p.run.Finish()
	r := p.run.Result
	if r.Stopped {
		return nil, nil
	}
	x := &GuidedRun{Number: g.runs, Seed: p.seed, Branches: p.branches, Deliveries: r.Deliveries - p.before,
		scenario: p.run.Scenario, result: r}
	g.total += x.Deliveries
	x.Total = g.total
	for _, problem := range r.Problems() {
		if !slices.Contains(p.known, problem.Property) {
			x.Problems = append(x.Problems, problem)
		}
	}
	g.learn(p)
	if len(x.Problems) > 0 && !g.options.unchecked {
		x.Differs, err = g.differs(x)
	}
	return x, err
}

// begin is the run of a new seed.
func (g *guide) begin() (*path, error) {
	seed := g.seed
	g.seed++
	r, err := runner.Prepare(generate.Generate(seed, g.options.Level), g.rules.WithLevel(seed, g.options.Level))
	if err != nil {
		return nil, err
	}
	if err := r.Boot(); err != nil {
		return nil, err
	}
	r.Begin()
	return g.path(r, seed), nil
}

// extend is a run that leaves a snapshot by the choices of a seed that only this run has.
func (g *guide) extend(s *snapshot) *path {
	s.used++
	number := extension(s.seed, g.runs)
	seed := aboveSeeds + number
	f := s.run.Fork(choice.Seeded(seed))
	f.Options.Net = g.options.Level.Network(seed)
	f.World.SetNetwork(f.Options.Net)
	c := choice.NewSource(choice.Seeded(seed))
	added := []string{} // a list in JSON too
	if c.Int(choice.Workload, uint32(branchOf), 2, 1<<15) == 1 {
		added = append(added, plant(f, c, g.options.Level)...)
	}
	p := g.path(f, s.seed)
	p.turns = s.turns
	p.branches = append(slices.Clip(s.branches), Branch{s.turns, number, added, s.state.String()})
	p.before, _, _ = f.World.Count()
	p.known = f.ViolatedProperties()
	return p
}

// branchOf is the subject of the question whether an extension meets one more fault. It is the first question of its source.
const branchOf = 1 << 16

// aboveSeeds lies above all seeds that a command takes, and so do those of extensions: no generated run has the same choices.
const aboveSeeds = 1 << 53

// extension is the number of an extension, which is below aboveSeeds as every number is that JSON holds exactly: of the run of a
// seed, and of how many runs there were before it.
func extension(seed uint64, runs int) uint64 { return (seed<<20 + uint64(runs)) % aboveSeeds }

// plant puts one more fault of the level before the steps that are left, so that the changed scenario, run from its start,
// comes to this moment in the same way: no step that has begun, and none that has looked at the one behind it, learns of it.
// What was added is answered as text; nothing is where there is no room, or no fault.
func plant(r *runner.Execution, c *choice.Source, level faults.Level) (added []string) {
	end := r.At.Steps[len(r.At.Steps)-1].Step.When.Time // the second phase
	now := r.World.Now()
	if end <= now {
		return nil
	}
	budget := level.Budget()
	budget.PowerLosses = 0 // those that the run is promised for are in its scenario
	for _, p := range faults.DrawOne(c, budget, generate.Field(r.Scenario, now, end)) {
		at := max(p.When.At, now)
		p.When.At = 0
		for _, when := range []id.Duration{at, nextStepTime(r, at)} { // the time of another step changes no timer phase
			step := format.Step{When: format.When{Kind: format.At, Time: when}, Do: &format.Fault{Plan: p}}
			if r.Insert(step) {
				added = append(added, step.String())
				break
			}
		}
	}
	return added
}

// nextStepTime returns the time of the first timed step that is not due before at, or at itself if there is none.
func nextStepTime(r *runner.Execution, at id.Duration) id.Duration {
	for _, step := range r.Scenario.Steps {
		if step.When.Kind == format.At && step.When.Time >= at {
			return step.When.Time
		}
	}
	return at
}

// differs has a failing run's file run from its start, and tells whether it comes to another history.
func (g *guide) differs(x *GuidedRun) (bool, error) {
	s, _ := runner.Reread(x.File(g.options.Design))
	if s == nil {
		return true, nil
	}
	again, err := runner.Run(s, g.rules)
	if err != nil || again.Stopped {
		return false, err
	}
	return again.Hash != x.result.Hash || again.Unused > 0, nil
}

// File is the run as a scenario of its own: with all faults that were added, and with its choices as choose lines.
func (x *GuidedRun) File(d *runner.Design) *format.Scenario {
	return runner.Baked(x.scenario, d, x.result)
}

// path is a run of a search under way, with the coarse states that it enters.
type path struct {
	g        *guide
	run      *runner.Execution
	seed     uint64
	branches []Branch
	turns    int
	before   uint64   // deliveries of the run that it extends
	known    []string // properties that were violated before it left that run

	touched []placeOn // partitions of which something has changed in this turn
	last    map[placeOn]ledger.Coarse
	entered map[ledger.Coarse]bool
	fresh   []*snapshot
}

// placeOn is a partition on a cluster.
type placeOn struct {
	cluster   id.Cluster
	partition id.Partition
}

// path is a run that is to be followed.
func (g *guide) path(r *runner.Execution, seed uint64) *path {
	p := &path{g: g, run: r, seed: seed, last: map[placeOn]ledger.Coarse{}, entered: map[ledger.Coarse]bool{}}
	for _, at := range r.Ledger().Partitions() {
		for c := range r.Names.Clusters {
			on := placeOn{id.Cluster(c), at}
			p.last[on] = r.Ledger().Coarse(on.cluster, at)
		}
	}
	p.hear()
	return p
}

// hear has the path hear the run's events. A fork ends that for both sides.
func (p *path) hear() {
	if !p.g.options.Blind {
		p.run.SetListener(p.event)
	}
}

// event notes the partitions whose coarse state an event may change.
func (p *path) event(e *event.Event) {
	switch e.Kind {
	case event.PartitionChanged, event.Recovered, event.BecameLeader, event.BecameFollower, event.Appended, event.Truncated,
		event.StartMoved, event.HighWatermark, event.ReplicaRemoved, event.ReplicaFailed, event.StateCommitted,
		event.StopStepDone, event.EntryRemoved:
		p.touch(placeOn{p.run.Cluster[e.Node], e.Partition})
	case event.Crashed, event.CoordinatorLoaded, event.TopicRemoved: // many at once
		for _, at := range p.run.Ledger().Partitions() {
			p.touch(placeOn{p.run.Cluster[e.Node], at})
		}
	}
}

func (p *path) touch(on placeOn) {
	if !slices.Contains(p.touched, on) {
		p.touched = append(p.touched, on)
	}
}

// turn is the next turn of the run, and looks which coarse states it has entered.
func (p *path) turn() bool {
	p.touched = p.touched[:0]
	if !p.run.Turn() {
		return false
	}
	p.turns++
	for _, on := range p.touched {
		x := p.run.Ledger().Coarse(on.cluster, on.partition)
		changed := x != p.last[on]
		p.last[on] = x
		if changed && x != 0 && !p.entered[x] {
			p.entered[x] = true
			p.keep(x)
		}
	}
	return true
}

// keptOfARun is how many snapshots one run adds to the pool at most.
const keptOfARun = 6

// keep takes a snapshot where a state is rare, and nothing of the second phase.
func (p *path) keep(x ledger.Coarse) {
	if p.run.InLivenessPhase() || len(p.fresh) == keptOfARun || !p.g.rare(x) {
		return
	}
	s := &snapshot{run: p.run.Fork(nil), seed: p.seed, branches: p.branches, turns: p.turns, state: x}
	p.fresh = append(p.fresh, s)
	p.hear()
}

// rare: no more than one in a hundred runs so far has entered the state.
func (g *guide) rare(x ledger.Coarse) bool { return g.seen[x]*100 <= g.runs }

// learn counts the states that a run has entered, once each, and takes its snapshots into the pool.
func (g *guide) learn(p *path) {
	for x := range p.entered {
		g.seen[x]++
	}
	for _, s := range p.fresh {
		g.pool.add(s, g.seen)
	}
}
