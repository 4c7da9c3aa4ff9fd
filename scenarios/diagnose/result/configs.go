package result

import (
	"fmt"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// configChange is a change of a topic config on one cluster.
type configChange struct {
	key        record.ConfigKey
	set        bool       // otherwise it was removed
	value      int64      // if set
	syncedFrom id.Cluster // ledger.NoCluster unless a mirror has made the change
}

func (j *Journal) noteConfig(l *ledger.Ledger, e *event.Event, x typed.ConfigChanged) {
	change := &configChange{key: x.Config, set: x.Set, value: x.Value, syncedFrom: ledger.NoCluster}
	if x.ByMirror != 0 {
		change.syncedFrom = l.SourceCluster(l.Cluster(e.Node), x.ByMirror)
	}
	j.noteTopic(l, e, x.Topic, entry{kind: configChanged, config: change})
}

// lastConfig returns the last change of a config of the topic on cluster c before m, or nil.
func (q *inquiry) lastConfig(key record.ConfigKey, c id.Cluster, m moment) *entry {
	return last(q.ofTopic, m, func(e *entry) bool { return on(configChanged, c)(e) && e.config.key == key })
}

// configAt returns a sentence, after a space, on the value of a config when and where e happened. It returns "" if the config was not set,
// or has changed since.
func (q *inquiry) configAt(key record.ConfigKey, e *entry) string {
	value, set := q.ledger.Config(e.cluster, q.topicID, key)
	if change := q.lastConfig(key, e.cluster, q.end()); !set || change != nil && change.order > e.order {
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
	synced := q.lastConfig(gone.expiredBy, gone.cluster, gone.moment)
	if synced == nil || !synced.config.set || synced.config.syncedFrom == ledger.NoCluster {
		return cause{}, false
	}
	source, lastSync := synced.config.syncedFrom, gone.moment
	if change := last(q.ofTopic, gone.moment, on(desiredChanged, gone.cluster)); change != nil && isStop(change) {
		lastSync = change.moment
	}
	removed := q.lastConfig(gone.expiredBy, source, lastSync)
	if removed == nil || removed.config.set || q.awaitedSync(source, gone.cluster, lastSync) {
		return cause{}, false
	}
	here := q.name(gone.cluster)
	c = blame(q.during(removed.moment), "no sync copies the removal of a config, so %s kept its %v and deleted the records.",
		here, gone.expiredBy).
		advise("Set %v on %s too, or give it an explicit value in this step.", gone.expiredBy, here)
	if lastSync.time-removed.time < q.syncInterval().advisedWait() {
		c = c.advise("That value needs a sync, so add %s after it.", q.syncInterval().WaitStep())
	}
	return c, true
}

// awaitedSync reports whether a copy lacked its source's value of a config that deletes records at m. A sync would have brought that.
func (q *inquiry) awaitedSync(source, copied id.Cluster, m moment) bool {
	for _, key := range []record.ConfigKey{record.RetentionMs, record.CleanupPolicy} {
		want, got := q.lastConfig(key, source, m), q.lastConfig(key, copied, m)
		if want != nil && want.config.set && (got == nil || !got.config.set || got.config.value != want.config.value) {
			return true
		}
	}
	return false
}
