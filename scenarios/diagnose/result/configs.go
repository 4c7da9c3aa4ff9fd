package result

import (
	"fmt"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/diagnose/internal/timeline"
)

// lastConfig returns the last change of a config of the topic on cluster c before m, or nil.
func (q *inquiry) lastConfig(key record.ConfigKey, c id.Cluster, m moment) *entry {
	return q.ofTopic.Last(m, func(e *entry) bool { return timeline.ConfigChanged.On(c)(e) && e.Config.Key == key })
}

// configAt returns a sentence, after a space, on the value of a config when and where e happened. It returns "" if the config was not set,
// or has changed since.
func (q *inquiry) configAt(key record.ConfigKey, e *entry) string {
	value, set := q.ledger.Config(e.Cluster, q.topicID, key)
	if change := q.lastConfig(key, e.Cluster, q.log.End()); !set || change != nil && change.Order > e.Order {
		return ""
	}
	return fmt.Sprintf(" The topic had %v=%d.", key, value)
}

// keptConfig blames the removal of a config on the source, if a copy has deleted records by the value that it had synced before.
// gone is that deletion, or nil.
func (q *inquiry) keptConfig(gone *entry) (c cause, kept bool) {
	if gone == nil {
		return cause{}, false
	}
	synced := q.lastConfig(gone.ExpiredBy, gone.Cluster, gone.Moment)
	if synced == nil || !synced.Config.Set || synced.Config.SyncedFrom == ledger.NoCluster {
		return cause{}, false
	}
	source, lastSync := synced.Config.SyncedFrom, gone.Moment
	if change := q.ofTopic.Last(gone.Moment, timeline.DesiredChanged.On(gone.Cluster)); change != nil && isStop(change) {
		lastSync = change.Moment
	}
	removed := q.lastConfig(gone.ExpiredBy, source, lastSync)
	if removed == nil || removed.Config.Set || q.awaitedSync(source, gone.Cluster, lastSync) {
		return cause{}, false
	}
	here := q.name(gone.Cluster)
	c = blame(q.log.During(removed.Moment), "no sync copies the removal of a config, so %s kept its %v and deleted the records.",
		here, gone.ExpiredBy).
		advise("Set %v on %s too, or give it an explicit value in this step.", gone.ExpiredBy, here)
	if lastSync.Time-removed.Time < q.syncInterval().advisedWait() {
		c = c.advise("That value needs a sync, so add %s after it.", q.syncInterval().WaitStep())
	}
	return c, true
}

// awaitedSync reports whether a copy lacked its source's value of a config that deletes records at m. A sync would have brought that.
func (q *inquiry) awaitedSync(source, copied id.Cluster, m moment) bool {
	for _, key := range []record.ConfigKey{record.RetentionMs, record.CleanupPolicy} {
		want, got := q.lastConfig(key, source, m), q.lastConfig(key, copied, m)
		if want != nil && want.Config.Set && (got == nil || !got.Config.Set || got.Config.Value != want.Config.Value) {
			return true
		}
	}
	return false
}
