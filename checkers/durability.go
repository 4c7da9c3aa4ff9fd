package checkers

import (
	"mirrorsim/checkers/internal/codes"
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
)

// durability: a record acknowledged with acks=all stays in the leader's log of its cluster until retention or
// DeleteRecords removes it or the cluster is aligned to another one; from then on loss-accounted judges it. It is looked
// for when it is acknowledged, whenever somebody becomes leader, when a leader cuts its own log, and at the end. The
// direct log checker calls the same fact a lost write. acks=1 promises nothing across a failover and is left out, and so
// is an acknowledgement that arrives in another era than the one it was asked for in.
//
// What compaction removed is gone rightly, as far as it lay below the last stable offset.
//
// An unclean election, and a power loss on every ISR member at once, are beyond the budget: what was appended before it
// and is missing then makes the run one for which nothing is promised.
type durability struct{}

// Properties are those that this checker judges.
func (*durability) Properties() []ID { return []ID{Durability, LinearizableLog} }

// Kinds are the events that it looks at.
func (*durability) Kinds() []event.Kind {
	return []event.Kind{event.BecameLeader, event.Truncated, event.ProduceReturned, event.Compacted}
}

// Clone is the checker itself, which keeps nothing.
func (c *durability) Clone() Checker { return c }

// AppendState has nothing to add to the ledger's.
func (*durability) AppendState(dst []byte) []byte { return dst }

// Observe judges e.
func (c *durability) Observe(l *Ledger, e *event.Event, r *Reporter) {
	pt := l.Part(e.Partition)
	if e.Kind == event.ProduceReturned {
		if l.Was.Closed && e.To == codes.OK && l.Was.Op.Acks == codes.AcksAll {
			r.Exercised(Durability)
			c.lost(l, pt, id.Cluster(e.From), e, r)
		}
		return
	}
	if e.Kind == event.Compacted {
		c.compacted(l, pt, e, r)
		return
	}
	cl := l.Cluster(e.Node)
	if cp := pt.In[cl]; len(cp.Acked) > 0 && !cp.Mirrored && cp.Current(e.Node, pt.Replicas[e.Node]) {
		r.Exercised(Durability)
		c.lost(l, pt, cl, e, r)
	}
}

func (*durability) lost(l *Ledger, pt *ledger.Part, cl id.Cluster, e *event.Event, r *Reporter) {
	for i := range l.Missing {
		m := &l.Missing[i]
		n := pt.In[cl].Leader
		reportLost(l, pt, n, &m.Ack, e.Index, r)
		if m.Excused != "" {
			why := m.Excused + " caused the loss of " + ledger.Spell(m.Ack.Batch) + " of " + l.Where(pt, cl)
			r.Excused(Durability, why)
			r.Excused(LinearizableLog, why)
		}
	}
}

func reportLost(l *Ledger, pt *ledger.Part, n id.Node, a *ledger.Ack, index uint64, r *Reporter) {
	text := ledger.Spell(a.Batch) + ", which was acknowledged to " + l.Name(a.Client) + " with acks=all"
	facts := [2]string{"the log had " + text, l.Replica(pt, n) + " is the leader, with log end offset " +
		ledger.Num(pt.Replicas[n].End) + ", and does not have the batch"}
	events := [2]uint64{a.Index, index}
	r.Violated(Durability, Violation{Sentence: "leader " + l.Replica(pt, n) + " is missing the batch at " + text, Facts: facts, Events: events})
	r.Violated(LinearizableLog, Violation{Sentence: "lost write: leader " + l.Replica(pt, n) + " is missing the batch at " + text,
		Facts: facts, Events: events})
}

// compacted judges how far a cleaner went: what is not decided, at or above the last stable offset, is not its own.
func (*durability) compacted(l *Ledger, pt *ledger.Part, e *event.Event, r *Reporter) {
	r.Exercised(Durability)
	stable := pt.Replicas[e.Node].LastStable()
	if e.End <= stable {
		return
	}
	r.Violated(Durability, ledger.Complaint(l.Replica(pt, e.Node)+" was compacted up to offset "+ledger.Num(e.End)+
		", beyond its last stable offset "+ledger.Num(stable), "the last stable offset is "+ledger.Num(stable),
		"compaction removed records up to offset "+ledger.Num(e.End), 0, e))
}

// Finish looks for every acknowledged append of the present era in the final log of its leader.
func (c *durability) Finish(l *Ledger, r *Reporter) {
	for _, x := range l.Index {
		pt := l.Parts[x.Slot]
		for cl, cp := range pt.In {
			s := l.LeaderLog(pt, id.Cluster(cl))
			if cp.Mirrored || s == nil || s.Role == NoRole && s.LostEnd > 0 {
				continue // or it is back from a power loss, and does not lead: the controller has not heard of it yet
			}
			for i := range cp.Acked {
				a := &cp.Acked[i]
				if a.Era != cp.Era || a.Gone {
					continue
				}
				r.Exercised(Durability)
				r.Exercised(LinearizableLog)
				if !cp.Lacks(a, s) {
					continue
				}
				reportLost(l, pt, cp.Leader, a, 0, r)
				if a.Batch.LeaderEpoch < cp.ExcusedBelow {
					r.Excused(Durability, cp.Excuse)
					r.Excused(LinearizableLog, cp.Excuse)
				}
			}
		}
	}
}
