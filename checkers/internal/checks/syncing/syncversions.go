package syncing

import (
	"slices"

	"mirrorsim/checkers/internal/about"
	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
)

// syncVersions checks, for metadata-sync, that a late request of a sync changes nothing once the destination has acknowledged a newer
// one. syncOrder cannot see that if the newer sync found no difference, and the next sync hides the harm within seconds.
type syncVersions struct {
	checks.Defaults
	newest []acknowledgement // by destination and source
}

type acknowledgement struct {
	version int64
	index   uint64
}

func (*syncVersions) Properties() []property.ID { return []property.ID{property.MetadataSync} }

func (*syncVersions) Kinds() []event.Kind { return []event.Kind{event.SyncAcknowledged} }

func (c *syncVersions) Clone() checks.Checker { return &syncVersions{newest: slices.Clone(c.newest)} }

func (c *syncVersions) AppendState(dst []byte) []byte {
	for _, x := range c.newest {
		dst = checks.AppendInts(dst, x.version)
	}
	return dst
}

func (c *syncVersions) Observe(l *ledger.Ledger, e *event.Event, r *checks.Reporter) {
	sync, here := typed.AsSyncAcknowledged(e), l.Cluster(e.Node)
	if int(sync.Source) >= l.Clusters {
		return
	}
	if c.newest == nil {
		c.newest = make([]acknowledgement, l.Clusters*l.Clusters)
	}
	newest := &c.newest[int(here)*l.Clusters+int(sync.Source)]
	switch {
	case sync.Version > newest.version:
		*newest = acknowledgement{sync.Version, e.Index}
	case sync.Version < newest.version && sync.Changed:
		names := l.Topology.Names
		subject := about.Cluster(symptom.LateSync, here).ComparedWith(sync.Source)
		wrote := "mirror " + names.Mirror(sync.Mirror) + " changed a topic, a config or an ACL"
		sentence := "on cluster " + names.Cluster(here) + ", the metadata sync of " + wrote + " by a late request, although a sync of " +
			"newer metadata of " + names.Cluster(sync.Source) + " had been acknowledged"
		checks.Structural(r).Violated(property.MetadataSync,
			checks.WithHarm(property.Hazard, subject.Complaint(sentence, "the newer sync was acknowledged", wrote, newest.index, e)))
	}
}
