package format

import (
	"errors"
	"fmt"
	"slices"
)

// partitionError is the failure of an expectation about a whole topic in one of its partitions.
type partitionError struct {
	whole everyPartition
	part  Expectation
	index int
	err   error
}

func (e *partitionError) Error() string { return fmt.Sprintf("in partition %d, %v", e.index, e.err) }

func (e *partitionError) Unwrap() error { return e.err }

// Obstacle finds a partition that keeps a condition about whole topics from being met. It returns a test that looks at that partition
// alone: while the test is true, the condition is false. The result is nil if there is no such partition.
func Obstacle(c Condition, v View) (remains func(View) bool) {
	becomes, ok := c.(Becomes)
	if _, whole := becomes.Expectation.(everyPartition); !ok || !whole {
		return nil
	}
	var failure *partitionError
	if !errors.As(forWait(becomes.Expectation).Check(v), &failure) {
		return nil
	}
	var topics []TP
	withTopics(failure.whole.Expectation, func(topic TP) TP {
		topics = append(topics, topic)
		return topic
	})
	return func(v View) bool {
		if !hasPartition(v, topics, failure.index) { // the topic was deleted
			return false
		}
		err := failure.part.Check(v)
		return err != nil && !errors.Is(err, errEmptyLogs)
	}
}

// hasPartition reports whether any of the topics has a partition with that index.
func hasPartition(v View, topics []TP, index int) bool {
	view, ok := v.(partitionsView)
	return ok && slices.ContainsFunc(topics, func(t TP) bool { return index < view.Partitions(t.Cluster, t.Topic) })
}
