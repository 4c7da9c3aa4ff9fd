package runner

import (
	"slices"

	"mirrorsim/checkers"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/linearize"
	"mirrorsim/checkers/property"
	"mirrorsim/model/assert"
	"mirrorsim/model/id"
	"mirrorsim/model/protocol"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/history"
	"mirrorsim/scenarios/internal/calls"
	"mirrorsim/scenarios/internal/clock"
	"mirrorsim/scenarios/internal/measure"
	"mirrorsim/scenarios/runner/internal/live"
	"mirrorsim/sim"
	"mirrorsim/sim/choice"
)

// Options say how a scenario is run.
type Options struct {
	Protocol protocol.Config // zero: the protocol and set lines of the scenario
	Choices  choice.Chooser  // nil: the file's choose lines, and calm where there is none
	Net      sim.Network     // what the choices may do to messages; the zero value is a calm network
	// Observers follow the run, in this order.
	Observers []Observer
	// Deliver, if not nil, hears every message right before its receiver handles it.
	Deliver func(at id.Duration, from, to id.Node, b wire.Body)
	// CrossCheck has porcupine look at the operations too; the run then has a verdict on cross-check.
	CrossCheck bool
	// Unpromised: the run's faults are beyond the budget, so that it does not hold, whatever it comes to.
	Unpromised bool
	// History takes the history down, from the header to the end; the caller closes it. Nil: nobody does.
	History *history.Writer
	// Stop is asked at least every few hundred inputs whether the run is to end at once; nil: it never is.
	Stop func() bool
	// Progress, if not nil, is called as often as Stop, with how far the run has come.
	Progress func(Progress)
	// Invariants are checked in addition to the built-in properties. Forking a run drops them.
	Invariants []Invariant
	// Tap, if not nil, sees every message and is called between steps.
	Tap sim.Tap
	// EveryPoll simulates the idle fetches, as a run with a leader under test does, so that the work of the two can be compared.
	EveryPoll bool
	// EveryViolation keeps all distinct violations of a property in its verdict, and not only the first few.
	EveryViolation bool
	// LagAt, unless it is 0, limits the lag of a slow run to that of one of its [Result.Relied], whose Stop it is.
	LagAt int
	// Lean leaves out coverage, the outside view and its read-back, as an exploration does.
	Lean bool
	// Labels, if not nil, replace the scenario's names in the ledger, and so in violations. The observers must not look up a node or a
	// cluster by the ledger's name for it.
	Labels *id.Labels

	neverSkip bool // simulate idle time too; for the test that skipping changes nothing
	asIfLarge bool // skip idle polls however few partitions there are; for the same test
}

// Result is what a run came to.
type Result struct {
	Verdicts   []property.Verdict
	Failures   []Failure       // expectations and waits that were not met, in order
	Refused    []calls.Refusal // steps that were answered with an error nobody expected, in order
	Unanswered []calls.Refusal // steps that had no response yet when the run ended; their Code means nothing
	CutShort   string          // a sentence on why the run ended before its scenario did; "" if it did not
	Assertion  string          // of the model; "" if none fired
	Breach     *assert.Breach  // what a leader under test did to end the run; nil if nothing
	Denied     *Denial         // what has ended a runbook at a deny rule; nil if nothing
	Hash       uint64
	Deviations []choice.Deviation
	Unused     int           // choose lines that did not apply
	Stopped    bool          // by Options.Stop: no verdict of the run counts
	Unpromised bool          // Options.Unpromised
	Origin     format.Origin // of the scenario
	OutOfScope []int         // the lines of the checks that do not apply to this protocol

	// NeedsVerdict says that the scenario also fails by harm, which only package verdict judges. It is a runbook, or has `expect no-harm`.
	NeedsVerdict bool

	// ReachedBound says that the run ended because it had done too much work. It has a violation or is inconclusive, and CutShort says
	// what kept it working.
	ReachedBound bool

	// Nonconformance says where a leader under test first broke a rule of the KIP's text, of our reading of it, or of an option that it
	// has declared. It is "" if the leader never did, and under any revision but add-remove and start-stop. By itself it is no violation.
	Nonconformance string
	// UsedFreedom says that such a leader has gone through other states than the kip leader would, as the rules allow.
	UsedFreedom bool

	Deliveries, Events, Choices uint64
	Probed                      uint64 // the deliveries on the forks of `expect serving` and `expect standby`
	Virtual                     id.Duration
	Skipped                     id.Duration // the part of Virtual that was idle, and was not simulated
	Coverage                    Coverage
	Reach                       Reach
	Cost                        Cost
	Crossed                     linearize.CrossCounts // with Options.CrossCheck
	Pictures                    []*linearize.Picture  // of the violations of cross-check, in their order
	Accepted                    []string              // waits that the design accepts, found by the second phase; in words

	Names   *id.Names
	Ledger  *checkers.Ledger
	points  []pointReached // in order, for the groups of failures
	cluster []id.Cluster   // by node
	Shifts  []clock.Shift  // the timers that are off their default phase
	Relied  []Reliance     // of a slow run, at most one for each stop or fault; never changed in place

	detected map[string]uint64 // by violated property: the event that revealed it, or 0 for the end of the run

	outage *replacedSteps // nil unless a lasting fault has ended the run
}

// Runnable is nil when s can be run under config, and otherwise the error that Run would answer.
func Runnable(s *format.Scenario, config protocol.Config) error {
	_, err := Prepare(s, Options{Protocol: config})
	return err
}

// Run runs a scenario to its end. The error says that it cannot be run, or is a *[PanicError].
func Run(s *format.Scenario, o Options) (_ *Result, err error) {
	defer catchGuarded(&err)
	r, err := Prepare(s, o)
	if err != nil {
		return nil, err
	}
	defer r.leaseLeader().End()
	if err := r.Boot(); err != nil {
		return nil, err
	}
	r.steps()
	r.Finish()
	return r.Result, nil
}

// Boot makes the world.
func (r *Execution) Boot() error {
	r.performer, r.judge, r.trials = newPerformer(r), newJudge(r), trials{&r.runState, uint32(r.Options.Net.Outage)}
	r.pacer, r.budget = newPacer(&r.runState, &r.Options), newBudget(&r.runState, &r.Options)
	chooser := r.Options.Choices
	if chooser == nil {
		chooser = choice.Replay(r.Scenario.Schedule, &r.Result.Unused)
	}
	topology := r.topology()
	if r.Options.Labels != nil {
		topology.Names = new(r.Names)
		topology.Names.Labels = r.Options.Labels
	}
	suite, err := checkers.NewSuite(topology, r.properties()...)
	if err != nil {
		return err
	}
	w := &watch{
		suite:   suite,
		lean:    r.Options.Lean,
		cover:   measure.NewCovering(r.Cluster),
		reach:   measure.NewReaching(r.Brokers),
		cost:    measure.NewCosting(r.Cluster),
		cluster: r.Cluster,
		settles: !r.Options.Lean && r.judge.countsSkips(),
		clock:   clock.NewClock(r.layout),
		calls:   calls.New(len(r.boots)),
		listen:  r.audience.listener(),
		layout:  r.layout,
		denies:  denyRulesOf(r.Scenario),
	}
	w.invariants = startInvariants(r.Options.Invariants)
	if r.Options.CrossCheck {
		w.cross = linearize.NewCrossCheck(topology)
		w.cross.KeepsEveryViolation = r.Options.EveryViolation
	}
	if r.Options.EveryViolation {
		suite.KeepEveryViolation()
	}
	disks, past := r.initialDisks()
	for _, x := range r.Scenario.Initial.Offsets {
		c, partition := r.wiring.partition(x.TP)
		w.clock.AddInitialOffset(clock.Group{Cluster: c, Client: r.Node[x.Group]}, partition)
	}
	r.World = sim.New(sim.Spec{Boot: r.boots, Cluster: r.Cluster, Choices: choice.NewSource(chooser), Net: r.pacer.bootNetwork(),
		Deliver: r.Options.Deliver, Tap: r.Options.Tap, Monitor: w, Disks: disks, Past: past,
		LatencyInside: r.Settings.LatencyInside, LatencyBetween: r.Settings.LatencyBetween,
		Quantum: r.Settings.TimerQuantum, Lead: r.Settings.TimerLead})
	w.calls = calls.New(len(r.boots)) // requests in the past belong to no step
	r.World.SetHost(r)
	r.World.SetMeter(&r.budget)
	r.pacer.shiftTimers()
	if disks == nil && !r.Options.Lean {
		live.Declare(r.live())
	} else {
		live.DeclareIncludedTopics(r.live())
	}
	return nil
}

// Finish has every replica report its state and every client close what it has open, and asks for the verdicts.
func (r *Execution) Finish() {
	r.audience.tell(StepsOver{})
	r.noteEarlyEnd()
	refused := r.refusals()
	for n := range r.boots {
		r.World.Inject(id.Node(n), &wire.ReportCommand{})
	}
	next := r.World.NextUntil
	if r.Options.Lean {
		next = r.World.Calm
	}
	for next(r.World.Now()) {
	}
	r.watchToChange().suite.Finish()
	res := r.Result
	res.Coverage = r.watch().cover.Met()
	res.Reach = r.watch().reach.Reach
	losses := r.Ledger().LossReports()
	res.Cost = r.watch().cost.Total(r.Ledger(), losses)
	res.Coverage.LostAtFailover = slices.ContainsFunc(losses, func(x ledger.LossReport) bool { return len(x.Lost) > 0 })
	res.Verdicts, res.Ledger, res.Hash = r.watch().suite.Verdicts(), r.Ledger(), r.World.Hash()
	if !r.breached() {
		res.Assertion, _ = r.World.Failure()
	}
	NameAssertion(res.Verdicts, res.Assertion)
	if r.Options.History != nil && !r.abandoned() && !r.breached() { // a history without an end cannot pass
		r.Options.History.End(r.World.Now(), res.Assertion)
	}
	res.Refused, res.Unanswered = refused, r.unanswered(refused)
	res.points, res.cluster, res.detected = r.watch().points, r.Cluster, detections(r.watch().suite, res)
	res.Deviations, res.Virtual = r.World.Choices().Deviations(), r.World.Now()
	res.Deliveries, res.Events, res.Choices = r.World.Count()
	for _, x := range r.watch().invariants {
		res.Verdicts = append(res.Verdicts, x.finish(res.Ledger))
	}
	if cross := r.watch().cross; cross != nil {
		v, counts := cross.Verdict(res.Events)
		res.Verdicts, res.Crossed, res.Pictures = append(res.Verdicts, v), counts, cross.Pictures()
	}
	r.judge.checkLossesAtEnd() // some checkers report only now
	r.judgeContract(res)
	r.budget.correctVerdicts(res)
	r.audience.end()
}
