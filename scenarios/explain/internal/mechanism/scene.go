package mechanism

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"

	"mirrorsim/checkers"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
)

// scene is one violation with the events that led up to it.
type scene struct {
	checkers.Violation
	property  string
	ledger    *checkers.Ledger // at the end of the run; only for names and the topology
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
func newScene(history events, l *checkers.Ledger, property string, v checkers.Violation, online bool) *scene {
	s := &scene{Violation: v, property: property, ledger: l, history: history, cluster: v.Site.Cluster, partition: v.Site.Partition}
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

// sites returns the scene. A record that one cluster accepted may be missing from the final log of another, whose scene then follows.
func (s *scene) sites() []*scene {
	for c := range id.Cluster(s.ledger.Clusters) {
		if c != s.cluster && strings.Contains(s.Sentence, "the final log of "+s.ledger.Topology.Names.Cluster(c)+"/") {
			return []*scene{s, s.at(c, s.partition)}
		}
	}
	return []*scene{s}
}

var (
	partitionName     = regexp.MustCompile(`[\w.-]+/[^\s/]+-\d+`)
	transactionOffset = regexp.MustCompile(`first offset (\d+)`)
	batchOffset       = regexp.MustCompile(`offsets? (\d+)(?:-\d+)? \(leader epoch`)
)

// locate finds the violated partition in the sentence. The site is only the event that revealed the violation, which may be on the
// source cluster or on an internal topic. Of the clusters that an online check names, the mirror is the one that aligned last.
func (s *scene) locate(online bool) {
	names := s.ledger.Topology.Names
	name := func(c id.Cluster, p id.Partition) string { return names.Cluster(c) + "/" + names.Partition(p) }
	named := partitionName.FindAllString(s.Sentence, -1)
	if len(named) == 0 || !online && slices.Contains(named, name(s.cluster, s.partition)) {
		return
	}
	first := s.history.last(kind(event.PartitionChanged), func(e *event.Event) bool {
		return name(s.clusterOf(e.Node), e.Partition) == named[0]
	})
	if first == nil {
		return
	}
	aligned := s.history.last(answeredLookup, func(e *event.Event) bool {
		return e.Partition == first.Partition && slices.Contains(named, name(s.clusterOf(e.Node), e.Partition))
	})
	s.cluster, s.partition = s.clusterOf(cmp.Or(aligned, first).Node), first.Partition
}

// offset returns the offset of the first batch that the sentence names, or -1.
func (s *scene) offset() int64 { return s.number(batchOffset) }

// number returns the number that the pattern's group matches in the sentence, or -1.
func (s *scene) number(pattern *regexp.Regexp) int64 {
	m := pattern.FindStringSubmatch(s.Sentence)
	if m == nil {
		return -1
	}
	n, _ := strconv.ParseInt(m[1], 10, 64) // the group has matched digits
	return n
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

// names reports whether the sentence names node n.
func (s *scene) names(n id.Node) bool {
	words := strings.FieldsFunc(s.Sentence, func(r rune) bool { return strings.ContainsRune(" ,;:()", r) })
	return slices.Contains(words, s.ledger.Topology.Names.Node(n))
}

// byNamedNode selects the events of the nodes that the sentence names.
func (s *scene) byNamedNode(e *event.Event) bool { return s.names(e.Node) }

// fact is one piece of evidence.
type fact func(*scene) bool

// violates requires one of the properties.
func violates(properties ...string) fact {
	return func(s *scene) bool { return slices.Contains(properties, s.property) }
}

// says requires every phrase in the violation's sentence. It is for causes that the checker has already diagnosed.
// A phrase must contain a space, so that no name in a scenario can match it.
func says(phrases ...string) fact {
	return func(s *scene) bool {
		return !slices.ContainsFunc(phrases, func(phrase string) bool { return !strings.Contains(s.Sentence, phrase) })
	}
}

// anomaly requires that the check of the clients' history reported the violation under this name.
func anomaly(name string) fact { return func(s *scene) bool { return s.Site.Check == name } }

func all(facts ...fact) fact {
	return func(s *scene) bool { return !slices.ContainsFunc(facts, func(f fact) bool { return !f(s) }) }
}

func either(facts ...fact) fact {
	return func(s *scene) bool { return slices.ContainsFunc(facts, func(f fact) bool { return f(s) }) }
}

func not(f fact) fact { return func(s *scene) bool { return !f(s) } }

// happened requires a matching event on the violated partition.
func happened(tests ...test) fact { return func(s *scene) bool { return s.here.has(tests...) } }
