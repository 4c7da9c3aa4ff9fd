package loss

import (
	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/internal/facts/committed"
	"mirrorsim/checkers/internal/facts/depend"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/spell"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// durability checks that a committed batch leaves a cluster's log only with a justified fate, in internal topics too. The ledger
// decides the fate. This checker reports the batches that have none, and verifies the two fates that a broker merely announces:
// deletion and compaction. What a mirror's own truncation loses is left to loss-accounted.
//
// The state is the highest log start offset that a leader of each partition has had.
type durability struct{ checks.PerCluster[int64] }

// Properties are those that this checker judges.
func (*durability) Properties() []property.ID {
	return []property.ID{property.Durability, property.LinearizableLog}
}

// Kinds are the events that it looks at.
func (*durability) Kinds() []event.Kind {
	return []event.Kind{event.BecameLeader, event.PartitionChanged, event.HighWatermark, event.Truncated, event.ProduceReturned,
		event.Recovered, event.StartMoved, event.Compacted}
}

// Clone implements Checker.
func (c *durability) Clone() checks.Checker { return &durability{c.Copy()} }

// AppendState implements Checker.
func (c *durability) AppendState(dst []byte) []byte {
	for i, start := range c.Rows {
		if start > 0 {
			dst = ledger.Words(dst, uint64(i), uint64(start))
		}
	}
	return dst
}

// Observe judges e.
func (c *durability) Observe(l *ledger.Ledger, e *event.Event, r *checks.Reporter) {
	pt, cl := l.Seek(e.Partition), l.Cluster(e.Node)
	switch e.Kind {
	case event.Compacted:
		checkCleaner(l, pt, e, r)
	case event.StartMoved:
		c.startMoved(l, pt, cl, typed.AsStartMoved(e).LogStart, e, r)
	case event.Recovered:
		c.startMoved(l, pt, cl, typed.AsRecovered(e).LogStart, e, r)
	case event.ProduceReturned:
		result := typed.AsProduceReturned(e)
		cl = result.Cluster
		if l.Was.Closed && result.Code == wire.OK && checks.AwaitsISR(&l.Was.Op) {
			r.Exercised(property.Durability)
		}
	case event.Truncated:
		if l.Topic(pt).Desired[cl] == record.WantMirroring || pt.In[cl].Mirrored {
			return
		}
	}
	for _, m := range l.Missing {
		reportLost(l, pt, cl, checks.StandingBroker(l, pt, cl), m.Ack, e.Index, r)
	}
}

// reportLost reports that the leader of a cluster, which may be id.None, lacks a committed batch.
func reportLost(l *ledger.Ledger, pt *ledger.Part, c id.Cluster, broker id.Node, a ledger.Ack, index uint64, r *checks.Reporter) {
	class := checks.PerRecord(r, l, depend.At(c, pt.ID), committed.Is(a.Batch))
	subject := checks.Partition(l, symptom.MissingRecord, pt, c).On(broker).Client(a.Client).Batch(a.Batch)
	text := spell.Batch(a.Batch) + ", which was committed"
	if a.Client != id.None {
		text = spell.Batch(a.Batch) + ", which was acknowledged to " + l.Name(a.Client) + " with acks=all"
	}
	leader := "leader " + subject.Where()
	if broker != id.None {
		leader = "leader " + l.Replica(pt, broker)
	}
	facts := [2]string{"the log had " + text, leader + " does not have the batch"}
	v := checks.WithHarm(property.DataLost, subject.Violation(leader+" is missing the batch at "+text, facts, [2]uint64{a.Index, index}))
	class.Violated(property.Durability, v)
	if v.Sentence = "lost write: " + v.Sentence; a.Client != id.None {
		class.Violated(property.LinearizableLog, v)
	}
}

// startMoved checks that a follower deletes no more than a leader has, and a mirror no more than a source has or its own
// retention.ms allows.
func (c *durability) startMoved(l *ledger.Ledger, pt *ledger.Part, cl id.Cluster, logStart int64, e *event.Event, r *checks.Reporter) {
	s, allowed := pt.Replicas[e.Node], *c.At(l, pt, cl)
	readOnly := l.Topic(pt).Seen[e.Node] != record.WantNone && s.Knows && s.Known != record.Stopped
	switch {
	case logStart <= allowed:
	case s.LeaderEpoch < 0, s.Role == ledger.Leading && (!readOnly || l.Expired): // an initial state, retention or DeleteRecords
		allowed = logStart
	case s.Role == ledger.Following && l.Log(s.Leader, pt.ID) == nil: // the history omits the leader
		return
	case s.Role == ledger.Leading:
		for source := range pt.In {
			allowed = max(allowed, *c.At(l, pt, id.Cluster(source)))
		}
	}
	if logStart > allowed {
		subject := checks.Replica(l, symptom.WrongDeletion, pt, e.Node).At(logStart)
		moved := subject.Replica() + " moved its log start offset to " + spell.Num(logStart)
		asked := "no writable leader has deleted records at or above offset " + spell.Num(allowed)
		r.Violated(property.Durability, subject.Complaint(moved+", but "+asked, asked, moved, 0, e))
	}
	highest := c.At(l, pt, cl)
	*highest = max(*highest, logStart)
}

// Finish checks the log of a leader that the run ended too early to see take over, and records whose replicas never came back.
func (*durability) Finish(l *ledger.Ledger, r *checks.Reporter) {
	for _, pt := range l.Parts {
		for c, cp := range pt.In {
			for _, a := range cp.Acked {
				if x := cp.History.Find(a.Batch); cp.Excuse != "" && x != nil && x.Held && !x.Expired &&
					!l.Logs.OnSomeDisk(pt, id.Cluster(c), a.Batch) {
					subject := checks.Partition(l, symptom.MissingRecord, pt, id.Cluster(c)).Batch(a.Batch)
					gone := spell.Batch(a.Batch) + " of " + subject.Where()
					v := subject.Violation("no replica has "+gone, [2]string{}, [2]uint64{})
					checks.Limit(r, cp.Excuse+" removed "+gone).Violated(property.Durability, checks.WithHarm(property.DataLost, v))
				}
			}
			s := l.Logs.OfLeader(pt, id.Cluster(c))
			if cp.Mirrored || s == nil || s.LostEnd > 0 && l.Logs.DiskDamaged(pt, cp.Leader) {
				continue
			}
			for _, a := range cp.Acked {
				r.Exercised(property.LinearizableLog)
				if x := cp.History.Find(a.Batch); cp.Lacks(&a, s) && x != nil && x.Held && x.Fate == committed.None && !x.Emptied &&
					!x.Expired && !s.Mirrors(a.Batch) {
					reportLost(l, pt, id.Cluster(c), cp.Leader, a, 0, r)
				}
			}
		}
	}
}
