package drive

import (
	"cmp"
	"context"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kmsg"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
)

func (r *Run) createTopic(ctx context.Context, s *site, tp format.TP) error {
	t := r.Scenario.TopicOf(tp.Cluster, tp.Topic)
	call := r.history.request(tp, typed.AdminCalled{Request: event.AdminRequest(wire.CreateTopics)})
	call.carries(typed.TopicValue{Stage: event.Requested, Op: call.op, Topic: call.partition.Topic, Partitions: int32(t.Partitions)})
	for _, config := range t.ConfigRecords() {
		requested := configValue(event.Requested, call.partition.Topic, config.Key, config.Value)
		requested.Op = call.op
		call.carries(requested)
	}
	return call.done(s.createTopic(ctx, r.name(t.Name), t))
}

func (r *Run) deleteTopic(ctx context.Context, s *site, tp format.TP) error {
	call := r.history.request(tp, typed.AdminCalled{Request: event.AdminRequest(wire.DeleteTopics)})
	req := kmsg.NewPtrDeleteTopicsRequest()
	req.TopicNames = []string{r.name(tp.Topic)}
	req.Topics = []kmsg.DeleteTopicsRequestTopic{{Topic: &req.TopicNames[0]}}
	res, err := req.RequestWith(ctx, s.Client)
	if err == nil {
		err = errorOf(res.Topics[0].ErrorCode, nil)
	}
	if err == nil {
		delete(r.desired, on{tp.Topic, tp.Cluster})
	}
	return call.done(err)
}

func (r *Run) createPartitions(ctx context.Context, s *site, tp format.TP, count int) error {
	call := r.history.request(tp, typed.AdminCalled{Request: event.AdminRequest(wire.CreatePartitions)})
	call.carries(typed.TopicValue{Stage: event.Requested, Op: call.op, Topic: call.partition.Topic, Partitions: int32(count)})
	req := kmsg.NewPtrCreatePartitionsRequest()
	req.Topics = []kmsg.CreatePartitionsRequestTopic{{Topic: r.name(tp.Topic), Count: int32(count)}}
	res, err := req.RequestWith(ctx, s.Client)
	if err == nil {
		err = errorOf(res.Topics[0].ErrorCode, nil)
	}
	return call.done(err)
}

// configValue returns the event for a topic config, which is deleted if text is empty.
func configValue(stage event.Stage, topic id.Topic, key record.ConfigKey, text string) typed.ConfigValue {
	value, _ := record.ParseConfig(key, text)
	return typed.ConfigValue{Stage: stage, Topic: topic, Config: key, Set: text != "", Value: value.Number}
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
	call := r.history.request(tp, typed.AdminCalled{Request: event.AdminRequest(wire.IncrementalAlterConfigs)})
	name := a.Key
	if key, ok := record.ParseConfigKey(a.Key); ok && !format.Internal(tp.Topic) {
		name = key.String() // the scenario may use an older name, which brokers refuse
		config := configValue(event.Requested, call.partition.Topic, key, a.Value)
		config.Op = call.op
		call.carries(config)
	}
	return call.done(alterError(s.admin().AlterTopicConfigs(ctx, []kadm.AlterConfig{change(name, a.Value)}, r.name(tp.Topic))))
}

func (r *Run) deleteRecords(ctx context.Context, a *format.DeleteRecords) error {
	call := r.history.request(a.Partition, typed.AdminCalled{Request: event.AdminRequest(wire.DeleteRecords)})
	call.carries(typed.LogCleaned{Op: call.op, Partition: call.partition, Cleaning: event.DeleteBefore, Before: a.Before})
	return call.done(retry(ctx, func() error {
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
	call := h.request(a.Partition, typed.AdminCalled{Request: event.AdminRequest(wire.OffsetCommit), Client: group})
	call.carries(typed.OffsetValue{
		Stage:     event.Requested,
		Op:        call.op,
		Partition: call.partition,
		Cluster:   h.cluster(s.Name),
		Group:     group,
		Offset:    a.To,
	})
	var offsets kadm.Offsets
	offsets.AddOffset(r.name(a.Partition.Topic), int32(a.Partition.Partition), a.To, a.Epoch)
	return call.done(s.admin().CommitAllOffsets(ctx, r.name(a.Client), offsets))
}

// cleanerConfig gives each batch a segment of its own, so that all but the newest can be compacted, but not before setCleaner.
var cleanerConfig = map[string]string{"log.roll.ms": "1", "log.cleaner.min.cleanable.ratio": "0", "log.cleaner.backoff.ms": "500",
	"log.cleaner.min.compaction.lag.ms": "86400000"}

func (r *Run) compact(ctx context.Context, s *site, tp format.TP) error {
	h := r.history
	h.add(h.admin(s.Name), typed.LogCleaned{Partition: h.partition(tp), Cleaning: event.CompactByKey}.Pack())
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
