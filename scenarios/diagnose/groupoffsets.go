package diagnose

import (
	"cmp"
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/scenarios/diagnose/result"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// noteInitialOffsets gives the journal the scenario's initial offsets. They are all from time 0, so the order of their lines means nothing.
// A group commits rising offsets, so the highest counts as the latest.
func (o *Observer) noteInitialOffsets() {
	byOffset := func(a, b format.InitialOffset) int { return cmp.Compare(a.Offset, b.Offset) }
	for _, x := range slices.SortedStableFunc(slices.Values(o.run.Layout().Scenario.Initial.Offsets), byOffset) {
		c, p := o.run.Partition(x.TP)
		o.journal.AddInitialOffset(result.GroupOffset{Group: o.run.Layout().Node[x.Group], Cluster: c, Partition: p}, x.Offset)
	}
}

// checkedBy returns what a failed statement has expected or awaited, or nil.
func checkedBy(f runner.Failure) format.Expectation {
	if f.Expect != nil {
		return f.Expect.Do
	}
	becomes, _ := f.Awaited().(format.Becomes)
	return becomes.Expectation
}

// explainGroupOffsets says what a group's offsets have to do with a condition that has just failed, which may be nil. Records that were
// read again explain only a count that is too high. Skips have their cause in the result table.
func (o *Observer) explainGroupOffsets(condition format.Expectation) string {
	if condition == nil {
		return ""
	}
	v := o.run.Checked()
	var counted, outdated []result.GroupOffset
	var got, want int64
	for _, part := range format.PerPartition(condition, v) {
		switch e := part.(type) {
		case format.ReadsAre:
			counted, got, want = o.offsetsOf(e.Client), v.Read(e.Client), e.N
		case format.GroupReadIs:
			if again, _ := v.GroupReads(e.Client, e.TP); !e.PassedOver {
				counted, got, want = append(counted, o.offsetOf(e.Client, e.TP)), got+again, e.N
			}
		case format.CommittedIs:
			if offset, _, exists := v.Committed(e.Client, e.TP); e.Offset >= 0 && (!exists || offset < e.Offset) {
				outdated = append(outdated, o.offsetOf(e.Client, e.TP))
			}
		}
	}
	if got <= want {
		counted = nil
	}
	journal := o.journal
	return cmp.Or(journal.WhyReadAgain(o.run.Ledger(), counted), journal.WhyOutdated(o.run.Ledger(), outdated))
}

// exactlyCountedBy returns the offsets at which a condition counts exactly what a group has read, or has read again.
func (o *Observer) exactlyCountedBy(condition format.Expectation) (offsets []result.GroupOffset) {
	for _, part := range format.PerPartition(condition, o.run.Checked()) {
		switch e := part.(type) {
		case format.ReadsAre:
			return o.offsetsOf(e.Client)
		case format.GroupReadIs:
			if !e.PassedOver && !e.AtMost {
				offsets = append(offsets, o.offsetOf(e.Client, e.TP))
			}
		}
	}
	return offsets
}

func (o *Observer) offsetOf(group string, tp format.TP) result.GroupOffset {
	c, p := o.run.Partition(tp)
	return result.GroupOffset{Group: o.run.Layout().Node[group], Cluster: c, Partition: p}
}

// offsetsOf returns a group's offsets for every partition on every cluster.
func (o *Observer) offsetsOf(group string) (offsets []result.GroupOffset) {
	for _, p := range o.run.Ledger().Partitions() {
		for c := range id.Cluster(o.run.Ledger().Clusters) {
			offsets = append(offsets, result.GroupOffset{Group: o.run.Layout().Node[group], Cluster: c, Partition: p})
		}
	}
	return offsets
}
