package runner

import (
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/lists"
)

// namedTopic is the topic that got a name on a cluster last.
type namedTopic struct {
	on    topicOn
	topic id.Topic
}

// topicCreated notes under which name a cluster has a topic from now on.
func (w *watch) topicCreated(on topicOn, t id.Topic) {
	lists.FindOrAdd(&w.topics, namedTopic{on: on}, func(x namedTopic) bool { return x.on == on }).topic = t
}

// topicOn is the topic that the cluster has under that name, or had last: it may have been deleted, and another have come in
// its place. Where there was none it is as the topic statements say: its own, or that of the source from which a start may
// create it.
func (s *runState) topicOn(cluster, name string) id.Topic {
	on := topicOn{s.clusterOf(cluster), name}
	for _, x := range s.watch().topics {
		if x.on == on {
			return x.topic
		}
	}
	if t := s.Scenario.TopicOf(cluster, name); t != nil && t.On != cluster {
		return s.topicOn(t.On, name)
	}
	return s.wiring.topicOn(cluster, name)
}

// partition is the partition that tp names now, with its cluster.
func (s *runState) partition(tp format.TP) (id.Cluster, id.Partition) {
	return s.clusterOf(tp.Cluster), id.Partition{Topic: s.topicOn(tp.Cluster, tp.Topic), Index: uint16(tp.Partition)}
}
