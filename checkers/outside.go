package checkers

import (
	"cmp"
	"encoding/binary"
	"slices"

	"mirrorsim/checkers/internal/committed"
	"mirrorsim/checkers/internal/outside"
	"mirrorsim/model/event"
	"mirrorsim/model/record"
)

// outsideView records the client and operator calls of a run, and has package outside judge them at the end. The ledger
// supplies the topology, and can only take an excuse away.
type outsideView struct{ events []event.Event }

func (*outsideView) Properties() []ID {
	return []ID{ClientRecords, ClientTransactions, ClientMetadata, MirrorComplete}
}

func (*outsideView) Kinds() []event.Kind { return outside.Kinds }

func (v *outsideView) Clone() Checker { return &outsideView{slices.Clip(v.events)} }

func (v *outsideView) Observe(_ *Ledger, e *event.Event, _ *Reporter) {
	if len(v.events) > 0 || e.Kind == event.RecordingStarted {
		if len(v.events) == cap(v.events) {
			v.events = slices.Grow(v.events, max(len(v.events), 512)) // append would grow it by only a quarter
		}
		v.events = append(v.events, *e)
	}
}

func (v *outsideView) Finish(l *Ledger, r *Reporter) {
	result := outside.Check(setupOf(&l.Topology), v.events)
	for _, p := range v.Properties() {
		r.rows[p].occasions += result.Checks[p]
	}
	for _, a := range result.Anomalies {
		r.violatedUnless(cmp.Or(a.Limit, confirmHazard(l, a)), a.Property, a.Violation)
	}
}

// confirmHazard returns the damage that explains an anomaly, or "". From outside, a harmless fault looks like a harmful one.
func confirmHazard(l *Ledger, a outside.Anomaly) (why string) {
	if a.Hazard == "" {
		return ""
	}
	for _, pt := range l.Parts {
		here := pt.ID == a.Violation.Site.Partition
		if here && a.Key != nil {
			why = pt.In[a.Violation.Site.Cluster].History.Fault(0, committed.Supersedes(*a.Key, a.Offset))
		}
		if here && a.Property != MirrorComplete {
			why = cmp.Or(why, pt.In[a.Violation.Site.Cluster].ResetSkipped())
		}
		why = cmp.Or(why, pt.Fault(0, func(b *record.Batch) bool {
			switch {
			case a.Offset >= 0:
				return here && b.Base <= a.Offset && a.Offset <= b.Last
			case a.Property == ClientMetadata:
				return len(b.Groups) > 0 || committed.MirrorEntry(a.Violation.Site.Partition)(b) // a repeated stop lowers offsets
			case a.Property == ClientTransactions:
				return b.Transactional || len(b.Transactions) > 0 || here && b.Control == record.MirrorPidReset
			}
			return here || len(b.Transactions) > 0 && a.Violation.Site.Check == "poll-skip"
		}))
	}
	return why
}

func (v *outsideView) AppendState(dst []byte) []byte {
	var hash uint64
	for _, e := range v.events {
		e.At = 0
		hash = e.Mix(hash)
	}
	return binary.LittleEndian.AppendUint64(dst, hash)
}

func setupOf(t *Topology) outside.Setup {
	setup := outside.Setup{Names: t.Names, Cluster: t.Cluster, DropsEarlyPauses: t.DropsEarlyPauses, HandsOverStopped: t.HandsOverStopped}
	for _, s := range t.Sync {
		m := outside.Mirror{Cluster: s.Cluster, ID: s.Mirror, ExcludedConfigs: s.Excluded}
		for _, a := range s.Acls {
			m.ACLs = append(m.ACLs, outside.ACL(a))
		}
		setup.Mirrors = append(setup.Mirrors, m)
	}
	return setup
}

// ReadBackAccepted reports whether the latest round of the read-back shows nothing left to wait for. Mirroring is asynchronous, so a driver
// repeats the round until it is accepted or time runs out. Only the last round is judged.
func (s *Suite) ReadBackAccepted() bool {
	return !slices.ContainsFunc(s.checkers, func(c Checker) bool {
		v, ok := c.(*outsideView)
		return ok && !outside.Converged(setupOf(&s.ledger.Topology), v.events)
	})
}
