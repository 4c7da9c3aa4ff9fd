package result

import (
	"fmt"

	"mirrorsim/checkers/spell"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/diagnose/internal/timeline"
	"mirrorsim/scenarios/format"
)

// resetNotes describes each reset-offset step that has moved a group beyond its last commit in the partition. An operator's reset is no
// loss, so no count shows what it has jumped over. Nobody has chosen the resets of a generated scenario, so they get no note.
func (q *inquiry) resetNotes() (notes []string) {
	if q.timeline == nil || q.scenario.Origin.Has(format.Generated) {
		return nil
	}
	for i := range q.ofPart {
		stored := &q.ofPart[i]
		reset := q.resetBehind(stored)
		if reset == nil {
			continue
		}
		if read := (offsetInquiry{inquiry: q, group: stored.Group}).lastCommit(stored.Moment); read != nil && read.To < stored.To {
			notes = append(notes, fmt.Sprintf("Jumped over by %v: %s of %v, after the last commit of %s.", reset,
				spell.Several(stored.To-read.To, "offset", "offsets"), q.partitionOn(stored.Cluster), q.names.Node(stored.Group)))
		}
	}
	return notes
}

// resetBehind returns the reset-offset step that has stored a group's offset. It returns nil for any other entry, and for nil.
func (q *inquiry) resetBehind(stored *entry) *step {
	if stored == nil || stored.Kind != timeline.OffsetStored || stored.Origin != record.CommitAdmin {
		return nil
	}
	return q.steps.Last(stored.Moment, func(s *step) bool {
		reset, _ := s.Do.(*format.ResetOffset)
		if a, ok := s.Do.(*format.ResetOffsetWithEpoch); ok {
			reset = &a.ResetOffset
		}
		return reset != nil && reset.Client == q.names.Node(stored.Group) && reset.To == stored.To &&
			offsetInquiry{inquiry: q, cluster: stored.Cluster}.isPartitionOrAll(reset.Partition)
	})
}
