package admin

import (
	"cmp"
	"context"
	"crypto/tls"
	"encoding/binary"
	"fmt"
	"io"
	"net"
	"net/netip"
	"slices"
	"strconv"
	"sync"
	"testing"

	"github.com/twmb/franz-go/pkg/kbin"
	"github.com/twmb/franz-go/pkg/kmsg"

	"mirrorsim/model/disk"
)

// fakeBroker is a one-broker cluster with the topics t0, t1, ... and the groups g0, g1, ... Every partition has the same log.
type fakeBroker struct {
	topics, partitions, groups int
	tamper                     func(kmsg.Response) // may be nil
	lastAPI                    kmsg.Key            // the highest that it supports; by default DescribeProducers
	tls                        *tls.Config         // nil for plaintext

	// hangUp may be nil. If it returns true, the broker closes the connection in place of a reply.
	hangUp func(kmsg.Request, net.Conn) bool

	address  *net.TCPAddr
	mu       sync.Mutex
	requests map[kmsg.Key]int
}

var fakeEpochs = []disk.Epoch{{Epoch: 2, Start: 10}, {Epoch: 5, Start: 40}, {Epoch: 6, Start: 90}}

const fakeStart, fakeStable, fakeHighWatermark, fakeEnd, fakeCommit = 10, 80, 100, 103, 50

// endOffsetFor follows LeaderEpochFileCache.endOffsetFor.
func endOffsetFor(cache []disk.Epoch, logEnd int64, requested int32) (int32, int64) {
	floor := requested
	for i, e := range cache {
		switch {
		case e.Epoch > requested:
			return floor, e.Start
		case e.Epoch == requested && i == len(cache)-1:
			return requested, logEnd
		}
		floor = e.Epoch
	}
	return -1, -1
}

// Listen serves each connection to a new loopback port until the test ends, and returns the address.
func Listen(t *testing.T, serve func(net.Conn)) string {
	listener := must(net.Listen("tcp", "127.0.0.1:0"))
	var running sync.WaitGroup
	running.Go(func() {
		for conn, err := listener.Accept(); err == nil; conn, err = listener.Accept() {
			context.AfterFunc(t.Context(), func() { _ = conn.Close() })
			running.Go(func() {
				serve(conn)
				_ = conn.Close()
			})
		}
	})
	t.Cleanup(func() {
		_ = listener.Close()
		running.Wait()
	})
	return listener.Addr().String()
}

// ClosedPort returns a loopback address that refuses connections.
// It is the client's end of an open connection, so that no other test can listen there.
func ClosedPort(t *testing.T) string {
	server := Listen(t, func(conn net.Conn) { _, _ = io.Copy(io.Discard, conn) })
	conn := must(net.Dial("tcp", server))
	t.Cleanup(func() { _ = conn.Close() })
	return conn.LocalAddr().String()
}

// FakeCluster returns the address of a broker with one partition and one group. tamper may be nil.
func FakeCluster(t *testing.T, tamper func(kmsg.Response)) string {
	return (&fakeBroker{topics: 1, partitions: 1, groups: 1, tamper: tamper}).listen(t)
}

// TwoTopics returns the address of a broker with the topics t0 and t1.
func TwoTopics(t *testing.T) string {
	return (&fakeBroker{topics: 2, partitions: 1}).listen(t)
}

func (b *fakeBroker) listen(t *testing.T) string {
	b.mu.Lock()
	defer b.mu.Unlock()
	address := Listen(t, func(conn net.Conn) {
		if b.tls != nil {
			conn = tls.Server(conn, b.tls)
		}
		b.serve(t, conn)
	})
	b.address, b.requests = net.TCPAddrFromAddrPort(netip.MustParseAddrPort(address)), map[kmsg.Key]int{}
	return address
}

// start returns a client of the broker. Its first bootstrap server is dead.
func (b *fakeBroker) start(t *testing.T) *Client {
	address := b.listen(t)
	return must(NewClient(t.Context(), []string{ClosedPort(t), address}, ""))
}

func (b *fakeBroker) serve(t *testing.T, conn net.Conn) {
	for size := int32(0); binary.Read(conn, binary.BigEndian, &size) == nil; {
		if size > 1<<24 { // a TLS handshake, on which a plaintext broker hangs up
			return
		}
		in := kbin.Reader{Src: make([]byte, size)}
		if _, err := io.ReadFull(conn, in.Src); err != nil {
			return
		}
		request := kmsg.RequestForKey(in.Int16())
		request.SetVersion(in.Int16())
		out := kbin.AppendInt32(nil, in.Int32())
		if in.NullableString(); request.IsFlexible() {
			kmsg.SkipTags(&in)
			if request.Key() != kmsg.ApiVersions.Int16() {
				out = append(out, 0)
			}
		}
		must(0, request.ReadFrom(in.Src))
		sortPartitions(request)
		response := request.ResponseKind()
		b.mu.Lock()
		b.requests[kmsg.Key(request.Key())]++
		if !b.describe(request, response) && !b.list(request, response) {
			t.Errorf("%T is not a request that only reads", request)
		}
		if b.tamper != nil {
			b.tamper(response)
		}
		closing := b.hangUp != nil && b.hangUp(request, conn)
		b.mu.Unlock()
		if closing {
			return
		}
		out = response.AppendTo(out)
		_, _ = conn.Write(append(kbin.AppendInt32(nil, int32(len(out))), out...)) // the next read fails too
	}
}

// sortPartitions undoes the client's map order, so that the first partition of a reply is the same one on every retry.
func sortPartitions(request kmsg.Request) {
	switch q := request.(type) {
	case *kmsg.DescribeProducersRequest:
		for _, t := range q.Topics {
			slices.Sort(t.Partitions)
		}
	case *kmsg.ListOffsetsRequest:
		for _, t := range q.Topics {
			slices.SortFunc(t.Partitions, func(a, b kmsg.ListOffsetsRequestTopicPartition) int { return cmp.Compare(a.Partition, b.Partition) })
		}
	case *kmsg.OffsetForLeaderEpochRequest:
		for _, t := range q.Topics {
			slices.SortFunc(t.Partitions, func(a, b kmsg.OffsetForLeaderEpochRequestTopicPartition) int {
				return cmp.Compare(a.Partition, b.Partition)
			})
		}
	}
}

func each[In, Out any](list []In, f func(In) Out) (out []Out) {
	for _, x := range list {
		out = append(out, f(x))
	}
	return out
}

func upTo[Out any](n int, f func(int32) Out) (out []Out) {
	for i := range int32(n) {
		out = append(out, f(i))
	}
	return out
}

func (b *fakeBroker) describe(request kmsg.Request, response kmsg.Response) bool {
	switch r := response.(type) {
	case *kmsg.ApiVersionsResponse:
		r.ApiKeys = upTo(int(cmp.Or(b.lastAPI, kmsg.DescribeProducers))+1, func(key int32) kmsg.ApiVersionsResponseApiKey {
			return kmsg.ApiVersionsResponseApiKey{ApiKey: int16(key), MaxVersion: kmsg.RequestForKey(int16(key)).MaxVersion()}
		})
	case *kmsg.MetadataResponse:
		r.Brokers = []kmsg.MetadataResponseBroker{{Host: "127.0.0.1", Port: int32(b.address.Port)}}
		r.Topics = upTo(b.topics, func(i int32) kmsg.MetadataResponseTopic {
			partitions := upTo(b.partitions, func(i int32) kmsg.MetadataResponseTopicPartition {
				return kmsg.MetadataResponseTopicPartition{Partition: i, LeaderEpoch: 6, Replicas: []int32{0, 1}, ISR: []int32{0}}
			})
			return kmsg.MetadataResponseTopic{Topic: new(fmt.Sprint("t", i)), Partitions: partitions}
		})
		return !request.(*kmsg.MetadataRequest).AllowAutoTopicCreation
	case *kmsg.DescribeTopicPartitionsResponse: // one topic to a page
		name := cmp.Or(request.(*kmsg.DescribeTopicPartitionsRequest).Cursor, &kmsg.DescribeTopicPartitionsRequestCursor{Topic: "t0"}).Topic
		r.Topics = []kmsg.DescribeTopicPartitionsResponseTopic{{Topic: &name,
			Partitions: []kmsg.DescribeTopicPartitionsResponseTopicPartition{{ISR: []int32{0}, EligibleLeaderReplicas: []int32{1}}}}}
		if next := must(strconv.Atoi(name[1:])) + 1; next < b.topics {
			r.NextCursor = &kmsg.DescribeTopicPartitionsResponseNextCursor{Topic: fmt.Sprint("t", next)}
		}
	case *kmsg.DescribeLogDirsResponse:
		r.Dirs = []kmsg.DescribeLogDirsResponseDir{{Topics: upTo(b.topics, func(i int32) kmsg.DescribeLogDirsResponseDirTopic {
			return kmsg.DescribeLogDirsResponseDirTopic{Topic: fmt.Sprint("t", i), Partitions: []kmsg.DescribeLogDirsResponseDirTopicPartition{{}}}
		})}}
	case *kmsg.DescribeConfigsResponse:
		resources := request.(*kmsg.DescribeConfigsRequest).Resources
		r.Resources = each(resources, func(x kmsg.DescribeConfigsRequestResource) kmsg.DescribeConfigsResponseResource {
			return kmsg.DescribeConfigsResponseResource{ResourceName: x.ResourceName,
				Configs: []kmsg.DescribeConfigsResponseResourceConfig{{Name: "min.insync.replicas", Value: new("2")},
					{Name: "unclean.leader.election.enable", Value: new("false")}, {Name: "cleanup.policy", Value: new("delete")}}}
		})
	case *kmsg.DescribeProducersResponse:
		topics := request.(*kmsg.DescribeProducersRequest).Topics
		r.Topics = each(topics, func(x kmsg.DescribeProducersRequestTopic) kmsg.DescribeProducersResponseTopic {
			partitions := each(x.Partitions, func(i int32) kmsg.DescribeProducersResponseTopicPartition {
				producers := []kmsg.DescribeProducersResponseTopicPartitionActiveProducer{
					{CoordinatorEpoch: -1, CurrentTxnStartOffset: fakeStable},
				}
				return kmsg.DescribeProducersResponseTopicPartition{Partition: i, ActiveProducers: producers}
			})
			return kmsg.DescribeProducersResponseTopic{Topic: x.Topic, Partitions: partitions}
		})
	case *kmsg.FindCoordinatorResponse:
		r.Coordinators = each(request.(*kmsg.FindCoordinatorRequest).CoordinatorKeys, func(key string) kmsg.FindCoordinatorResponseCoordinator {
			return kmsg.FindCoordinatorResponseCoordinator{Key: key, Host: "127.0.0.1", Port: int32(b.address.Port)}
		})
		return b.groups > 0 // it would create __consumer_offsets
	default:
		return false
	}
	return true
}

func (b *fakeBroker) list(request kmsg.Request, response kmsg.Response) bool {
	switch r := response.(type) {
	case *kmsg.ListGroupsResponse:
		r.Groups = upTo(b.groups, func(i int32) kmsg.ListGroupsResponseGroup {
			return kmsg.ListGroupsResponseGroup{Group: fmt.Sprint("g", i), ProtocolType: "consumer", GroupState: "Stable"}
		})
	case *kmsg.OffsetFetchResponse:
		r.Groups = each(request.(*kmsg.OffsetFetchRequest).Groups, func(x kmsg.OffsetFetchRequestGroup) kmsg.OffsetFetchResponseGroup {
			return kmsg.OffsetFetchResponseGroup{Group: x.Group, Topics: []kmsg.OffsetFetchResponseGroupTopic{{Topic: "t0",
				Partitions: []kmsg.OffsetFetchResponseGroupTopicPartition{{Offset: fakeCommit, LeaderEpoch: 5}}}}}
		})
	case *kmsg.ListOffsetsResponse:
		q := request.(*kmsg.ListOffsetsRequest)
		r.Topics = each(q.Topics, func(x kmsg.ListOffsetsRequestTopic) kmsg.ListOffsetsResponseTopic {
			partitions := each(x.Partitions, func(p kmsg.ListOffsetsRequestTopicPartition) kmsg.ListOffsetsResponseTopicPartition {
				offset := []int64{fakeHighWatermark, fakeStable}[q.IsolationLevel]
				if p.Timestamp == -2 {
					offset = fakeStart
				}
				return kmsg.ListOffsetsResponseTopicPartition{Partition: p.Partition, Offset: offset}
			})
			return kmsg.ListOffsetsResponseTopic{Topic: x.Topic, Partitions: partitions}
		})
	case *kmsg.OffsetForLeaderEpochResponse:
		topics := request.(*kmsg.OffsetForLeaderEpochRequest).Topics
		r.Topics = each(topics, func(x kmsg.OffsetForLeaderEpochRequestTopic) kmsg.OffsetForLeaderEpochResponseTopic {
			return kmsg.OffsetForLeaderEpochResponseTopic{Topic: x.Topic,
				Partitions: each(x.Partitions, func(p kmsg.OffsetForLeaderEpochRequestTopicPartition) kmsg.OffsetForLeaderEpochResponseTopicPartition {
					epoch, end := endOffsetFor(fakeEpochs, fakeEnd, p.LeaderEpoch)
					return kmsg.OffsetForLeaderEpochResponseTopicPartition{Partition: p.Partition, LeaderEpoch: epoch, EndOffset: end}
				})}
		})
	default:
		return false
	}
	return true
}
