package admin

import (
	"context"
	"slices"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"

	"mirrorsim/scenarios/internal/kafka/snapshot"
)

// The requests to partition leaders do not go through kadm, which drops the rest of a reply at the first denied topic, and replaces
// a log start offset of -1 with the log end. kgo splits each request by leader. The error of a part applies to its partitions only.

// byTopic returns the indexes of partitions by topic.
func byTopic(partitions []snapshot.Partition) map[string][]int32 {
	topics := map[string][]int32{}
	for _, p := range partitions {
		topics[p.Topic] = append(topics[p.Topic], int32(p.Index))
	}
	return topics
}

func (r *reading) readProducers(ctx context.Context) {
	r.Transactional = map[snapshot.Partition]bool{}
	ask(ctx, r, "transactional producers", r.led, func(pending []snapshot.Partition, accept func(snapshot.Partition, error) bool) error {
		request := kmsg.NewPtrDescribeProducersRequest()
		for topic, indexes := range byTopic(pending) {
			request.Topics = append(request.Topics, kmsg.DescribeProducersRequestTopic{Topic: topic, Partitions: indexes})
		}
		for _, shard := range r.client.RequestSharded(ctx, request) {
			if shard.Err != nil {
				for _, t := range shard.Req.(*kmsg.DescribeProducersRequest).Topics {
					for _, index := range t.Partitions {
						accept(partition(t.Topic, index), shard.Err)
					}
				}
				continue
			}
			for _, t := range shard.Resp.(*kmsg.DescribeProducersResponse).Topics {
				for _, entry := range t.Partitions {
					p := partition(t.Topic, entry.Partition)
					if accept(p, kerr.ErrorForCode(entry.ErrorCode)) {
						r.Transactional[p] = slices.ContainsFunc(entry.ActiveProducers, isTransactional)
					}
				}
			}
		}
		return nil
	})
}

func isTransactional(p kmsg.DescribeProducersResponseTopicPartitionActiveProducer) bool {
	return p.CoordinatorEpoch >= 0 || p.CurrentTxnStartOffset >= 0
}

// The timestamps and isolation levels of ListOffsets.
const (
	earliest = -2
	latest   = -1

	readUncommitted = 0
	readCommitted   = 1
)

func (r *reading) readHighWatermarks(ctx context.Context) {
	r.Time = time.Now()
	r.Latest = r.offsets(ctx, "high watermarks", latest, readUncommitted)
}

// offsets lists one offset of each partition that has a leader. An offset of -1 counts as missing.
func (r *reading) offsets(ctx context.Context, what string, timestamp int64, isolation int8) map[snapshot.Partition]int64 {
	offsets := map[snapshot.Partition]int64{}
	ask(ctx, r, what, r.led, func(pending []snapshot.Partition, accept func(snapshot.Partition, error) bool) error {
		for _, shard := range r.client.RequestSharded(ctx, listOffsetsRequest(pending, timestamp, isolation)) {
			if shard.Err != nil {
				for _, t := range shard.Req.(*kmsg.ListOffsetsRequest).Topics {
					for _, entry := range t.Partitions {
						accept(partition(t.Topic, entry.Partition), shard.Err)
					}
				}
				continue
			}
			for _, t := range shard.Resp.(*kmsg.ListOffsetsResponse).Topics {
				for _, entry := range t.Partitions {
					p := partition(t.Topic, entry.Partition)
					err := kerr.ErrorForCode(entry.ErrorCode)
					if err == nil && entry.Offset < 0 {
						continue
					}
					if accept(p, err) {
						offsets[p] = entry.Offset
					}
				}
			}
		}
		return nil
	})
	return offsets
}

func listOffsetsRequest(partitions []snapshot.Partition, timestamp int64, isolation int8) *kmsg.ListOffsetsRequest {
	request := kmsg.NewPtrListOffsetsRequest()
	request.IsolationLevel = isolation
	for topic, indexes := range byTopic(partitions) {
		t := kmsg.ListOffsetsRequestTopic{Topic: topic}
		for _, index := range indexes {
			entry := kmsg.NewListOffsetsRequestTopicPartition()
			entry.Partition = index
			entry.Timestamp = timestamp
			t.Partitions = append(t.Partitions, entry)
		}
		request.Topics = append(request.Topics, t)
	}
	return request
}
