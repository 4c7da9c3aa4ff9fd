package mechanism

import (
	"slices"
	"sync"

	"mirrorsim/checkers"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
)

// scene is one violation with the events that led up to it.
type scene struct {
	facts     symptom.Detail
	site      property.Site
	cites     [2]uint64 // the indexes of the events that contradict each other
	property  string
	ledger    *checkers.Ledger // at the end of the run; only for the topology
	clusters  []format.Cluster // as declared, by id
	history   events           // of the whole run, up to the violation
	cluster   id.Cluster       // of the violation
	partition id.Partition     // of the violation; topic 0 if it concerns none
	here      events           // on(cluster)

	deliveries []delivery // of the metadata syncs, group offsets and AlterPartition, up to the violation

	// Many findings ask for these, so each is computed once.
	byCluster map[id.Cluster]events
	blamed    map[id.Node]bool
	alignment func() alignment
}

// newScene builds the scene of v. online says that the last event of the history revealed v, and not the end of the run.
func newScene(history events, l *checkers.Ledger, violated string, v property.Violation, online bool) *scene {
	s := &scene{facts: v.Detail, site: v.Site, cites: v.Events, property: violated, ledger: l, history: history}
	if s.facts.Symptom == symptom.None {
		s.facts = symptom.Detail{Client: id.None, Offset: -1, Epoch: -1, Key: -1, Transaction: -1}
	}
	s.cluster, s.partition = v.Site.Cluster, v.Site.Partition
	s.locate(online)
	return s.at(s.cluster, s.partition)
}

// at returns the scene as it is seen from another cluster or partition.
func (s *scene) at(c id.Cluster, p id.Partition) *scene {
	other := *s
	other.cluster, other.partition = c, p
	other.byCluster, other.alignment = map[id.Cluster]events{}, sync.OnceValue(other.findAlignment)
	other.blamed = map[id.Node]bool{}
	other.here = other.on(c)
	return &other
}

// before returns the scene with only the history that precedes e.
func (s *scene) before(e *event.Event) *scene {
	earlier := *s
	earlier.history = s.history.before(e)
	return earlier.at(s.cluster, s.partition)
}

// sites returns the scene. A record that one cluster accepted may be missing from the final log of another, whose scene then follows.
func (s *scene) sites() []*scene {
	if s.property == property.LossAccounted.String() && s.facts.Peer != s.cluster {
		return []*scene{s, s.at(s.facts.Peer, s.partition)}
	}
	return []*scene{s}
}

// locate finds the violated partition. The site is only the event that revealed the violation, which may be on the source cluster or on
// an internal topic. Of two clusters that an online check has compared, the mirror is the one that aligned last.
func (s *scene) locate(online bool) {
	compared := []id.Cluster{s.facts.Cluster, s.facts.Peer}
	if s.facts.Partition.Topic == 0 || !online && s.partition == s.facts.Partition && slices.Contains(compared, s.cluster) {
		return
	}
	s.cluster, s.partition = s.facts.Cluster, s.facts.Partition
	aligned := s.history.last(answeredLookup, func(e *event.Event) bool {
		return e.Partition == s.partition && slices.Contains(compared, s.clusterOf(e.Node))
	})
	if aligned != nil {
		s.cluster = s.clusterOf(aligned.Node)
	}
}

// offset returns the offset of the batch that the violation names, or -1.
func (s *scene) offset() int64 {
	if s.facts.Epoch < 0 {
		return -1
	}
	return s.facts.Offset
}

// cited returns the event with one of the violation's indexes, or nil.
func (s *scene) cited(index uint64) *event.Event {
	return s.history.last(func(e *event.Event) bool { return e.Index == index })
}

func (s *scene) clusterOf(n id.Node) id.Cluster { return s.ledger.Cluster(n) }

// on returns the events of cluster c that concern the violated partition or its whole topic.
func (s *scene) on(c id.Cluster) events {
	if list, known := s.byCluster[c]; known {
		return list
	}
	wholeTopic := kind(event.TopicCreated, event.TopicRemoved, event.TopicGrown, event.IntentChanged, event.ConfigChanged)
	s.byCluster[c] = s.history.where(func(e *event.Event) bool {
		concerns := e.Partition == s.partition || wholeTopic(e) && e.Partition.Topic == s.partition.Topic
		return concerns && s.partition.Topic != 0 && s.ledger.ClusterOfEvent(e) == c
	})
	return s.byCluster[c]
}

// names reports whether the violation names node n.
func (s *scene) names(n id.Node) bool {
	return s.facts.Brokers.Has(n) || n == s.facts.Client && n != id.None
}

// byNamedNode selects the events of the nodes that the violation names.
func (s *scene) byNamedNode(e *event.Event) bool { return s.names(e.Node) }

// fact is one piece of evidence.
type fact func(*scene) bool

// violates requires one of the properties.
func violates(properties ...string) fact {
	return func(s *scene) bool { return slices.Contains(properties, s.property) }
}

// shows requires one of the symptoms.
func shows(symptoms ...symptom.Symptom) fact {
	return func(s *scene) bool { return slices.Contains(symptoms, s.facts.Symptom) }
}

// inState requires that the violation has happened in a mirror state.
func inState(state record.State) fact { return func(s *scene) bool { return s.facts.State == state } }

// desiring requires that the violation names one of the desired states.
func desiring(desired ...record.Desired) fact {
	return func(s *scene) bool { return slices.Contains(desired, s.facts.Desired) }
}

// revealedBy requires that the event at which the checker found the violation passes a test.
func revealedBy(passes test) fact {
	return func(s *scene) bool { return s.revealing() != nil && passes(s.revealing()) }
}

// anomaly requires that the check of the clients' history reported the violation under this name.
func anomaly(name string) fact { return func(s *scene) bool { return s.site.Check == name } }

func all(facts ...fact) fact {
	return func(s *scene) bool { return !slices.ContainsFunc(facts, func(f fact) bool { return !f(s) }) }
}

func either(facts ...fact) fact {
	return func(s *scene) bool { return slices.ContainsFunc(facts, func(f fact) bool { return f(s) }) }
}

func not(f fact) fact { return func(s *scene) bool { return !f(s) } }

// happened requires a matching event on the violated partition.
func happened(tests ...test) fact { return func(s *scene) bool { return s.here.has(tests...) } }
