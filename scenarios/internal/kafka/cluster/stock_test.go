//go:build unix

package cluster_test

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
	"github.com/twmb/franz-go/pkg/kversion"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/internal/kafka/cluster"
)

// stock is a cluster of a Kafka release that takes the steps of the timeline.
type stock struct {
	*cluster.Cluster
	t      *testing.T
	client *kgo.Client // unlike the cluster's, it knows DescribeTopicPartitions
}

// witness is the broker that never stops.
const witness = 3

func startKafka(t *testing.T) *stock {
	kafka, err := cluster.Find(testenv.StockKafka(t))
	if err != nil {
		t.Fatal(err)
	}
	config := map[string]string{
		// A busy machine must not fence a broker or shrink an ISR.
		"broker.heartbeat.interval.ms": "500", "broker.session.timeout.ms": "15000", "replica.lag.time.max.ms": "600000",
		// The model elects as soon as the config allows it. Kafka checks every five minutes by default.
		"unclean.leader.election.interval.ms": "500",
	}
	c, err := cluster.Start(t.Context(), kafka, t.TempDir(), cluster.Spec{Name: "A", Brokers: 4, SeparateController: true, Config: config})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(c.Close)
	t.Log("Kafka", c.Version())
	k := &stock{Cluster: c, t: t}
	versions := kversion.V3_9_0()
	versions.SetMaxKeyVersion(kmsg.DescribeTopicPartitions.Int16(), 0)
	if k.client, err = kgo.NewClient(kgo.SeedBrokers(c.Addresses()[witness]), kgo.MaxVersions(versions)); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(k.client.Close)
	request := kmsg.NewPtrCreateTopicsRequest()
	for _, s := range sequences {
		request.Topics = append(request.Topics, kmsg.CreateTopicsRequestTopic{Topic: s.topic, NumPartitions: -1, ReplicationFactor: -1,
			ReplicaAssignment: []kmsg.CreateTopicsRequestTopicReplicaAssignment{{Replicas: s.replicas}},
			Configs:           []kmsg.CreateTopicsRequestTopicConfig{{Name: "min.insync.replicas", Value: new("2")}}})
	}
	if _, err := request.RequestWith(t.Context(), c.Client); err != nil {
		t.Fatal(err)
	}
	return k
}

// do takes a step of the timeline.
func (k *stock) do(words []string) error {
	ctx, admin := k.t.Context(), kadm.NewClient(k.Client)
	topic := func(partition string) string { return strings.TrimSuffix(strings.TrimPrefix(partition, "A/"), "-0") }
	switch words[0] {
	case "produce":
		n, _ := strconv.Atoi(words[3])
		return k.produce(topic(words[2]), n, map[string]kgo.Acks{"acks=all": kgo.AllISRAcks(), "acks=1": kgo.LeaderAck()}[words[4]])
	case "config":
		key, value, _ := strings.Cut(words[4], "=")
		results, err := admin.AlterTopicConfigs(ctx, []kadm.AlterConfig{{Name: key, Value: &value}}, words[1])
		result, _ := results.On(words[1], nil) // it is missing only if the request failed
		return refusal(err, result.Err, result.ErrMessage)
	case "reassign":
		var replicas []int32
		for name := range strings.SplitSeq(strings.TrimPrefix(words[2], "to="), ",") {
			replicas = append(replicas, int32(brokerID(name)))
		}
		result, err := admin.AlterPartitionAssignments(ctx, kadm.AlterPartitionAssignmentsReq{topic(words[1]): {0: replicas}})
		return refusal(err, result[topic(words[1])][0].Err, result[topic(words[1])][0].ErrMessage)
	case "elect":
		result, err := admin.ElectLeaders(ctx, kadm.ElectLiveReplica, kadm.TopicsSet{topic(words[1]): {0: {}}})
		return refusal(err, result[topic(words[1])][0].Err, result[topic(words[1])][0].ErrMessage)
	case "fault":
		faults := map[string]func(context.Context, int) error{"shutdown": k.Terminate, "crash": k.Crash, "pause": k.Pause, "heal": k.Heal,
			"empty-disk": k.emptyDisk}
		return faults[words[1]](ctx, brokerID(words[2]))
	}
	return errors.New("unknown step")
}

// refusal returns the error of a request, or that of its only result.
func refusal(requestErr, resultErr error, message string) error {
	if resultErr != nil {
		return fmt.Errorf("%w: %s", resultErr, message)
	}
	return requestErr
}

func brokerID(name string) int { return int(name[1] - '0') }

func (k *stock) produce(topic string, n int, acks kgo.Acks) error {
	client, err := k.NewClient(kgo.DefaultProduceTopic(topic), kgo.RequiredAcks(acks), kgo.DisableIdempotentWrite(),
		kgo.ProduceRequestTimeout(time.Minute), kgo.UnknownTopicRetries(-1))
	if err != nil {
		return err
	}
	defer client.Close()
	for range n {
		err = errors.Join(err, client.ProduceSync(k.t.Context(), kgo.StringRecord("x")).FirstErr())
	}
	return err
}

// emptyDisk leaves a stopped broker nothing but its identity.
func (k *stock) emptyDisk(_ context.Context, broker int) error {
	entries, err := os.ReadDir(k.LogDir(broker))
	for _, e := range entries {
		if e.Name() != "meta.properties" {
			err = errors.Join(err, os.RemoveAll(filepath.Join(k.LogDir(broker), e.Name())))
		}
	}
	return err
}

// await polls until Kafka is in the model's state, and returns Kafka's.
func (k *stock) await(step string, model state) state {
	ctx, cancel := context.WithTimeout(k.t.Context(), 2*time.Minute)
	defer cancel()
	for {
		now, err := k.describe()
		for _, s := range sequences {
			if now[s.topic] != model[s.topic] {
				err = errors.Join(err, fmt.Errorf("%s\n\tKafka: %v\n\tmodel: %v", s.topic, now[s.topic], model[s.topic]))
			}
		}
		if err == nil {
			return now
		}
		if cluster.Sleep(ctx, 200*time.Millisecond) != nil {
			k.t.Fatalf("after %s:\n%v", step, errors.Join(k.Err(), err))
		}
	}
}

func (k *stock) describe() (state, error) {
	request := kmsg.NewPtrDescribeTopicPartitionsRequest()
	for _, s := range sequences {
		request.Topics = append(request.Topics, kmsg.DescribeTopicPartitionsRequestTopic{Topic: s.topic})
	}
	response, err := request.RequestWith(k.t.Context(), k.client.Broker(witness))
	if err != nil {
		return nil, err
	}
	set := func(brokers []int32) (s id.Set) {
		for _, n := range brokers {
			s = s.With(id.Node(n))
		}
		return s
	}
	now := state{}
	for _, t := range response.Topics {
		for _, p := range t.Partitions {
			records, logErr := k.logEnd(*t.Topic, p.LeaderID)
			now[*t.Topic] = partition{
				p.LeaderID,
				p.LeaderEpoch,
				set(p.Replicas),
				set(p.ISR),
				set(p.EligibleLeaderReplicas),
				set(p.LastKnownELR),
				records,
			}
			err = errors.Join(err, logErr)
		}
	}
	return now, err
}

// logEnd asks as a debugging replica, since a consumer is told the high watermark.
func (k *stock) logEnd(topic string, leader int32) (int64, error) {
	if leader < 0 {
		return 0, nil
	}
	request := &kmsg.ListOffsetsRequest{ReplicaID: -2, Topics: []kmsg.ListOffsetsRequestTopic{{Topic: topic,
		Partitions: []kmsg.ListOffsetsRequestTopicPartition{{CurrentLeaderEpoch: -1, Timestamp: -1}}}}}
	response, err := request.RequestWith(k.t.Context(), k.Client.Broker(int(leader)))
	if err != nil {
		return 0, err
	}
	p := response.Topics[0].Partitions[0]
	return p.Offset, kerr.ErrorForCode(p.ErrorCode)
}
