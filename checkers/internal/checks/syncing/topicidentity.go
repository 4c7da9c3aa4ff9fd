package syncing

import (
	"slices"

	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/internal/facts/committed"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/spell"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// topicIdentityChecker: records of two topic ids never meet in one log. A batch that a leader appends for a client must be of an
// operation on that topic id; one from a mirror must stand, or have stood, in the source's log of that id, and a follower's
// in its leader's. Where the batch is not found there it is looked for under the other topic ids of that cluster: it may
// have been cut since it was sent, so only one that is found elsewhere is a violation.
type topicIdentityChecker struct{ checks.Defaults }

func (topicIdentityChecker) Properties() []property.ID { return []property.ID{property.TopicIdentity} }

func (topicIdentityChecker) Kinds() []event.Kind { return []event.Kind{event.Appended} }

func (c topicIdentityChecker) Clone() checks.Checker { return c }

func (topicIdentityChecker) Observe(l *ledger.Ledger, e *event.Event, r *checks.Reporter) {
	appended := typed.AsAppended(e)
	if len(l.Metadata.Topics) < 2 || !appended.Batch.IsData() {
		return
	}
	pt, cl := l.Seek(e.Partition), l.Cluster(e.Node)
	from, found := cl, false
	switch appended.Origin {
	case event.FromClient:
		r.Exercised(property.TopicIdentity)
		found = called(pt.In[cl], appended.Batch)
	case event.FromMirror:
		r.Exercised(property.TopicIdentity)
		if from = l.Mirrors.RunningFrom(pt.In[cl], cl); from == ledger.NoCluster {
			return
		}
		found = someHolds(l, pt, from, e.Node, appended.Batch)
	case event.FromLeader:
		found = someHolds(l, pt, cl, e.Node, appended.Batch)
	default:
		return
	}
	if !found {
		checkOtherTopics(l, pt, from, appended, e, r)
	}
}

// called tells whether the batch is of an operation of a client that is under way.
func called(cp *ledger.ClusterPart, b *record.Batch) bool {
	return slices.ContainsFunc(cp.Pending, func(o ledger.Op) bool { return o.Crc == b.CRC })
}

// someHolds tells whether a replica of cluster c, other than that on node n, has the records of b at their offsets.
func someHolds(l *ledger.Ledger, pt *ledger.Part, c id.Cluster, n id.Node, b *record.Batch) bool {
	if s := l.Logs.OfLeader(pt, c); s != nil && pt.In[c].Leader != n && s.Mirrors(b) {
		return true
	}
	for m, s := range pt.Replicas {
		if s != nil && id.Node(m) != n && l.Cluster(id.Node(m)) == c && s.Mirrors(b) {
			return true
		}
	}
	return false
}

// checkOtherTopics looks for the batch under the other topic ids on cluster from.
func checkOtherTopics(l *ledger.Ledger, pt *ledger.Part, from id.Cluster, appended typed.Appended, e *event.Event, r *checks.Reporter) {
	for _, x := range l.Parts {
		if x.ID.Topic == pt.ID.Topic {
			continue
		}
		client := appended.Origin == event.FromClient
		nonEmpty := func(b committed.Batch) bool { return b.Size() > 0 && appended.Batch.Size() > 0 } // an emptied batch matches any
		if client && !called(x.In[from], appended.Batch) || !client && !x.In[from].History.Has(appended.Batch, nonEmpty) {
			continue
		}
		subject := checks.Replica(l, symptom.WrongTopic, pt, e.Node).Batch(appended.Batch)
		where := l.Where(x, from)
		fact := "the batch at " + spell.Contents(appended.Batch) + " belongs to " + where
		r.Violated(property.TopicIdentity, subject.Complaint(subject.Replica()+" appended "+spell.Contents(appended.Batch)+" from "+where+
			", which has a different topic id ("+spell.Num(int64(x.ID.Topic))+", not "+spell.Num(int64(pt.ID.Topic))+")", fact,
			subject.Replica()+" appended that batch", 0, e))
		return
	}
}
