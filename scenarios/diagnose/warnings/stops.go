package warnings

import (
	"slices"

	"mirrorsim/checkers"
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/expect"
)

// A stop that promotes nothing leaves production on the source, where no record is missing. A no-loss expectation then says nothing about
// the failover. This file warns of such stops.

// checkUnfinishedStops warns of a topic whose stop was accepted, and that is still a read-only copy when the run ends. The warned topics
// have a warning about their outage already. It returns the topics that it has warned of.
func (r *Review) checkUnfinishedStops(warned []string) (unfinished []string) {
	if !r.Losses().Final { // the step that would have awaited the stop has failed, or has not run
		return nil
	}
	for _, report := range r.watchedReports() {
		for c := range id.Cluster(r.Ledger().Clusters) {
			at := place{c, report.Partition}
			tp := r.tpOf(at)
			if !isStopUnfinished(r.Ledger(), at) || slices.Contains(warned, tp.Topic) || r.acceptance.has(finalOutage{tp.Topic, c}) {
				continue
			}
			d := explained("was asked to stop mirroring, but is still read-only when the run ends", r.whyUnwritable(at))
			r.diagnosedHarm(EndsUnwritable, 0, tp.Cluster+"/"+tp.Topic, r.acceptedAtEnd(d, stateLine(tp, r.Ledger().State(c, at.partition))))
			unfinished = append(unfinished, tp.Topic)
		}
	}
	return unfinished
}

// isStopUnfinished reports whether a partition is still a copy, although the controller has accepted a stop of its topic.
func isStopUnfinished(l *checkers.Ledger, at place) bool {
	cp := l.Seek(at.partition).In[at.cluster]
	accepted := l.Desired(at.cluster, at.partition) == record.WantStopped
	return accepted && cp.Registered && cp.Mirrored && cp.State != record.Stopped
}

func (r *Review) expectsNoLoss() bool {
	return expects(r, func(e format.Expectation) bool {
		_, ok := expect.AsNoLoss(e)
		return ok
	})
}

// watchedReports returns the loss report of each partition of a runbook, and otherwise of those that a no-loss expectation covers.
func (r *Review) watchedReports() (reports []ledger.LossReport) {
	if r.seeksAllHarm() {
		return r.Losses().Reports(format.NoLoss{})
	}
	for _, e := range r.Layout().Scenario.Expect {
		if x, ok := expect.AsNoLoss(e.Do); ok {
			reports = append(reports, r.Losses().Reports(x.NoLoss)...)
		}
	}
	return reports
}

// patternStops has the facts that decide whether a stop by pattern has failed over a topic. Times are event indexes.
type patternStops struct {
	sentAt  map[uint32]uint64 // by the operation of a request that has patterns
	intents []topicIntent     // one for each topic of each mirror
}

// topicInMirror is a topic that a mirror on a cluster has been given.
type topicInMirror struct {
	cluster id.Cluster
	mirror  id.Mirror
	topic   id.Topic
}

// topicIntent is the latest desired state of a topic in one mirror.
type topicIntent struct {
	topicInMirror
	desired     record.Desired
	restartedAt uint64 // when it last ceased to be stopped; 0 if it never did
}

// wasStoppedSince reports whether the topic was stopped at any time from the given one on.
func (x topicIntent) wasStoppedSince(index uint64) bool {
	return x.desired == record.WantStopped || x.restartedAt > index
}

func (r *Review) observePatternStops(e *event.Event) {
	switch e.Kind {
	case event.AdminCalled:
		if call := typed.AsAdminCalled(e); call.Patterns {
			r.patternStops.sentAt[call.Op] = e.Index
		}
	case event.IntentChanged:
		intent := typed.AsIntentChanged(e)
		topic := topicInMirror{r.Layout().Cluster[e.Node], intent.Mirror, intent.Topic}
		if before := r.patternStops.desiredOf(topic); before != intent.Desired { // a recover repeats the desired state
			r.judgeIntent(topic, before, intent)
		}
		r.patternStops.noteIntent(topic, intent.Desired, e.Index)
	}
}

func (p *patternStops) desiredOf(topic topicInMirror) record.Desired {
	for _, x := range p.intents {
		if x.topicInMirror == topic {
			return x.desired
		}
	}
	return record.WantNone
}

func (p *patternStops) noteIntent(topic topicInMirror, desired record.Desired, index uint64) {
	i := slices.IndexFunc(p.intents, func(x topicIntent) bool { return x.topicInMirror == topic })
	if i < 0 {
		p.intents = append(p.intents, topicIntent{topicInMirror: topic, desired: desired})
		return
	}
	if p.intents[i].desired == record.WantStopped {
		p.intents[i].restartedAt = index
	}
	p.intents[i].desired = desired
}

// checkPatternStops warns of an accepted stop that has only patterns, if from then on its mirror has no stopped topic that matches.
func (r *Review) checkPatternStops() {
	if !r.seeksAllHarm() && !r.expectsNoLoss() {
		return
	}
	for _, call := range r.Calls().All() {
		sentAt, hasPatterns := r.patternStops.sentAt[call.Op]
		if !hasPatterns || call.Step == nil || call.InFlight() || call.Code != wire.OK {
			continue
		}
		stop, ok := call.Step.Do.(*format.Operate)
		if !ok || len(stop.Topics) > 0 {
			continue
		}
		matching := r.topicsMatching(stop)
		if !slices.ContainsFunc(matching, func(x topicIntent) bool { return x.wasStoppedSince(sentAt) }) {
			r.untested(StepUnused, call.Step.Line, call.Step.String(), "failed over no topic: its mirror stopped none that matches",
				r.remedyForPatternStop(matching))
		}
	}
}

// topicsMatching returns the topics that the mirror of a stop has ever had, and that match the stop's patterns.
func (r *Review) topicsMatching(stop *format.Operate) (matching []topicIntent) {
	layout := r.Layout()
	m := layout.Scenario.FindMirror(stop.Mirror)
	for _, x := range r.patternStops.intents {
		inMirror := x.cluster == layout.ClusterOf(m.To) && x.mirror == layout.Mirror[m.Name]
		if inMirror && format.MatchesAny(stop.Patterns, layout.TopicName(x.topic)) {
			matching = append(matching, x)
		}
	}
	return matching
}

func (r *Review) remedyForPatternStop(matching []topicIntent) string {
	for _, x := range matching {
		if x.desired == record.WantPaused {
			return r.Layout().TopicName(x.topic) + " is paused, so resume it and add `until same-log`, both before the stop"
		}
	}
	return "if you mean to fail over, check the pattern, and that the mirror has copied the topic before this step: " +
		"it needs a `start` or an include=, followed by " + r.syncInterval().WaitStep() +
		", and cannot copy a topic if its own cluster has another one of that name " +
		"(" + startDiscards + "); if the step is meant to stop nothing, remove it"
}
