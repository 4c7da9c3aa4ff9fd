package diagnose

import (
	"cmp"

	"mirrorsim/scenarios/diagnose/internal/timeline"
	"mirrorsim/scenarios/diagnose/result"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// checkedBy returns what a failed statement has expected or awaited, or nil.
func checkedBy(f runner.Failure) format.Expectation {
	if f.Part != nil {
		return f.Part
	}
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
	v, groups := o.run.Checked(), o.timeline.Groups
	var counted, outdated []timeline.GroupOffset
	var got, want int64
	for _, part := range format.PerPartition(condition, v) {
		switch e := part.(type) {
		case format.ReadsAre:
			counted, got, want = groups.OffsetsOf(e.Client), v.Read(e.Client), e.N
		case format.GroupReadIs:
			if again, _ := v.GroupReads(e.Client, e.TP); !e.PassedOver {
				counted, got, want = append(counted, groups.OffsetOf(e.Client, e.TP)), got+again, e.N
			}
		case format.CommittedIs:
			if offset, _, exists := v.Committed(e.Client, e.TP); e.Offset >= 0 && (!exists || offset < e.Offset) {
				outdated = append(outdated, groups.OffsetOf(e.Client, e.TP))
			}
		}
	}
	if got <= want {
		counted = nil
	}
	return cmp.Or(result.WhyReadAgain(o.timeline, counted), result.WhyOutdated(o.timeline, outdated))
}
