package warnings

import (
	"cmp"
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/diagnose/effect"
	"mirrorsim/scenarios/diagnose/obstacles"
	"mirrorsim/scenarios/diagnose/result"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/calls"
	"mirrorsim/scenarios/internal/expect"
	"mirrorsim/scenarios/internal/layout"
	"mirrorsim/scenarios/runner"
)

// Run is what a review reads of its run.
type Run interface {
	layout.Reader
	Booted() bool
	Checked() format.View
	Calls() *calls.Tracker
	Effects() *effect.Tracker
	Losses() expect.Counter
	// Table returns the result table of the finished run.
	Table() *result.Table
	// Note adds a sentence below that table. It changes no verdict.
	Note(string)
	// Journal returns the record from which that table is made.
	Journal() *result.Journal
	NoteFaultsInForce(result.FaultsInForce)
	// Obstacles returns what keeps a cluster from taking the writes of a partition now.
	Obstacles(id.Cluster, id.Partition) result.Obstacles
	Situations() *obstacles.Tracker
	// Steps returns all steps, with repeats unrolled. Current returns the one that has begun last.
	Steps() []format.Due
	Current() *format.Step
	// Seeded reports whether the choices come from elsewhere than the scenario's own choose lines.
	Seeded() bool
	// Perturbed reports whether the run is off the default schedule.
	Perturbed() bool
	// Injected reports whether package inject has added the step.
	Injected(*format.Step) bool
}

// Review collects the evidence for the warnings of one run.
type Review struct {
	Run
	faults    []*faultUse
	revoked   []revocation
	granted   []grant
	mirrored  []mirroredTopic
	missed    []missedConfig
	consumed  map[string]lastConsume // by client
	assigned  []assignment
	runs      map[clientOn]bool // from a consume or process step until the leave
	compacted map[place]bool    // since the last compact step there
	cleaning  cleaningStep      // the latest one
	skipped   bool              // a seed skipped an expectation for the default schedule
	warnings  []Warning

	members     []member
	anyReplaced bool     // some member has been replaced; this only saves work
	rejoined    []member // the members that have rejoined, and have ended since
	resets      []defaultReset
	unreached   map[place]int64 // the records that production has taken since the place was cut off from it
	crashes     map[id.Topic][]*memberCrash

	productionReads productionReads
	producerIDs     producerIDs
	initialized     initializedProducers
	autoCreations   autoCreations

	acceptance  acceptance
	allowed     map[string]func(expect.Breach) bool // by the text of a no-loss line
	standstills episodes                            // the periods between a mirror's successful fetches
	exhaustions episodes                            // the periods in which a partition has no retries left
	earlyCounts []earlyCount

	inLivenessPhase  bool
	livenessInjected bool // the scenario's own steps ended where that phase began

	unreliableStops []unreliableStop
	exitsInOutage   map[topicInMirror]exit // of the topics that last ceased to mirror while their source was kept down
	patternStops    patternStops
	transactions    transactions
	streaks         []failureStreak
	clocks          unmodelledClocks
	restarts        restarts
	outages         brokerOutages
	paused          pausedClients
	setbacks        []setback // in the order of the run
}

// New returns the review of a run that has not booted yet.
func New(run Run) *Review {
	return &Review{Run: run, consumed: map[string]lastConsume{}, runs: map[clientOn]bool{}, compacted: map[place]bool{},
		transactions: transactions{starts: map[topicOn]*format.Step{}}, clocks: newUnmodelledClocks(), paused: pausedClients{},
		unreached: map[place]int64{}, crashes: map[id.Topic][]*memberCrash{}, initialized: initializedProducers{},
		acceptance: acceptance{accepted: map[occurrence]bool{}, repeats: map[repetition]int64{}},
		allowed:    map[string]func(expect.Breach) bool{}, standstills: episodes{}, exhaustions: episodes{},
		patternStops: patternStops{sentAt: map[uint32]uint64{}}, exitsInOutage: map[topicInMirror]exit{}}
}

func (r *Review) isRunbook() bool { return r.Layout().Scenario.Class == format.Runbook }

// seeksAllHarm reports whether the review looks for harm that no line of the scenario is about.
func (r *Review) seeksAllHarm() bool { return r.isRunbook() || r.Layout().Scenario.RulesOutHarm() }

func (r *Review) syncInterval() result.SyncInterval {
	return result.SyncInterval(r.Layout().Settings.MetadataRefresh)
}

// Observe takes the next event, which the ledger has already folded.
func (r *Review) Observe(e *event.Event) {
	if r != nil {
		r.observeACL(e)
		r.observePromotion(e)
		r.observeCompaction(e)
		r.observeGroups(e)
		r.observeCrashes(e)
		r.observeUnreached(e)
		r.observeProducerIDs(e)
		r.observeTransactions(e)
		r.observeFailureStreaks(e)
		r.observeUnmodelledClocks(e)
		r.observePauses(e)
		r.observeSwitchedProducers(e)
		r.observeAutoCreations(e)
		r.observeRestarts(e)
		r.observeFaultsInForce(e)
		r.observeEpisodes(e)
		r.observePatternStops(e)
		r.observeQuorum(e)
		r.restarts.observe(e, r.Layout().Brokers)
		r.observeBrokerOutages(e)
	}
}

// BeginLivenessPhase is called before that phase heals the nodes. An injected one brings back a source that the runbook leaves down, so
// the retries are judged before it.
func (r *Review) BeginLivenessPhase() {
	if r == nil || r.inLivenessPhase {
		return
	}
	r.inLivenessPhase, r.livenessInjected = true, r.Injected(r.Current())
	if r.livenessInjected {
		r.checkExhaustedRetries()
	}
}

// Finish returns the warnings of the finished run, ordered by line. They include those that were found without a review.
func (r *Review) Finish(outcome *runner.Result, found []Warning) []Warning {
	if r == nil {
		return found
	}
	r.warnings = append(found, r.warnings...)
	r.noteFaultsInForce(outcome.Refused)
	r.noteSupervisor()
	r.noteFixedCoordinators()
	r.checkUnreliableStops()
	r.StepCompleted()
	r.checkEarlyCounts()
	r.checkNames()
	r.checkFaults()
	r.checkPausedClients()
	r.checkRequests(outcome)
	r.checkUnanswered(outcome)
	r.checkConsumers()
	r.checkStalledProcessors()
	r.checkGroupsLeftBehind()
	r.checkGroups()
	r.checkTransactionalIDs()
	r.checkMisdirectedCommits()
	r.checkHangingTransactions()
	unwritable := r.checkNamedProduction()
	unwritable = append(unwritable, r.checkUnwritableTopics(unwritable)...)
	unwritable = append(unwritable, r.checkUnfinishedStops(unwritable)...)
	r.checkPatternStops()
	r.checkHolds(outcome)
	r.checkExcuses(outcome)
	r.checkScenario(outcome)
	r.checkChoices(outcome)
	r.checkLosses()
	r.checkNoLoss()
	r.checkAllowances()
	r.checkAvoidableLosses()
	r.checkPromotedPartitions(unwritable)
	if r.Layout().Scenario.Class == format.Exempt {
		r.checkUncheckedLosses()
	} else {
		r.checkLostRecords()
	}
	r.checkProcessors()
	r.checkFailedPartitions(unwritable)
	if !r.livenessInjected {
		r.checkExhaustedRetries()
	}
	r.checkMissedConfigs()
	r.checkRevocations()
	r.checkFilterSpelling()
	r.checkTopicFilters()
	if r.seeksAllHarm() && r.Losses().Final {
		r.checkStandbys()
		r.checkRepeats()
		r.checkTopicsLeftBehind()
	}
	if r.isRunbook() {
		r.checkJulySteps()
		r.checkAutoCreations()
	}
	r.warnings = slices.DeleteFunc(r.warnings, func(w Warning) bool { return r.isExcused(w.Excuse) })
	slices.SortStableFunc(r.warnings, func(a, b Warning) int { return cmp.Compare(a.Line, b.Line) })
	return r.warnings
}
