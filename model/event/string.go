package event

import (
	"fmt"
	"strings"
)

// String formats the event on one line with the fields that its kind declares. Nodes and topics appear as numbers.
func (e Event) String() string {
	text := fmt.Sprintf("#%d %v node %d %v", e.Index, e.At, e.Node, e.Kind)
	if int(e.Kind) >= Kinds {
		return text
	}
	values := map[string]any{
		"Peer": e.Peer, "Mirror": e.Mirror, "From": e.From, "To": e.To, "Cause": e.Cause,
		"Partition":   fmt.Sprintf("%d-%d", e.Partition.Topic, e.Partition.Index),
		"LeaderEpoch": e.LeaderEpoch, "BatchEpoch": e.BatchEpoch, "Offset": e.Offset, "End": e.End,
		"ProducerID": e.ProducerID, "Sequence": e.Sequence, "Op": e.Op, "Digest": fmt.Sprintf("%#x", e.Digest),
	}
	if e.Batch != nil {
		values["Batch"] = fmt.Sprintf("%d-%d@%d", e.Batch.Base, e.Batch.Last, e.Batch.LeaderEpoch)
	}
	for _, field := range schemas[e.Kind].Fields {
		name, meaning, explained := strings.Cut(field, ":")
		text += fmt.Sprintf(" %s=%v", name, values[name])
		if explained {
			text += fmt.Sprintf(" (%s)", meaning)
		}
	}
	return text
}
