package responses

import (
	"fmt"

	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
)

// committedOffsetsChecker checks, for group-offset, that a coordinator treats an offset as committed only once its record is below the high
// watermark of __consumer_offsets.
type committedOffsetsChecker struct{ checks.Defaults }

func (committedOffsetsChecker) Properties() []property.ID { return []property.ID{property.GroupOffset} }

func (committedOffsetsChecker) Kinds() []event.Kind { return []event.Kind{event.OffsetCommitted} }

func (c committedOffsetsChecker) Clone() checks.Checker { return c }

func (committedOffsetsChecker) Observe(l *ledger.Ledger, e *event.Event, r *checks.Reporter) {
	commit := typed.AsOffsetCommitted(e)
	var uncommitted *ledger.Part
	for _, pt := range l.Parts {
		log := pt.Replicas[e.Node]
		if !l.Topic(pt).Offsets || log == nil || log.Position(commit.StoredEnd-1) == len(log.Log) {
			continue
		}
		for _, g := range log.Log[log.Position(commit.StoredEnd-1)].Batch.Groups {
			if g.Group.Client != commit.Group && g.Group.Name != "" { // an old history file does not name the group
				continue
			}
			r.Exercised(property.GroupOffset)
			if commit.StoredEnd <= log.HighWatermark {
				return
			}
			uncommitted = pt
		}
	}
	if uncommitted != nil {
		subject := checks.Partition(l, symptom.PrematureCommit, l.Seek(e.Partition), l.Cluster(e.Node)).Client(commit.Group).At(commit.Offset)
		treats := fmt.Sprintf("%s treats offset %d of group %s in %s as committed",
			l.Name(e.Node), commit.Offset, l.Name(commit.Group), subject.Where())
		ends := fmt.Sprintf("the commit record ends at offset %d in %s, above the high watermark %d",
			commit.StoredEnd, l.Replica(uncommitted, e.Node), uncommitted.Replicas[e.Node].HighWatermark)
		r.Violated(property.GroupOffset, subject.Complaint(treats+", but "+ends, ends, treats, 0, e))
	}
}
