package outside

import (
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// topicFilterKey names the register that says whether one list of a mirror lets a topic through. It outlives a deletion of the topic.
func topicFilterKey(c id.Cluster, m id.Mirror, t id.Topic, exclude bool) key {
	return topicKey(c, 0, event.TopicFilterValue, uint64(m)<<32|uint64(t)<<1|id.Bit64(exclude))
}

func (h *history) topicFilterValue(e *event.Event) registerValue {
	filter := typed.AsTopicFilterValue(e)
	v := registerValue{topicFilterKey(h.Cluster[e.Node], filter.Mirror, filter.Topic, filter.Exclude), rejects, filter.Stage}
	if filter.Passes {
		v.value = passes
	}
	return v
}

// selectsTopic is selectsGroup for a topic.
func (h *history) selectsTopic(m *Mirror, t id.Topic, from, to int) (may, must bool) {
	filters := []key{topicFilterKey(m.Cluster, m.ID, t, false), topicFilterKey(m.Cluster, m.ID, t, true)}
	return h.selects(filters, inclusion{m.Cluster, m.ID, t, id.None}, from, to)
}

// indexExclusions adds the stop that the sync may make of t, from each request that excludes it until the exclusion is certainly over.
func (h *history) indexExclusions(m *Mirror, t id.Topic) {
	writes := h.writes[topicFilterKey(m.Cluster, m.ID, t, true)]
	for _, w := range writes {
		if declared := w.until == 0; declared || w.value != rejects {
			continue
		}
		stop := write{value: int64(record.WantStopped), called: w.called, until: h.end()}
		for _, later := range writes {
			if later.certain && later.value == passes && later.called > w.until {
				stop.until = min(stop.until, later.done)
			}
		}
		h.add(desiredKey(m, t), stop)
	}
}
