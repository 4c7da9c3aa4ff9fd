package replication

import (
	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/spell"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/event"
)

// keepsCommitted checks, for log-matching, that a follower in the ISR has not just dropped records that its leader holds below the
// high watermark. Such a follower could be elected, cleanly, without them.
//
// Two losses are legitimate. A power loss or a corrupt disk takes a log's tail. And a mirror's previous leader may have told the
// follower of a truncation that the current leader has yet to make.
func keepsCommitted(l *ledger.Ledger, pt *ledger.Part, e *event.Event, r *checks.Reporter) {
	cluster := l.Cluster(e.Node)
	cp, leader, follower := pt.In[cluster], l.Logs.OfLeader(pt, cluster), pt.Replicas[e.Node]
	switch {
	case len(l.Cut) == 0 || leader == nil || leader == follower || !cp.ISR.Has(e.Node):
		return
	case e.Kind == event.Recovered && l.Logs.DiskDamaged(pt, e.Node):
		return
	case e.Kind == event.Truncated && len(cp.Mirrors) > 0 && follower.Leader != cp.Leader:
		return
	}
	r.Exercised(property.LogMatching)
	for i := range l.Cut {
		b := l.Cut[i].Batch
		if l.Cut[i].Now == nil || b.Last >= leader.HighWatermark || !leader.Holds(b) || leader.At(b.Base).Now == nil {
			continue
		}
		subject := checks.Replica(l, symptom.NeedlessTruncation, pt, e.Node).On(cp.Leader).Batch(b)
		lost := "ISR member " + subject.Replica() + " discarded " + spell.Contents(b)
		held := "leader " + l.Name(cp.Leader) + " has that batch below its high watermark " + spell.Num(leader.HighWatermark)
		r.Violated(property.LogMatching,
			checks.WithHarm(property.NeedlessRecopy, subject.Complaint(lost+", but "+held, held, lost, leader.At(b.Base).Index, e)))
		return
	}
}
