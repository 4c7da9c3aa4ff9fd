package audit

import (
	"errors"
	"io"
	"iter"
	"math"
	"sort"

	"mirrorsim/model/record"
	"mirrorsim/scenarios/internal/kafka/logdir"
)

const (
	noOffset           = math.MaxInt64
	indexIntervalBytes = 1 << 20
)

// indexEntry lets a finished scan answer a question about one offset without reading the whole log again.
type indexEntry struct {
	offset   int64
	records  int64 // data records before offset
	position logdir.Position
}

func (s *scan) indexAt(offset int64) indexEntry {
	return s.index[sort.Search(len(s.index), func(i int) bool { return s.index[i].offset > offset })-1]
}

// reread returns the next batch of a second pass, or nil at the end. It skips the corruption that the scan reported.
func (s *scan) reread(r *logdir.Reader) *logdir.Batch {
	for s.ctx.Err() == nil {
		b, err := r.Next()
		if err == nil || errors.Is(err, io.EOF) {
			return b
		}
		if _, corrupt := errors.AsType[*logdir.CorruptError](err); !corrupt {
			s.report(err, s.End)
		}
	}
	return nil
}

func (s *scan) batchesFrom(e indexEntry) iter.Seq[*logdir.Batch] {
	return func(yield func(*logdir.Batch) bool) {
		r := logdir.NewReader(s.files.Segments, e.position)
		defer r.Close()
		for b := s.reread(r); b != nil && yield(b); {
			b = s.reread(r)
		}
	}
}

// recordsFrom counts the data records at or above both offset and the local log start.
func (s *scan) recordsFrom(offset int64) int64 {
	switch offset = max(offset, s.LocalStart); {
	case offset >= s.End:
		return 0
	case offset == 0:
		return s.counted
	}
	entry := s.indexAt(offset)
	n := s.counted - entry.records
	for b := range s.batchesFrom(entry) {
		switch {
		case b.Base >= offset:
			return n
		case b.Control != record.Data:
		case b.Last < offset:
			n -= b.Count
		default:
			for s.records.Reset(b); s.records.Next() && s.records.Offset < offset; {
				n--
			}
			s.report(s.records.Err(), b.Base)
		}
	}
	return n
}

// batchStart returns the base offset of the batch that contains offset, or offset if none does.
func (s *scan) batchStart(offset int64) int64 {
	for b := range s.batchesFrom(s.indexAt(offset)) {
		if b.Last >= offset {
			return min(b.Base, offset)
		}
	}
	return offset
}

// span is the offsets from from up to, but not including, to.
type span struct{ from, to int64 }

// spans are ascending and do not overlap.
type spans []span

func (s spans) contain(offset int64) bool {
	i := sort.Search(len(s), func(i int) bool { return s[i].to > offset })
	return i < len(s) && s[i].from <= offset
}
