package metasync

import (
	"mirrorsim/model/id"
	"mirrorsim/model/metadata"
	"mirrorsim/model/record"
	"mirrorsim/model/replica"
	"mirrorsim/model/wire"
)

// configChanges returns the source configs that mirror r has yet to apply on this cluster. paused says whether to cover paused topics.
func configChanges(r *record.MirrorRecord, source []wire.TopicConfig, paused bool, env Env) (changes []wire.TopicConfig) {
	covers := func(t *metadata.Topic) bool {
		return t.SyncedBy(r.Mirror, env.Config.SyncsStopped()) || paused && t.Mirror == r.Mirror && t.Desired == record.WantPaused
	}
	for _, c := range source {
		t := env.Image.Topic(c.Topic)
		k, known := record.ParseConfigKey(c.Key)
		if t == nil || !covers(t) || !known || metadata.ConfigExcluded(r, k) {
			continue
		}
		if env.Config.ResolvesLagConflicts() && conflictsWithExcluded(r, t, k, c.Value) {
			continue
		}
		if value, _ := t.Config(k); value != c.Value {
			changes = append(changes, c)
		}
	}
	return changes
}

// conflictsWithExcluded reports whether a value of config k conflicts with a compaction lag of t that mirror r excludes. The controller
// would refuse it, and the topic's other configs with it.
func conflictsWithExcluded(r *record.MirrorRecord, t *metadata.Topic, k record.ConfigKey, value string) bool {
	return k.IsCompactionLag() && record.CompactionLagsConflict(func(lag record.ConfigKey) string {
		if lag == k {
			return value
		}
		if local, set := t.Config(lag); set && metadata.ConfigExcluded(r, lag) {
			return local
		}
		return ""
	})
}

// LookupConfigs returns the topic configs that accompany an LME lookup response under config-sync=before-mirroring, or nil.
func LookupConfigs(topic id.Topic, env *replica.Env) *wire.DescribeConfigsResponse {
	t := env.Image.Topic(topic)
	if !env.Config.SyncsConfigsFirst() || t == nil || len(t.Configs) == 0 {
		return nil
	}
	res := &wire.DescribeConfigsResponse{Cluster: env.Cluster, Offset: env.Image.SyncOffset(env.Config.VersionsSync())}
	for _, c := range t.Configs {
		res.Configs = append(res.Configs, wire.TopicConfig{Topic: topic, Key: c.Key.String(), Value: c.Value})
	}
	return res
}

// AwaitsConfigs asks the controller to apply the source configs that differ here, and reports whether there were any.
// The caller then repeats the lookup, so a lost request is resent.
func (m *Syncer) AwaitsConfigs(r *record.MirrorRecord, source *wire.DescribeConfigsResponse, env Env) bool {
	if r == nil || source == nil {
		return false
	}
	changes := configChanges(r, source.Configs, env.Config.AlignsPausedConfigs(), env)
	// A source broker with stale metadata must not undo what a more recent one has reported.
	if len(changes) > 0 && env.Controller != id.None && source.Offset >= m.heardOf(source.Cluster, env) {
		m.newest[source.Cluster] = source.Offset
		req := &wire.IncrementalAlterConfigsRequest{Mirror: r.Mirror, Changes: changes, Client: env.Self,
			Correlation: m.numberWrite(env), Synced: sourceVersion(source.Cluster, source.Offset, env)}
		if env.Image.Topic(changes[0].Topic).Desired == record.WantPaused { // a lookup concerns one topic
			req.Seen = env.Image.Version()
		}
		env.Out.Send(env.Controller, req)
	}
	return len(changes) > 0
}
