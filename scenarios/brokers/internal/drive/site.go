package drive

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"

	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/kafka/cluster"
)

// site is a cluster that runs share.
type site struct {
	*cluster.Cluster

	mu       sync.Mutex
	stored   map[partitionID]stored
	storedAt time.Time
}

func (s *site) start(ctx context.Context, kafka *cluster.Kafka, dir string, n need) (err error) {
	if s.Cluster, err = cluster.Start(ctx, kafka, dir, n.spec); err != nil {
		return err
	}
	for _, t := range n.internal {
		if err := s.createTopic(ctx, t.Name, &t); err != nil {
			return fmt.Errorf("creating %s on %s: %w", t.Name, s.Name, err)
		}
	}
	return nil
}

func (s *site) close() {
	if s.Cluster != nil {
		s.Close()
	}
}

func (s *site) admin() *kadm.Client { return kadm.NewClient(s.Client) }

// declaredConfigs returns the configs that a topic statement stands for.
func (s *site) declaredConfigs(t *format.Topic) map[string]string {
	configs := map[string]string{}
	if t.MinInSync() != defaultMinISR(s.Brokers) {
		configs["min.insync.replicas"] = fmt.Sprint(t.MinInSync())
	}
	if t.Unclean {
		configs["unclean.leader.election.enable"] = "true"
	}
	if t.MirrorUnclean {
		configs[record.MirrorUncleanElection.String()] = "true"
	}
	for _, config := range t.ConfigRecords() {
		configs[config.Key.String()] = config.Value
	}
	if format.Internal(t.Name) {
		configs["cleanup.policy"], configs["segment.ms"] = "compact", "86400000"
	}
	return configs
}

func (s *site) createTopic(ctx context.Context, name string, t *format.Topic) error {
	topic := kmsg.CreateTopicsRequestTopic{Topic: name, NumPartitions: -1, ReplicationFactor: -1}
	for i := range t.Partitions {
		assignment := kmsg.CreateTopicsRequestTopicReplicaAssignment{Partition: int32(i)}
		for _, broker := range t.Brokers(&format.Cluster{Name: s.Name, Brokers: s.Brokers}, i) {
			assignment.Replicas = append(assignment.Replicas, int32(broker))
		}
		topic.ReplicaAssignment = append(topic.ReplicaAssignment, assignment)
	}
	for key, value := range s.declaredConfigs(t) {
		topic.Configs = append(topic.Configs, kmsg.CreateTopicsRequestTopicConfig{Name: key, Value: &value})
	}
	req := kmsg.NewPtrCreateTopicsRequest()
	req.Topics = append(req.Topics, topic)
	res, err := req.RequestWith(ctx, s.Client)
	if err != nil {
		return err
	}
	return kerr.ErrorForCode(res.Topics[0].ErrorCode)
}

// partition is a partition's metadata.
type partition struct {
	kmsg.MetadataResponseTopicPartition
	site    *site
	topic   string
	topicID [16]byte
}

// partitions returns a topic's partitions, bypassing kgo's cache.
func (s *site) partitions(ctx context.Context, topic string) ([]*partition, error) {
	if s.Client == nil {
		return nil, kerr.LeaderNotAvailable
	}
	res, err := (&kmsg.MetadataRequest{Topics: []kmsg.MetadataRequestTopic{{Topic: &topic}}}).RequestWith(ctx, s.Client)
	if err != nil {
		return nil, err
	}
	t := res.Topics[0]
	list := make([]*partition, len(t.Partitions))
	for _, p := range t.Partitions {
		list[p.Partition] = &partition{p, s, topic, t.TopicID}
	}
	return list, kerr.ErrorForCode(t.ErrorCode)
}

// locate returns a partition. If that has no leader, it also returns kerr.LeaderNotAvailable.
func (r *Run) locate(ctx context.Context, tp format.TP) (*partition, error) {
	list, err := r.sites[tp.Cluster].partitions(ctx, r.name(tp.Topic))
	switch {
	case err != nil:
		return nil, err
	case tp.Partition >= len(list):
		return nil, kerr.UnknownTopicOrPartition
	case list[tp.Partition].Leader < 0:
		return list[tp.Partition], kerr.LeaderNotAvailable
	}
	return list[tp.Partition], nil
}

func absent(err error) bool {
	return errors.Is(err, kerr.UnknownTopicOrPartition) || errors.Is(err, kerr.LeaderNotAvailable)
}

func (p *partition) leader() kmsg.Requestor { return p.site.Client.Broker(int(p.Leader)) }

func (p *partition) dir(broker int32) string {
	return filepath.Join(p.site.LogDir(int(broker)), fmt.Sprint(p.topic, "-", p.Partition))
}
