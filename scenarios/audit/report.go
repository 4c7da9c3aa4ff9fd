package audit

import (
	"fmt"
	"slices"
)

// Report is the result of an audit, schema mirrorsim.audit/1.
type Report struct {
	Schema       string      `json:"schema"`     // mirrorsim.audit/1
	Consistent   bool        `json:"consistent"` // ExitStatus is 0
	Compared     Compared    `json:"compared"`
	Inconclusive []string    `json:"inconclusive,omitempty"` // why the audit cannot pass even if it found nothing
	Partitions   []Partition `json:"partitions"`             // ordered by topic and index
	Skipped      []string    `json:"skipped,omitempty"`      // internal topics and directories that the broker does not serve
	Excluded     []string    `json:"excluded,omitempty"`     // the topics that Options.Exclude matched, sorted
	Warnings     []string    `json:"warnings,omitempty"`

	listed int // problems in Partitions
}

// Compared is how much an audit compared.
type Compared struct {
	Partitions    int   `json:"partitions"`     // between the source and the mirror
	Records       int64 `json:"records"`        // found equal in those partitions
	OtherReplicas int   `json:"other_replicas"` // checked against the newest replica of their own side
}

// ExitStatus returns 1 if a partition is diverged or defective, or if a failback with an LME from Options.LME would lose records.
// Otherwise it returns 4 if the audit is inconclusive, or else 0.
func (r *Report) ExitStatus() int {
	switch {
	case slices.ContainsFunc(r.Partitions, func(p Partition) bool { return p.Status == Diverged || p.Status == Defective }):
		return 1
	case r.sum((*Partition).lostByAskedFailback) > 0:
		return 1
	case len(r.Inconclusive) > 0:
		return 4
	}
	return 0
}

// Status summarizes a partition.
type Status string

// The statuses. A partition has the first one that applies.
const (
	Diverged   Status = "diverged"    // the logs hold different data at one offset
	Defective  Status = "defective"   // there is at least one Problem
	SourceOnly Status = "source-only" // the mirror's directories have no such partition
	MirrorOnly Status = "mirror-only" // the source's directories have no such partition
	NoOverlap  Status = "no-overlap"  // nothing was compared, and neither lag nor retention on the source explains that
	Unproven   Status = "unproven"    // no defect was found, but Unaccounted is not empty
	Consistent Status = "consistent"  // equal, apart from lag, retention and compaction
)

// Side names one of the two clusters.
type Side string

// The sides.
const (
	Source Side = "source"
	Mirror Side = "mirror"
)

// Partition is the result for one partition. Record counts include aborted records and exclude control records.
type Partition struct {
	Partition string `json:"partition"` // such as "orders-0"
	Status    Status `json:"status"`
	// MirrorState is the state in the mirror's __mirror_state, such as MIRRORING or PAUSED. It is UNKNOWN if that has no entry for a
	// partition on both sides, and empty if the inputs have no __mirror_state.
	MirrorState          string              `json:"mirror_state,omitempty"`
	SourceState          string              `json:"source_state,omitempty"`   // the source's own, as during a failback
	FirstDifferingOffset *int64              `json:"first_differing_offset"`   // nil unless Diverged
	Difference           string              `json:"difference,omitempty"`     // what differs at that offset
	OnlyOnSource         int64               `json:"only_on_source"`           // the source's records from that offset on
	OnlyOnMirror         int64               `json:"only_on_mirror"`           // the mirror's records from that offset on
	Source               *Log                `json:"source"`                   // its newest replica; nil if absent
	Mirror               *Log                `json:"mirror"`                   // its newest replica; nil if absent
	OtherReplicas        []*Log              `json:"other_replicas,omitempty"` // each compared with the newest of its side
	Compared             bool                `json:"compared"`                 // batches of Source and Mirror were compared
	ComparedRecords      int64               `json:"compared_records"`         // found equal
	Problems             []Problem           `json:"problems,omitempty"`       // at most 100 of each kind, or 1 once the report has 10,000
	ProblemCounts        map[ProblemKind]int `json:"problem_counts,omitempty"`
	// Unaccounted lists offsets or files without evidence; they make the audit inconclusive.
	Unaccounted []string  `json:"unaccounted,omitempty"`
	Failback    *Failback `json:"failback,omitempty"` // nil if no LME is known
	Warnings    []string  `json:"warnings,omitempty"` // limits of this result
	Promoted    bool      `json:"promoted,omitempty"` // the mirror was promoted, and its log continues beyond the source's end
	// Uncommitted counts the records that only the newest mirror replica has, above its high watermark. It is 0 unless they span
	// over a minute, or are most of the log and over 1,000.
	Uncommitted int64 `json:"uncommitted_on_mirror,omitempty"`
}

// Log describes one replica.
type Log struct {
	Side            Side   `json:"side"`
	Dir             string `json:"dir"`
	Start           int64  `json:"log_start"`
	LocalStart      int64  `json:"local_log_start"` // the first offset on disk
	End             int64  `json:"log_end"`
	HighWatermark   *int64 `json:"high_watermark,omitempty"`  // as checkpointed
	Records         int64  `json:"records"`                   // from LocalStart on
	Ahead           int64  `json:"records_ahead"`             // lag: beyond the other log's end; 0 if diverged
	BelowOtherStart int64  `json:"records_below_other_start"` // retention: deleted from the other log
	InOtherGaps     int64  `json:"records_in_other_gaps"`     // compaction or loss: at offsets that the other log skips
}

// ProblemKind classifies a Problem.
type ProblemKind string

// The kinds of problems.
const (
	Corrupt            ProblemKind = "corrupt"             // a torn or unreadable batch or a bad CRC, unless a crash explains it
	TopicIDMismatch    ProblemKind = "topic-id"            // the directories belong to different topics
	TransactionOutcome ProblemKind = "transaction-outcome" // records on both sides, with different outcomes
	OpenAcrossReset    ProblemKind = "open-across-reset"   // a transaction without a marker before a MIRROR_PID_RESET
	EpochRegression    ProblemKind = "epoch-regression"    // a batch with a lower leader epoch than its predecessor
	MissingKey         ProblemKind = "missing-key"         // a gap in one log that compaction does not explain
	UncleanedGap       ProblemKind = "uncleaned-gap"       // a gap in one log where no cleaner has run, such as a lost segment
	LostTail           ProblemKind = "lost-tail"           // a log ends below an offset in its own checkpoint files
	ReplicaDivergence  ProblemKind = "replica-divergence"  // two replicas of one side hold different data at one offset
	TransactionIndex   ProblemKind = "transaction-index"   // a .txnindex file disagrees with the ABORT markers of its segment
	BadFile            ProblemKind = "bad-file"            // a file is unreadable, a checkpoint is malformed, or there is no segment
	MirrorFailed       ProblemKind = "mirror-failed"       // __mirror_state has the partition as FAILED
)

// Problem is one defect.
type Problem struct {
	Kind       ProblemKind `json:"kind"`
	Side       Side        `json:"side,omitempty"` // empty if it concerns both
	Dir        string      `json:"dir,omitempty"`  // the replica; empty if it concerns two
	Offset     int64       `json:"offset"`
	Message    string      `json:"message"`
	File       string      `json:"file,omitempty"`        // for Corrupt and TransactionIndex
	Position   *int64      `json:"position,omitempty"`    // for Corrupt: the batch's byte position in File
	ProducerID *int64      `json:"producer_id,omitempty"` // for transactions
	Key        string      `json:"key,omitempty"`         // for MissingKey: the first 64 bytes, with Go escapes
	// HiddenBy is set for a TransactionIndex problem if an entry's last stable offset is too high. It is the offset of that entry's
	// ABORT marker, in File. Offset is then the hidden transaction's marker, or its first offset if it is still open.
	HiddenBy *int64 `json:"hidden_by,omitempty"`
	Remedy   string `json:"remedy,omitempty"` // for TransactionIndex: how to rebuild the index
}

// Failback predicts the result of mirroring the promoted side back onto the other.
type Failback struct {
	LME        LME    `json:"lme"`
	LMEFrom    string `json:"lme_from"`            // "flag", "__mirror_state" or "reset marker"
	Truncates  Side   `json:"truncates"`           // the side that becomes the mirror
	AlignedTo  int64  `json:"aligned_to"`          // its log end after truncating to the LME
	TruncateTo int64  `json:"truncate_to"`         // its log end after the fetcher's epoch check as well
	Discarded  int64  `json:"discarded_records"`   // records that the truncation removes
	Survives   bool   `json:"divergence_survives"` // the logs would still differ, if only in markers
	Surviving  int64  `json:"surviving_records"`   // divergent records that remain
	LostKeys   int    `json:"lost_keys"`           // keys compacted away in favor of records that are discarded
	Stalls     bool   `json:"stalls"`              // the promoted side answers the fetch with OFFSET_OUT_OF_RANGE
	// Deleted counts the records that the truncating side loses besides Discarded, when it takes the promoted side's log start
	// offset. DeletesBelow is that offset, or 0 if no record is deleted.
	Deleted      int64 `json:"deleted_records"`
	DeletesBelow int64 `json:"deletes_below,omitempty"`
	// Lost counts the records of Discarded and Deleted that the promoted side lacks, so that neither side has them afterwards.
	Lost int64 `json:"lost_records"`
}

// LME is a last mirrored epoch, with the last mirrored offset if that is known.
type LME struct {
	Epoch  int32  `json:"epoch"`            // -1 means that nothing was mirrored
	Offset *int64 `json:"offset,omitempty"` // the end of the mirrored records, exclusive
}

// Limits of the problems that are listed, which bound the report's memory. All problems are counted.
const (
	maxListed         = 100    // of one kind in one partition
	maxListedInReport = 10_000 // after that, the first of each kind in each partition
)

func (r *Report) add(p *Partition) {
	if r.listed += len(p.Problems); r.listed > maxListedInReport {
		var first []Problem
		for _, x := range p.Problems {
			if !slices.ContainsFunc(first, func(y Problem) bool { return x.Kind == y.Kind }) {
				first = append(first, x)
			}
		}
		p.Problems = first
	}
	if p.Compared {
		r.Compared.Partitions++
	}
	r.Compared.Records += p.ComparedRecords
	r.Compared.OtherReplicas += len(p.OtherReplicas)
	r.Partitions = append(r.Partitions, *p)
}

// add counts a problem, and lists it unless there are already maxListed of its kind.
func (p *Partition) add(problem Problem, format string, args ...any) {
	if p.ProblemCounts == nil {
		p.ProblemCounts = map[ProblemKind]int{}
	}
	if p.ProblemCounts[problem.Kind]++; p.ProblemCounts[problem.Kind] <= maxListed {
		problem.Message = fmt.Sprintf(format, args...)
		p.Problems = append(p.Problems, problem)
	}
}

func (p *Partition) warn(format string, args ...any) {
	if w := fmt.Sprintf(format, args...); !slices.Contains(p.Warnings, w) {
		p.Warnings = append(p.Warnings, w)
	}
}

// doubt records something that the audit can neither explain nor prove to be a defect.
func (p *Partition) doubt(format string, args ...any) {
	p.Unaccounted = append(p.Unaccounted, fmt.Sprintf(format, args...))
}

func (p *Partition) status(overlaps bool) Status {
	switch s, m := p.Source, p.Mirror; {
	case p.FirstDifferingOffset != nil:
		return Diverged
	case len(p.Problems) > 0:
		return Defective
	case m == nil:
		return SourceOnly
	case s == nil:
		return MirrorOnly
	case !overlaps:
		return NoOverlap
	case len(p.Unaccounted) > 0:
		return Unproven
	}
	return Consistent
}
