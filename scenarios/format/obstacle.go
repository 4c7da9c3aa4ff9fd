package format

import (
	"errors"
	"fmt"
	"strings"
)

// partitionError is the failure of an expectation about a whole topic in one of its partitions.
type partitionError struct {
	whole everyPartition
	part  Expectation
	tp    TP
	err   error
}

// Error names the partition, with its topic unless the statement or the cause has that.
func (e *partitionError) Error() string {
	switch {
	case partitionsIn(e.whole.Expectation)[0].Topic != AllTopics:
		return fmt.Sprintf("in partition %d, %v", e.tp.Partition, e.err)
	case strings.Contains(e.err.Error(), fmt.Sprintf("/%s-%d", e.tp.Topic, e.tp.Partition)):
		return e.err.Error()
	}
	return fmt.Sprintf("in %v, %v", e.tp, e.err)
}

// Partition returns the partition at fault.
func (e *partitionError) Partition() TP { return e.tp }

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
	topics := partitionsIn(failure.whole.Expectation)
	return func(v View) bool {
		view, ok := v.(partitionsView)
		if !ok || failure.tp.Partition >= partitionsAcross(view, topics, failure.tp.Topic) { // the topic was deleted
			return false
		}
		err := failure.part.Check(v)
		return err != nil && !errors.Is(err, errEmptyLogs)
	}
}
