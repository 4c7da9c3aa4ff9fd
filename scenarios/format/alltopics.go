package format

import (
	"cmp"
	"slices"
	"strings"
)

// In a step, * is short for a list of topics. The parser writes the list out from the lines above, as if each request succeeds, so
// that code which reads a step never sees the *.

// topicChanges is what the steps so far have changed of the declared topics and mirrors.
type topicChanges struct {
	exists  map[topicAt]bool
	givenTo map[topicAt]string // the mirror that a start has last named; "" once that is deleted
	used    map[topicAt]bool   // by a client
	mirrors map[*Mirror]Mirror // with another source, other filters or another Absent
}

type topicAt struct{ cluster, name string }

func newTopicChanges() topicChanges {
	return topicChanges{map[topicAt]bool{}, map[topicAt]string{}, map[topicAt]bool{}, map[*Mirror]Mirror{}}
}

// followTopics notes how a step changes what * stands for.
func (p *parser) followTopics(step Act) {
	switch a := step.(type) {
	case *CreateTopics:
		p.setExists(a.On, a.Topics, true)
	case *DeleteTopics:
		p.setExists(a.On, a.Topics, false)
	case *Operate:
		if a.Request == StartTopics {
			p.giveTopics(p.s.FindMirror(a.Mirror), a.Topics)
		}
	case *CreateMirror:
		declared := p.s.FindMirror(a.Mirror)
		m := *declared
		m.From, m.Absent = cmp.Or(a.From, m.From), false
		p.topics.mirrors[declared] = m
	case *DeleteMirror:
		p.deleteMirror(p.s.FindMirror(a.Mirror))
	case *ConfigMirror:
		if a.Topics {
			p.changeFilter(a)
		}
	case *Produce:
		p.markUsed(a.To.Cluster, a.To.Topic)
	case *Consume:
		p.markUsed(a.From.Cluster, a.From.Topic)
	case *Process:
		p.markUsed(a.From.Cluster, append([]string{a.From.Topic}, a.To...)...)
	}
}

func (p *parser) markUsed(cluster string, topics ...string) {
	if topics[0] == AllTopics {
		topics = p.s.topicsWhere(func(name string) bool { return p.hasTopic(cluster, name) })
	}
	for _, name := range topics {
		p.topics.used[topicAt{cluster, name}] = true
	}
}

// isInUse reports whether a client has used a topic of that name, in a step or before the run, and some cluster still has one.
func (p *parser) isInUse(name string) bool {
	used := slices.ContainsFunc(p.s.Clusters, func(c Cluster) bool { return p.topics.used[topicAt{c.Name, name}] }) ||
		slices.ContainsFunc(p.s.Initial.Logs, func(x InitialLog) bool { return x.TP.Topic == name })
	return used && slices.ContainsFunc(p.s.Clusters, func(c Cluster) bool { return p.hasTopic(c.Name, name) })
}

func (p *parser) setExists(cluster string, topics []string, exists bool) {
	for _, name := range topics {
		p.topics.exists[topicAt{cluster, name}] = exists
		p.topics.givenTo[topicAt{cluster, name}] = ""
	}
}

func (p *parser) giveTopics(m *Mirror, topics []string) {
	for _, name := range topics {
		p.topics.exists[topicAt{m.To, name}] = true
		p.topics.givenTo[topicAt{m.To, name}] = m.Name
	}
}

// deleteMirror leaves the mirror's topics on its destination.
func (p *parser) deleteMirror(declared *Mirror) {
	m := p.mirrorNow(declared)
	p.setExists(m.To, p.topicsOfMirror(&m), true)
	m.Absent = true
	p.topics.mirrors[declared] = m
}

// changeFilter leaves the topics that the old filter has started in the mirror.
func (p *parser) changeFilter(a *ConfigMirror) {
	declared := p.s.FindMirror(a.Mirror)
	m := p.mirrorNow(declared)
	p.giveTopics(&m, p.topicsOfMirror(&m))
	if a.Exclude {
		m.Exclude = a.Patterns
	} else {
		m.Include = a.Patterns
	}
	p.topics.mirrors[declared] = m
}

func (p *parser) mirrorNow(declared *Mirror) Mirror {
	if m, changed := p.topics.mirrors[declared]; changed {
		return m
	}
	return *declared
}

// hasTopic reports whether the cluster has the topic by now.
func (p *parser) hasTopic(cluster, name string) bool {
	reached := []string{cluster} // and each cluster from which include= brings the topic there
	for i := 0; i < len(reached); i++ {
		exists, changed := p.topics.exists[topicAt{reached[i], name}]
		if t := p.s.topic(reached[i], name); exists || !changed && t != nil && !t.Absent {
			return true
		}
		for j := range p.s.Mirrors {
			if m := p.mirrorNow(&p.s.Mirrors[j]); m.To == reached[i] && m.includes(name) && !slices.Contains(reached, m.From) {
				reached = append(reached, m.From)
			}
		}
	}
	return false
}

func (m *Mirror) includes(topic string) bool {
	return !m.Absent && MatchesAny(m.Include, topic) && !MatchesAny(m.Excludes(), topic)
}

// topicsOfMirror returns the topics that m has been given by a start, an initial state or its include=.
func (p *parser) topicsOfMirror(m *Mirror) []string {
	return p.s.topicsWhere(func(name string) bool {
		mirror, changed := p.topics.givenTo[topicAt{m.To, name}]
		initial := func(x InitialState) bool {
			return x.TP.Cluster == m.To && x.TP.Topic == name && x.Mirror.Name == m.Name
		}
		return mirror == m.Name || !changed && slices.ContainsFunc(p.s.Initial.States, initial) ||
			mirror == "" && m.includes(name) && p.hasTopic(m.From, name)
	})
}

// topicsWhere returns the declared names that match, in the order of the file and without the internal topics.
func (s *Scenario) topicsWhere(matches func(name string) bool) (names []string) {
	seen := map[string]bool{}
	for _, t := range s.Topics {
		if !seen[t.Name] && !Internal(t.Name) && matches(t.Name) {
			names = append(names, t.Name)
		}
		seen[t.Name] = true
	}
	return names
}

// namesAll reports whether a list of topics is *, on a line without an error.
func (l *line) namesAll(topics []string) bool {
	all := slices.Contains(topics, AllTopics)
	if all && len(topics) > 1 {
		l.fail(AllTopics, "this stands for all topics, so it cannot be in a list")
	}
	return all && l.err == nil
}

// allTopicsOf returns the topics that * stands for in a request.
func (l *line) allTopicsOf(a *Operate) []string {
	m := l.p.mirrorNow(l.p.s.FindMirror(a.Mirror))
	if a.Request != StartTopics {
		return l.someTopics(l.p.topicsOfMirror(&m), "no line above has put a topic into mirror "+m.Name)
	}
	topics := l.p.s.topicsWhere(func(name string) bool { return l.p.hasTopic(m.From, name) && !MatchesAny(m.Excludes(), name) })
	return l.someTopics(topics, "by this line, cluster "+m.From+" has no topic that the mirror does not exclude")
}

// someTopics refuses a * that stands for nothing, unless a refused line may be the cause.
func (l *line) someTopics(topics []string, whyNone string) []string {
	if len(topics) == 0 && len(l.p.errors) == 0 {
		l.fail(AllTopics, whyNone)
	}
	return topics
}

// topicList is the text of a step's topics.
func topicList(topics []string, all bool) string {
	if all {
		return AllTopics
	}
	return strings.Join(topics, " ")
}
