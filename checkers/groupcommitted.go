package checkers

import (
	"fmt"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
)

// committedOffsets checks, for group-offset, that a coordinator treats an offset as committed only once its record is below the high
// watermark of __consumer_offsets.
type committedOffsets struct{ plain }

func (*committedOffsets) Properties() []ID { return []ID{GroupOffset} }

func (*committedOffsets) Kinds() []event.Kind { return []event.Kind{event.OffsetCommitted} }

func (c *committedOffsets) Clone() Checker { return c }

func (*committedOffsets) Observe(l *Ledger, e *event.Event, r *Reporter) {
	var uncommitted *ledger.Part
	for _, pt := range l.Parts {
		log := pt.Replicas[e.Node]
		if !l.Topics[pt.Topic].Offsets || log == nil || log.Position(e.End-1) == len(log.Log) {
			continue
		}
		for _, g := range log.Log[log.Position(e.End-1)].Batch.Groups {
			if g.Group.Client != e.Peer && g.Group.Name != "" { // an old history file does not name the group
				continue
			}
			if r.Exercised(GroupOffset); e.End <= log.HighWatermark {
				return
			}
			uncommitted = pt
		}
	}
	if uncommitted != nil {
		treats := fmt.Sprintf("%s treats offset %d of group %s in %s as committed", l.Name(e.Node), e.Offset, l.Name(e.Peer), l.Where(l.Part(e.Partition), l.Cluster(e.Node)))
		ends := fmt.Sprintf("the commit record ends at offset %d in %s, above the high watermark %d", e.End, l.Replica(uncommitted, e.Node), uncommitted.Replicas[e.Node].HighWatermark)
		r.Violated(GroupOffset, ledger.Complaint(treats+", but "+ends, ends, treats, 0, e))
	}
}
