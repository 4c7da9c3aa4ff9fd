package drive

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/kafka/cluster"
)

// consumer is a consumer or group member on one cluster.
type consumer struct {
	client  *kgo.Client // nil after it has left
	polling sync.WaitGroup
	reads   atomic.Int64

	mu      sync.Mutex
	stopped []format.TP // the partitions on which the client has no valid position and no reset policy
}

// startOffsets says where a partition without a committed offset starts. AtCommitted fails the partition instead.
var startOffsets = map[format.Reset]kgo.Offset{
	format.Earliest: kgo.NewOffset().AtStart(),
	format.Latest:   kgo.NewOffset().AtEnd(),
	format.NoReset:  kgo.NewOffset().AtCommitted(),
}

// noCommittedOffset is the text of kgo's equivalent of NoOffsetForPartitionException. kgo does not export the error.
const noCommittedOffset = "partition has no prior committed offset"

func (r *Run) consume(ctx context.Context, a *format.Consume) (err error) {
	who, topic := on{a.Client, a.From.Cluster}, r.name(a.From.Topic)
	if r.consumers[who] == nil {
		r.consumers[who] = &consumer{}
	}
	c := r.consumers[who]
	h := r.history
	var indexes []int32
	for _, tp := range r.Assigned[a] {
		h.add(h.node(a.Client), typed.ConsumerAssigned{Partition: h.partition(tp), Cluster: h.cluster(tp.Cluster)}.Pack())
		if !c.hasStopped(tp) {
			indexes = append(indexes, int32(tp.Partition))
		}
	}
	if c.client == nil {
		// With control records, the committed offset passes markers as the Java consumer's does.
		opts := []kgo.Opt{
			kgo.WithContext(ctx),
			kgo.ConsumeStartOffset(startOffsets[a.Reset]),
			kgo.ConsumeResetOffset(kgo.NoResetOffset()), // poll applies the policy, because kgo would reset by timestamp
			kgo.KeepControlRecords(),
			kgo.FetchMaxWait(pollInterval),
		}
		if a.ReadCommitted {
			opts = append(opts, kgo.FetchIsolationLevel(kgo.ReadCommitted()))
		}
		if r.Scenario.IsGroup(a.Client) {
			for _, tp := range r.Assigned[a] {
				one := *a
				one.From = tp
				if err := r.commitAtEnd(ctx, &one); err != nil {
					return err
				}
			}
			opts = append(opts, kgo.ConsumerGroup(r.name(a.Client)), kgo.GreedyAutoCommit(), kgo.AutoCommitInterval(pollInterval))
		}
		if c.client, err = r.sites[who.cluster].NewClient(opts...); err != nil {
			return err
		}
		for _, tp := range r.Partitions { // a group subscribes to whole topics
			c.client.PauseFetchPartitions(map[string][]int32{r.name(tp.Topic): {int32(tp.Partition)}})
		}
		c.polling.Go(func() { r.poll(ctx, c, a) })
	}
	c.client.AddConsumeTopics(topic)
	c.client.ResumeFetchPartitions(map[string][]int32{topic: indexes})
	return nil
}

// commitAtEnd commits for a new member that is reset to the log end. The Java consumer commits its position, but kgo only what
// it has polled.
func (r *Run) commitAtEnd(ctx context.Context, a *format.Consume) error {
	s, err := r.look(ctx, a.From)
	if s == nil || err != nil {
		return err
	}
	o, end := s.committed[a.Client], s.Log.HighWatermark
	if a.ReadCommitted {
		end = s.Log.LastStable
	}
	reset := o.At < s.Log.Start || o.At > s.Log.HighWatermark && o.LeaderEpoch < 0
	if reset && (a.Reset == format.Latest || a.Reset == format.Earliest && s.Log.Start == end) {
		return r.do(ctx, &format.ResetOffset{Client: a.Client, Partition: a.From, To: end})
	}
	return nil
}

// poll counts records and applies the reset policy of a, the client's first step. Any other fetch error shows as a lower count.
func (r *Run) poll(ctx context.Context, c *consumer, a *format.Consume) {
	for fetches := (kgo.Fetches{}); !fetches.IsClientClosed() && ctx.Err() == nil; fetches = c.client.PollFetches(ctx) {
		fetches.EachError(func(topic string, index int32, err error) {
			loss, truncated := errors.AsType[*kgo.ErrDataLoss](err)
			noPosition := errors.Is(err, kerr.OffsetOutOfRange) || err.Error() == noCommittedOffset
			switch {
			case truncated && fetches.NumRecords() == 0:
				r.commitPosition(ctx, c, a, topic, index, kgo.EpochOffset{Epoch: loss.ResetToEpoch, Offset: loss.ResetTo})
			case noPosition && a.Reset == format.NoReset:
				c.client.PauseFetchPartitions(map[string][]int32{topic: {index}})
				c.stop(r.partitionOf(a.From.Cluster, topic, index))
			case noPosition:
				r.resetPosition(ctx, c, a, topic, index)
			}
		})
		fetches.EachRecord(func(x *kgo.Record) {
			r.mayCommit(a.Client, r.partitionOf(a.From.Cluster, x.Topic, x.Partition), x.Offset+1)
			if !x.Attrs.IsControl() {
				c.reads.Add(1)
			}
		})
	}
}

// partitionOf returns the scenario's name for a partition that the brokers have named.
func (r *Run) partitionOf(clusterName, topic string, index int32) format.TP {
	return format.TP{Cluster: clusterName, Topic: strings.TrimPrefix(topic, r.Prefix), Partition: int(index)}
}

// mayCommit tells the outside view that a group may commit an offset.
func (r *Run) mayCommit(group string, tp format.TP, offset int64) {
	h := r.history
	h.add(h.admin(tp.Cluster), typed.OffsetValue{
		Stage:     event.Requested,
		Partition: h.partition(tp),
		Cluster:   h.cluster(tp.Cluster),
		Group:     h.node(group),
		Offset:    offset,
	}.Pack())
}

// resetBackoff is the Java consumer's retry.backoff.ms.
const resetBackoff = pollInterval / 10

// resetPosition moves to the end of the log that the reset policy names. If it fails, the next fetch is out of range again.
func (r *Run) resetPosition(ctx context.Context, c *consumer, a *format.Consume, topic string, index int32) {
	if cluster.Sleep(ctx, resetBackoff) != nil {
		return
	}
	admin := kadm.NewClient(c.client)
	list := admin.ListEndOffsets
	switch {
	case a.Reset == format.Earliest:
		list = admin.ListStartOffsets
	case a.ReadCommitted:
		list = admin.ListCommittedOffsets // the last stable offsets
	}
	offsets, _ := list(ctx, topic) // the error may be that of another partition
	end, ok := offsets.Lookup(topic, index)
	if !ok || end.Err != nil {
		return
	}
	position := kgo.EpochOffset{Epoch: -1, Offset: end.Offset} // a reset position has no epoch to validate
	c.client.SetOffsets(map[string]map[int32]kgo.EpochOffset{topic: {index: position}})
	r.commitPosition(ctx, c, a, topic, index, position)
}

// commitPosition commits a position that a group member has reached without a record. See commitAtEnd.
func (r *Run) commitPosition(ctx context.Context, c *consumer, a *format.Consume, topic string, index int32, position kgo.EpochOffset) {
	if !r.Scenario.IsGroup(a.Client) {
		return
	}
	r.mayCommit(a.Client, r.partitionOf(a.From.Cluster, topic, index), position.Offset)
	last := &kgo.Record{Topic: topic, Partition: index, Offset: position.Offset - 1, LeaderEpoch: position.Epoch}
	_ = c.client.CommitRecords(ctx, last) // a failure shows as another offset
}

// consumeResult returns the error with which a step's consumer has stopped so far, or "". As in the model, a missing offset counts
// as out of range.
func (r *Run) consumeResult(a *format.Consume) string {
	c := r.consumers[on{a.Client, a.From.Cluster}]
	if slices.ContainsFunc(r.Assigned[a], c.hasStopped) {
		return kerr.OffsetOutOfRange.Message
	}
	return ""
}

func (c *consumer) stop(tp format.TP) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.stopped = append(c.stopped, tp)
}

func (c *consumer) hasStopped(tp format.TP) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.Contains(c.stopped, tp)
}

func (r *Run) commitOffsets(ctx context.Context, who on, leave bool) error {
	c := r.consumers[who]
	if c == nil || c.client == nil {
		return nil
	}
	err := c.client.CommitUncommittedOffsets(ctx)
	if leave {
		c.close()
		h := r.history
		h.add(h.node(who.name), typed.GroupReturned{Cluster: h.cluster(who.cluster), Code: wire.OK, Leave: true}.Pack())
	}
	return err
}

func (c *consumer) close() {
	if c.client != nil {
		c.client.Close()
		c.polling.Wait()
		c.client = nil
		c.stopped = nil
	}
}

func (r *Run) closeConsumers() {
	for _, c := range r.consumers {
		c.close()
	}
}
