package intent

import (
	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/internal/facts/committed"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/spell"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/record"
)

// noLoopChecker: no record is mirrored back to the partition it came from while it is still mirrored from there. When a leader
// appends a record from its mirror, the mirrors that run are followed up to where the record came from: a cluster that is a
// mirror and has copied the record since its run began has it from its source. Where that leads back
// to the appending cluster, the record goes round. A source that has held the record from before its run, or does not hold
// it any more, ends the search. A failback copies an old source's records back to it, but the mirror from there is stopped
// by then.
type noLoopChecker struct{ checks.Defaults }

func (noLoopChecker) Properties() []property.ID { return []property.ID{property.NoLoop} }

func (noLoopChecker) Kinds() []event.Kind { return []event.Kind{event.Appended} }

func (c noLoopChecker) Clone() checks.Checker { return c }

func (noLoopChecker) Observe(l *ledger.Ledger, e *event.Event, r *checks.Reporter) {
	appended := typed.AsAppended(e)
	if appended.Origin != event.FromMirror || !appended.Batch.IsData() {
		return
	}
	pt, c := l.Seek(e.Partition), l.Cluster(e.Node)
	first := l.Mirrors.RunningFrom(pt.In[c], c)
	if first == ledger.NoCluster || len(pt.In[first].Mirrors) == 0 {
		return
	}
	r.Exercised(property.NoLoop)
	from, path := first, l.Topology.Names.Cluster(c)
	for range l.Clusters {
		path = l.Topology.Names.Cluster(from) + "→" + path
		if from == c {
			break
		}
		if !hasMirrored(pt.In[from], appended.Batch) {
			return
		}
		if from = l.Mirrors.RunningFrom(pt.In[from], from); from == ledger.NoCluster {
			return
		}
	}
	if from != c {
		return
	}
	subject := checks.Replica(l, symptom.MirrorLoop, pt, e.Node).Batch(appended.Batch)
	b := spell.Contents(appended.Batch)
	r.Violated(property.NoLoop, subject.Complaint(subject.Replica()+" appended "+b+" from its source "+l.Topology.Names.Cluster(first)+
		", but the batch has come back through a mirror loop: "+path, l.Where(pt, first)+" mirrored "+b+" and is still mirroring",
		subject.Replica()+" appended "+b+" from its source", pt.In[first].Began, e))
}

// hasMirrored reports whether a cluster holds the records of b, and has copied them from its source in its present run.
func hasMirrored(cp *ledger.ClusterPart, b *record.Batch) bool {
	return cp.Mirrored && cp.History.Has(b, func(x committed.Batch) bool { return x.Held && x.Mirrored > cp.Began })
}
