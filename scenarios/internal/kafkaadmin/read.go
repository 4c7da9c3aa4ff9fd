package kafkaadmin

import (
	"cmp"
	"context"
	"encoding/base64"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"
	"github.com/twmb/franz-go/pkg/kversion"

	"mirrorsim/scenarios/internal/kafkastate"
)

// reading fills one snapshot. A request that fails, wholly or in part, leaves a gap in it.
type reading struct {
	*kafkastate.Cluster
	*Client
	running []string               // the brokers, as broker names them
	led     []kafkastate.Partition // those that have a leader, without those of internal topics
	shrunk  []kafkastate.Partition // those with a replica outside the ISR, which alone can have eligible leader replicas
}

func broker(id int32) string { return fmt.Sprint("broker ", id) }

func partition(topic string, index int32) kafkastate.Partition {
	return kafkastate.Partition{Topic: topic, Index: int(index)}
}

// Sample reads the metadata, committed offsets and high watermarks, from which a later snapshot gives rates.
func (c *Client) Sample(ctx context.Context) (*kafkastate.Cluster, error) {
	r, err := c.begin(ctx)
	if err != nil {
		return nil, err
	}
	r.readGroups(ctx)
	r.readHighWatermarks(ctx)
	return r.Cluster, ctx.Err()
}

// Snapshot reads everything but the mirror states. The error wraps ErrNoAnswer if the cluster may be down.
func (c *Client) Snapshot(ctx context.Context) (*kafkastate.Cluster, error) {
	r, err := c.begin(ctx)
	if err != nil {
		return nil, err
	}
	r.findHiddenTopics(ctx)
	r.readEligible(ctx)
	r.readConfigs(ctx)
	r.readProducers(ctx)
	// Logs grow meanwhile, so an offset is read before those that must not be below it.
	r.readGroups(ctx)
	r.Earliest = r.offsets(ctx, "log start offsets", r.admin.ListStartOffsets)
	r.readHighWatermarks(ctx)
	r.LastStable = r.offsets(ctx, "open transactions", r.admin.ListCommittedOffsets)
	r.readEpochs(ctx)
	return r.Cluster, ctx.Err()
}

func (c *Client) begin(ctx context.Context) (*reading, error) {
	m, err := c.metadata(ctx)
	if err != nil {
		return nil, err
	}
	r := &reading{Cluster: &kafkastate.Cluster{ID: m.Cluster, Topics: map[string]*kafkastate.Topic{}}, Client: c}
	for _, b := range m.Brokers {
		r.running = append(r.running, broker(b.NodeID))
	}
	failed := ask(ctx, r, "metadata", m.Topics.Names(), func(_ []string, accept func(string, error) bool) (err error) {
		if m.Topics == nil { // a retry
			m, err = c.admin.Metadata(ctx)
		}
		for _, t := range m.Topics.Sorted() {
			if accept(t.Topic, t.Err) {
				r.addTopic(t)
			}
		}
		m.Topics = nil
		return err
	})
	r.TopicsPartial = failed != nil
	_, err = r.CheckCounts()
	return r, err
}

func (r *reading) addTopic(t kadm.TopicDetail) {
	topic := &kafkastate.Topic{Count: 1, Configs: map[string]string{}, Partitions: map[int]kafkastate.Assignment{}}
	if r.Topics[t.Topic] = topic; t.ID != (kadm.TopicID{}) {
		topic.ID = base64.RawURLEncoding.EncodeToString(t.ID[:])
	}
	for _, p := range t.Partitions.Sorted() {
		a := kafkastate.Assignment{Leader: int64(p.Leader), Replicas: brokerIDs(p.Replicas), ISR: brokerIDs(p.ISR)}
		if p.LeaderEpoch >= 0 {
			a.LeaderEpoch = &p.LeaderEpoch
		}
		if topic.Count = max(topic.Count, int(p.Partition)+1); len(a.Replicas) > 0 {
			topic.Partitions[int(p.Partition)] = a
		}
		isRunning := func(b int64) bool { return slices.Contains(r.running, broker(int32(b))) }
		r.Offline = append(r.Offline, slices.DeleteFunc(slices.Clone(a.Replicas), isRunning)...)
		if p.Leader >= 0 && !kafkastate.Internal(t.Topic) {
			r.led = append(r.led, partition(t.Topic, p.Partition))
		}
		if len(p.ISR) < len(p.Replicas) && !kafkastate.Internal(t.Topic) {
			r.shrunk = append(r.shrunk, partition(t.Topic, p.Partition))
		}
	}
}

func brokerIDs(ids []int32) (wide []int64) {
	for _, id := range ids {
		wide = append(wide, int64(id))
	}
	return wide
}

// findHiddenTopics looks at the log directories, because Kafka silently omits the topics and groups that a client may not describe.
// The permission for this request, Describe on the cluster, also makes ListGroups complete.
func (r *reading) findHiddenTopics(ctx context.Context) {
	hidden := map[string]bool{}
	describeLogDirs := func(_ []string, accept func(string, error) bool) error {
		brokers, err := r.admin.DescribeAllLogDirs(ctx, nil)
		for id, dirs := range brokers {
			if len(dirs) == 0 { // how brokers before Kafka 3.2 deny it
				accept(broker(id), kerr.ClusterAuthorizationFailed)
			} else if accept(broker(id), nil) {
				dirs.EachPartition(func(p kadm.DescribedLogDirPartition) {
					if t := r.Topics[p.Topic]; (t == nil || int(p.Partition) >= t.Count) && !kafkastate.Internal(p.Topic) {
						hidden[p.Topic] = true
					}
				})
			}
		}
		return err
	}
	failed := ask(ctx, r, "ACLs may hide topics and groups: the log directories", r.running, describeLogDirs)
	r.GroupsPartial, r.TopicsPartial = failed != nil, r.TopicsPartial || failed != nil || len(hidden) > 0
	for _, topic := range slices.Sorted(maps.Keys(hidden)) {
		r.Gap(topic, "a broker stores partitions of the topic that the metadata omits: this client may not be allowed to describe it")
	}
}

// readEligible reads the eligible leader replicas, page by page, unless the brokers are too old to have any.
func (r *reading) readEligible(ctx context.Context) {
	versions, err := kmsg.NewPtrApiVersionsRequest().RequestWith(ctx, r.client)
	if err == nil && versions.ErrorCode == 0 && !kversion.FromApiVersionsResponse(versions).HasKey(kmsg.DescribeTopicPartitions.Int16()) {
		return
	}
	describePartitions := func(_ []kafkastate.Partition, accept func(kafkastate.Partition, error) bool) (topicErr error) {
		request := kmsg.NewPtrDescribeTopicPartitionsRequest()
		for page := 0; page == 0 || request.Cursor != nil && page < len(r.led)+len(r.shrunk)+len(r.Topics); page++ { // a cursor may not advance
			reply, err := request.RequestWith(ctx, r.client)
			if err != nil {
				return err
			}
			for _, t := range reply.Topics {
				topicErr = cmp.Or(topicErr, kerr.ErrorForCode(t.ErrorCode))
				known := cmp.Or(r.Topics[*cmp.Or(t.Topic, new(""))], &kafkastate.Topic{}).Partitions
				for _, p := range t.Partitions { // one whose ISR has changed since the metadata counts as missing
					if a, ok := known[int(p.Partition)]; ok && slices.Equal(a.ISR, brokerIDs(p.ISR)) && accept(partition(*t.Topic, p.Partition), nil) {
						a.SetEligible(brokerIDs(p.EligibleLeaderReplicas), brokerIDs(p.LastKnownELR))
						known[int(p.Partition)] = a
					}
				}
			}
			request.Cursor = (*kmsg.DescribeTopicPartitionsRequestCursor)(reply.NextCursor)
		}
		return topicErr
	}
	ask(ctx, r, "eligible leader replicas", r.shrunk, describePartitions)
}

func (r *reading) readConfigs(ctx context.Context) {
	names := slices.DeleteFunc(slices.Sorted(maps.Keys(r.Topics)), kafkastate.Internal)
	ask(ctx, r, "topic configs", names, func(names []string, accept func(string, error) bool) error {
		list, err := r.admin.DescribeTopicConfigs(ctx, names...)
		for _, t := range list {
			configs := map[string]string{}
			for _, c := range t.Configs {
				if c.Value != nil && !c.Sensitive {
					configs[c.Key] = *c.Value
				}
			}
			// Every version of Kafka reports these, even at their defaults.
			whole := configs["min.insync.replicas"] != "" && configs["unclean.leader.election.enable"] != ""
			if _, policy := configs["cleanup.policy"]; (t.Err != nil || whole && policy) && accept(t.Name, t.Err) {
				r.Topics[t.Name].Configs = configs
			}
		}
		return err
	})
}

func (r *reading) readProducers(ctx context.Context) {
	r.Transactional = map[kafkastate.Partition]bool{}
	ask(ctx, r, "transactional producers", r.led, func(pending []kafkastate.Partition, accept func(kafkastate.Partition, error) bool) error {
		var set kadm.TopicsSet
		for _, p := range pending {
			set.Add(p.Topic, int32(p.Index))
		}
		described, err := r.admin.DescribeProducers(ctx, set)
		described.EachPartition(func(d kadm.DescribedProducersPartition) {
			if p := partition(d.Topic, d.Partition); accept(p, d.Err) {
				r.Transactional[p] = slices.ContainsFunc(d.ActiveProducers.Sorted(), func(x kadm.DescribedProducer) bool {
					return x.CoordinatorEpoch >= 0 || x.CurrentTxnStartOffset >= 0
				})
			}
		})
		return err
	})
}

func (r *reading) readHighWatermarks(ctx context.Context) {
	r.Time = time.Now()
	r.Latest = r.offsets(ctx, "high watermarks", r.admin.ListEndOffsets)
}

// offsets lists all topics. A request that names topics fails as a whole if one of them is denied.
func (r *reading) offsets(
	ctx context.Context,
	what string,
	list func(context.Context, ...string) (kadm.ListedOffsets, error),
) map[kafkastate.Partition]int64 {
	offsets := map[kafkastate.Partition]int64{}
	ask(ctx, r, what, r.led, func(_ []kafkastate.Partition, accept func(kafkastate.Partition, error) bool) error {
		listed, err := list(ctx)
		listed.Each(func(o kadm.ListedOffset) {
			if p := partition(o.Topic, o.Partition); o.Partition < 0 { // an error of the whole topic
				err = cmp.Or(err, o.Err)
			} else if (o.Err != nil || o.Offset >= 0) && accept(p, o.Err) {
				offsets[p] = o.Offset
			}
		})
		return err
	})
	return offsets
}

// listGroups returns the brokers that gave no list. kadm's ListGroups would drop their errors, such as COORDINATOR_LOAD_IN_PROGRESS.
func (r *reading) listGroups(ctx context.Context) []string {
	return ask(ctx, r, "the list of groups", r.running, func(_ []string, accept func(string, error) bool) (err error) {
		for _, shard := range r.client.RequestSharded(ctx, kmsg.NewPtrListGroupsRequest()) {
			reply, _ := shard.Resp.(*kmsg.ListGroupsResponse)
			if err = cmp.Or(err, shard.Err); shard.Err != nil || !accept(broker(shard.Meta.NodeID), kerr.ErrorForCode(reply.ErrorCode)) {
				continue
			}
			for _, g := range reply.Groups {
				kind := strings.ToLower(g.GroupType)
				if !slices.Contains([]string{"", "classic", "consumer", "streams"}, kind) || g.ProtocolType == "share" {
					r.Gap(g.Group, "this "+cmp.Or(kind, g.ProtocolType)+" group may have read a mirrored topic, but a plan cannot describe it")
				} else if g.ProtocolType != "connect" && g.ProtocolType != "sr" { // Kafka Connect and Schema Registry have no offsets
					r.Group(g.Group).Active = g.GroupState != "Empty" && g.GroupState != "Dead"
				}
			}
		}
		return err
	})
}

// readGroups looks up coordinators only for groups that exist, because a lookup creates __consumer_offsets.
func (r *reading) readGroups(ctx context.Context) {
	r.Groups = map[string]*kafkastate.Group{}
	r.GroupsPartial = r.listGroups(ctx) != nil || r.GroupsPartial
	fetchOffsets := func(names []string, accept func(string, error) bool) error {
		// kgo turns an empty reply about a single group into a group without offsets. It does not if the request names it twice.
		for name, f := range r.admin.FetchManyOffsets(ctx, slices.Concat(names, names)...) {
			if accept(name, cmp.Or(f.Err, f.Fetched.Error())) {
				f.Fetched.KeepFunc(func(o kadm.OffsetResponse) bool { return o.At >= 0 })
				f.Fetched.Each(func(o kadm.OffsetResponse) {
					r.Groups[name].Offsets[partition(o.Topic, o.Partition)] = kafkastate.Commit{Offset: o.At, Epoch: &o.LeaderEpoch}
				})
			}
		}
		return nil
	}
	for _, name := range ask(ctx, r, "committed offsets", slices.Sorted(maps.Keys(r.Groups)), fetchOffsets) {
		r.Groups[name].Partial = true
	}
}
