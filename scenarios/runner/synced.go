package runner

import (
	"iter"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/layout"
)

// This file has the part of the view that `until caught-up` needs.

// MirrorEnds returns the cluster that a mirror copies from now, and the one that it copies to.
func (v view) MirrorEnds(ref format.MirrorRef) (source, destination string) {
	m := v.Scenario.FindMirror(ref)
	return v.sourceOf(m), m.To
}

// HasLiveLeader reports whether tp has a leader whose process is running.
func (v view) HasLiveLeader(tp format.TP) bool {
	leader, _ := v.Ledger().Leader(v.partition(tp))
	return leader != id.None && v.World.Node(leader) != nil
}

// SyncedConfigs yields the topic configs that a mirror copies.
func (v view) SyncedConfigs(ref format.MirrorRef) iter.Seq[record.ConfigKey] {
	return func(yield func(record.ConfigKey) bool) {
		m := v.Scenario.FindMirror(ref)
		for key := range record.ConfigKey(record.ConfigKeys) {
			if key != record.MirrorName && !layout.ExcludesConfig(m, key) && !yield(key) {
				return
			}
		}
	}
}

// SyncedGroups yields the groups and processors whose offsets a mirror copies now.
func (v view) SyncedGroups(ref format.MirrorRef) iter.Seq[string] {
	return func(yield func(string) bool) {
		m, c := v.mirrorOf(ref)
		for _, client := range v.Scenario.Clients {
			if client.Kind.HasGroup() && v.watch().filters.Syncs(v.layout, c, m, v.Node[client.Name]) && !yield(client.Name) {
				return
			}
		}
	}
}

// EndingTransactions returns the clients whose transaction on a cluster is decided, and may still lack markers.
func (v view) EndingTransactions(cluster string) (clients []string) {
	c := v.clusterOf(cluster)
	for _, x := range v.Ledger().Records.Transactions {
		if x.Cluster == c && x.IsEnding() {
			clients = append(clients, v.Names.Node(x.Client))
		}
	}
	return clients
}

// Reading returns the position of a group's running member in tp, which is -1 until it is known.
func (v view) Reading(group string, tp format.TP) (position int64, running bool) {
	c, p := v.partition(tp)
	return v.Ledger().Clients.Position(v.Node[group], c, p)
}
