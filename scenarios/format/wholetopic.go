package format

import (
	"errors"
	"reflect"
	"strings"
)

// AllPartitions is the Partition of a TP that names a whole topic, written B/orders or B/orders-*. Only waits, expectations and
// [Consume] accept it. A count of lost, repeated or skipped records is then the topic's total. Anything else applies to each partition.
const AllPartitions = -1

// partitionsView is the optional part of a View that a whole topic needs.
type partitionsView interface {
	// Partitions returns how many partitions the topic has on the cluster, including those that its mirror has yet to create.
	Partitions(cluster, topic string) int
}

// parseWholeTopic reads text as CLUSTER/TOPIC or CLUSTER/TOPIC-*, optionally with @BROKER. A topic's name may itself end like a
// partition, so text names a whole topic only if it names no partition of another one.
func (s *Scenario) parseWholeTopic(text string) (t TP, ok bool) {
	if tp, ok := ParseTP(text); ok && s.hasTopic(tp) {
		return TP{}, false
	}
	name, node, replica := strings.Cut(text, "@")
	name, starred := strings.CutSuffix(name, "-*")
	cluster, topic, found := strings.Cut(name, "/")
	t = TP{Cluster: cluster, Topic: topic, Partition: AllPartitions, Node: node}
	_, numbered := ParseTP(text)
	return t, found && legalName(topic) && replica == (node != "") && (starred || !numbered || s.hasTopic(t))
}

func (s *Scenario) hasTopic(t TP) bool {
	return s.TopicOf(t.Cluster, t.Topic) != nil || s.hasInternal(t.Topic, t.Cluster)
}

// everyPartition is an expectation about a whole topic that each partition must meet.
type everyPartition struct{ Expectation }

// expectation reads a statement in which a partition may be a whole topic.
func (l *line) expectation(parse func(*line) Expectation) Expectation {
	l.acceptsTopics = true
	e := parse(l)
	switch e.(type) {
	case ReportIs, GroupReadIs, NoLoss: // these cover a topic by themselves
		return e
	}
	if l.namesTopic {
		return everyPartition{e}
	}
	return e
}

// condition is like expectation, for a wait.
func (l *line) condition(parse func(*line) Condition) Condition {
	l.acceptsTopics = true
	c := parse(l)
	if !l.namesTopic {
		return c
	}
	if becomes, ok := c.(Becomes); ok {
		return Becomes{everyPartition(becomes)}
	}
	return Becomes{everyPartition{Now{c}}}
}

// Check reports the first partition that does not meet the expectation. An empty partition does not fail a comparison of logs
// if another partition has records.
func (e everyPartition) Check(v View) error {
	each := PerPartition(e, v)
	if len(each) == 0 {
		return errors.New("the topic does not exist on that cluster")
	}
	verdict := errEmptyLogs
	for n, x := range each {
		switch err := x.Check(v); {
		case err == nil:
			verdict = nil
		case !errors.Is(err, errEmptyLogs):
			return &partitionError{whole: e, part: x, index: n, err: err}
		}
	}
	return verdict
}

// PerPartition returns e for each partition of the whole topic that it names, or e alone if it names none.
func PerPartition(e Expectation, v View) []Expectation {
	if every, ok := e.(everyPartition); ok {
		e = every.Expectation
	}
	whole, count := false, 0
	withTopics(e, func(topic TP) TP {
		if view, ok := v.(partitionsView); ok {
			count = max(count, view.Partitions(topic.Cluster, topic.Topic))
		}
		whole = true
		return topic
	})
	if !whole {
		return []Expectation{e}
	}
	return numbered(count, func(n int) Expectation {
		return withTopics(e, func(topic TP) TP {
			topic.Partition = n
			return topic
		})
	})
}

// total adds up a count over the partitions that e names.
func total[E Expectation](e E, v View, count func(E) int64) (n int64) {
	for _, x := range PerPartition(e, v) {
		n += count(x.(E))
	}
	return n
}

// withTopics returns a copy of a condition or expectation in which each whole topic is replaced.
func withTopics[T any](x T, replace func(TP) TP) T {
	c := reflect.New(reflect.TypeOf(x)).Elem()
	c.Set(reflect.ValueOf(x))
	for i := 0; c.Kind() == reflect.Struct && i < c.NumField(); i++ {
		if !c.Field(i).CanSet() {
			continue
		}
		switch field := c.Field(i).Addr().Interface().(type) {
		case *TP:
			if field.Partition == AllPartitions {
				*field = replace(*field)
			}
		case *Condition:
			*field = withTopics(*field, replace)
		case *Expectation:
			*field = withTopics(*field, replace)
		}
	}
	return c.Interface().(T)
}
