package format

import (
	"errors"
	"fmt"
	"slices"
	"strings"
)

// partitionError is the failure of an expectation about a whole topic in one of its partitions.
type partitionError struct {
	whole everyPartition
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

// partError is the failure of a statement that stands for many checks.
type partError struct {
	error
	tp   TP
	part Expectation
}

// UnmetPart adds to err the partition at fault, and the simpler expectation that is false too. part may be nil.
func UnmetPart(tp TP, part Expectation, err error) error { return &partError{err, tp, part} }

// Partition returns the partition at fault.
func (e *partError) Partition() TP { return e.tp }

// Part returns the simpler expectation, or nil.
func (e *partError) Part() Expectation { return e.part }

func (e *partError) Unwrap() error { return e.error }

// Obstacle is a cheap proof that a condition is false: one partition that does not meet it. Called with a later view of the run, it
// returns the obstacle that holds then, or nil if it knows of none. Only the condition itself says that it is met.
type Obstacle func(View) Obstacle

// logsView is the optional part of a View that spares a wait from reading whole logs.
type logsView interface {
	// LogOffsets is Log without the batches.
	LogOffsets(tp TP) (l Log, ok bool)
	// Changes counts the events so far, except fetches.
	Changes() uint64
}

// logOffsets returns a log that may lack its batches.
func logOffsets(v View, tp TP) (Log, bool) {
	if view, ok := v.(logsView); ok {
		return view.LogOffsets(tp)
	}
	return v.Log(tp)
}

// FindObstacle returns the obstacle to a condition about logs or whole topics, or nil.
func FindObstacle(c Condition, v View) Obstacle {
	if caughtUp, ok := c.(CaughtUp); ok {
		return firstObstacle(v, caughtUp.tests(v.(syncView)))
	}
	becomes, ok := c.(Becomes)
	if !ok {
		return nil
	}
	switch e := forWait(becomes.Expectation).(type) {
	case equivalentLogs:
		return firstObstacle(v, []partitionTest{{part: e, readsLogs: true}})
	case everyPartition:
		var tests []partitionTest
		wholes := partitionsIn(e.Expectation)
		_, readsLogs := e.Expectation.(equivalentLogs)
		for tp, part := range eachPartition(e.Expectation, v) {
			tests = append(tests, partitionTest{part, tp, wholes, readsLogs})
		}
		return firstObstacle(v, tests)
	}
	return nil
}

// partitionTest is the part of a condition that concerns one partition.
type partitionTest struct {
	part      Expectation
	tp        TP
	wholes    []TP // the whole topics that the condition names; nil if it names the partition
	readsLogs bool // the test is costly, and no fetch changes its result
}

// firstObstacle returns the first test that fails. Once that passes, the obstacle goes on with the later tests, so a wait reads each
// partition about once.
func firstObstacle(v View, tests []partitionTest) Obstacle {
	i := slices.IndexFunc(tests, func(t partitionTest) bool { return t.fails(v) })
	if i < 0 {
		return nil
	}
	var obstacle Obstacle
	found := changesOf(v)
	obstacle = func(v View) Obstacle {
		if tests[i].readsLogs && found > 0 && changesOf(v) == found {
			return obstacle
		}
		return firstObstacle(v, tests[i:])
	}
	return obstacle
}

// changesOf returns 0 if the view does not count changes.
func changesOf(v View) uint64 {
	if view, ok := v.(logsView); ok {
		return view.Changes()
	}
	return 0
}

func (t partitionTest) fails(v View) bool {
	if view, ok := v.(partitionsView); ok && t.wholes != nil && t.tp.Partition >= partitionsAcross(view, t.wholes, t.tp.Topic) {
		return false // the topic was deleted
	}
	if logs, ok := t.part.(equivalentLogs); ok {
		a, foundA := logOffsets(v, logs.A)
		b, foundB := logOffsets(v, logs.B)
		if !foundA || !foundB || a.End != b.End {
			return true
		}
	}
	err := t.part.Check(v)
	return err != nil && !errors.Is(err, errEmptyLogs)
}
