package format

import (
	"errors"
	"fmt"
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/spell"
)

// ReportIs is that so many records, or transactions for TurnedRound and Hanging, stand under a heading of the loss report:
//
//	expect lost A/orders-0=2
//	expect discarded A/orders-0=2
//	expect cut-by-stop B/orders-0=0
//	expect copied-again A/orders-0=10
//	expect turned-round B/orders-0=1
//	expect lost A/orders<=2
type ReportIs struct {
	Heading Heading
	TP      TP
	N       int64

	// AtMost makes N a bound, which a run checks again when it ends. A bound on lost records also counts the records that
	// [NoLoss] would miss, unless another bound names their category.
	AtMost bool
}

// Heading is a heading of the loss report.
type Heading uint8

// The headings, as package checkers defines them.
const (
	Lost        Heading = iota // at a failover: in the source's log, and not mirrored
	TakenAfter                 // taken by an old source after its failover, and still there only
	CutByStop                  // cut from the destination by the stop
	Discarded                  // at a failback: cut from the old source, and the new one does not have them
	Trimmed                    // cut when a log was copied anew, and below the new source's log start
	CopiedAgain                // cut, and the new source or the cluster in charge has it
	Followed                   // cut from a mirror's copy, because the source did not have them any more
	Unexplained                // cut when a log was aligned, and no failover accounts for it
	Duplicates                 // twice in the log, on both sides of a producer reset
	TurnedRound                // transactions that this cluster's stop has aborted and the source has committed
	Hanging                    // transactions that are open in the log, and that no coordinator is going to end
	Faulted                    // removed by a fault outside the fault model
)

// headings are the words of the headings. Two of them are no category of lost records.
var headings = []string{
	Lost:        ledger.LossNotMirrored.String(),
	TakenAfter:  ledger.LossWrittenAfter.String(),
	CutByStop:   ledger.LossCutByStop.String(),
	Discarded:   ledger.LossDiscarded.String(),
	Trimmed:     ledger.LossTrimmed.String(),
	CopiedAgain: ledger.LossCopiedAgain.String(),
	Followed:    ledger.LossFollowed.String(),
	Unexplained: ledger.LossUnexplained.String(),
	Duplicates:  "duplicates",
	TurnedRound: ledger.LossReversed.String(),
	Hanging:     "hanging",
	Faulted:     ledger.LossFaulted.String(),
}

var headingDocs = [...]struct{ counts, cluster string }{
	Lost:        {"records not yet mirrored at failover", "the old source, after a failover"},
	TakenAfter:  {"records written to the old source after failover, and still only there", "the old source, after a failover"},
	CutByStop:   {"records truncated from the destination at failover", "the destination, after a failover"},
	Discarded:   {"records truncated at failback that the new source lacks", "the old source, after a failback"},
	Trimmed:     {"records dropped in a full re-copy, below the new source's log start", "the mirror, which at failback is the old source"},
	CopiedAgain: {"truncated records that the new source or writable cluster still has", "the mirror, which at failback is the old source"},
	Followed:    {"records truncated from the mirror because the source lost them", "the mirror, which at failback is the old source"},
	Unexplained: {"records truncated by log alignment that no failover explains", "the mirror, or the old source after a failover"},
	Duplicates:  {"records written both before and after a producer reset", "the destination, after a failover"},
	TurnedRound: {"transactions aborted at failover but committed on the source",
		"the destination, after a transaction and a failover; in an allowance, the old source"},
	Hanging: {"open transactions that no coordinator will end", "any cluster, after a transaction"},
	Faulted: {"records removed by an unclean election or a power loss on the whole ISR", "the cluster with that fault"},
}

// String is the heading's word.
func (h Heading) String() string { return headings[h] }

// Doc says what stands under the heading: records, where nothing else is said.
func (h Heading) Doc() string { return headingDocs[h].counts }

// Cluster says on which cluster the category is counted, and from when.
func (h Heading) Cluster() string {
	if int(h) >= len(headingDocs) {
		return "any cluster"
	}
	return headingDocs[h].cluster
}

// Headings are all headings, in the order of the loss report.
func Headings() (list []Heading) {
	return numbered(len(headings), func(h int) Heading { return Heading(h) })
}

func parseReportIs(l *line) Expectation {
	heading := Heading(l.keywordIndex(headings))
	tp, n, atMost := l.partitionCount(1 << 53)
	return ReportIs{heading, tp, n, atMost}
}

// AppendText appends the expectation.
func (e ReportIs) AppendText(dst []byte) []byte {
	return fmt.Appendf(dst, "%v %v%s%d", e.Heading, e.TP, countOperator(e.AtMost), e.N)
}

// Check compares the number of records.
func (e ReportIs) Check(v View) error {
	n := total(e, v, func(e ReportIs) int64 { return v.Listed(e.Heading, e.TP) })
	unit := "record"
	if e.Heading == TurnedRound || e.Heading == Hanging {
		unit = "transaction"
	}
	listed := func() string {
		return fmt.Sprintf("the loss report has %s of %v as %v", spell.Several(n, unit, unit+"s"), e.TP, e.Heading)
	}
	var others int64
	var losses []string
	if view, ok := v.(boundView); ok && e.AtMost {
		others, losses = view.OtherLosses(e)
	}
	switch {
	case n+others == e.N, e.AtMost && n+others < e.N:
		return nil
	case !e.AtMost:
		return withCount(n, errors.New(listed()))
	case others == 0:
		return withCount(n, fmt.Errorf("%s, above the bound of %d", listed(), e.N))
	case n > 0:
		losses = slices.Insert(losses, 0, listed())
	}
	return withCount(n+others, Mismatch{Kind: FoundOtherLosses}.Errorf("%s lost in all categories, above the bound of %d: %s",
		spell.Several(n+others, "record is", "records are"), e.N, joinLosses(losses)))
}
