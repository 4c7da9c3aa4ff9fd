package drive

import (
	"cmp"
	"context"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kmsg"

	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
)

const requested, described = uint8(event.Requested), uint8(event.Described)

func (r *Run) createTopic(ctx context.Context, s *site, tp format.TP) error {
	t := r.Scenario.TopicOf(tp.Cluster, tp.Topic)
	done := r.history.request(tp, event.Event{To: uint8(wire.CreateTopics)},
		event.Event{Kind: event.TopicValue, Cause: requested, Offset: int64(t.Partitions)})
	return done(s.createTopic(ctx, r.name(t.Name), t))
}

func (r *Run) deleteTopic(ctx context.Context, s *site, tp format.TP) error {
	done := r.history.request(tp, event.Event{To: uint8(wire.DeleteTopics)})
	_, err := s.admin().DeleteTopic(ctx, r.name(tp.Topic))
	if err == nil {
		delete(r.desired, on{tp.Topic, tp.Cluster})
	}
	return done(err)
}

func (r *Run) createPartitions(ctx context.Context, s *site, tp format.TP, count int) error {
	done := r.history.request(tp, event.Event{To: uint8(wire.CreatePartitions)},
		event.Event{Kind: event.TopicValue, Cause: requested, Offset: int64(count)})
	res, err := s.admin().UpdatePartitions(ctx, count, r.name(tp.Topic))
	return done(cmp.Or(err, res.Error()))
}

func configEvent(key record.ConfigKey, text string, stage uint8) event.Event {
	value, _ := record.ParseConfig(key, text)
	return event.Event{Kind: event.ConfigValue, Cause: stage, To: uint8(key), From: id.Bit(text != ""), Offset: value.Number}
}

// change sets a config, or deletes it if the value is empty.
func change(name, value string) kadm.AlterConfig {
	if value == "" {
		return kadm.AlterConfig{Op: kadm.DeleteConfig, Name: name}
	}
	return kadm.AlterConfig{Name: name, Value: &value}
}

func alterError(responses kadm.AlterConfigsResponses, err error) error {
	for _, res := range responses {
		err = cmp.Or(err, res.Err)
	}
	return err
}

func (r *Run) alterConfig(ctx context.Context, s *site, tp format.TP, a *format.Config) error {
	var values []event.Event
	if key, ok := record.ParseConfigKey(a.Key); ok && !format.Internal(tp.Topic) {
		values = append(values, configEvent(key, a.Value, requested))
	}
	done := r.history.request(tp, event.Event{To: uint8(wire.IncrementalAlterConfigs)}, values...)
	return done(alterError(s.admin().AlterTopicConfigs(ctx, []kadm.AlterConfig{change(a.Key, a.Value)}, r.name(tp.Topic))))
}

func (r *Run) deleteRecords(ctx context.Context, a *format.DeleteRecords) error {
	done := r.history.request(a.Partition, event.Event{To: uint8(wire.DeleteRecords)},
		event.Event{Kind: event.LogCleaned, Cause: uint8(event.DeleteBefore), Offset: a.Before})
	return done(retry(ctx, func() error {
		p, err := r.locate(ctx, a.Partition)
		if err != nil {
			return err
		}
		req := kmsg.NewPtrDeleteRecordsRequest()
		req.Topics = []kmsg.DeleteRecordsRequestTopic{{Topic: p.topic,
			Partitions: []kmsg.DeleteRecordsRequestTopicPartition{{Partition: p.Partition, Offset: a.Before}}}}
		res, err := req.RequestWith(ctx, p.leader())
		if err != nil {
			return err
		}
		return errorOf(res.Topics[0].Partitions[0].ErrorCode, nil)
	}))
}

func (r *Run) resetOffset(ctx context.Context, s *site, a *format.ResetOffsetWithEpoch) error {
	h, group := r.history, r.history.node(a.Client)
	done := h.request(a.Partition, event.Event{To: uint8(wire.OffsetCommit), Peer: group},
		event.Event{Kind: event.OffsetValue, Cause: requested, From: h.cluster(s.Name), Peer: group, Offset: a.To})
	var offsets kadm.Offsets
	offsets.AddOffset(r.name(a.Partition.Topic), int32(a.Partition.Partition), a.To, a.Epoch)
	return done(s.admin().CommitAllOffsets(ctx, r.name(a.Client), offsets))
}

// cleanerConfig gives each batch a segment of its own, so that all but the newest can be compacted, but not before setCleaner.
var cleanerConfig = map[string]string{"log.roll.ms": "1", "log.cleaner.min.cleanable.ratio": "0", "log.cleaner.backoff.ms": "500",
	"log.cleaner.min.compaction.lag.ms": "86400000"}

func (r *Run) compact(ctx context.Context, s *site, tp format.TP) error {
	r.history.add(r.history.admin(s.Name), event.Event{Kind: event.LogCleaned, Partition: r.history.partition(tp), Cause: uint8(event.CompactByKey)})
	return s.setCleaner(ctx, true)
}

// setCleaner changes the brokers' defaults, because a mirror would copy a topic config.
func (s *site) setCleaner(ctx context.Context, running bool) error {
	policy, lag := "delete", cleanerConfig["log.cleaner.min.compaction.lag.ms"]
	if running {
		policy, lag = "compact", "0"
	}
	return alterError(s.admin().AlterBrokerConfigs(ctx,
		[]kadm.AlterConfig{change("log.cleanup.policy", policy), change("log.cleaner.min.compaction.lag.ms", lag)}))
}
