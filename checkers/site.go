package checkers

import (
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
)

// locate sets the site of the violations that e has just revealed.
func (r *Reporter) locate(l *Ledger, e *event.Event) {
	r.unlocated = false
	site := property.Site{Check: e.Kind.String(), Cluster: l.ClusterOfEvent(e), Partition: e.Partition}
	for i := range r.rows {
		for k := range r.rows[i].kept {
			if v := &r.rows[i].kept[k]; v.Site.Check == "" {
				v.Site = site
			}
		}
	}
}

const hazard = property.Hazard

// withHarm returns v with a harm other than its property's default.
func withHarm(h property.Harm, v Violation) Violation {
	v.Harm = h
	return v
}
