package checks

import (
	"fmt"
	"slices"
	"strings"

	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
)

// Tally is the suite's side of a Reporter: it selects the properties and reads the verdicts. A checker has none of its methods.
type Tally struct{ Reporter }

// Select watches the properties with the given ids, or all if there is none. The error lists the valid ids.
func (r *Tally) Select(ids []string) error {
	for i := range r.selected {
		r.selected[i] = len(ids) == 0
	}
	for _, name := range ids {
		i := slices.IndexFunc(property.Table[:], func(p property.Property) bool { return p.ID == name })
		if i < 0 {
			var all []string
			for i := range property.Table {
				all = append(all, property.Table[i].ID)
			}
			return fmt.Errorf("unknown property %q; valid properties: %s", name, strings.Join(all, ", "))
		}
		r.selected[i] = true
	}
	return nil
}

// KeepAll lifts the bound on the violations that are kept.
func (r *Tally) KeepAll() { r.keepsAll = true }

// Selected reports whether p is watched.
func (r *Tally) Selected(p property.ID) bool { return r.selected[p] }

// Count returns the number of violations of p that have no excuse.
func (r *Tally) Count(p property.ID) uint64 { return r.rows[p].violated }

// DetectedAt returns the index of the event after which a violation of p first counted, or 0.
func (r *Tally) DetectedAt(p property.ID) uint64 { return r.rows[p].detected }

// Clone is a copy of which neither side sees the other's reports.
func (r *Tally) Clone() Tally {
	c := *r
	for i := range c.rows {
		c.rows[i].kept, c.rows[i].excuses = slices.Clip(r.rows[i].kept), slices.Clip(r.rows[i].excuses)
	}
	return c
}

// Verdict is what is known of p. A violation without an excuse counts, whatever else happened; where all have one, or the run is
// beyond what the property is promised for, it is not violated, and does not hold.
func (r *Tally) Verdict(p property.ID, finished bool) property.Verdict {
	x := &r.rows[p]
	v := property.Verdict{Property: p.String(), Occasions: max(x.occasions, x.violated+x.excused), Count: x.violated, Violations: x.kept,
		Why: x.why, Blind: x.blind, Suspended: x.suspended, NotJudged: x.notJudged}
	switch {
	case x.violated > 0 && !x.all:
		v.Status = property.Violated
	case x.why != "":
		v.Status, v.Count = property.NotPromised, x.violated+x.excused
		v.Violations = append(x.kept[:len(x.kept):len(x.kept)], x.excuses...)
	case !finished:
		v.Status = property.Unknown
	case x.occasions == 0:
		v.Status = property.NotExercised
	}
	return v
}

// AppendState appends what a later verdict depends on: whether a property was exercised, violated, not promised.
// How often makes no difference to what can still happen.
func (r *Tally) AppendState(dst []byte) []byte {
	for i := range r.rows {
		x := &r.rows[i]
		dst = append(dst, id.Bit(x.occasions > 0)|id.Bit(x.violated > 0)<<1|id.Bit(x.why != "")<<2|id.Bit(x.all)<<3)
	}
	return dst
}

// Locate sets the site of the violations that e has just revealed.
func (r *Tally) Locate(l *ledger.Ledger, e *event.Event) {
	if !r.unlocated {
		return
	}
	r.unlocated = false
	site := property.Site{Check: e.Kind.String(), Cluster: l.ClusterOfEvent(e), Partition: e.Partition}
	for i := range r.rows {
		if x := &r.rows[i]; x.violated > 0 && x.detected == 0 {
			x.detected = e.Index
		}
		for k := range r.rows[i].kept {
			if v := &r.rows[i].kept[k]; v.Site.Check == "" {
				v.Site = site
			}
		}
	}
}
