package replication

import (
	"cmp"
	"maps"
	"slices"

	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/spell"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
)

// followerKeepsShared checks that a follower truncates no record that its leader had when it asked for the truncation. Until the
// follower has copied it again, such a record has one replica fewer.
//
// Logs only grow at the end, so a follower that lacks older records has to drop newer ones to get them. That is allowed: below
// its log start offset, or in a gap that compaction left in favour of a record that is now truncated.
// It may also replace a corrupt batch.
//
// The state is the event of the last response, by partition, that asked each broker to truncate.
type followerKeepsShared struct {
	checks.Defaults
	asked map[replicaID]uint64
}

type replicaID struct {
	partition id.Partition
	broker    id.Node
}

func (r replicaID) hash() uint64 {
	return event.Mix(1, uint64(r.broker)<<40|uint64(r.partition.Word())<<8)
}

func (*followerKeepsShared) Properties() []property.ID {
	return []property.ID{property.FollowerKeepsShared}
}

func (*followerKeepsShared) Kinds() []event.Kind {
	return []event.Kind{event.FetchAnswered, event.Truncated}
}

func (c *followerKeepsShared) Clone() checks.Checker {
	return &followerKeepsShared{asked: maps.Clone(c.asked)}
}

// AppendState appends which replicas have been asked to truncate. The sum does not depend on the order of the map.
func (c *followerKeepsShared) AppendState(dst []byte) []byte {
	var sum uint64
	for who := range c.asked {
		sum += who.hash()
	}
	return ledger.Words(dst, sum)
}

func (c *followerKeepsShared) Observe(l *ledger.Ledger, e *event.Event, r *checks.Reporter) {
	if e.Kind == event.Truncated {
		c.truncated(l, e, r)
		return
	}
	if fetch := typed.AsFetchAnswered(e); fetch.Fetcher == event.Follower && (fetch.Diverging || fetch.Code == wire.OffsetOutOfRange) {
		if c.asked == nil {
			c.asked = map[replicaID]uint64{}
		}
		c.asked[replicaID{e.Partition, fetch.To}] = e.Index
	}
}

func (c *followerKeepsShared) truncated(l *ledger.Ledger, e *event.Event, r *checks.Reporter) {
	pt, who := l.Seek(e.Partition), replicaID{e.Partition, e.Node}
	follower, asked := pt.Replicas[e.Node], cmp.Or(c.asked[who], e.Index)
	delete(c.asked, who)
	leader := l.Log(follower.Leader, pt.ID)
	if follower.Role != ledger.Following || leader == nil || len(l.Cut) == 0 {
		return
	}
	r.Exercised(property.FollowerKeepsShared)
	logEnd := typed.AsTruncated(e).LogEnd
	start := max(leader.Start, logEnd) // a log restarts at the start that its leader had when it responded
	i := slices.IndexFunc(l.Cut, func(x ledger.Entry) bool { return x.Batch.Last >= start })
	if i < 0 || l.Logs.Refills(e) || follower.Corrupt {
		return
	}
	b := l.Cut[i].Batch
	if x := leader.At(b.Base); b.IsData() && leader.Holds(b) && x.Now != nil && x.Index < asked {
		subject := checks.Replica(l, symptom.NeedlessTruncation, pt, e.Node).On(follower.Leader).Batch(b)
		lost := "follower " + subject.Replica() + " truncated to offset " + spell.Num(logEnd) + " and discarded " + spell.Contents(b)
		held := "its leader " + l.Name(follower.Leader) + " has the same batch"
		r.Violated(property.FollowerKeepsShared, subject.Complaint(lost+", but "+held, held, lost, x.Index, e))
	}
}
