package audit

import (
	"cmp"
	"context"
	"errors"
	"io"
	"slices"

	"mirrorsim/model/disk"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/internal/kafkalog"
)

// scan reads one log from start to end, reports the defects that need no second log, and keeps the summary that later
// steps use. An I/O error cancels ctx, which ends every pass over the partition.
type scan struct {
	*Log
	*input
	ctx    context.Context
	fail   context.CancelCauseFunc
	result *Partition
	files  *kafkalog.Partition
	reader *kafkalog.Reader
	head   *kafkalog.Batch // the next batch to consume; nil at the end

	index      []indexEntry
	unindexed  int   // bytes since the last index entry
	counted    int64 // data records consumed, including those below the log start
	lastGapEnd int64 // no record is absent from this offset on
	cleaned    bool  // some batch has lost records, which only the cleaner causes
	unreadable spans // offsets lost to corruption

	epoch         int32        // of the last batch
	epochs        []disk.Epoch // the leader epoch cache, rebuilt from the batches
	mirroredEpoch int32        // the epoch before the current one, while that holds only ABORT markers
	reset         *resetMarker // the last one

	open        map[int64]int64 // first offset of each open transaction, by producer id
	uncommitted map[int64]spans // aborted and unfinished transactions, by producer id
	shared      sharedTransactions
}

// resetMarker is a MIRROR_PID_RESET and the LME that its place in the log implies.
type resetMarker struct {
	offset     int64
	epoch, lme int32
}

func newScan(ctx context.Context, fail context.CancelCauseFunc, in *input, p *Partition, shared sharedTransactions) (*scan, error) {
	files, err := kafkalog.Open(in.dirs[p.Partition])
	if err != nil {
		return nil, err
	}
	s := &scan{
		Log: &Log{Dir: files.Dir}, input: in, ctx: ctx, fail: fail, result: p, files: files,
		reader: kafkalog.NewReader(files.Segments, kafkalog.Position{}), index: []indexEntry{{}},
		epoch: -1, mirroredEpoch: -1, open: map[int64]int64{}, uncommitted: map[int64]spans{}, shared: shared,
	}
	if in.side == Source {
		p.Source = s.Log
	} else {
		p.Mirror = s.Log
	}
	if len(files.Segments) == 0 {
		p.warn("%s has no segment files", files.Dir)
	} else {
		s.End = files.Segments[0].Base
	}
	s.Start = max(s.End, in.starts[cmp.Or(in.single, p.Partition)])
	s.load(nil)
	return s, nil
}

// load makes the next readable batch the head.
func (s *scan) load(twin *kafkalog.Batch) {
	var err error
	if s.head, err = s.reader.NextLike(twin); err == nil {
		return
	}
	for err != nil && !errors.Is(err, io.EOF) && s.ctx.Err() == nil {
		s.report(err, s.End)
		s.forgetTransactions() // their markers may be in the unreadable part
		s.head, err = s.reader.Next()
		if s.head != nil {
			s.unreadable = append(s.unreadable, span{s.End, s.head.Base})
		} else if errors.Is(err, io.EOF) {
			s.unreadable = append(s.unreadable, span{s.End, noOffset})
		}
	}
}

// report records corruption as a problem, once. Any other error ends the audit.
func (s *scan) report(err error, offset int64) {
	if err == nil {
		return
	}
	e, ok := errors.AsType[*kafkalog.CorruptError](err)
	if !ok {
		s.fail(err)
		return
	}
	if !slices.ContainsFunc(s.result.Problems, func(p Problem) bool { return p.File == e.File && *p.Position == e.Position }) {
		s.result.add(Problem{Kind: Corrupt, Side: s.side, Offset: offset, File: e.File, Position: &e.Position}, "%v", e)
	}
}

// advance consumes the head. twin, if not nil, is the other log's batch that the new head probably equals.
func (s *scan) advance(twin *kafkalog.Batch) {
	b := s.head
	if s.unindexed += len(b.Bytes); s.unindexed > indexIntervalBytes {
		s.index, s.unindexed = append(s.index, indexEntry{b.Base, s.counted, b.Position}), 0
		if s.ctx.Err() != nil {
			s.head = nil
			return
		}
	}
	if b.Count <= b.Last-b.Base {
		s.lastGapEnd, s.cleaned = b.Last+1, true
	} else if b.Base > s.End {
		s.lastGapEnd = b.Base
	}
	if b.LeaderEpoch != s.epoch {
		s.changeEpoch(b)
	}
	switch b.Control {
	case record.Data:
		s.counted += b.Count
		s.mirroredEpoch = s.epoch
	case record.MirrorPidReset:
		s.reset = &resetMarker{b.Base, s.epoch, s.mirroredEpoch}
		s.reportOpenAt(b.Base)
	case record.Commit:
		s.mirroredEpoch = s.epoch
	}
	if b.Transactional && b.Last >= s.Start {
		s.trackTransaction(b)
	}
	s.End = b.Last + 1
	s.load(twin)
}

func (s *scan) changeEpoch(b *kafkalog.Batch) {
	if b.LeaderEpoch < s.epoch && b.Base > s.Start {
		s.result.add(Problem{Kind: EpochRegression, Side: s.side, Offset: b.Base},
			"the %s's leader epoch drops from %d to %d at offset %d", s.side, s.epoch, b.LeaderEpoch, b.Base)
	}
	s.mirroredEpoch, s.epoch = s.epoch, b.LeaderEpoch
	s.epochs = assignEpoch(s.epochs, disk.Epoch{Epoch: b.LeaderEpoch, Start: b.Base})
}

// finish consumes the rest of the log and completes its summary.
func (s *scan) finish() {
	for s.head != nil {
		s.advance(nil)
	}
	// An empty active segment still fixes the log end.
	if n := len(s.files.Segments); n > 0 && s.files.Segments[n-1].Base > s.End {
		s.End = s.files.Segments[n-1].Base
		s.lastGapEnd = s.End
	}
	s.End = max(s.End, s.Start)
	s.abandonTransactions()
	s.Records = s.recordsFrom(s.Start)
}
