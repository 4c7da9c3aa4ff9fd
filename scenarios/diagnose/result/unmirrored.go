package result

import (
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/diagnose/internal/timeline"
	"mirrorsim/scenarios/wording"
)

// neverMirrored explains why cluster to lacked a topic that no mirror had been given at m, when something happened that the clause then
// describes.
func (q *inquiry) neverMirrored(to id.Cluster, m moment, then string) cause {
	c := blame(nil, "the topic had never been mirrored to %s when %s.", q.name(to), then)
	if q.existedOn(q.topicID, to, m) {
		return c.advise("Add it to a `start`, which discards what was written only to %s.", q.name(to))
	}
	return c.advise("Add it to a `start`.")
}

// nameTaken is like neverMirrored, for a cluster that had a namesake. No step of the mirror would have helped, so it advises none.
func (q *inquiry) nameTaken(to id.Cluster, then string) cause {
	return blame(nil, "the topic had never been mirrored to %s when %s. Cluster %[1]s has anq.names.BaseName(t.ID) of that name, "+
		"so it refuses a start with INCONSISTENT_TOPIC_ID.", q.name(to), then)
}

// hadNamesake reports whether cluster c had a topic with the same name and another ID at m.
func (q *inquiry) hadNamesake(c id.Cluster, m moment) bool {
	return slices.ContainsFunc(q.ledger.Topics, func(t *ledger.Topic) bool {
		return t.ID != q.topicID && q.names.BaseName(t.ID) == q.topic && q.existedOn(t.ID, c, m)
	})
}

// separateTopics lists the topics of one name with which some clusters end. It returns "" unless they have several IDs.
func (q *inquiry) separateTopics(name string, clusters ...id.Cluster) string {
	var topics []string
	for _, t := range q.ledger.Topics {
		has := func(c id.Cluster) bool { return q.names.BaseName(t.ID) == name && q.existedOn(t.ID, c, q.log.End()) }
		if i := slices.IndexFunc(clusters, has); i >= 0 {
			topics = appendNew(topics, q.name(clusters[i])+"/"+name)
		}
	}
	if len(topics) < 2 {
		return ""
	}
	return wording.And(topics)
}

// existedOn reports whether cluster c had topic t at m. The timeline lacks the initial state, so the next change decides that, or else
// the final state.
func (q *inquiry) existedOn(t id.Topic, c id.Cluster, m moment) bool {
	next := q.log.Topics[t].First(m, func(e *entry) bool { return timeline.TopicCreated.On(c)(e) || timeline.TopicRemoved.On(c)(e) })
	if next != nil {
		return next.Kind == timeline.TopicRemoved
	}
	pt := q.ledger.Seek(id.Partition{Topic: t})
	return pt != nil && pt.In[c].Registered
}
