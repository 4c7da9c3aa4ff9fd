package runner

import (
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/layout"
)

// nameAcls notes the words of every ACL binding that a step adds or removes: mirrors only carry them on.
func (w *wiring) nameAcls() {
	w.Names.Acls = map[uint64]string{}
	for _, a := range w.acls() {
		w.Names.Acls[a.Word()] = a.String()
	}
}

// acls are the ACL bindings that steps add or remove, each once, in the order of the steps.
func (w *wiring) acls() (list []record.Acl) {
	for _, due := range w.Scenario.Unroll()[1:] {
		if a, ok := due.Step.Do.(*format.AlterAcl); ok && !slices.Contains(list, a.Acl) {
			list = append(list, a.Acl)
		}
	}
	return list
}

// syncLists are what each mirror's work is to synchronise, by its mirror statement.
func (w *wiring) syncLists() (list []ledger.SyncLists) {
	for i := range w.Scenario.Mirrors {
		m := &w.Scenario.Mirrors[i]
		r := w.mirrorRecord(m)
		x := ledger.SyncLists{Cluster: w.clusterOf(m.To), Mirror: r.Mirror}
		for k := range record.ConfigKeys {
			x.Excluded[k] = layout.ExcludesConfig(m, record.ConfigKey(k))
		}
		for _, a := range w.acls() {
			if !layout.IncludesACL(m, a) {
				continue
			}
			synced := ledger.SyncedAcl{Word: a.Word()}
			if a.Resource == record.TopicResource {
				synced.Topics = w.topicsNamed(m.To, a.Name)
			}
			x.Acls = append(x.Acls, synced)
		}
		list = append(list, x)
	}
	return list
}

// topicsNamed are the topics that a cluster may have under a name: what the statements say, and what steps create anew anywhere,
// which a start may bring there.
func (w *wiring) topicsNamed(cluster, name string) (list []id.Topic) {
	if t := w.topicOn(cluster, name); t != 0 {
		list = append(list, t)
	}
	for c := range w.Scenario.Clusters {
		list = append(list, w.again[topicOn{id.Cluster(c), name}]...)
	}
	return list
}
