package processing_test

import (
	"iter"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/checkers/internal/facts/book"
	"mirrorsim/checkers/internal/facts/processing"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

var (
	input  = id.Partition{Topic: 1}
	output = id.Partition{Topic: 2}
)

// state is what a consumer finds of a record.
type state uint8

const (
	readable state = iota
	pending        // its transaction is still open
	expired        // retention has removed it while its transaction was open
	settled        // retention has removed it after its transaction had committed
	lost           // a failover has left it behind, or it was aborted
)

type stored struct {
	book.Key
	state state
}

// cluster is the logs of cluster 0, with an application that processes input to output there.
type cluster struct {
	app  processing.App
	logs map[id.Partition][]stored
	ops  uint32
}

func newCluster() *cluster {
	c := &cluster{logs: map[id.Partition][]stored{}}
	c.app.Assign(0, input, "output", false)
	c.app.BeginStay(0, input, 0)
	return c
}

func (c *cluster) append(p id.Partition, r record.Record, s state) int64 {
	offset := int64(len(c.logs[p]))
	c.logs[p] = append(c.logs[p], stored{book.Key{Offset: offset, Record: r}, s})
	return offset
}

// attempt is one transaction that processes the input.
type attempt struct {
	commit wire.Code
	result state
}

// process runs a transaction for the first input.
func (c *cluster) process(x attempt) {
	c.ops++
	in := c.logs[input][0].Record
	result := record.Record{Key: in.Key, Value: 100 + uint64(c.ops)}
	c.app.Process(0, input, &record.Batch{Records: []record.Record{in}}, 0, result.Value)
	c.app.Sent(c.ops, output, &record.Batch{Records: []record.Record{result}})
	c.app.Acknowledged(c.ops, c.append(output, result, x.result))
	c.app.Committing()
	c.app.Ended(0, x.commit)
}

func (c *cluster) Read(p id.Partition) iter.Seq2[book.Key, bool] {
	return func(yield func(book.Key, bool) bool) {
		for _, r := range c.logs[p] {
			if r.state <= pending && !yield(r.Key, r.state == readable) {
				return
			}
		}
	}
}

func (c *cluster) Promised(p id.Partition) iter.Seq[book.Key] {
	return func(yield func(book.Key) bool) {
		for _, r := range c.logs[p] {
			if r.state != pending && !yield(r.Key) {
				return
			}
		}
	}
}

func (c *cluster) Settled(p id.Partition, k book.Key) processing.Settlement {
	switch {
	case slices.Contains(c.logs[p], stored{k, expired}):
		return processing.SettledInDoubt
	case slices.Contains(c.logs[p], stored{k, settled}):
		return processing.SettledCommitted
	}
	return processing.Unsettled
}

func (c *cluster) Deleted(p id.Partition, k book.Key) bool {
	return c.Settled(p, k) != processing.Unsettled
}

func (*cluster) Superseded(id.Partition, book.Key) bool { return false }
func (*cluster) Cluster(id.Partition) id.Cluster        { return 0 }
func (c *cluster) With(id.Partition) processing.Logs    { return c }
func (*cluster) Partitions(t id.Topic) []id.Partition   { return []id.Partition{{Topic: t}} }
func (*cluster) Name(t id.Topic) string                 { return [...]string{1: "input", 2: "output"}[t] }

type counts struct{ NoResult, Several, NoInput, Undecided int }

func countsOf(t processing.Tally) counts {
	return counts{len(t.NoResult), len(t.Several), len(t.NoInput), int(t.Undecided)}
}

func TestJudgeCountsTheResultsOfAnInput(t *testing.T) {
	const told, untold = wire.OK, wire.RequestTimedOut
	for _, test := range []struct {
		name     string
		input    state
		attempts []attempt
		want     counts
	}{
		{"processed once", readable, []attempt{{told, readable}}, counts{}},
		{"never processed", readable, nil, counts{NoResult: 1}},
		{"processed twice", readable, []attempt{{told, readable}, {told, readable}}, counts{Several: 1}},
		{"repeated after an abort", readable, []attempt{{untold, lost}, {told, readable}}, counts{}},
		{"repeated after a commit that timed out", readable, []attempt{{untold, readable}, {told, readable}}, counts{Several: 1}},
		{"the result is lost", readable, []attempt{{told, lost}}, counts{NoResult: 1}},
		{"the input is lost", lost, []attempt{{told, readable}}, counts{NoInput: 1}},
		{"both are lost", lost, []attempt{{told, lost}}, counts{}},
		{"both have expired", expired, []attempt{{told, expired}}, counts{}},
		{"a duplicate has expired", readable, []attempt{{told, expired}, {told, readable}}, counts{Several: 1}},
		{"the marker is on its way", readable, []attempt{{told, pending}}, counts{}},
		{"the commit is in doubt", readable, []attempt{{untold, pending}}, counts{Undecided: 1}},
		{"a result in doubt has expired", readable, []attempt{{untold, expired}}, counts{Undecided: 1}},
		{"the input expired unread", settled, nil, counts{NoResult: 1}},
		{"a commit that timed out has expired", readable, []attempt{{untold, settled}, {told, readable}}, counts{Several: 1}},
		{"the input is not committed yet", pending, nil, counts{}},
	} {
		t.Run(test.name, func(t *testing.T) {
			c := newCluster()
			c.append(input, record.Record{Key: 1, Value: 1}, test.input)
			for _, x := range test.attempts {
				c.process(x)
			}
			if diff := cmp.Diff(test.want, countsOf(c.app.Judge(c))); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestAStayOwesAResultOnlyBelowItsCommittedOffset(t *testing.T) {
	c := newCluster()
	c.append(input, record.Record{Key: 1, Value: 1}, readable)
	judge := func() counts { return countsOf(c.app.JudgeStay(c.app.Stays()[0], c)) }
	if got := judge(); got != (counts{}) {
		t.Errorf("before the commit: %+v", got)
	}
	c.app.OffsetCommitted(0, input, 1)
	if got := judge(); got != (counts{NoResult: 1}) {
		t.Errorf("after a commit without a result: %+v", got)
	}
}

func TestAStayWithoutACommittedOffsetBeginsAtTheLogStart(t *testing.T) {
	for _, test := range []struct {
		name                              string
		committed, position, highestStart int64
		owed                              int // of four inputs
	}{
		{"at the log start", -1, 2, 2, 2},
		{"above the log start", -1, 3, 1, 3},
		{"after the log start has moved back", -1, 0, 2, 4},
		{"with a committed offset", 0, 2, 2, 4},
	} {
		t.Run(test.name, func(t *testing.T) {
			c := newCluster()
			for i := range uint64(4) {
				c.append(input, record.Record{Key: 1, Value: i}, readable)
			}
			c.app.EndStays(func(processing.Stay) bool { return true })
			c.app.BeginStay(0, input, test.committed)
			c.app.Moved(0, input, test.position, test.highestStart)
			c.app.OffsetCommitted(0, input, 4)
			c.app.Moved(0, input, 4, 4) // a later position waives nothing
			if got := countsOf(c.app.JudgeStay(c.app.Stays()[1], c)); got != (counts{NoResult: test.owed}) {
				t.Errorf("got %+v, want %d inputs without a result", got, test.owed)
			}
		})
	}
}

func TestAnInputThatWasSupersededBeforeItsReadOwesNoResult(t *testing.T) {
	c := newCluster()
	c.append(input, record.Record{Key: 1, Value: 1}, readable)
	c.append(input, record.Record{Key: 2, Value: 2}, readable)
	c.app.ReadPast(input, []book.Key{c.logs[input][0].Key})
	if got := c.app.Judge(c); got.Inputs != 1 || len(got.NoResult) != 1 || got.NoResult[0].Offset != 1 {
		t.Errorf("got %+v, want only the input at offset 1, without a result", got)
	}
}

func TestAStayIgnoresTheResultsOfEarlierStays(t *testing.T) {
	c := newCluster()
	c.append(input, record.Record{Key: 1, Value: 1}, readable)
	c.process(attempt{wire.OK, readable})
	c.app.EndStays(func(processing.Stay) bool { return true })
	c.app.BeginStay(0, input, 0)
	c.process(attempt{wire.OK, readable})
	if got := countsOf(c.app.JudgeStay(c.app.Stays()[1], c)); got != (counts{}) {
		t.Errorf("the second stay: %+v", got)
	}
	if got := countsOf(c.app.Judge(c)); got != (counts{Several: 1}) {
		t.Errorf("the whole run: %+v", got)
	}
}

func TestAnInputOfAnEarlierRun(t *testing.T) {
	for _, test := range []struct {
		processed bool
		attempts  int
		want      counts
	}{
		{processed: true, attempts: 0},
		{processed: true, attempts: 1, want: counts{Several: 1}},
		{processed: false, attempts: 0},
		{processed: false, attempts: 1},
		{processed: false, attempts: 2, want: counts{Several: 1}},
	} {
		c := newCluster()
		c.append(input, record.Record{Key: 1, Value: 1}, readable)
		c.app.Begin(input, func() processing.Past {
			return processing.Past{Inputs: slices.Collect(c.Promised(input)), Processed: test.processed}
		})
		for range test.attempts {
			c.process(attempt{wire.OK, readable})
		}
		if got := countsOf(c.app.Judge(c)); got != test.want {
			t.Errorf("%+v: got %+v", test, got)
		}
	}
}

func TestAnInputHasEveryFaultThatSomeReadingFinds(t *testing.T) {
	twice, never := newCluster(), newCluster()
	for _, c := range []*cluster{twice, never} {
		c.append(input, record.Record{Key: 1, Value: 1}, readable)
	}
	twice.process(attempt{wire.OK, readable})
	twice.process(attempt{wire.OK, readable})
	tally := twice.app.Judge(twice, never)
	if got := countsOf(tally); got != (counts{NoResult: 1, Several: 1}) || tally.Inputs != 1 {
		t.Errorf("got %+v for %d inputs", got, tally.Inputs)
	}
}
