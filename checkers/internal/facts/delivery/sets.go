package delivery

import (
	"slices"
	"sort"

	"mirrorsim/checkers/internal/facts/book"
	"mirrorsim/model/record"
)

// receipt says that a group has received the records of a batch from some offset on.
type receipt struct {
	Offset int64 // the base offset of the batch

	batch *record.Batch // as it was received, so without the records that compaction had removed
	from  int64
}

func (r receipt) has(k book.Key) bool {
	b := r.batch
	i := sort.Search(len(b.Records), func(i int) bool { return b.OffsetOf(i) >= k.Offset })
	return k.Offset >= r.from && i < len(b.Records) && b.OffsetOf(i) == k.Offset && b.Records[i] == k.Record
}

// receipts is a set of records, stored by batch. Batches of diverged logs can overlap.
type receipts struct {
	list   []receipt // ordered by Offset
	widest int64     // no batch in list ends further above its base offset
}

// above returns the index of the first receipt whose batch begins above an offset.
func (s *receipts) above(offset int64) int {
	return sort.Search(len(s.list), func(i int) bool { return s.list[i].Offset > offset })
}

func (s *receipts) has(k book.Key) bool {
	for i := s.above(k.Offset) - 1; i >= 0 && s.list[i].Offset+s.widest >= k.Offset; i-- {
		if s.list[i].has(k) {
			return true
		}
	}
	return false
}

// add adds the records of b from an offset on.
func (s *receipts) add(b *record.Batch, from int64) {
	for k := range book.KeysOf(b) {
		if k.Offset >= from && !s.has(k) {
			s.list = slices.Insert(s.list, s.above(b.Base), receipt{Offset: b.Base, batch: b, from: from})
			s.widest = max(s.widest, b.Last-b.Base)
			return
		}
	}
}

// keys is a set of records, ordered by offset.
type keys []book.Key

func (s keys) has(k book.Key) bool {
	_, found := slices.BinarySearchFunc(s, k, book.CompareKeys)
	return found
}

func (s *keys) add(k book.Key) {
	if i, found := slices.BinarySearchFunc(*s, k, book.CompareKeys); !found {
		*s = slices.Insert(*s, i, k)
	}
}
