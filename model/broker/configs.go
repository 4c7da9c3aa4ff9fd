package broker

import (
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/internal/plain"
	"mirrorsim/model/kip1279"
	"mirrorsim/model/metadata"
	"mirrorsim/model/record"
	"mirrorsim/model/replica"
	"mirrorsim/model/wire"
)

// describeConfigs returns the dynamic configs in this broker's image, which may be stale. They include mirror.name if the revision
// has it.
func (b *Broker) describeConfigs(from id.Node, req *wire.DescribeConfigsRequest, env *replica.Env) {
	offset := b.image.SyncOffset(env.Config.VersionsSync())
	res := &wire.DescribeConfigsResponse{Cluster: b.spec.Cluster, Offset: offset, Correlation: req.Correlation}
	for _, topic := range req.Topics {
		t := b.image.Topic(topic)
		if t == nil {
			continue
		}
		for _, c := range t.Configs {
			res.Configs = append(res.Configs, wire.TopicConfig{Topic: topic, Key: c.Key.String(), Value: c.Value})
		}
		if m := b.image.Mirror(t.Mirror); m != nil {
			if value := env.Config.MirrorNameRules().Format(m.Name, plain.Desired(t.Desired)); value != "" {
				res.Configs = append(res.Configs, wire.TopicConfig{Topic: topic, Key: kip1279.MirrorNameConfig, Value: value})
			}
		}
	}
	env.Out.Send(from, res)
}

// describeTopics answers the topics that this broker's image holds, internal ones apart; it may be old.
func (b *Broker) describeTopics(from id.Node, req *wire.DescribeTopicPartitionsRequest, env *replica.Env) {
	offset := b.image.SyncOffset(env.Config.VersionsSync())
	res := &wire.DescribeTopicPartitionsResponse{Cluster: b.spec.Cluster, Offset: offset, Correlation: req.Correlation}
	for i := range b.image.Topics {
		if t := &b.image.Topics[i]; t.Internal == record.NotInternal {
			discovers := func(m metadata.Mirror) bool { return metadata.Discovers(m.MirrorRecord, t.Name) }
			mirrored := env.Config.DiscoverySkipsCopies() && (t.Desired != record.WantNone || slices.ContainsFunc(b.image.Mirrors, discovers))
			res.Topics = append(res.Topics, wire.SourceTopic{Topic: t.Topic, Name: t.Name, Partitions: t.Partitions, Mirrored: mirrored})
		}
	}
	env.Out.Send(from, res)
}

// configChanged tells the replicas of the topic here, and the mirror manager of those that this broker leads when tiered
// storage was switched.
func (b *Broker) configChanged(t *metadata.Topic, k record.ConfigKey, env *replica.Env) {
	for i := range t.Partitions {
		r := b.find(id.Partition{Topic: t.Topic, Index: i})
		if r == nil {
			continue
		}
		r.SetTopic(t, env)
		if k == record.RemoteStorageEnable && r.IsLeader() {
			b.mirror.StorageChanged(r, t, env)
		}
		b.after(r, env)
	}
}
