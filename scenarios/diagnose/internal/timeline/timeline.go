package timeline

import (
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/expect"
	"mirrorsim/scenarios/runner"
)

// Timeline is the record of one run. Only the observer that owns it calls Event, Step and End. Everything else reads it.
type Timeline struct {
	Run        runner.View
	Log        *Log
	Requests   *Requests
	Faults     *Faults
	Mirrors    *Mirrors
	Groups     *Groups
	Service    *Service
	Lag        *Lag
	Sources    *Sources
	Allowances Allowances

	replicas   *replicas
	traffic    *trafficPeriods
	unstopped  unstoppedTopics
	downAtRest map[id.Partition]bool // the partitions that took no writes in production when the run had rested
	outcomes   []TopicOutcome        // nil until they are asked for
}

// Allowances has the losses that the expectations of a run accept. Accepted is known when it has ended.
type Allowances struct {
	Accepted map[expect.Breach]bool   // by the scenario's allowances
	Expected map[expect.Identity]bool // by the exact counts that the run has met
}

// New returns the timeline of a run that has not booted yet.
func New(v runner.View) *Timeline {
	log := &Log{Topics: map[id.Topic]List[Entry]{}, Parts: map[id.Partition]List[Entry]{}}
	t := &Timeline{Run: v, Log: log, Allowances: Allowances{Expected: map[expect.Identity]bool{}}}
	t.Requests = &Requests{run: v, log: log, stops: map[uint32]bool{}, failed: map[uint32]bool{}}
	t.Faults = &Faults{run: v}
	t.Sources = &Sources{v, t.Faults}
	t.Mirrors = &Mirrors{run: v, log: log, requests: t.Requests, retrying: map[PartitionOn]bool{}, syncs: map[clusterMirror][]id.Duration{},
		blocked: map[clusterMirror][]BlockedSync{}}
	t.Groups = &Groups{run: v, log: log, readAgain: map[GroupOffset]int64{}, counted: map[GroupOffset]readCount{}}
	t.Lag = &Lag{log: log, parts: map[id.Partition]copies{}, restops: map[uint32][]id.Topic{}}
	t.Service = &Service{run: v, log: log, lag: t.Lag, waiting: map[PartitionOn][]waitingWrite{}}
	t.traffic = &trafficPeriods{run: v, service: t.Service, periods: map[id.Topic][]trafficPeriod{}}
	t.replicas = &replicas{log: log, highWatermarks: map[Replica]int64{}, leaderEnds: map[PartitionOn]leaderEnd{}, lastResorts: lastResorts{}}
	t.Groups.noteInitialOffsets()
	return t
}

// Event takes the next event of the booted run, which the ledger and the calls have already taken.
func (t *Timeline) Event(e *event.Event) {
	l := t.Run.Ledger()
	t.Log.lastEvent = e.Index
	t.Faults.observe(e)
	t.Requests.observe(e)
	t.replicas.observe(l, e)
	t.Mirrors.observe(l, e)
	t.Groups.observe(l, e)
	t.Service.watchWrites(l, e)
	t.Service.watchOutages(l, e)
	t.traffic.observe(e)
	t.Lag.observe(l, e)
	t.unstopped.observe(l, e)
}

// Step takes a note of the runner.
func (t *Timeline) Step(note runner.Note) {
	switch n := note.(type) {
	case runner.StepBegun:
		begun := Step{Step: n.Step, Moment: t.Log.tick(t.Run.World().Now()), Number: n.Number, AfterEvent: t.Log.lastEvent}
		t.Log.Steps = append(t.Log.Steps, begun)
	case runner.Rested:
		t.Service.measureAll(t.Run.Ledger())
		t.downAtRest = map[id.Partition]bool{}
		for _, pt := range t.Run.Ledger().Parts {
			_, t.downAtRest[pt.ID] = t.Service.LongestOutage(pt)
		}
	case runner.StepPerformed:
		t.traffic.updateAll()
	case runner.FaultArmed:
		t.Faults.Uses = append(t.Faults.Uses, FaultUse{t.Run.Current(), n.Use})
	case runner.FaultApplied:
		t.Faults.endWithCluster(n.Step)
	case runner.Judged:
		if n.Outcome == runner.Met {
			for _, x := range t.Run.Losses().Stated(n.Do) {
				t.Allowances.Expected[x] = true
			}
			t.Groups.noteMet(n.Do)
		}
	}
}

// End notes when the run has ended, which can be long after its last event, and which losses its allowances accept.
func (t *Timeline) End() {
	v, expectations := t.Run, t.Run.Layout().Scenario.Expect
	t.Service.measureAll(v.Ledger())
	t.Log.tick(v.World().Now())
	t.Allowances.Accepted = v.Losses().Accepted(expectations)
}

// Unstopped returns the topics that a stop by pattern has left in its mirror, and that nothing has stopped since.
func (t *Timeline) Unstopped() []TopicOn { return t.unstopped.topics }

// StepsOf returns the steps as they concern a topic.
func (t *Timeline) StepsOf(topic id.Topic) *TopicSteps {
	return newTopicSteps(t.Log, t.Requests, topic)
}

// FaultStepsOf returns the fault steps as they concern a partition.
func (t *Timeline) FaultStepsOf(p id.Partition) *FaultSteps {
	steps := t.StepsOf(p.Topic)
	return &FaultSteps{log: t.Log, steps: steps, lag: t.Lag, ledger: t.Run.Ledger(), scenario: steps.scenario, names: steps.names,
		partition: p, hasHalted: t.Faults.hasHalted, faultAt: map[outageQuery]*Step{}}
}

// StopThatMissed returns the stop that has left the topic of p mirroring or paused during the present outage of p on a source, or nil.
// A stop from before that outage, such as that of a drill or of an earlier wave, may have left the topic out on purpose.
func (t *Timeline) StopThatMissed(source id.Cluster, p id.Partition) *format.Step {
	for c := range id.Cluster(t.Run.Ledger().Clusters) {
		at := TopicOn{c, p.Topic}
		if followed, ok := t.Mirrors.Upstream(at); !ok || followed != source {
			continue
		}
		if stop := t.Mirrors.StopWithout(at, t.Mirrors.IntentOf(at)); stop != nil && t.ranInOutage(stop, source, c, p) {
			return stop
		}
	}
	return nil
}

// ranInOutage reports whether a step ran during the present outage of p on a source. That outage includes the faults which have
// separated the source from a standby, without a break, until it went down.
func (t *Timeline) ranInOutage(s *format.Step, source, standby id.Cluster, p id.Partition) bool {
	down := t.Service.OutageStart(source, p)
	if down == nil {
		return false
	}
	faults, began := t.FaultStepsOf(p), down.Moment
	for fault := faults.OutageAt(began, source, standby); fault != nil; {
		began = faults.Onset(fault)
		fault = faults.OutageAt(Moment{began.Order, began.Time - 1}, source, standby)
	}
	underWay := t.Log.During(Moment{Order: began.Order + 1})
	return underWay != nil && underWay.Step == s || t.Log.Steps.First(began, func(begun *Step) bool { return begun.Step == s }) != nil
}
