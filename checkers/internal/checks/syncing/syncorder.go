package syncing

import (
	"math"
	"slices"

	"mirrorsim/checkers/internal/about"
	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// syncOrder checks, for metadata-sync, that the configs and ACLs of a destination only move forward through its source's history.
//
// Each synced value dates the metadata that the sync has read: it is at least as recent as the change that set the value.
// No later sync from that source may write a value that the source had replaced by then.
type syncOrder struct {
	changes []metadataChange // of all clusters, oldest first; shared by clones
	applied []int            // by destination and source: how many of changes the syncs have certainly seen
}

// metadataChange sets or removes one config or ACL binding.
type metadataChange struct {
	cluster id.Cluster
	key     metadataKey
	value   int64 // unsetValue if it is removed
	index   uint64
}

// metadataKey is a config of a topic, or an ACL binding if topic is 0.
type metadataKey struct {
	topic id.Topic
	name  uint64
}

const unsetValue = math.MinInt64

func (c *syncOrder) clone() syncOrder {
	return syncOrder{changes: slices.Clip(c.changes), applied: slices.Clone(c.applied)}
}

func (c *syncOrder) appendState(dst []byte) []byte {
	for _, x := range c.changes {
		dst = checks.AppendInts(dst, int64(x.cluster), int64(x.key.topic), int64(x.key.name), x.value)
	}
	for _, n := range c.applied {
		dst = checks.AppendInts(dst, int64(n))
	}
	return dst
}

// observe judges a ConfigChanged or AclChanged, and returns whether it has reported e for restoring an older value.
func (c *syncOrder) observe(l *ledger.Ledger, e *event.Event, r *checks.Reporter) (outdated bool) {
	change := metadataChangeOf(l, e)
	if source := l.Metadata.SourceCluster(change.cluster, e.Mirror); source != ledger.NoCluster && copiesSource(l, e) {
		outdated = c.synced(l, e, change, source, r)
	}
	c.changes = append(c.changes, change)
	return outdated
}

// metadataChangeOf reads a ConfigChanged or AclChanged.
func metadataChangeOf(l *ledger.Ledger, e *event.Event) metadataChange {
	change := metadataChange{cluster: l.Cluster(e.Node), value: unsetValue, index: e.Index}
	if e.Kind == event.ConfigChanged {
		config := typed.AsConfigChanged(e)
		change.key = metadataKey{config.Topic, uint64(config.Config)}
		if config.Set {
			change.value = config.Value
		}
		return change
	}
	binding := typed.AsAclChanged(e)
	change.key = metadataKey{name: binding.ACL}
	if binding.Added {
		change.value = 1
	}
	return change
}

// copiesSource reports whether a sync wrote e to match its source. It does not read an ACL that its mirror does not include, and
// a displaced compaction lag says nothing about the source's.
func copiesSource(l *ledger.Ledger, e *event.Event) bool {
	lists := syncLists(l, l.Cluster(e.Node), e.Mirror)
	includes := func(a ledger.SyncedAcl) bool { return a.Word == typed.AsAclChanged(e).ACL }
	return lists != nil && !displacesLag(l, e) && (e.Kind == event.ConfigChanged || slices.ContainsFunc(lists.Acls, includes))
}

// synced judges a change that a sync has copied from source, and returns whether it is outdated.
func (c *syncOrder) synced(l *ledger.Ledger, e *event.Event, copied metadataChange, source id.Cluster, r *checks.Reporter) bool {
	r.Exercised(property.MetadataSync)
	if c.applied == nil {
		c.applied = make([]int, l.Clusters*l.Clusters)
	}
	applied := &c.applied[int(copied.cluster)*l.Clusters+int(source)]
	value, replacedBy := int64(unsetValue), uint64(0)
	for i, x := range c.changes {
		if x.cluster != source || x.key != copied.key {
			continue
		}
		if i >= *applied && value == copied.value {
			return false
		}
		if value == copied.value {
			replacedBy = x.index
		}
		if value = x.value; i >= *applied && value == copied.value {
			*applied = i + 1
			return false
		}
	}
	outdated := value != copied.value && replacedBy != 0 // metadataSync reports a value that the source never had
	if outdated {
		reportOutdated(l, e, written(l, symptom.OutdatedSync, e), describeChange(l, e), source, replacedBy, checks.Structural(r))
	}
	return outdated
}

func describeChange(l *ledger.Ledger, e *event.Event) string {
	if e.Kind == event.AclChanged {
		return describeACLChange(l, typed.AsAclChanged(e))
	}
	change := typed.AsConfigChanged(e)
	topic := l.Topology.Names.Topic(change.Topic)
	return "set config " + change.Config.String() + " of topic " + topic + " to " + record.ConfigText(change.Config, change.Value)
}

// reportOutdated reports the write e of a sync. index is the event in which the source replaced the value.
func reportOutdated(l *ledger.Ledger, e *event.Event, subject about.Subject, what string, source id.Cluster, index uint64, c checks.Class) {
	names := l.Topology.Names
	wrote := "mirror " + names.Mirror(e.Mirror) + " " + what
	sentence := "on cluster " + names.Cluster(l.Cluster(e.Node)) + ", the metadata sync of " + wrote +
		", although it had already applied newer metadata of " + names.Cluster(source)
	c.Violated(property.MetadataSync,
		checks.WithHarm(syncHarm(l, e), subject.Complaint(sentence, "the source replaced that value", wrote, index, e)))
}
