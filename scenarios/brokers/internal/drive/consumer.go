package drive

import (
	"context"
	"errors"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/twmb/franz-go/pkg/kgo"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
)

// consumer is a consumer or group member on one cluster.
type consumer struct {
	client  *kgo.Client // nil after it has left
	polling sync.WaitGroup
	reads   atomic.Int64
}

var resetPolicies = map[format.Reset]kgo.Offset{format.Earliest: kgo.NewOffset().AtStart(), format.Latest: kgo.NewOffset().AtEnd(),
	format.NoReset: kgo.NoResetOffset()}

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
		indexes = append(indexes, int32(tp.Partition))
	}
	if c.client == nil {
		// With control records, the committed offset passes markers as the Java consumer's does.
		opts := []kgo.Opt{
			kgo.WithContext(ctx),
			kgo.ConsumeResetOffset(resetPolicies[a.Reset]),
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
		c.polling.Go(func() { r.poll(ctx, c, who) })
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

// poll counts records, and tells the outside view which offsets a group may commit. A fetch error shows as a lower count.
func (r *Run) poll(ctx context.Context, c *consumer, who on) {
	h := r.history
	passed := func(x *kgo.Record) {
		tp := format.TP{Topic: strings.TrimPrefix(x.Topic, r.Prefix), Partition: int(x.Partition)}
		h.add(h.admin(who.cluster), typed.OffsetValue{
			Stage:     event.Requested,
			Partition: h.partition(tp),
			Cluster:   h.cluster(who.cluster),
			Group:     h.node(who.name),
			Offset:    x.Offset + 1,
		}.Pack())
	}
	for fetches := (kgo.Fetches{}); !fetches.IsClientClosed() && ctx.Err() == nil; fetches = c.client.PollFetches(ctx) {
		fetches.EachError(func(topic string, index int32, err error) {
			if loss, ok := errors.AsType[*kgo.ErrDataLoss](err); ok && fetches.NumRecords() == 0 { // see commitAtEnd
				last := &kgo.Record{Topic: topic, Partition: index, Offset: loss.ResetTo - 1, LeaderEpoch: loss.ResetToEpoch}
				passed(last)
				_ = c.client.CommitRecords(ctx, last) // a failure shows as another offset
			}
		})
		fetches.EachRecord(func(x *kgo.Record) {
			if passed(x); !x.Attrs.IsControl() {
				c.reads.Add(1)
			}
		})
	}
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
	}
}

func (r *Run) closeConsumers() {
	for _, c := range r.consumers {
		c.close()
	}
}
