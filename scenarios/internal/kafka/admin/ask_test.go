package admin

import (
	"encoding/binary"
	"fmt"
	"net"
	"net/netip"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"

	"mirrorsim/scenarios/internal/kafka/snapshot"
)

// snapshotOf reads a broker, and leaves out the time so that snapshots can be compared.
func snapshotOf(t *testing.T, b *fakeBroker) *snapshot.Cluster {
	c := must(b.start(t).Snapshot(t.Context()))
	c.Time = time.Time{}
	return c
}

// subjects returns the subjects of the gaps, each once.
func subjects(c *snapshot.Cluster) string {
	names := each(c.Gaps, func(gap snapshot.Remark) string { return gap.Subject })
	slices.Sort(names)
	return fmt.Sprint(slices.Compact(names))
}

// deny answers each request about t3 with an authorization error.
func deny(response kmsg.Response) {
	code := func(topic string) int16 {
		if topic == "t3" {
			return kerr.TopicAuthorizationFailed.Code
		}
		return 0
	}
	switch r := response.(type) {
	case *kmsg.DescribeConfigsResponse:
		for i, t := range r.Resources {
			r.Resources[i].ErrorCode = code(t.ResourceName)
		}
	case *kmsg.DescribeProducersResponse:
		for _, t := range r.Topics {
			t.Partitions[0].ErrorCode = code(t.Topic)
		}
	case *kmsg.ListOffsetsResponse:
		for _, t := range r.Topics {
			t.Partitions[0].ErrorCode = code(t.Topic)
		}
	case *kmsg.OffsetForLeaderEpochResponse:
		for _, t := range r.Topics {
			t.Partitions[0].ErrorCode = code(t.Topic)
		}
	}
}

func TestDeniedTopicHidesNoOther(t *testing.T) {
	c := snapshotOf(t, &fakeBroker{topics: 20, partitions: 1, tamper: deny})
	if subjects(c) != "[t3 t3-0]" || len(c.Transactional) != 19 || len(c.Latest) != 19 || len(c.Epochs) != 19 {
		t.Errorf("%+v", c)
	}
	if c := snapshotOf(t, &fakeBroker{topics: 20, partitions: 1}); c.Gaps != nil {
		t.Error(c.Gaps)
	}
}

func TestDeadLeaderHidesNoOtherPartition(t *testing.T) {
	dead := netip.MustParseAddrPort(ClosedPort(t))
	c := snapshotOf(t, &fakeBroker{topics: 3, partitions: 1, groups: 1, tamper: on(func(r *kmsg.MetadataResponse) {
		r.Brokers = append(r.Brokers, kmsg.MetadataResponseBroker{NodeID: 1, Host: "127.0.0.1", Port: int32(dead.Port())})
		r.Topics[1].Partitions[0].Leader = 1
	})})
	if subjects(c) != "[broker 1 t1-0]" || len(c.Latest) != 2 || len(c.Epochs) != 2 || len(c.Groups["g0"].Offsets) != 1 {
		t.Errorf("%+v", c)
	}
}

func TestFailedCommitHidesNoOther(t *testing.T) {
	c := snapshotOf(t, &fakeBroker{topics: 1, partitions: 2, groups: 2, tamper: on(func(r *kmsg.OffsetFetchResponse) {
		failed := kmsg.OffsetFetchResponseGroupTopicPartition{Partition: 1, ErrorCode: kerr.UnknownServerError.Code}
		t0 := &r.Groups[0].Topics[0]
		t0.Partitions = append(t0.Partitions, failed)
	})})
	if g := c.Groups["g0"]; subjects(c) != "[g0]" || !g.Partial || len(g.Offsets) != 1 || g.Offsets[first].Offset != fakeCommit {
		t.Errorf("%+v, gaps %v", g, c.Gaps)
	}
}

func TestOfflineLogDirectory(t *testing.T) {
	withDirectory := func(code int16) *snapshot.Cluster {
		return snapshotOf(t, &fakeBroker{topics: 1, partitions: 1, tamper: on(func(r *kmsg.DescribeLogDirsResponse) {
			r.Dirs = append(r.Dirs, kmsg.DescribeLogDirsResponseDir{Dir: "/disk2", ErrorCode: code})
		})})
	}
	const want = "[{broker 0 a log directory is offline, and its topics could not be read (KAFKA_STORAGE_ERROR): " +
		"check the brokers, and import again}]"
	if c := withDirectory(kerr.KafkaStorageError.Code); fmt.Sprint(c.Gaps) != want || !c.TopicsPartial || c.GroupsPartial {
		t.Errorf("%+v", c)
	}
	if c := withDirectory(0); c.Gaps != nil || c.TopicsPartial {
		t.Errorf("%+v", c)
	}
}

func TestARequestIsRetriedFiveTimes(t *testing.T) {
	attempts := 0
	(&Client{connections: &connections{}}).retry(t.Context(), func() retrial {
		attempts++
		return afterBackoff
	})
	if attempts != 6 {
		t.Errorf("%d attempts, want the first and five retries", attempts)
	}
}

// kgo returns the error before it discards the connection. The tests have no backoff, so a retry can be spent on that connection, and
// one hang-up costs one or two of the six attempts. Two hang-ups therefore always leave an attempt, and six never do.
func TestBrokenConnectionsAreRetried(t *testing.T) {
	broken := func(key kmsg.Key, times int) *fakeBroker {
		hangUp := func(request kmsg.Request, _ net.Conn) bool {
			if request.Key() != key.Int16() {
				return false
			}
			times--
			return times >= 0
		}
		return &fakeBroker{topics: 1, partitions: 1, groups: 1, lastAPI: kmsg.DescribeTopicPartitions, hangUp: hangUp}
	}
	want := snapshotOf(t, broken(kmsg.Metadata, 0))
	for _, key := range []kmsg.Key{
		kmsg.Metadata, kmsg.DescribeLogDirs, kmsg.DescribeTopicPartitions, kmsg.DescribeConfigs, kmsg.DescribeProducers,
		kmsg.ListGroups, kmsg.FindCoordinator, kmsg.OffsetFetch, kmsg.ListOffsets, kmsg.OffsetForLeaderEpoch,
	} {
		if diff := cmp.Diff(want, snapshotOf(t, broken(key, 2))); diff != "" {
			t.Error(key.Name(), diff)
		}
		if c, err := broken(key, 6).start(t).Snapshot(t.Context()); err == nil && len(c.Gaps) != 1 {
			t.Errorf("%s fails six times and leaves the gaps %v", key.Name(), c.Gaps)
		}
	}
}

// names returns how many topics or groups a paged request has.
func names(request kmsg.Request) int {
	switch q := request.(type) {
	case *kmsg.DescribeConfigsRequest:
		return len(q.Resources)
	case *kmsg.OffsetFetchRequest:
		return len(q.Groups)
	}
	return 0
}

func TestTopicsAndGroupsAreRequestedOnceInPages(t *testing.T) {
	var pages []int
	b := &fakeBroker{topics: 501, partitions: 1, groups: 1002, hangUp: func(request kmsg.Request, _ net.Conn) bool {
		if n := names(request); n > 0 {
			pages = append(pages, n)
		}
		return false
	}}
	c := snapshotOf(t, b)
	b.mu.Lock()
	defer b.mu.Unlock()
	if !slices.Equal(pages, []int{500, 1, 500, 500, 2}) || c.Gaps != nil {
		t.Errorf("pages %v, gaps %v", pages, c.Gaps)
	}
}

func TestOversizedReplyHalvesThePage(t *testing.T) {
	fitting := func(limit int) *snapshot.Cluster {
		oversized := func(request kmsg.Request, conn net.Conn) bool {
			if names(request) <= limit {
				return false
			}
			_ = binary.Write(conn, binary.BigEndian, int32(101<<20)) // the client reads no further
			return true
		}
		return snapshotOf(t, &fakeBroker{topics: 1, partitions: 1, groups: 20, hangUp: oversized})
	}
	if diff := cmp.Diff(fitting(20), fitting(3)); diff != "" {
		t.Error(diff)
	}
	if c := fitting(0); !c.Groups["g0"].Partial || len(c.Gaps) != 21 {
		t.Errorf("%+v", c)
	}
}
