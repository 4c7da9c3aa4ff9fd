package narrate

import (
	"fmt"
	"strings"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
)

func (t *Teller) replica(e *event.Event) string {
	p := t.Names.Partition(e.Partition)
	switch x := typed.Unpack(e).(type) {
	case typed.Appended:
		if x.Origin != event.FromInternal && !strings.HasPrefix(t.Names.Topic(x.Partition.Topic), "__") {
			return appended(p, x)
		}
	case typed.Truncated:
		return truncated(p, x)
	case typed.FetchAnswered:
		if x.Diverging {
			return fmt.Sprintf("%s reports divergence to %s: epoch %d ends at offset %d", p, t.Names.Node(x.To), x.DivergingEpoch, x.End)
		}
	case typed.StartMoved:
		return fmt.Sprintf("%s log start offset moves from %d to %d", p, x.LogStartBefore, x.LogStart)
	case typed.ReplicaFailed:
		return p + " is offline: its log directory has failed"
	case typed.Compacted:
		return compacted(p, x)
	case typed.Refilled:
		return fmt.Sprintf("%s refills a compaction gap: batch %s has %d of its records", p, Span(x.BaseOffset, x.End-1), x.Batch.Size())
	case typed.ReplicaRemoved:
		return p + " replica and its log are deleted" + choose(x.Reassigned, " after a reassignment", "")
	case typed.TransactionForgotten:
		return fmt.Sprintf("%s forgets the open transaction at offset %d, whose records now count as committed", p, x.FirstOffset)
	case typed.ProducersReset:
		return fmt.Sprintf("%s resets producer state at offset %d (entries left: %d)", p, x.Offset, x.Entries)
	}
	return ""
}

var origins = [...]string{
	event.FromClient:      " from a producer",
	event.FromMirror:      " from the source",
	event.FromStop:        " while stopping",
	event.FromLeader:      " from the leader",
	event.FromCoordinator: " from the transaction coordinator",
}

func appended(partition string, write typed.Appended) string {
	batch := write.Batch
	what := ""
	if !batch.IsData() {
		what = batch.Control.String() + " marker "
	}
	return fmt.Sprintf("%s appends %s%s%s", partition, what, Span(batch.Base, batch.Last), AfterOffsets(write))
}

// AfterOffsets returns the end of the sentence on an append: the epoch and the origin of its batch.
func AfterOffsets(write typed.Appended) string {
	kind := choose(write.Batch.IsData() && write.Batch.Transactional, " (transactional)", "")
	return fmt.Sprintf("@%d%s%s", write.BatchEpoch, origins[write.Origin], kind)
}

var truncateCauses = [...]string{
	event.Diverged:        "diverging epoch",
	event.AlignedToLME:    "alignment to the LME",
	event.CutToLastStable: "last stable offset",
	event.BeyondLeader:    "offset out of range",
	event.RestartedAt:     "restart from an empty log",
}

func truncated(partition string, cut typed.Truncated) string {
	why := truncateCauses[cut.Cause]
	before, after := cut.LogEndBefore, cut.LogEnd
	switch {
	case after == before:
		return fmt.Sprintf("%s has nothing to truncate at offset %d (%s)", partition, before, why)
	case after > before:
		return fmt.Sprintf("%s drops its log, which ended at offset %d, and restarts empty at offset %d", partition, before, after)
	}
	return fmt.Sprintf("%s truncates from offset %d to %d (%s)", partition, before, after, why)
}

func compacted(partition string, compaction typed.Compacted) string {
	offsets := Span(compaction.BaseOffset, compaction.End-1)
	switch {
	case compaction.Batch == nil:
		return fmt.Sprintf("%s compaction removes batch %s", partition, offsets)
	case compaction.RecordsLeft == 0:
		return fmt.Sprintf("%s compaction empties batch %s, keeping its producer state", partition, offsets)
	}
	return fmt.Sprintf("%s compaction keeps %d of the records in batch %s", partition, compaction.RecordsLeft, offsets)
}
