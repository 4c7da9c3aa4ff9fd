package intent

import (
	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/spell"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
)

// oneWritableSide: once one side of a mirror is fenced, at most the other one is writable. The operator fences a side by
// making it a mirror of the other: from the moment at which a leader begins to act on PREPARING until STOPPED is stored,
// no leader that the metadata log names takes client writes there while one of the source does. A leader that was deposed
// and does not know it cannot commit what it takes, and is no side.
//
// After a stop both sides are writable until the operator fences the old source: that is no violation, and the loss report
// says how long it was (sides).
type oneWritableSide struct {
	checks.Defaults
	seen checks.PerCluster[bool] // it is being violated, and was reported
}

// Properties are those that this checker judges.
func (*oneWritableSide) Properties() []property.ID { return []property.ID{property.OneWritableSide} }

// Kinds are the events that it looks at.
func (*oneWritableSide) Kinds() []event.Kind {
	return []event.Kind{event.StateEntered, event.BecameLeader, event.WritableChanged, event.PartitionChanged, event.Appended}
}

// Clone copies what was reported.
func (c *oneWritableSide) Clone() checks.Checker { return &oneWritableSide{seen: c.seen.Copy()} }

// AppendState appends what was reported.
func (c *oneWritableSide) AppendState(dst []byte) []byte {
	for _, x := range c.seen.Rows {
		dst = append(dst, id.Bit(x))
	}
	return dst
}

// Observe judges e: whichever side it is about, the fenced sides of the partition are judged.
func (c *oneWritableSide) Observe(l *ledger.Ledger, e *event.Event, r *checks.Reporter) {
	if e.Kind == event.Appended && typed.AsAppended(e).Origin != event.FromClient {
		return
	}
	pt := l.Seek(e.Partition)
	for n, cp := range pt.In {
		if cp.Fenced {
			c.judge(l, pt, id.Cluster(n), e, r)
		}
	}
}

func (c *oneWritableSide) judge(l *ledger.Ledger, pt *ledger.Part, cl id.Cluster, e *event.Event, r *checks.Reporter) {
	cp := pt.In[cl]
	if e.Kind != event.Appended {
		r.Exercised(property.OneWritableSide)
	}
	seen := c.seen.At(l, pt, cl)
	// An append proves it, whatever the leader has said: one that does not know the stored state yet says nothing (D26).
	takes := l.PartWritable(pt, cl) || e.Kind == event.Appended && l.Cluster(e.Node) == cl && cp.Current(e.Node, pt.Replicas[e.Node])
	other := l.Mirrors.OtherWritable(pt, cl)
	if !takes || other == ledger.NoCluster {
		*seen = *seen && e.Kind == event.Appended
		return
	}
	if *seen {
		return
	}
	*seen = true
	subject := checks.Partition(l, symptom.WriteToMirror, pt, cl).On(cp.Leader, pt.In[other].Leader)
	fact1 := subject.Where() + " mirrors cluster " + l.Topology.Names.Cluster(other) + ", where " + l.Name(pt.In[other].Leader) +
		" accepts client writes"
	fact2 := l.Name(cp.Leader) + " accepts client writes in leader epoch " + spell.Num(int64(cp.LeaderEpoch))
	r.Violated(property.OneWritableSide, subject.Complaint(fact1+", but "+subject.Replica()+" also accepts them, in leader epoch "+
		spell.Num(int64(cp.LeaderEpoch)), fact1, fact2, cp.Began, e))
}
