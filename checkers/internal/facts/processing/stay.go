package processing

import (
	"slices"

	"mirrorsim/checkers/internal/facts/book"
	"mirrorsim/model/id"
)

// Stay is a period in which the application processes one partition on one cluster, and nothing from outside interferes: no mirror
// writes its topics there, nobody else changes its committed offset, and its position stays in the log. It begins when the application
// fetches that offset, or at its first read from there if a mirror has stopped in between.
type Stay struct {
	Cluster   id.Cluster
	Partition id.Partition
	Over      bool // it has just ended
	Overtaken bool // a fetch was out of range, so the reset policy decides the next position

	from, to   int64 // the offset at which it began, and the highest whose commit has been acknowledged
	firstBatch int   // the index of its first batch of results
}

func (a *App) stay(c id.Cluster, p id.Partition) *Stay {
	if i := slices.IndexFunc(a.stays, func(s Stay) bool { return s.Cluster == c && s.Partition == p && !s.Over }); i >= 0 {
		return &a.stays[i]
	}
	return nil
}

// BeginStay begins a stay at a committed offset, which is negative if there is none. It does nothing during a stay.
func (a *App) BeginStay(c id.Cluster, p id.Partition, offset int64) {
	if a.stay(c, p) == nil && a.input(p) != nil {
		a.stays = append(a.stays, Stay{Cluster: c, Partition: p, from: offset, to: offset, firstBatch: len(a.batches)})
	}
}

// Moved records that the application has taken a position in p on cluster c, whose leaders have had log start offsets up to highestStart.
// Without a committed offset, a stay begins where the log began for the application. A restart or an election can bring back the records
// below that. A position above every log start offset skips inputs.
func (a *App) Moved(c id.Cluster, p id.Partition, position, highestStart int64) {
	if s := a.stay(c, p); s != nil && s.to < 0 {
		s.from = min(position, highestStart)
	}
}

// OffsetCommitted records that cluster c has acknowledged a transaction with an offset of p.
func (a *App) OffsetCommitted(c id.Cluster, p id.Partition, offset int64) {
	if s := a.stay(c, p); s != nil {
		s.to = max(s.to, offset)
	}
}

// OutOfRange records that cluster c has answered a fetch of p with OFFSET_OUT_OF_RANGE.
func (a *App) OutOfRange(c id.Cluster, p id.Partition) {
	if s := a.stay(c, p); s != nil {
		s.Overtaken = true
	}
}

// EndStays forgets the stays that were over, and marks as over those for which ends returns true.
func (a *App) EndStays(ends func(Stay) bool) {
	a.stays = slices.DeleteFunc(a.stays, func(s Stay) bool { return s.Over })
	for i := range a.stays {
		a.stays[i].Over = ends(a.stays[i])
	}
}

// Stays returns the stays in progress, and those that have just ended. The caller must not change them.
func (a *App) Stays() []Stay { return a.stays }

// JudgeStay counts the results that the application has made during s, in the logs of its cluster. An input may lack a result until an
// offset above it has been committed, or if it was deleted.
func (a *App) JudgeStay(s Stay, logs Logs) (t Tally) {
	elsewhere := func(b resultBatch) bool { return b.cluster != s.Cluster || b.partition != s.Partition }
	j := newJudge(logs, slices.DeleteFunc(slices.Clone(a.batches[s.firstBatch:]), elsewhere))
	t.add(j.judgeInputs(a.input(s.Partition), func(k book.Key, inLog bool) duty {
		if inLog && s.from <= k.Offset && k.Offset < s.to && !logs.Deleted(s.Partition, k) {
			return owesResult
		}
		return owesNothing
	}))
	return t
}
