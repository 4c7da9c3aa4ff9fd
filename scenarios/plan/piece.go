package plan

import "slices"

// piece identifies consecutive records in a way that holds for every partition of a class.
type piece struct {
	kind    pieceKind
	cluster int   // where it was written; bothClusters for the common part of the initial logs
	mark    int   // initialData: it spans from this mark to the next
	burst   burst // produced
	base    int64 // its offset in the simulated partition, which tells repeats apart
}

type pieceKind uint8

const (
	initialData pieceKind = iota
	produced
	control
)

const bothClusters = -1

// snapshot is a log at one moment of a run.
type snapshot struct {
	start       int // a mark
	pieces      []piece
	committed   int   // how many pieces are below the high watermark
	epoch       int32 // of the last committed batch, or -1
	leaderEpoch int32
}

// missingFrom returns the data pieces that none of the other logs holds.
func missingFrom(pieces []piece, others ...snapshot) []piece {
	return slices.DeleteFunc(slices.Clone(pieces), func(x piece) bool {
		return x.kind == control || slices.ContainsFunc(others, func(o snapshot) bool { return slices.Contains(o.pieces, x) })
	})
}

// union appends the pieces of b that a lacks.
func union(a, b []piece) []piece { return append(a, missingFrom(b, snapshot{pieces: a})...) }

// size returns the number of offsets that a piece takes in partition p, and whether that is exactly its number of records.
func (s *study) size(p *part, x piece) (n int64, exact bool) {
	switch x.kind {
	case initialData:
		return p.marks[x.mark+1] - p.marks[x.mark], !p.load.sparse()
	case produced:
		return s.burstSize(p, x.burst)
	}
	return 1, true
}

// sparse reports whether some existing offsets hold no record, because of compaction or transaction markers.
func (w *workload) sparse() bool {
	return w.topic.compacted || slices.ContainsFunc(w.writers, func(x writer) bool { return x.transactional })
}

// amount is a number of records.
type amount struct {
	records      int64
	about        bool // it is an estimate
	acknowledged int64
	committing   int64   // above the file's high watermark, but a healthy ISR is about to commit them
	ranges       []Range // of the records that existed at the start
}

// measure counts pieces in partition p. unacked lists the produced ones that no client saw acknowledged.
func (s *study) measure(p *part, pieces, unacked []piece) (sum amount) {
	for _, x := range pieces {
		n, exact := s.size(p, x)
		sum.records, sum.about = sum.records+n, sum.about || !exact
		if x.kind != initialData {
			if !slices.Contains(unacked, x) {
				sum.acknowledged += n
			}
			continue
		}
		first, committed := p.marks[x.mark], p.marks[x.mark+1]
		if x.cluster != bothClusters {
			committed = min(committed, valueOr(p.Sides[x.cluster].HighWatermark, committed))
			sum.committing += max(min(first+n, p.sides[x.cluster].committed)-max(committed, first), 0)
		}
		sum.acknowledged += max(committed-first, 0)
		if k := len(sum.ranges) - 1; k >= 0 && sum.ranges[k].Last == first-1 {
			sum.ranges[k].Last += n
		} else {
			sum.ranges = append(sum.ranges, Range{first, first + n - 1})
		}
	}
	return sum
}

// placedLog is a snapshot with the offsets of one partition.
type placedLog struct {
	snapshot
	bounds []int64 // the first offset of each piece, then the log end
	exact  []bool  // by piece
}

func (s *study) place(p *part, log snapshot) placedLog {
	x := placedLog{log, make([]int64, len(log.pieces)+1), make([]bool, len(log.pieces))}
	x.bounds[0] = p.marks[log.start]
	for i, piece := range log.pieces {
		n, exact := s.size(p, piece)
		x.bounds[i+1], x.exact[i] = x.bounds[i]+n, exact
	}
	return x
}

func (l *placedLog) logStart() int64      { return l.bounds[0] }
func (l *placedLog) highWatermark() int64 { return l.bounds[l.committed] }
func (l *placedLog) logEnd() int64        { return l.bounds[len(l.pieces)] }

// count adds the data records in [from, to) to sum.
func (l *placedLog) count(sum *amount, from, to int64) {
	for i := range l.pieces {
		if n := min(to, l.bounds[i+1]) - max(from, l.bounds[i]); n > 0 && l.pieces[i].kind != control {
			sum.records, sum.about = sum.records+n, sum.about || !l.exact[i]
		}
	}
}
