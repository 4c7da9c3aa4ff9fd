package format

import "slices"

// cluster reads the name of a cluster that was declared above. It is never nil.
func (l *line) cluster() *Cluster {
	w := l.word("the name of a cluster")
	if c := l.p.s.cluster(w); c != nil {
		return c
	}
	l.fail(w, "unknown cluster", l.p.s.clusters()...)
	return &Cluster{}
}

// tp reads a partition without a node.
func (l *line) tp() TP {
	w := l.word("a partition, such as B/orders-0")
	return l.plainTP(w, w)
}

// plainTP reads text, a part of word, as a partition without a node.
func (l *line) plainTP(word, text string) TP {
	t := l.parseTP(word, text)
	if t.Node != "" {
		l.fail(word, "expected a partition, not a replica", "a partition without @")
	}
	return t
}

// parseTP reads text, a part of word, as a partition, and looks all of its names up.
func (l *line) parseTP(word, text string) TP {
	t, ok := ParseTP(text)
	if l.err != nil {
		return t
	}
	forms := []string{"CLUSTER/TOPIC-N", "CLUSTER/TOPIC-N@BROKER"}
	if l.acceptsTopics {
		forms = append(forms, "CLUSTER/TOPIC", "CLUSTER/*")
	}
	switch named, whole := l.p.parseWholeTopic(text); {
	case whole && l.acceptsTopics:
		t, ok, l.namesTopic = named, true, true
	case whole && named.Topic == AllTopics:
		l.fail(word, "this statement takes one partition: write a line for each")
	case whole && l.p.s.hasTopic(named):
		named.Partition = 0
		l.fail(word, "this statement takes one partition: write a line for each, such as "+named.String())
	}
	if !ok {
		l.fail(word, "not a partition", forms...)
		return t
	}
	c := l.p.s.cluster(t.Cluster)
	if c == nil {
		l.fail(word, "unknown cluster "+t.Cluster, l.p.s.clusters()...)
		return t
	}
	if t.Topic == AllTopics && t.Partition == AllPartitions {
		l.checkAnyTopic(word, t.Cluster)
	} else {
		l.checkPartition(word, t)
		l.notePadding(text, t)
	}
	if t.Node != "" && c.broker(t.Node) < 0 {
		l.fail(word, "cluster "+t.Cluster+" has no broker "+t.Node, c.brokers()...)
	}
	return t
}

// checkAnyTopic refuses * on a cluster that can never have a topic.
func (l *line) checkAnyTopic(word, cluster string) {
	if !slices.ContainsFunc(l.p.s.Topics, func(t Topic) bool { return l.p.s.Covers(TP{Cluster: cluster, Topic: AllTopics}, t.Name, 0) }) {
		l.fail(word, "cluster "+cluster+" has no topic"+l.p.s.onlyMirrorsFrom(cluster))
	}
}

// onlyMirrorsFrom names a mirror from a cluster without topics to which no mirror leads. It returns "" for any other cluster.
func (s *Scenario) onlyMirrorsFrom(cluster string) string {
	from := slices.IndexFunc(s.Mirrors, func(m Mirror) bool { return m.From == cluster })
	leadsThere := slices.ContainsFunc(s.Mirrors, func(m Mirror) bool { return m.To == cluster })
	if from < 0 || leadsThere || len(s.topicsAt(cluster)) > 0 {
		return ""
	}
	m := s.Mirrors[from]
	return ", and no mirror leads to it (line " + itoa(m.Line) + " declares " + m.Name + " from " + m.From + " to " + m.To + ")"
}

// checkPartition looks up the topic and the partition of t.
func (l *line) checkPartition(word string, t TP) {
	topic := l.p.s.TopicOf(t.Cluster, t.Topic)
	if l.p.s.hasInternal(t.Topic, t.Cluster) {
		internal := l.p.s.InternalTopic(t.Topic, t.Cluster, l.p.settings())
		topic = &internal
	}
	switch {
	case topic == nil:
		l.fail(word, "cluster "+t.Cluster+" has no topic "+t.Topic+l.p.s.onlyMirrorsFrom(t.Cluster), l.p.s.topicsAt(t.Cluster)...)
	case t.Partition >= topic.Partitions && t.Partition >= l.p.partitionsOf(t.Cluster, topic):
		l.fail(word, "the topic has no such partition", "0 to "+itoa(l.p.partitionsOf(t.Cluster, topic)-1))
	}
}

// client reads the name of a client of one of those kinds.
func (l *line) client(act string, kinds ...ClientKind) string {
	w := l.word("the name of a client")
	l.checkClient(w, w, act, kinds...)
	return w
}

func (l *line) checkClient(word, name, act string, kinds ...ClientKind) {
	if l.err != nil {
		return
	}
	c := l.p.s.client(name)
	if c == nil {
		l.fail(word, "unknown client", l.p.s.clients(kinds...)...)
	} else if !slices.Contains(kinds, c.Kind) {
		l.fail(word, "a "+c.Kind.String()+" client cannot "+act, l.p.s.clients(kinds...)...)
	}
}

// mirror reads the name of a mirror, with its cluster where there are two of that name.
func (l *line) mirror() MirrorRef {
	return l.lookupMirror(l.word("the name of a mirror"))
}

// lookupMirror looks the mirror of that text up.
func (l *line) lookupMirror(w string) MirrorRef {
	r := ParseMirrorRef(w)
	if l.err != nil {
		return r
	}
	switch found := l.p.s.mirrors(r); {
	case len(found) == 0:
		l.fail(w, "unknown mirror", l.p.s.mirrors(MirrorRef{})...)
	case len(found) > 1:
		l.fail(w, "more than one cluster has a mirror of this name", found...)
	}
	return r
}

// FindMirror is the mirror that r names, nil if there is none or more than one.
func (s *Scenario) FindMirror(r MirrorRef) *Mirror {
	var found *Mirror
	for i := range s.Mirrors {
		if m := &s.Mirrors[i]; m.Name == r.Name && (r.Cluster == "" || r.Cluster == m.To) {
			if found != nil {
				return nil
			}
			found = m
		}
	}
	return found
}

// mirrors are the full names of the mirrors that r may mean; the empty reference means all.
func (s *Scenario) mirrors(r MirrorRef) []string {
	var names []string
	for _, m := range s.Mirrors {
		if r.Name == "" && r.Cluster == "" || r.Name == m.Name && (r.Cluster == "" || r.Cluster == m.To) {
			names = append(names, MirrorRef{m.To, m.Name}.String())
		}
	}
	return names
}

// hasInternal tells whether steps may name that internal topic of the cluster.
func (s *Scenario) hasInternal(topic, cluster string) bool {
	switch topic {
	case StateTopic:
		return slices.ContainsFunc(s.Mirrors, func(m Mirror) bool { return m.To == cluster })
	case TransactionTopic:
		return s.Transactional()
	case GroupTopic:
		return s.Grouped()
	}
	return false
}

// Transactional tells whether every cluster has __transaction_state: there is a transactional client, or the file says what
// the topic is like.
func (s *Scenario) Transactional() bool {
	return slices.ContainsFunc(s.Clients, func(c Client) bool { return c.Kind.HasTransactions() }) ||
		slices.ContainsFunc(s.Topics, func(t Topic) bool { return t.Name == TransactionTopic })
}

// Grouped tells whether every cluster has __consumer_offsets: there is a group client, or the file says what the topic is
// like.
func (s *Scenario) Grouped() bool {
	return slices.ContainsFunc(s.Clients, func(c Client) bool { return c.Kind.HasGroup() }) ||
		slices.ContainsFunc(s.Topics, func(t Topic) bool { return t.Name == GroupTopic })
}

// IsGroup tells whether the client of that name is a group's member.
func (s *Scenario) IsGroup(client string) bool {
	c := s.client(client)
	return c != nil && c.Kind.HasGroup()
}

func (s *Scenario) cluster(name string) *Cluster {
	return find(s.Clusters, func(c *Cluster) bool { return c.Name == name })
}

func (s *Scenario) topic(cluster, name string) *Topic {
	return find(s.Topics, func(t *Topic) bool { return t.On == cluster && t.Name == name })
}

func (s *Scenario) client(name string) *Client {
	return find(s.Clients, func(c *Client) bool { return c.Name == name })
}

func (s *Scenario) clusters() []string {
	return mapped(s.Clusters, func(c Cluster) string { return c.Name })
}

func (s *Scenario) clustersWith(topic string) (names []string) {
	for _, t := range s.Topics {
		if t.Name == topic {
			names = append(names, "id-of="+t.On)
		}
	}
	return names
}

func (s *Scenario) clients(kinds ...ClientKind) (names []string) {
	for _, c := range s.Clients {
		if slices.Contains(kinds, c.Kind) {
			names = append(names, c.Name)
		}
	}
	return names
}

func (c *Cluster) brokers() []string {
	return numbered(c.Brokers, c.Node)
}

func (c *Cluster) controllers() []string { return numbered(c.Controllers, c.Controller) }
