package result

import (
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
)

// prototypeDifference finds one kind of step that works in the model, and fails on the July 2026 prototype. The model does not simulate
// that failure, because aligned follows later code.
type prototypeDifference interface {
	// observe takes the next event, which the ledger has already folded.
	observe(*ledger.Ledger, *event.Event)
	// found reports whether the run has had such a step so far.
	found() bool
	// note returns one note for all such steps of the run, which must have had one.
	note(*ledger.Ledger) string
}

// watchedDifference is a prototypeDifference in one run.
type watchedDifference struct {
	prototypeDifference
	name    string                  // as `expect excused` spells it
	causes  []func(format.Act) bool // the tests for an action that can cause it, the most exact one first
	step    *format.Step            // the latest such step when it was first found, or nil
	dropped bool                    // a warning takes the place of its note
}

// JulyStep is a kind of step of a run that works in the model, and fails on the July 2026 prototype.
type JulyStep struct {
	Name string       // as `expect excused` spells it
	Step *format.Step // the first one; nil if the schedule has caused it, and not a step
	Note string       // what happened here, and on the prototype
}

// CompareWithPrototype makes the table note the steps that would fail on the prototype. It must precede the first event.
// syncsStopped says that the run itself syncs stopped topics, as the prototype does.
func (j *Journal) CompareWithPrototype(syncsStopped bool) {
	watch := func(name string, d prototypeDifference, causes ...func(format.Act) bool) {
		j.differences = append(j.differences, &watchedDifference{prototypeDifference: d, name: name, causes: causes})
	}
	watch(format.FencedReplica, &newCopies{}, canCreateCopy, anyAction)
	watch(format.PausedStop, &pausedStops{}, isOneOf[*format.Operate, *format.ConfigMirror])
	watch(format.MirrorDeleted, &deletedMirrors{}, isA[*format.DeleteMirror])
	stateISR := &stateISRChanges{}
	watch(format.StateISRChanged, stateISR, stateISR.hitsFirstBroker, canShrinkISR)
	watch(format.PartialSync, &partlySyncedGroups{scenario: j.scenario, synced: map[GroupOffset]bool{}},
		isOneOf[*format.Consume, *format.Process])
	watch(format.ExclusionCleared, &liftedExclusions{run: j.run, scenario: j.scenario, changed: map[format.MirrorRef][]string{}}, anyAction)
	watch(format.SourceStartAbove, &overtakenCopies{answered: map[replica]sourceAnswer{}},
		isOneOf[*format.DeleteRecords, *format.Retention], anyAction)
	if !syncsStopped {
		watch(format.OldSourceChanged, &stoppedSyncs{run: j.run}, anyAction)
	}
}

func anyAction(format.Act) bool { return true }

func isA[A format.Act](a format.Act) bool {
	_, ok := a.(A)
	return ok
}

func isOneOf[A, B format.Act](a format.Act) bool { return isA[A](a) || isA[B](a) }

func (j *Journal) observeDifferences(l *ledger.Ledger, e *event.Event) {
	for _, d := range j.differences {
		before := d.found()
		if d.observe(l, e); before || !d.found() {
			continue
		}
		for _, causes := range d.causes {
			if s := last(j.begun, j.end(), func(s *step) bool { return causes(s.Do) }); s != nil {
				d.step = s.Step
				break
			}
		}
	}
}

// JulySteps returns the kinds of step that the run has had.
func (j *Journal) JulySteps(l *ledger.Ledger) (steps []JulyStep) {
	for _, d := range j.differences {
		if d.found() && !d.dropped {
			steps = append(steps, JulyStep{d.name, d.step, d.note(l)})
		}
	}
	return steps
}

// DropNote leaves a kind of step out of the table's notes.
func (j *Journal) DropNote(name string) {
	for _, d := range j.differences {
		d.dropped = d.dropped || d.name == name
	}
}

// clusterTopic is a topic on one cluster.
type clusterTopic struct {
	cluster id.Cluster
	topic   id.Topic
}

func listOfTopics(l *ledger.Ledger, topics []clusterTopic) string {
	names := l.Topology.Names
	return listOf(topics, func(x clusterTopic) string { return names.Cluster(x.cluster) + "/" + names.Topic(x.topic) })
}

// pausedStops finds the topics that went from paused to stopped without a resume.
type pausedStops struct {
	paused  map[clusterTopic]bool // nil before the first event
	stopped []clusterTopic
}

func (p *pausedStops) observe(l *ledger.Ledger, e *event.Event) {
	if p.paused == nil { // a scenario's initial state precedes the journal
		p.paused = pausedTopics(l)
	}
	if e.Kind != event.IntentChanged {
		return
	}
	intent := typed.AsIntentChanged(e)
	topic := clusterTopic{l.Cluster(e.Node), intent.Topic}
	if p.paused[topic] && intent.Desired == record.WantStopped {
		p.stopped = append(p.stopped, topic)
	}
	p.paused[topic] = intent.Desired == record.WantPaused
}

func pausedTopics(l *ledger.Ledger) map[clusterTopic]bool {
	paused := map[clusterTopic]bool{}
	for _, topic := range l.Topics {
		for c, desired := range topic.Desired {
			if desired == record.WantPaused {
				paused[clusterTopic{id.Cluster(c), topic.ID}] = true
			}
		}
	}
	return paused
}

func (p *pausedStops) found() bool { return len(p.stopped) > 0 }

func (p *pausedStops) note(l *ledger.Ledger) string {
	return "Stopped while PAUSED: " + listOfTopics(l, p.stopped) + ". On the July 2026 prototype, " +
		"a first stop by name or by the start's pattern can report success, but leave a paused topic read-only. " +
		"The finding failover-with-dead-source has the steps for such a failover."
}

// deletedMirrors finds the promoted topics that have outlived their mirror. It forgets a topic that is deleted or becomes a copy again
// before it is used, as when a standby changes its source.
type deletedMirrors struct {
	unused []clusterTopic
	used   []clusterTopic // since the deletion, a client has written to it, or a mirror has been started from it
}

func (d *deletedMirrors) observe(l *ledger.Ledger, e *event.Event) {
	switch e.Kind {
	case event.IntentChanged:
		d.observeIntent(l, l.Cluster(e.Node), typed.AsIntentChanged(e))
	case event.TopicRemoved:
		d.dropUnused(clusterTopic{l.Cluster(e.Node), typed.AsTopicRemoved(e).Topic})
	case event.Appended:
		if typed.AsAppended(e).Origin == event.FromClient {
			d.use(clusterTopic{l.Cluster(e.Node), e.Partition.Topic})
		}
	}
}

func (d *deletedMirrors) observeIntent(l *ledger.Ledger, c id.Cluster, intent typed.IntentChanged) {
	switch intent.Desired {
	case record.WantNone: // only the deletion of its mirror releases a topic, and only a STOPPED one
		d.unused = append(d.unused, clusterTopic{c, intent.Topic})
	case record.WantMirroring:
		d.dropUnused(clusterTopic{c, intent.Topic})
		d.use(clusterTopic{l.SourceCluster(c, intent.Mirror), intent.Topic})
	}
}

func (d *deletedMirrors) use(topic clusterTopic) {
	if slices.Contains(d.unused, topic) {
		d.dropUnused(topic)
		d.used = append(d.used, topic)
	}
}

func (d *deletedMirrors) dropUnused(topic clusterTopic) {
	d.unused = slices.DeleteFunc(d.unused, func(x clusterTopic) bool { return x == topic })
}

func (d *deletedMirrors) found() bool { return len(d.used)+len(d.unused) > 0 }

func (d *deletedMirrors) note(l *ledger.Ledger) string {
	topics := slices.Concat(d.used, d.unused)
	return "Promoted by a mirror that was then deleted: " + listOfTopics(l, topics) + ". " +
		"On the July 2026 prototype, deleting a mirror makes the topics that it promoted read-only."
}
