package warnings

import (
	"fmt"
	"slices"
	"strings"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/diagnose/internal/obstacles"
	"mirrorsim/scenarios/diagnose/internal/timeline"
	"mirrorsim/scenarios/diagnose/result"
)

// finishTheRun is the remedy for a state in which a run has ended early. The steps that did not run may have changed that state.
const finishTheRun = "the run was cut short, so correct the cause of that first"

// diagnoseOutage says why a topic ends unwritable in production.
func (o *outages) diagnoseOutage(topic result.Topic, outages []finalOutage) diagnosis {
	const problem = "accepts no writes in production when the run ends"
	if !o.run.Losses().Final {
		return diagnosis{symptom: problem, remedy: finishTheRun}
	}
	d := explained(problem, o.whyProductionIsUnwritable(topic))
	if line := o.lineThatShows(topic, outages); line != nil {
		return o.warn.acceptedAtEnd(d, line)
	}
	return d
}

func (o *outages) whyProductionIsUnwritable(topic result.Topic) result.Explanation {
	if len(topic.Production) == 0 {
		return result.Explanation{Fact: "it was deleted there"}
	}
	for _, cluster := range topic.Production {
		c := o.run.Layout().ClusterOf(cluster)
		for _, pt := range o.run.Ledger().Parts {
			if o.run.Layout().Names.Topic(pt.ID.Topic) == topic.Name && o.run.timeline.Service.Obstacles(c, pt.ID) != 0 {
				return o.whyUnwritable(place{Cluster: c, Partition: pt.ID})
			}
		}
	}
	return result.Explanation{}
}

// whyUnwritable explains a partition that takes no writes now, by its mirror state and by the health of its brokers.
func (o *outages) whyUnwritable(at place) result.Explanation {
	l, tp := o.run.Ledger(), o.run.tpOf(at)
	if !l.Seek(at.Partition).In[at.Cluster].Registered {
		return result.Explanation{Fact: tp.String() + " does not exist"}
	}
	desired, state := l.Desired(at.Cluster, at.Partition), l.State(at.Cluster, at.Partition)
	if desired == record.WantNone || desired == record.WantStopped && state == record.Stopped {
		return o.whyBrokersRefuse(at)
	}
	why := obstacles.Explain(obstacles.EndWritable, o.run.obstacles.OfPartition(at.Cluster, at.Partition))
	awaitsBrokers := desired == record.WantStopped && state != record.Unknown && state != record.Failed
	if awaitsBrokers && why.Remedy != "" && o.run.hadFault() {
		why.Remedy = "end any fault that blocks the stop, and " + why.Remedy
	}
	return why
}

// whyBrokersRefuse explains a partition whose mirror state allows writes. It also describes the copies, of which none was promoted.
func (o *outages) whyBrokersRefuse(at place) (why result.Explanation) {
	l, tp := o.run.Ledger(), o.run.tpOf(at)
	facts := []string{tp.String() + " has no leader that takes writes"}
	waits := fmt.Sprintf("`until writable %s/%s`", tp.Cluster, tp.Topic)
	// `until writable` does not wait for the followers
	if o.run.timeline.Service.Obstacles(at.Cluster, at.Partition)&timeline.NoLeader == 0 {
		facts = []string{tp.String() + " has too few working in-sync replicas"}
		if l.Seek(at.Partition).ISRStuck(l, at.Cluster) {
			facts = []string{tp.String() + " has an in-sync replica that cannot fetch, and no controller can remove it from the ISR"}
		}
		waits += fmt.Sprintf(" and `until isr %s/%s-*=%d`", tp.Cluster, tp.Topic, l.Replicas(at.Cluster, at.Partition).Len())
	}
	copies := o.copiesOf(at.Partition)
	for _, t := range copies {
		facts = append(facts, obstacles.Facts(obstacles.FailOver, t))
	}
	why.Fact = strings.Join(facts, "; ")
	if o.run.timeline.StopThatMissed(at.Cluster, at.Partition) != nil {
		return why // with the source back, the run would pass although the topic never fails over
	}
	why.Remedy = "add " + waits
	if o.run.hadFault() {
		why.Remedy = "end the fault, and " + why.Remedy
	}
	if slices.ContainsFunc(copies, (*obstacles.Topic).WasLeftOutOfAStop) { // only the user knows whether that was a wave or a mistake
		why.Remedy = "if the topic is meant to stay on " + tp.Cluster + ", " + why.Remedy
	}
	return why
}

// copiesOf returns the situation of p's topic on each cluster where it is to mirror or to be paused.
func (o *outages) copiesOf(p id.Partition) (copies []*obstacles.Topic) {
	l := o.run.Ledger()
	for c := range id.Cluster(l.Clusters) {
		if timeline.Follows(l.Desired(c, p)) {
			copies = append(copies, o.run.obstacles.Topics.Present(c, p.Topic))
		}
	}
	return copies
}
