package kip1279

import (
	"math"
	"reflect"
	"slices"
	"testing"

	"pgregory.net/rapid"
)

// Idempotence: a producer's next batch is accepted, a retry of one of its last five gets the original offset, and anything else is
// refused. Other producers make no difference, and sequences wrap around.
func TestIdempotentProducers(t *testing.T) {
	type appended struct {
		batch Batch
		base  int64
	}
	rapid.Check(t, func(t *rapid.T) {
		l, sent := logOf(ExpireProducers), map[int64][]appended{}
		first := rapid.SampledFrom([]int32{0, 7, math.MaxInt32 - 4}).Draw(t, "first sequence")
		next := map[int64]int32{0: first, 1: first, 2: first}
		for range rapid.IntRange(1, 30).Draw(t, "batches") {
			id, count := rapid.Int64Range(0, 2).Draw(t, "producer id"), rapid.Int64Range(1, 3).Draw(t, "records")
			b := idempotent(id, 3, next[id], count)
			if code, duplicateOf := l.check(b); code != OK || duplicateOf != None {
				t.Fatalf("the next batch %+v: %s, duplicate of %d", b, code, duplicateOf)
			}
			base, _ := l.append(b)
			sent[id], next[id] = append(sent[id], appended{b, base}), (next[id]+int32(count))&math.MaxInt32
			for i, old := range sent[id] {
				wantCode, wantBase := OK, old.base
				if i < len(sent[id])-5 {
					wantCode, wantBase = OutOfOrderSequenceNumber, None
				}
				if code, duplicateOf := l.check(old.batch); code != wantCode || duplicateOf != wantBase {
					t.Fatalf("a retry of batch %d of %d: %s, %d, want %s, %d", i+1, len(sent[id]), code, duplicateOf, wantCode, wantBase)
				}
			}
		}
	})
}

func TestCheckOfANewBatch(t *testing.T) {
	written := []Batch{idempotent(7, 3, 0, 2)}
	open := []Batch{transactional(7, 3, 0)}
	for _, c := range []struct {
		name  string
		log   []Batch
		batch Batch
		want  Code
	}{
		{"an unknown producer starts at any sequence", written, idempotent(6, 0, 40, 1), OK},
		{"a gap in the sequence", written, idempotent(7, 3, 3, 1), OutOfOrderSequenceNumber},
		{"the start of a recent batch is no retry", written, idempotent(7, 3, 0, 1), OutOfOrderSequenceNumber},
		{"the end of a recent batch is no retry", written, idempotent(7, 3, 1, 1), OutOfOrderSequenceNumber},
		{"a lower epoch is fenced, even for a retry", written, idempotent(7, 2, 0, 2), InvalidProducerEpoch},
		{"a higher epoch starts at sequence 0", written, idempotent(7, 4, 0, 2), OK},
		{"a higher epoch does not continue the sequence", written, idempotent(7, 4, 2, 1), OutOfOrderSequenceNumber},
		{"a marker's epoch fences the producer", append(open, txnMarker(Abort, 7, 4, 0)), transactional(7, 3, 1), InvalidProducerEpoch},
		{"a marker's epoch restarts the sequence", append(open, txnMarker(Abort, 7, 4, 0)), transactional(7, 4, 0), OK},
		{"a marker uses no sequence", append(open, txnMarker(Commit, 7, 3, 0)), transactional(7, 3, 1), OK},
		{"a mirrored batch can lower the epoch", append(written, idempotent(7, 1, 5, 1)), idempotent(7, 1, 6, 1), OK},
		{"an open transaction continues", open, transactional(7, 3, 1), OK},
		{"an open transaction admits no other batch", open, idempotent(7, 3, 1, 1), InvalidTxnState},
		{"a batch without a producer id is never a retry", []Batch{idempotent(None, None, None, 1)}, idempotent(None, None, None, 1), OK},
	} {
		t.Run(c.name, func(t *testing.T) {
			if code, duplicateOf := logOf(ExpireProducers, c.log...).check(c.batch); code != c.want || duplicateOf != None {
				t.Errorf("got %s, duplicate of %d, want %s", code, duplicateOf, c.want)
			}
		})
	}
}

// Both clusters allocate the same producer ids. After a reset, no mirrored batch may fence a local producer or hide its batch.
func TestResetForgetsEveryProducer(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		l := drawTransactions(t, rapid.SampledFrom([]ResetScope{ExpireProducers, ExpireProducersAndAbort}).Draw(t, "scope"))
		l.append(resetMarker)
		if len(l.Producers) > 0 || l.ResetEnd != l.next {
			t.Fatalf("after a reset marker that ends at %d: %+v", l.next, l.ProducerState)
		}
		id := rapid.Int64Range(0, 3).Draw(t, "local producer id")
		for sequence := range int32(2) {
			b := idempotent(id, 0, sequence, 1)
			if code, duplicateOf := l.check(b); code != OK || duplicateOf != None {
				t.Fatalf("local batch %d: %s, duplicate of %d", sequence, code, duplicateOf)
			}
			l.append(b)
		}
	})
}

func TestResetScopeDecidesTheOpenTransactions(t *testing.T) {
	before := []Batch{txnMarker(Commit, 7, 3, 9), transactional(7, 3, 0)}
	for scope, want := range map[ResetScope]struct {
		open  []OpenTransaction
		ended []EndedTransaction
	}{
		ExpireProducers:         {open: []OpenTransaction{{ProducerID: 7, ProducerEpoch: 3, CoordinatorEpoch: 0, Start: 1}}},
		ExpireProducersAndAbort: {ended: []EndedTransaction{{ProducerID: 7, Start: 1, Marker: 2, Aborted: true}}},
	} {
		l := logOf(scope, before...)
		if _, ended := l.append(resetMarker); !slices.Equal(l.Open, want.open) || !slices.Equal(ended, want.ended) {
			t.Errorf("%s: open %v and ended %v, want %v and %v", scope, l.Open, ended, want.open, want.ended)
		}
	}
}

func TestCloneIsIndependent(t *testing.T) {
	l, same := logOf(ExpireProducers, resetMarker, transactional(7, 3, 0)), logOf(ExpireProducers, resetMarker, transactional(7, 3, 0))
	clone := l.Clone()
	l.append(transactional(7, 4, 0))
	if !reflect.DeepEqual(clone, same.ProducerState) {
		t.Errorf("got %+v, want %+v", clone, same.ProducerState)
	}
}
