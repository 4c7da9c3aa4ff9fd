package checkers

import (
	"encoding/binary"
	"slices"

	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/internal/checks/outside"
	"mirrorsim/checkers/internal/facts/depend"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
)

// outsideView records the client and operator calls of a run, and has package outside judge them at the end. The ledger
// supplies only the topology.
type outsideView struct{ events []event.Event }

func (*outsideView) Properties() []property.ID {
	return []property.ID{property.ClientRecords, property.ClientTransactions, property.ClientMetadata, property.MirrorComplete}
}

func (*outsideView) Kinds() []event.Kind { return outside.Kinds }

func (v *outsideView) Clone() checks.Checker { return &outsideView{slices.Clip(v.events)} }

func (v *outsideView) Observe(_ *Ledger, e *event.Event, _ *checks.Reporter) {
	if len(v.events) > 0 || e.Kind == event.RecordingStarted {
		if len(v.events) == cap(v.events) {
			v.events = slices.Grow(v.events, max(len(v.events), 1024)) // append would grow it by only a quarter
		}
		v.events = append(v.events, *e)
	}
}

func (v *outsideView) Finish(l *Ledger, r *checks.Reporter) {
	result := outside.Check(setupOf(&l.Topology), v.events)
	for _, p := range v.Properties() {
		checks.ExercisedTimes(r, p, result.Checks[p])
	}
	for _, a := range result.Anomalies {
		classOf(l, a, r).Violated(a.Property, a.Violation)
	}
}

// classOf starts the check that found an anomaly.
func classOf(l *Ledger, a outside.Anomaly, r *checks.Reporter) checks.Class {
	at := depend.At(a.Violation.Site.Cluster, a.Violation.Site.Partition).AsOf(a.Observed())
	switch a.Class {
	case outside.Structural:
		return checks.Limit(r, a.Limit)
	case outside.PerRecord:
		return checks.PerRecord(r, l, at, a.Batches, a.DependsOn...)
	default:
		return checks.Derived(r, l, at, a.Began, append(a.DependsOn, at.Log(a.Batches))...)
	}
}

func (v *outsideView) AppendState(dst []byte) []byte {
	var hash uint64
	for _, e := range v.events {
		e.At = 0
		hash = e.Mix(hash)
	}
	return binary.LittleEndian.AppendUint64(dst, hash)
}

func setupOf(t *ledger.Topology) outside.Setup {
	setup := outside.Setup{Names: t.Names, Cluster: t.Cluster, DropsEarlyPauses: t.DropsEarlyPauses, HandsOverStopped: t.HandsOverStopped,
		ClampsToStable: t.LowersOffsets, ResetAborts: t.ResetClosesTransactions}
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
	return !slices.ContainsFunc(s.checkers, func(c checks.Checker) bool {
		v, ok := c.(*outsideView)
		return ok && !outside.Converged(setupOf(&s.ledger.Topology), v.events)
	})
}
