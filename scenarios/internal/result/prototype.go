package result

import (
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// prototypeDifference finds one kind of step that works in the model, and fails on the July 2026 prototype. No verdict may depend on it,
// because aligned follows later code.
type prototypeDifference interface {
	// observe takes the next event, which the ledger has already folded.
	observe(*ledger.Ledger, *event.Event)
	// note returns one note for all such steps of the run, or "".
	note(*ledger.Ledger) string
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

func (p *pausedStops) note(l *ledger.Ledger) string {
	if len(p.stopped) == 0 {
		return ""
	}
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

func (d *deletedMirrors) note(l *ledger.Ledger) string {
	topics := slices.Concat(d.used, d.unused)
	if len(topics) == 0 {
		return ""
	}
	return "Promoted by a mirror that was then deleted: " + listOfTopics(l, topics) + ". " +
		"On the July 2026 prototype, deleting a mirror makes the topics that it promoted read-only."
}
