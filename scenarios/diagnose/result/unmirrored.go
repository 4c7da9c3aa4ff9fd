package result

import (
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/wording"
)

// neverMirrored explains why cluster to lacked a topic that no mirror had been given at m, when something happened that the clause then
// describes.
func (q *inquiry) neverMirrored(to id.Cluster, m moment, then string) cause {
	c := blame(nil, "the topic had never been mirrored to %s when %s.", q.name(to), then)
	if q.existedOn(to, m) {
		return c.advise("Add it to a `start`, which discards what was written only to %s.", q.name(to))
	}
	return c.advise("Add it to a `start`.")
}

// nameTaken is like neverMirrored, for a cluster that had a namesake. No step of the mirror would have helped, so it advises none.
func (q *inquiry) nameTaken(to id.Cluster, then string) cause {
	return blame(nil, "the topic had never been mirrored to %s when %s. Cluster %[1]s has another topic of that name, "+
		"so it refuses a start with INCONSISTENT_TOPIC_ID.", q.name(to), then)
}

// hadNamesake reports whether cluster c had a topic with the same name and another ID at m.
func (q *inquiry) hadNamesake(c id.Cluster, m moment) bool {
	return slices.ContainsFunc(q.ledger.Topics, func(t *ledger.Topic) bool {
		other := topicInquiry(q.ledger, q.Journal, t.ID)
		return other.topicID != q.topicID && other.topic == q.topic && other.existedOn(c, m)
	})
}

// separateTopics lists the topics of one name with which some clusters end. It returns "" unless they have several IDs.
func (q *inquiry) separateTopics(name string, clusters ...id.Cluster) string {
	var topics []string
	for _, t := range q.ledger.Topics {
		other := topicInquiry(q.ledger, q.Journal, t.ID)
		has := func(c id.Cluster) bool { return other.topic == name && other.existedOn(c, q.end()) }
		if i := slices.IndexFunc(clusters, has); i >= 0 {
			topics = appendNew(topics, q.name(clusters[i])+"/"+name)
		}
	}
	if len(topics) < 2 {
		return ""
	}
	return wording.And(topics)
}

// existedOn reports whether cluster c had the topic at m. The journal lacks the initial state, so the next change decides that, or else
// the final state.
func (q *inquiry) existedOn(c id.Cluster, m moment) bool {
	next := first(q.ofTopic, m, func(e *entry) bool { return on(topicCreated, c)(e) || on(topicRemoved, c)(e) })
	if next != nil {
		return next.kind == topicRemoved
	}
	pt := q.ledger.Seek(id.Partition{Topic: q.topicID})
	return pt != nil && pt.In[c].Registered
}
