package admin

import (
	"cmp"
	"context"
	"encoding/base64"
	"fmt"
	"maps"
	"net"
	"slices"
	"sync"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
	"github.com/twmb/franz-go/pkg/kversion"

	"mirrorsim/scenarios/internal/kafka/snapshot"
)

// reading fills one snapshot. A request that fails, wholly or in part, leaves a gap in it.
type reading struct {
	*snapshot.Cluster
	*Client
	running []string             // the brokers, as broker names them
	led     []snapshot.Partition // those that have a leader, without those of internal topics
	shrunk  []snapshot.Partition // those with a replica outside the ISR, which alone can have eligible leader replicas

	reachable []*kgo.Broker // those that answered at the start of the reading
	turn      int           // of nextBroker
}

// nextBroker takes turns among the reachable brokers, for a request that any broker can answer. kgo would pick the others too.
func (r *reading) nextBroker() *kgo.Broker {
	r.turn++
	return r.reachable[r.turn%len(r.reachable)]
}

// namesPerPage bounds the topics or groups of a request whose reply grows with each of them.
const namesPerPage = 500

func broker(id int32) string { return fmt.Sprint("broker ", id) }

func partition(topic string, index int32) snapshot.Partition {
	return snapshot.Partition{Topic: topic, Index: int(index)}
}

// Sample reads the metadata, committed offsets and high watermarks, from which a later snapshot gives rates.
func (c *Client) Sample(ctx context.Context) (*snapshot.Cluster, error) {
	r, err := c.begin(ctx)
	if err != nil {
		return nil, err
	}
	r.readGroups(ctx)
	r.readHighWatermarks(ctx)
	return r.Cluster, ctx.Err()
}

// Snapshot reads everything but the mirror states. The error wraps ErrNoAnswer if the cluster may be down.
func (c *Client) Snapshot(ctx context.Context) (*snapshot.Cluster, error) {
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
	r.Earliest = r.offsets(ctx, "log start offsets", earliest, readUncommitted)
	r.readHighWatermarks(ctx)
	r.LastStable = r.offsets(ctx, "open transactions", latest, readCommitted)
	r.readEpochs(ctx)
	return r.Cluster, ctx.Err()
}

func (c *Client) begin(ctx context.Context) (*reading, error) {
	m, err := c.metadata(ctx)
	if err != nil {
		return nil, err
	}
	r := &reading{Cluster: &snapshot.Cluster{ID: m.Cluster, Topics: map[string]*snapshot.Topic{}}, Client: c}
	for _, b := range m.Brokers {
		r.running = append(r.running, broker(b.NodeID))
	}
	if err := r.checkAdvertised(ctx, m.Brokers); err != nil {
		return nil, err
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

// checkAdvertised asks each broker for its cluster id at the address that it advertises, to which all later requests go.
// It fails if another cluster answers there, or if no broker does. Those that answer become the bootstrap servers.
func (r *reading) checkAdvertised(ctx context.Context, brokers kadm.BrokerDetails) error {
	replies := make([]*kmsg.MetadataResponse, len(brokers))
	errs := make([]error, len(brokers))
	var requests sync.WaitGroup
	for i, b := range brokers {
		requests.Go(func() {
			r.retry(ctx, func() retrial {
				replies[i], errs[i] = brokersRequest().RequestWith(ctx, r.client.Broker(int(b.NodeID)))
				return retrialAfter(errs[i])
			})
		})
	}
	requests.Wait()
	var reachable []string
	var unreachable error
	for i, b := range brokers {
		address := net.JoinHostPort(b.Host, fmt.Sprint(b.Port))
		if errs[i] != nil {
			cause := fmt.Sprintf("%.80s, which cannot be reached (%.150v)", address, plainly(errs[i]))
			r.Gap(broker(b.NodeID), "its advertised address is "+cause+": check the broker and its advertised.listeners, and import again")
			unreachable = cmp.Or(unreachable, fmt.Errorf("%w of %s is %s", ErrAdvertised, broker(b.NodeID), cause))
			continue
		}
		if id := *cmp.Or(replies[i].ClusterID, new("")); id != r.ID {
			return fmt.Errorf("%w of %s is %s, where another cluster answers: %s, not %s",
				ErrAdvertised, broker(b.NodeID), address, id, r.ID)
		}
		reachable = append(reachable, address)
		r.reachable = append(r.reachable, r.client.Broker(int(b.NodeID)))
	}
	if reachable == nil {
		return fmt.Errorf("the bootstrap server answered, but %w; this is common behind Docker or a port-forward", unreachable)
	}
	return r.client.UpdateSeedBrokers(reachable...) // kgo would send some requests to a dead bootstrap server
}

func (r *reading) addTopic(t kadm.TopicDetail) {
	topic := &snapshot.Topic{Count: 1, Configs: map[string]string{}, Partitions: map[int]snapshot.Assignment{}}
	if r.Topics[t.Topic] = topic; t.ID != (kadm.TopicID{}) {
		topic.ID = base64.RawURLEncoding.EncodeToString(t.ID[:])
	}
	for _, p := range t.Partitions.Sorted() {
		a := snapshot.Assignment{Leader: int64(p.Leader), Replicas: brokerIDs(p.Replicas), ISR: brokerIDs(p.ISR)}
		if p.LeaderEpoch >= 0 {
			a.LeaderEpoch = &p.LeaderEpoch
		}
		if topic.Count = max(topic.Count, int(p.Partition)+1); len(a.Replicas) > 0 {
			topic.Partitions[int(p.Partition)] = a
		}
		isRunning := func(b int64) bool { return slices.Contains(r.running, broker(int32(b))) }
		r.Offline = append(r.Offline, slices.DeleteFunc(slices.Clone(a.Replicas), isRunning)...)
		if p.Leader >= 0 && !snapshot.Internal(t.Topic) {
			r.led = append(r.led, partition(t.Topic, p.Partition))
		}
		if len(p.ISR) < len(p.Replicas) && !snapshot.Internal(t.Topic) {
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
	code := func(reply *kmsg.DescribeLogDirsResponse) int16 {
		if reply.ErrorCode == 0 && len(reply.Dirs) == 0 { // how brokers before Kafka 3.2 deny it
			return kerr.ClusterAuthorizationFailed.Code
		}
		return reply.ErrorCode
	}
	offline := map[string]error{}
	inspect := func(broker string, reply *kmsg.DescribeLogDirsResponse) {
		for _, dir := range reply.Dirs {
			if dir.ErrorCode != 0 {
				offline[broker] = kerr.ErrorForCode(dir.ErrorCode)
			}
			for _, stored := range dir.Topics {
				for _, p := range stored.Partitions {
					if t := r.Topics[stored.Topic]; (t == nil || int(p.Partition) >= t.Count) && !snapshot.Internal(stored.Topic) {
						hidden[stored.Topic] = true
					}
				}
			}
		}
	}
	failed := askBrokers(ctx, r, "ACLs may hide topics and groups: the log directories", kmsg.NewPtrDescribeLogDirsRequest(), code, inspect)
	r.GroupsPartial = failed != nil
	r.TopicsPartial = r.TopicsPartial || failed != nil || len(offline) > 0 || len(hidden) > 0
	for _, broker := range slices.Sorted(maps.Keys(offline)) {
		r.unread(broker, "a log directory is offline, and its topics", offline[broker])
	}
	for _, topic := range slices.Sorted(maps.Keys(hidden)) {
		r.Gap(topic, "a broker stores partitions of the topic that the metadata omits: this client may not be allowed to describe it; "+
			"grant it Describe on the topic")
	}
}

// readEligible reads the eligible leader replicas, page by page, unless the brokers are too old to have any.
func (r *reading) readEligible(ctx context.Context) {
	var versions *kmsg.ApiVersionsResponse
	var err error
	r.retry(ctx, func() retrial {
		versions, err = kmsg.NewPtrApiVersionsRequest().RequestWith(ctx, r.client)
		return retrialAfter(err)
	})
	if err == nil && versions.ErrorCode == 0 && !kversion.FromApiVersionsResponse(versions).HasKey(kmsg.DescribeTopicPartitions.Int16()) {
		return
	}
	describePartitions := func(_ []snapshot.Partition, accept func(snapshot.Partition, error) bool) (topicErr error) {
		request, asked := kmsg.NewPtrDescribeTopicPartitionsRequest(), r.nextBroker()
		for page := 0; page == 0 || request.Cursor != nil && page < len(r.led)+len(r.shrunk)+len(r.Topics); page++ { // a cursor may not advance
			reply, err := request.RequestWith(ctx, asked)
			if err != nil {
				return err
			}
			for _, t := range reply.Topics {
				topicErr = cmp.Or(topicErr, kerr.ErrorForCode(t.ErrorCode))
				known := cmp.Or(r.Topics[*cmp.Or(t.Topic, new(""))], &snapshot.Topic{}).Partitions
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

// readConfigs does not use kadm, which drops the rest of a reply at the first denied topic.
func (r *reading) readConfigs(ctx context.Context) {
	describeConfigs := func(names []string, accept func(string, error) bool) error {
		request := kmsg.NewPtrDescribeConfigsRequest()
		for _, name := range names {
			resource := kmsg.DescribeConfigsRequestResource{ResourceType: kmsg.ConfigResourceTypeTopic, ResourceName: name}
			request.Resources = append(request.Resources, resource)
		}
		reply, err := request.RequestWith(ctx, r.nextBroker())
		if err != nil {
			return err
		}
		for _, t := range reply.Resources {
			configs := map[string]string{}
			for _, c := range t.Configs {
				if c.Value != nil && !c.IsSensitive {
					configs[c.Name] = *c.Value
				}
			}
			// Every version of Kafka reports these, even at their defaults.
			_, hasPolicy := configs["cleanup.policy"]
			whole := hasPolicy && configs["min.insync.replicas"] != "" && configs["unclean.leader.election.enable"] != ""
			if t.ErrorCode == 0 && !whole {
				continue
			}
			if accept(t.ResourceName, kerr.ErrorForCode(t.ErrorCode)) {
				r.Topics[t.ResourceName].Configs = configs
			}
		}
		return nil
	}
	names := slices.DeleteFunc(slices.Sorted(maps.Keys(r.Topics)), snapshot.Internal)
	askInPages(ctx, r, "topic configs", names, namesPerPage, describeConfigs)
}
