package warnings

import (
	"slices"

	"github.com/dustin/go-humanize/english"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/client"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/wording"
)

// autoCreations finds the topics that Kafka's brokers would create, because a client asks for them while they are missing
// (auto.create.topics.enable). The model's brokers create none.
type autoCreations struct {
	pending []missingTopic // the client has not been able to ask yet
	asked   []missingTopic
}

// missingTopic is a topic that a client needs, and that its cluster lacks.
type missingTopic struct {
	topicOn
	client id.Node
	step   *format.Step // that has given the topic to the client, or has deleted it
}

// ClientNeeds records that the current step makes a client ask for the topic of tp.
func (r *Review) ClientNeeds(name string, tp format.TP) {
	if r == nil || !r.isRunbook() || format.Internal(tp.Topic) {
		return
	}
	at := r.placeOf(format.TP{Cluster: tp.Cluster, Topic: tp.Topic})
	x := missingTopic{topicOn{at.cluster, at.partition.Topic}, r.Layout().Node[name], r.Current()}
	switch {
	case !r.autoCreates(x.cluster), r.exists(x.topicOn):
	case r.canAsk(x):
		r.autoCreations.asked = append(r.autoCreations.asked, x)
	default:
		r.autoCreations.pending = append(r.autoCreations.pending, x)
	}
}

func (r *Review) autoCreates(c id.Cluster) bool { return !r.Layout().Scenario.Clusters[c].NoAutoCreate }

func (r *Review) exists(t topicOn) bool {
	return slices.ContainsFunc(r.Ledger().Topics, func(x *ledger.Topic) bool { return x.ID == t.topic && x.Partitions[t.cluster].N > 0 })
}

// canAsk reports whether the client runs, and can reach a broker of the topic's cluster.
func (r *Review) canAsk(x missingTopic) bool {
	_, paused := r.paused[x.client]
	_, unreachable := r.World().Unreachable(x.client, r.Layout().BrokersOf(x.cluster))
	return r.World().Node(x.client) != nil && !paused && !unreachable
}

func (r *Review) observeAutoCreations(e *event.Event) {
	layout := r.Layout()
	if e.Kind == event.TopicRemoved && r.isRunbook() && r.autoCreates(layout.Cluster[e.Node]) {
		r.topicDeleted(topicOn{layout.Cluster[e.Node], typed.AsTopicRemoved(e).Topic})
	}
	r.askForPendingTopics() // first, because a topic that e creates was missing until now
	if e.Kind == event.TopicCreated {
		r.autoCreations.pending = slices.DeleteFunc(r.autoCreations.pending, func(x missingTopic) bool {
			return x.cluster == layout.Cluster[e.Node] && layout.TopicName(x.topic) == layout.TopicName(typed.AsTopicCreated(e).Topic)
		})
	}
}

// topicDeleted notes the clients that outlive a topic. A deletion can complete after later steps have begun.
func (r *Review) topicDeleted(deleted topicOn) {
	layout, step := r.Layout(), r.Current()
	for _, due := range r.Begun() {
		a, deletes := due.Step.Do.(*format.DeleteTopics)
		if deletes && layout.ClusterOf(a.On) == deleted.cluster && slices.Contains(a.Topics, layout.TopicName(deleted.topic)) {
			step = due.Step
		}
	}
	for _, c := range layout.Scenario.Clients {
		if n := layout.Node[c.Name]; step != nil && client.Uses(r.World().Node(n), deleted.cluster, deleted.topic) {
			r.autoCreations.pending = append(r.autoCreations.pending, missingTopic{deleted, n, step})
		}
	}
}

func (r *Review) askForPendingTopics() {
	x := &r.autoCreations
	x.pending = slices.DeleteFunc(x.pending, func(m missingTopic) bool {
		asks := r.canAsk(m) && client.Uses(r.World().Node(m.client), m.cluster, m.topic)
		if asks {
			x.asked = append(x.asked, m)
		}
		return asks
	})
}

// checkAutoCreations warns once of each step after which brokers would create a topic. Only the cluster's line accepts that.
func (r *Review) checkAutoCreations() {
	r.askForPendingTopics()
	for _, first := range r.autoCreations.asked {
		w := r.diagnoseAutoCreation(first).warning(Untested, NotModelled, first.step.Line, first.step.String())
		w.AutoCreatesOn = r.Layout().Names.Cluster(first.cluster)
		r.add(w)
	}
}

// diagnoseAutoCreation names all the clients and topics of first's step.
func (r *Review) diagnoseAutoCreation(first missingTopic) diagnosis {
	names := r.Layout().Names
	cluster := names.Cluster(first.cluster)
	var clients, topics []string
	for _, x := range r.autoCreations.asked {
		if x.step == first.step {
			clients = append(clients, names.Node(x.client))
			topics = append(topics, cluster+"/"+r.Layout().TopicName(x.topic))
		}
	}
	clients, topics = slices.Compact(slices.Sorted(slices.Values(clients))), slices.Compact(slices.Sorted(slices.Values(topics)))

	remedy := "start the client only once the topic exists"
	if _, deletes := first.step.Do.(*format.DeleteTopics); deletes {
		remedy = "first close the topic's clients (`leave` for a group or a processor, and `fault crash` for any other)"
	}
	return diagnosis{
		problem: "lets " + wording.And(clients) + " ask for the missing " + english.PluralWord(len(topics), "topic ", "topics ") +
			wording.And(topics) + ". By default, Kafka's brokers then create such a topic with a new id, and no mirror can start on it",
		remedy: remedy + ". If " + cluster + " has auto.create.topics.enable=false, add `auto-create=false` to its `cluster` line",
	}
}
