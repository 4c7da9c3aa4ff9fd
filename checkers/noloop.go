package checkers

import (
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// noLoop: no record is mirrored back to the partition it came from while it is still mirrored from there. When a leader
// appends a record from its mirror, the mirrors that run are followed up to where the record came from: a cluster that is a
// mirror and whose replicas have all appended the record since its run began has it from its source. Where that leads back
// to the appending cluster, the record goes round. A source that has held the record from before its run, or does not hold
// it any more, ends the search. A failback copies an old source's records back to it, but the mirror from there is stopped
// by then.
type noLoop struct{ plain }

// Properties are those that this checker judges.
func (*noLoop) Properties() []ID { return []ID{NoLoop} }

// Kinds are the events that it looks at.
func (*noLoop) Kinds() []event.Kind { return []event.Kind{event.Appended} }

// Clone is the checker itself, which keeps nothing.
func (c *noLoop) Clone() Checker { return c }

// Observe judges e.
func (*noLoop) Observe(l *Ledger, e *event.Event, r *Reporter) {
	if event.Origin(e.Cause) != event.FromMirror || !e.Batch.IsData() {
		return
	}
	pt, c := l.Part(e.Partition), l.Cluster(e.Node)
	first := l.AligningTo(pt.In[c], c)
	if first == ledger.NoCluster || len(pt.In[first].Mirrors) == 0 {
		return
	}
	r.Exercised(NoLoop)
	from, path := first, l.Topology.Names.Cluster(c)
	for range l.Clusters {
		path = l.Topology.Names.Cluster(from) + "→" + path
		if from == c {
			break
		}
		if !hasMirrored(l, pt, from, e.Batch) {
			return
		}
		if from = l.AligningTo(pt.In[from], from); from == ledger.NoCluster {
			return
		}
	}
	if from != c {
		return
	}
	b := ledger.Contents(e.Batch)
	r.Violated(NoLoop, ledger.Complaint(l.Replica(pt, e.Node)+" appended "+b+" from its source "+l.Topology.Names.Cluster(first)+
		", but the batch has come back through a mirror loop: "+path, l.Where(pt, first)+" mirrored "+b+" and is still mirroring",
		l.Replica(pt, e.Node)+" appended "+b+" from its source", pt.In[first].Began, e))
}

// hasMirrored tells whether cluster c, in its present run, has mirrored the records of b: it holds them, and all its
// replicas that do have appended them since the run began. A PREPARING that is merely stored mirrors nothing: it may never
// be committed, and the partition reads STOPPED, and takes records of its own, as before.
func hasMirrored(l *Ledger, pt *ledger.Part, c id.Cluster, b *record.Batch) bool {
	cp, held := pt.In[c], false
	for n, s := range pt.Replicas {
		if s == nil || l.Cluster(id.Node(n)) != c {
			continue
		}
		if x := s.At(b.Base); x != nil && ledger.SameRecords(x.Batch, b) {
			if held = true; x.Index < cp.Began || x.Produced { // a deposed leader takes writes after the run has begun
				return false
			}
		}
	}
	return held && cp.Mirrored && cp.Begun
}
