package plog

import (
	"testing"

	"mirrorsim/cmd/dev/apart"
	"mirrorsim/model/kip1279"
)

// A log's state tells apart whatever its future depends on (architecture, "Forks"), but for its files, which are the disk's. A
// producer entry has as many batches as it counts.
func TestStateTellsFieldsApart(t *testing.T) {
	type producer = kip1279.Producer
	type batches = [5]kip1279.BatchMetadata
	apart.Found(t, 20)(apart.Collisions(func() *Log {
		state := kip1279.ProducerState{Producers: make([]producer, 1), Open: make([]OpenTransaction, 1)}
		return &Log{unreplicated: make([]transaction, 1), state: producerState{state}}
	}, func(l *Log) []byte { return l.AppendState(nil) }, ".state.ProducerState.Producers.Count"))
	states := map[string]bool{}
	for _, p := range []producer{{}, {Count: 1}, {Count: 2}, {Count: 1, Recent: batches{{FirstSequence: 1}}},
		{Count: 1, Recent: batches{{LastSequence: 1}}}, {Count: 1, Recent: batches{{Base: 1}}}, {Count: 1, Recent: batches{{Last: 1}}}} {
		states[string((&producerState{kip1279.ProducerState{Producers: []producer{p}}}).AppendState(nil))] = true
	}
	if len(states) != 7 {
		t.Errorf("seven entries make %d states", len(states))
	}
}
