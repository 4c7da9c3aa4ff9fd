package ledger

import (
	"cmp"

	"mirrorsim/checkers/internal/facts/committed"
	"mirrorsim/model/id"
)

// Fault describes a fault outside the fault model that damaged the evidence on any cluster after the event since, or returns "".
func (pt *Part) Fault(since uint64, evidence committed.Evidence) (why string) {
	for _, cp := range pt.In {
		why = cmp.Or(why, cp.History.Fault(since, evidence))
	}
	return why
}

// internalFault is like [Part.Fault] for the internal topics of cluster c.
func (hs *Histories) internalFault(c id.Cluster, since uint64, evidence committed.Evidence) (why string) {
	l := hs.ledger
	for i := 0; hs.internalDamage != "" && i < len(l.Parts); i++ {
		if pt := l.Parts[i]; l.Topic(pt).Internal {
			why = cmp.Or(why, pt.In[c].History.Fault(since, evidence))
		}
	}
	return why
}

func produced(x committed.Batch) bool { return x.Produced }
