package audit

import (
	"cmp"
	"context"
	"errors"
	"io"
	"slices"

	"mirrorsim/model/disk"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/internal/kafka/logdir"
)

// scan reads one log from start to end, reports the defects that need no second log, and keeps the summary that later
// steps use.
type scan struct {
	*Log
	replica *replicaDir
	name    string // in messages
	ctx     context.Context
	result  *Partition
	pair    *comparison // nil if the log is scanned alone
	files   *logdir.Partition
	reader  *logdir.Reader
	records *logdir.Records
	head    *logdir.Batch // the next batch to consume; nil at the end

	index      []indexEntry
	unindexed  int   // bytes since the last index entry
	counted    int64 // data records consumed, including those below the log start
	newest     int64 // the highest timestamp consumed
	lastGapEnd int64 // no record is absent from this offset on
	cleanedTo  int64 // by the checkpoint, or the end of the last batch that has lost records, which only the cleaner causes
	unreadable spans // offsets in corrupt or unsupported batches
	crashed    bool  // the log ends with a write that a broker will cut off

	// lastInnerGapEnd is lastGapEnd for the gaps within a segment. A lost or shortened file leaves none: its gap ends at a base offset.
	lastInnerGapEnd int64
	sample          *keySample // nil until sampleKeys has run

	epoch         int32        // of the last batch
	epochs        []disk.Epoch // the leader epoch cache, rebuilt from the batches
	checkpoint    []disk.Epoch // leader-epoch-checkpoint, from the entry of the last batch on
	mirroredEpoch int32        // the epoch before the current one, while that holds only ABORT markers
	reset         *resetMarker // the last one

	open        map[int64]int64 // first offset of each open transaction, by producer id
	uncommitted map[int64]spans // aborted and unfinished transactions, by producer id
	txnIndex    txnIndexCheck
}

// resetMarker is a MIRROR_PID_RESET and the LME that its place in the log implies.
type resetMarker struct {
	offset     int64
	epoch, lme int32
}

func (a *partitionAudit) newScan(r *replicaDir, name string, records *logdir.Records, pair *comparison) *scan {
	s := &scan{
		Log:     &Log{Side: r.in.side, Dir: r.Dir, Start: r.LogStart, LocalStart: r.localStart()},
		replica: r, name: name, ctx: a.ctx, result: a.result, files: r.files, records: records,
		reader: logdir.NewReader(r.files.Segments, logdir.Position{}), index: []indexEntry{{}},
		epoch: -1, mirroredEpoch: -1, open: map[int64]int64{}, uncommitted: map[int64]spans{}, pair: pair,
		cleanedTo: max(r.Cleaned, 0), checkpoint: r.files.Epochs, txnIndex: txnIndexCheck{ended: map[int64]int64{}},
	}
	if len(r.files.Segments) > 0 {
		s.End = r.files.Segments[0].Base
	}
	if r.LogStart == logdir.Unknown {
		s.Start = s.LocalStart
	}
	if r.HighWatermark != logdir.Unknown {
		s.HighWatermark = new(r.HighWatermark)
	}
	s.load(nil)
	return s
}

// add reports a problem of this replica.
func (s *scan) add(p Problem, format string, args ...any) {
	p.Side, p.Dir = s.Side, s.Dir
	s.result.add(p, format, args...)
}

// addOnce is add for a defect that every scan of the replica finds again.
func (s *scan) addOnce(p Problem, format string, args ...any) {
	if s.replica.scan == nil {
		s.add(p, format, args...)
	}
}

// load makes the next readable batch the head.
func (s *scan) load(twin *logdir.Batch) {
	var err error
	s.head, err = s.reader.NextLike(twin)
	if err == nil || errors.Is(err, io.EOF) {
		return
	}
	lost := span{s.End, s.End}
	for err != nil && !errors.Is(err, io.EOF) && s.ctx.Err() == nil {
		failure := err
		s.head, err = s.reader.Next()
		if errors.Is(err, io.EOF) && s.endsInCrash(failure) {
			break
		}
		if s.replica.scan == nil {
			s.report(failure, s.End)
		}
		if e, ok := errors.AsType[*logdir.UnsupportedError](failure); ok {
			s.End = max(s.End, e.Last+1)
		}
		s.forgetTransactions() // their markers may be in the unreadable part
		lost.to = noOffset
	}
	if s.head != nil {
		lost.to = s.head.Base
	}
	s.unreadable = append(s.unreadable, lost)
}

// endsInCrash reports whether a crash can explain err, which no batch follows, and then notes it.
func (s *scan) endsInCrash(err error) bool {
	e := crashTail(err, s.files, s.replica.Checkpoints, s.End)
	switch {
	case e == nil || s.HighWatermark == nil && e.Damage != logdir.Torn:
		return false
	case s.replica.scan != nil: // an earlier scan has noted it
	case s.HighWatermark == nil:
		s.result.doubt("%v; no replication-offset-checkpoint shows that the batch was uncommitted", e)
	default:
		s.result.warn("%v; it is above the checkpointed high watermark, and the broker cuts it off when it starts", e)
	}
	s.crashed = true
	return true
}

// crashTail returns err if it can be an unfinished write: in the active segment, after everything that the checkpoints have as
// committed or flushed, and before no intact batch. The log is readable up to end. A broker truncates it there, unless it had
// shut down cleanly.
func crashTail(err error, files *logdir.Partition, c logdir.Checkpoints, end int64) *logdir.CorruptError {
	e, ok := errors.AsType[*logdir.CorruptError](err)
	if !ok || e.Damage == logdir.Malformed || c.CleanShutdown || len(files.Segments) == 0 {
		return nil
	}
	active := files.Segments[len(files.Segments)-1]
	if e.File != active.Path || max(end, active.Base) < max(c.HighWatermark, c.RecoveryPoint) {
		return nil
	}
	if logdir.BatchFollows(active, e.Position, end) {
		return nil
	}
	return e
}

// report records a read error, unless it is listed already. A limit of the reader is no defect of the log.
func (s *scan) report(err error, offset int64) {
	if _, ok := errors.AsType[*logdir.UnsupportedError](err); ok {
		if !s.replica.unsupported {
			s.result.doubt("the %s was not read in full: %v", s.name, err)
		}
		s.replica.unsupported = true
		return
	}
	if err == nil || slices.ContainsFunc(s.result.Problems, func(p Problem) bool { return p.Message == err.Error() }) {
		return
	}
	p := Problem{Kind: BadFile, Offset: offset}
	if e, ok := errors.AsType[*logdir.CorruptError](err); ok {
		p.Kind, p.File, p.Position = Corrupt, e.File, &e.Position
	}
	s.add(p, "%v", err)
}

// advance consumes the head. twin, if not nil, is the other log's batch that the new head probably equals.
func (s *scan) advance(twin *logdir.Batch) {
	b := s.head
	if s.unindexed += len(b.Bytes); s.unindexed > indexIntervalBytes {
		s.index, s.unindexed = append(s.index, indexEntry{b.Base, s.counted, b.Position}), 0
		if s.ctx.Err() != nil {
			s.head = nil
			return
		}
	}
	if b.Count <= b.Last-b.Base {
		s.lastGapEnd, s.lastInnerGapEnd, s.cleanedTo = b.Last+1, b.Last+1, max(s.cleanedTo, b.Last+1)
	} else if b.Base > s.End {
		s.lastGapEnd = b.Base
		if b.Base > s.files.Segments[b.Position.Segment].Base {
			s.lastInnerGapEnd = b.Base
		}
	}
	if b.LeaderEpoch != s.epoch {
		s.changeEpoch(b)
	}
	s.matchEpoch(b)
	s.newest = max(s.newest, b.MaxTimestamp())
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
	if b.Transactional && b.Last >= s.LocalStart {
		s.trackTransaction(b)
	}
	s.End = b.Last + 1
	s.load(twin)
}

func (s *scan) changeEpoch(b *logdir.Batch) {
	if b.LeaderEpoch < s.epoch && b.Base > s.LocalStart {
		s.addOnce(Problem{Kind: EpochRegression, Offset: b.Base},
			"the %s's leader epoch drops from %d to %d at offset %d", s.name, s.epoch, b.LeaderEpoch, b.Base)
	}
	s.mirroredEpoch, s.epoch = s.epoch, b.LeaderEpoch
	s.epochs = assignEpoch(s.epochs, disk.Epoch{Epoch: b.LeaderEpoch, Start: b.Base})
}

// matchEpoch checks a batch's leader epoch, which its CRC does not cover, against leader-epoch-checkpoint. A broker truncates by
// that file. It may lack only the epochs above the checkpointed offsets, which can be newer than a copy of the file.
func (s *scan) matchEpoch(b *logdir.Batch) {
	for len(s.checkpoint) > 1 && s.checkpoint[1].Start <= b.Base {
		s.checkpoint = s.checkpoint[1:]
	}
	if len(s.checkpoint) == 0 || b.LeaderEpoch == s.checkpoint[0].Epoch || b.Base < max(s.LocalStart, s.checkpoint[0].Start) {
		return
	}
	if s.replica.scan == nil && (len(s.checkpoint) > 1 || b.LeaderEpoch < s.checkpoint[0].Epoch ||
		b.Base < max(s.replica.HighWatermark, s.replica.RecoveryPoint)) {
		s.result.doubt("the %s has %s where its leader-epoch-checkpoint has epoch %d", s.name, describe(b), s.checkpoint[0].Epoch)
	}
	s.checkpoint = nil
}

// finish consumes the rest of the log and completes its summary.
func (s *scan) finish() {
	for s.head != nil {
		s.advance(nil)
	}
	s.reader.Close()
	// An empty active segment still fixes the log end.
	if n := len(s.files.Segments); n > 0 && s.files.Segments[n-1].Base > s.End {
		s.End = s.files.Segments[n-1].Base
		s.lastGapEnd = s.End
	}
	s.End = max(s.End, s.LocalStart)
	s.reportHiddenOpen()
	s.abandonTransactions()
	s.Records = s.recordsFrom(s.LocalStart)
	s.skipEntries(len(s.files.Segments), noOffset)
	s.replica.scan, s.reader = cmp.Or(s.replica.scan, s), nil // the summary stays, without the read buffer
}
