package runner

import (
	"cmp"
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/scenarios/diagnose/result"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/failure"
)

// noteInitialOffsets gives a journal the scenario's initial offsets. They are all from time 0, so the order of their lines means nothing.
// A group commits rising offsets, so the highest counts as the latest.
func (r *Execution) noteInitialOffsets(journal *result.Journal) {
	byOffset := func(a, b format.InitialOffset) int { return cmp.Compare(a.Offset, b.Offset) }
	for _, x := range slices.SortedStableFunc(slices.Values(r.Scenario.Initial.Offsets), byOffset) {
		c, p := r.wiring.partition(x.TP) // there is no world yet
		journal.AddInitialOffset(result.GroupOffset{Group: r.Node[x.Group], Cluster: c, Partition: p}, x.Offset)
	}
}

// checkedBy returns what a failed statement has expected or awaited, or nil.
func checkedBy(facts failure.Facts) format.Expectation {
	if facts.Expect != nil {
		return facts.Expect.Do
	}
	becomes, _ := facts.Awaited().(format.Becomes)
	return becomes.Expectation
}

// explainGroupOffsets says what a group's offsets have to do with a condition that has just failed, which may be nil. Records that were
// read again explain only a count that is too high. Skips have their cause in the result table.
func (r *Execution) explainGroupOffsets(condition format.Expectation) string {
	if condition == nil {
		return ""
	}
	v := view{r}
	var counted, outdated []result.GroupOffset
	var got, want int64
	for _, part := range format.PerPartition(condition, v) {
		switch e := part.(type) {
		case format.ReadsAre:
			counted, got, want = r.offsetsOf(e.Client), v.Read(e.Client), e.N
		case format.GroupReadIs:
			if again, _ := v.GroupReads(e.Client, e.TP); !e.PassedOver {
				counted, got, want = append(counted, r.offsetOf(e.Client, e.TP)), got+again, e.N
			}
		case format.CommittedIs:
			if offset, _, exists := v.Committed(e.Client, e.TP); e.Offset >= 0 && (!exists || offset < e.Offset) {
				outdated = append(outdated, r.offsetOf(e.Client, e.TP))
			}
		}
	}
	if got <= want {
		counted = nil
	}
	journal := r.Result.journal
	return cmp.Or(journal.WhyReadAgain(r.Ledger(), counted), journal.WhyOutdated(r.Ledger(), outdated))
}

// exactlyCountedBy returns the offsets at which a condition counts exactly what a group has read, or has read again.
func (r *Execution) exactlyCountedBy(condition format.Expectation) (offsets []result.GroupOffset) {
	for _, part := range format.PerPartition(condition, view{r}) {
		switch e := part.(type) {
		case format.ReadsAre:
			return r.offsetsOf(e.Client)
		case format.GroupReadIs:
			if !e.PassedOver && !e.AtMost {
				offsets = append(offsets, r.offsetOf(e.Client, e.TP))
			}
		}
	}
	return offsets
}

func (r *Execution) offsetOf(group string, tp format.TP) result.GroupOffset {
	c, p := r.partition(tp)
	return result.GroupOffset{Group: r.Node[group], Cluster: c, Partition: p}
}

// offsetsOf returns a group's offsets for every partition on every cluster.
func (r *Execution) offsetsOf(group string) (offsets []result.GroupOffset) {
	for _, p := range r.Ledger().Partitions() {
		for c := range id.Cluster(r.Ledger().Clusters) {
			offsets = append(offsets, result.GroupOffset{Group: r.Node[group], Cluster: c, Partition: p})
		}
	}
	return offsets
}
