package vectors

import (
	"math"
	"slices"

	kip "mirrorsim/model/kip1279"
)

type history struct {
	Batches []kip.Batch `json:"batches"`
}

type replayed struct {
	Producers  []int64                `json:"producerIds"`
	Open       []kip.OpenTransaction  `json:"open"`
	Ended      []kip.EndedTransaction `json:"ended"`
	LastStable int64                  `json:"lastStableOffset"`
}

type produce struct {
	history
	Batch kip.Batch `json:"batch"`
}

type verdict struct {
	Error       kip.Code `json:"error"`
	DuplicateOf int64    `json:"duplicateOf"`
}

func (h history) replay(scope kip.ResetScope) (state kip.ProducerState, r replayed) {
	var end int64
	for _, b := range h.Batches {
		r.Ended, end = append(r.Ended, state.Apply(b, scope)...), b.Last+1
	}
	for _, p := range state.Producers {
		r.Producers = append(r.Producers, p.ID)
	}
	r.Open, r.LastStable = state.Open, state.LastStable(end)
	return state, r
}

func data(producer int64, epoch int16, sequence int32, transactional bool) kip.Batch {
	return kip.Batch{Type: kip.Data, Last: 1, ProducerID: producer, ProducerEpoch: epoch, BaseSequence: sequence, Transactional: transactional}
}

func marker(kind kip.BatchType, producer int64, epoch int16) kip.Batch {
	return kip.Batch{Type: kind, ProducerID: producer, ProducerEpoch: epoch, BaseSequence: kip.None, Transactional: true, CoordinatorEpoch: 5}
}

// appendAll gives the batches consecutive offsets.
func appendAll(h *history, batches []kip.Batch) {
	var end int64
	for _, b := range batches {
		b.Base, b.Last = end, end+b.Last
		h.Batches, end = append(h.Batches, b), b.Last+1
	}
}

func producerRules() []anyRule {
	transactions := []kip.Batch{data(7, 0, 0, true), data(7, 1, 0, true), marker(kip.Abort, 7, 0), marker(kip.Commit, 7, 1),
		kip.Markers(kip.ResetProducers, 0, 0, nil)[0]}
	alphabet := append(slices.Clone(transactions),
		data(7, 0, 2, false),
		data(0, 0, 0, true),
		data(8, 0, 0, true),
		data(kip.None, kip.None, kip.None, false),
	)
	long := slices.DeleteFunc(sequences(append(transactions, marker(kip.Commit, 7, 2)), 4), func(s []kip.Batch) bool {
		return len(s) < 4 || s[0].Type != kip.Data
	})
	reused := []kip.Batch{data(7, 0, 0, true), transactions[4], data(7, 0, 0, true)}
	reused[0].Last = 0 // so that the first transaction starts just below the reset
	long = append(long, reused)
	return []anyRule{
		define("apply-batches", each(append(sequences(alphabet, 3), long...), appendAll), func(r kip.Revision, h history) replayed {
			_, result := h.replay(r.Reset)
			return result
		}),
		define("check-batch", produces(sequences(alphabet, 2)), func(r kip.Revision, p produce) (v verdict) {
			state, _ := p.replay(r.Reset)
			v.Error, v.DuplicateOf = state.Check(p.Batch)
			return v
		}),
	}
}

// produces tries batches of producer 7 after each history, and after runs that overflow the five recent batches or the sequence.
func produces(histories [][]kip.Batch) []produce {
	reset := kip.Markers(kip.ResetProducers, 0, 0, nil)[0]
	histories = append(histories, []kip.Batch{data(7, 0, 0, true), reset, data(7, 0, 0, false)}) // the open transaction is not its own
	all := each(histories, func(p *produce, batches []kip.Batch) { appendAll(&p.history, batches) })
	all = vary(all, []int32{0, 2, 4}, func(p *produce, sequence int32) { p.Batch = data(7, 0, sequence, false) })
	all = vary(all, []int16{0, 1}, func(p *produce, epoch int16) { p.Batch.ProducerEpoch = epoch })
	all = vary(all, booleans, func(p *produce, transactional bool) { p.Batch.Transactional = transactional })
	for _, first := range []int32{0, 1<<30 - 6, math.MaxInt32 - 11, math.MaxInt32 - 10} {
		sequence := func(n int32) int32 { return (first + n) & math.MaxInt32 }
		var run produce
		appendAll(&run.history, each([]int32{0, 2, 4, 6, 8, 10}, func(b *kip.Batch, n int32) { *b = data(7, 0, sequence(n), false) }))
		retries := vary([]produce{run}, span[int32](0, 13), func(p *produce, n int32) { p.Batch = data(7, 0, sequence(n), false) })
		all = append(all, vary(retries, []int64{0, 1}, func(p *produce, last int64) { p.Batch.Last = last })...)
	}
	return all
}
