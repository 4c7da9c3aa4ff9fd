package drive

import (
	"context"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/twmb/franz-go/pkg/kgo"

	"mirrorsim/model/event"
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
	r.history.client(a.Client, a.From, event.Event{Kind: event.ConsumerAssigned})
	if c.client == nil {
		// With control records, the committed offset passes markers as the Java consumer's does.
		opts := []kgo.Opt{kgo.WithContext(ctx), kgo.ConsumeResetOffset(resetPolicies[a.Reset]), kgo.KeepControlRecords(), kgo.FetchMaxWait(pollInterval)}
		if a.ReadCommitted {
			opts = append(opts, kgo.FetchIsolationLevel(kgo.ReadCommitted()))
		}
		if r.Scenario.IsGroup(a.Client) {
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
	c.client.ResumeFetchPartitions(map[string][]int32{topic: {int32(a.From.Partition)}})
	return nil
}

// poll counts records, and tells the outside view which offsets a group may commit. A fetch error shows as a lower count.
func (r *Run) poll(ctx context.Context, c *consumer, who on) {
	h := r.history
	for fetches := (kgo.Fetches{}); !fetches.IsClientClosed() && ctx.Err() == nil; fetches = c.client.PollFetches(ctx) {
		fetches.EachRecord(func(x *kgo.Record) {
			if !x.Attrs.IsControl() {
				c.reads.Add(1)
			}
			tp := format.TP{Topic: strings.TrimPrefix(x.Topic, r.Prefix), Partition: int(x.Partition)}
			h.add(h.admin(who.cluster), event.Event{Kind: event.OffsetValue, Cause: requested, From: h.cluster(who.cluster),
				Peer: h.node(who.name), Partition: h.partition(tp), Offset: x.Offset + 1})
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
		r.history.client(who.name, format.TP{Cluster: who.cluster}, event.Event{Kind: event.GroupReturned, Cause: 1})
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
