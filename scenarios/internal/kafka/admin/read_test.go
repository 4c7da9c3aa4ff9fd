package admin

import (
	"fmt"
	"math"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"
	"go.uber.org/goleak"
	"pgregory.net/rapid"

	"mirrorsim/model/disk"
	"mirrorsim/scenarios/internal/kafka/snapshot"
)

func TestMain(m *testing.M) {
	backoff = 0
	goleak.VerifyTestMain(m)
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

var first = snapshot.Partition{Topic: "t0"}

func TestSnapshot(t *testing.T) {
	got := must((&fakeBroker{topics: 1, partitions: 1, groups: 1}).start(t).Snapshot(t.Context()))
	at := func(offset int64) map[snapshot.Partition]int64 {
		return map[snapshot.Partition]int64{first: offset}
	}
	want := &snapshot.Cluster{
		Topics: map[string]*snapshot.Topic{"t0": {
			Count: 1,
			Configs: map[string]string{
				"min.insync.replicas":            "2",
				"unclean.leader.election.enable": "false",
				"cleanup.policy":                 "delete",
			},
			Partitions: map[int]snapshot.Assignment{0: {LeaderEpoch: new(int32(6)), Replicas: []int64{0, 1}, ISR: []int64{0}}},
		}},
		Offline:  []int64{1},
		Earliest: at(fakeStart), LastStable: at(fakeStable), Latest: at(fakeHighWatermark), LogEnds: at(fakeEnd),
		Epochs:        map[snapshot.Partition][]disk.Epoch{first: fakeEpochs},
		Transactional: map[snapshot.Partition]bool{first: true},
		Groups: map[string]*snapshot.Group{"g0": {Active: true,
			Offsets: map[snapshot.Partition]snapshot.Commit{first: {Offset: fakeCommit, Epoch: new(int32(5))}}}},
		Time: got.Time,
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}

func TestEligibleReplicasOfEveryPage(t *testing.T) {
	shrinks := on(func(r *kmsg.DescribeTopicPartitionsResponse) {
		if *r.Topics[0].Topic == "t1" {
			r.Topics[0].Partitions[0].ISR = nil
		}
	})
	c := must((&fakeBroker{topics: 3, partitions: 1, lastAPI: kmsg.DescribeTopicPartitions, tamper: shrinks}).start(t).Snapshot(t.Context()))
	for name, want := range map[string][]int64{"t0": {1}, "t1": nil, "t2": {1}} {
		if diff := cmp.Diff(want, c.Topics[name].Partitions[0].ELR); diff != "" {
			t.Error(name, diff)
		}
	}
	if got := fmt.Sprint(c.Gaps); got != "[{t1-0 eligible leader replicas could not be read (missing from the reply): "+
		"check the brokers, and import again}]" {
		t.Error(got)
	}
}

func TestRequestsDoNotGrowWithTheCluster(t *testing.T) {
	count := func(b *fakeBroker) map[kmsg.Key]int {
		c := must(b.start(t).Snapshot(t.Context()))
		if len(c.Epochs) != b.topics*b.partitions || len(c.Groups) != b.groups || c.Gaps != nil {
			t.Errorf("%d histories, %d groups, gaps %v", len(c.Epochs), len(c.Groups), c.Gaps)
		}
		b.mu.Lock()
		defer b.mu.Unlock()
		t.Log(b.requests)
		// The client refreshes its metadata by age, so a slow machine may add one request for each of the others.
		others := 0
		for _, n := range b.requests {
			others += n
		}
		if n := b.requests[kmsg.Metadata]; n > 2*(others-n) {
			t.Errorf("%d of %d requests are for metadata", n, others)
		}
		delete(b.requests, kmsg.Metadata)
		delete(b.requests, kmsg.ApiVersions) // one for each connection
		return b.requests
	}
	small := count(&fakeBroker{topics: 1, partitions: 1, groups: 1})
	large := count(&fakeBroker{topics: 200, partitions: 50, groups: 300})
	if diff := cmp.Diff(small, large); diff != "" {
		t.Error(diff)
	}
}

func TestEmptyClusterCreatesNothing(t *testing.T) {
	if c := must((&fakeBroker{}).start(t).Snapshot(t.Context())); c.Gaps != nil || c.Groups == nil {
		t.Errorf("%+v", c)
	}
}

func on[R kmsg.Response](change func(R)) func(kmsg.Response) {
	return func(response kmsg.Response) {
		if r, ok := response.(R); ok {
			change(r)
		}
	}
}

func TestFailedRequestsLeaveGaps(t *testing.T) {
	type cluster = *snapshot.Cluster
	denied := kerr.TopicAuthorizationFailed.Code
	for want, c := range map[string]struct {
		tamper  func(kmsg.Response)
		unknown func(cluster) bool
	}{
		"t0-0 high watermarks could not be read (missing from the reply)": {on(func(r *kmsg.ListOffsetsResponse) { r.Topics = nil }),
			func(c cluster) bool { return len(c.Latest) == 0 }},
		"t0-0 open transactions could not be read (TOPIC_AUTHORIZATION_FAILED)": {
			on(func(r *kmsg.ListOffsetsResponse) { r.Topics[0].Partitions[0].ErrorCode = denied }),
			func(c cluster) bool { return len(c.LastStable) == 0 }},
		"t0-0 leader epochs and log end offsets could not be read (NOT_LEADER_FOR_PARTITION)": {on(func(r *kmsg.OffsetForLeaderEpochResponse) {
			if p := &r.Topics[0].Partitions[0]; p.LeaderEpoch == 2 { // halfway through the history
				p.ErrorCode = kerr.NotLeaderForPartition.Code
			}
		}), func(c cluster) bool { return len(c.Epochs) == 0 }},
		"t0-0 transactional producers could not be read": {
			on(func(r *kmsg.DescribeProducersResponse) { r.Topics[0].Partitions[0].ErrorCode = denied }),
			func(c cluster) bool { return len(c.Transactional) == 0 },
		},
		"t0 topic configs could not be read (TOPIC": {on(func(r *kmsg.DescribeConfigsResponse) { r.Resources[0].ErrorCode = denied }),
			func(c cluster) bool { return len(c.Topics["t0"].Configs) == 0 }},
		"g0 committed offsets could not be read (GROUP": {on(groupError(kerr.GroupAuthorizationFailed.Code)),
			func(c cluster) bool { return c.Groups["g0"].Partial }},
		"g0 committed offsets could not be read (missing": {on(func(r *kmsg.OffsetFetchResponse) { r.Groups = nil }),
			func(c cluster) bool { return c.Groups["g0"].Partial }},
		"t0 topic configs could not be read (missing": {
			on(func(r *kmsg.DescribeConfigsResponse) { r.Resources[0].Configs = r.Resources[0].Configs[1:] }),
			func(c cluster) bool { return len(c.Topics["t0"].Configs) == 0 },
		},
		"t0-0 transactional producers could not be read (missing": {on(func(r *kmsg.DescribeProducersResponse) { r.Topics = nil }),
			func(c cluster) bool { return len(c.Transactional) == 0 }},
		"t0-0 leader epochs and log end offsets could not be read (missing": {on(func(r *kmsg.OffsetForLeaderEpochResponse) { r.Topics = nil }),
			func(c cluster) bool { return len(c.Epochs) == 0 }},
		"t0-0 eligible leader replicas could not be read (missing": {on(func(r *kmsg.DescribeTopicPartitionsResponse) {
			r.Topics, r.NextCursor = nil, &kmsg.DescribeTopicPartitionsResponseNextCursor{Topic: "t0"} // forever
		}), func(c cluster) bool { return c.Topics["t0"].Partitions[0].ELR == nil }},
		"t0 a broker stores partitions": {on(func(r *kmsg.DescribeLogDirsResponse) { r.Dirs[0].Topics[0].Partitions[0].Partition = 1 }),
			func(c cluster) bool { return c.TopicsPartial }},
		"t0 metadata could not be read": {on(func(r *kmsg.MetadataResponse) { r.Topics[0].ErrorCode = kerr.LeaderNotAvailable.Code }),
			func(c cluster) bool { return c.TopicsPartial }},
		"the list of groups could not be read": {on(func(r *kmsg.ListGroupsResponse) { r.ErrorCode = kerr.UnknownServerError.Code }),
			func(c cluster) bool { return c.GroupsPartial }},
		"ACLs may hide topics and groups": {on(func(r *kmsg.DescribeLogDirsResponse) { r.Dirs = nil }),
			func(c cluster) bool { return c.GroupsPartial && c.TopicsPartial }},
		"log directories could not be read (UNKNOWN_SERVER_ERROR)": {
			on(func(r *kmsg.DescribeLogDirsResponse) { r.ErrorCode = kerr.UnknownServerError.Code }),
			func(c cluster) bool { return c.TopicsPartial }},
		"t0 a broker stores partitions of the topic": {on(func(r *kmsg.MetadataResponse) { r.Topics = nil }),
			func(c cluster) bool { return c.TopicsPartial }},
	} {
		t.Run(want, func(t *testing.T) {
			t.Parallel()
			b := &fakeBroker{topics: 1, partitions: 1, groups: 1, lastAPI: kmsg.DescribeTopicPartitions, tamper: c.tamper}
			got := must(b.start(t).Snapshot(t.Context()))
			if !strings.Contains(fmt.Sprint(got.Gaps), want) || !c.unknown(got) {
				t.Errorf("%+v", got)
			}
		})
	}
}

func groupError(code int16) func(*kmsg.OffsetFetchResponse) {
	return func(r *kmsg.OffsetFetchResponse) {
		for i := range r.Groups {
			r.Groups[i].ErrorCode = code
		}
	}
}

// Each kind of reply fails a few times, which must not change the snapshot, and then forever, which must leave a gap.
func TestRetriableErrors(t *testing.T) {
	snapshot := func(t *testing.T, tamper func(kmsg.Response)) *snapshot.Cluster {
		c := must((&fakeBroker{topics: 1, partitions: 2, groups: 1, tamper: tamper}).start(t).Snapshot(t.Context()))
		c.Time = time.Time{}
		return c
	}
	want, busy := snapshot(t, nil), kerr.OffsetNotAvailable.Code // kgo does not retry this code for partitions
	for key, tamper := range map[kmsg.Key]func(kmsg.Response){
		kmsg.Metadata:             on(func(r *kmsg.MetadataResponse) { r.Topics[0].ErrorCode = busy }),
		kmsg.DescribeConfigs:      on(func(r *kmsg.DescribeConfigsResponse) { r.Resources[0].ErrorCode = busy }),
		kmsg.DescribeProducers:    on(func(r *kmsg.DescribeProducersResponse) { r.Topics[0].Partitions[0].ErrorCode = busy }),
		kmsg.ListGroups:           on(func(r *kmsg.ListGroupsResponse) { r.ErrorCode = busy }),
		kmsg.ListOffsets:          on(func(r *kmsg.ListOffsetsResponse) { r.Topics[0].Partitions[0].ErrorCode = busy }),
		kmsg.OffsetForLeaderEpoch: on(func(r *kmsg.OffsetForLeaderEpochResponse) { r.Topics[0].Partitions[0].ErrorCode = busy }),
		kmsg.OffsetFetch: on(func(r *kmsg.OffsetFetchResponse) {
			for _, g := range r.Groups {
				g.Topics[0].Partitions[0].ErrorCode = busy
			}
		}),
	} {
		t.Run(key.Name(), func(t *testing.T) {
			t.Parallel()
			left := 2
			got := snapshot(t, func(r kmsg.Response) {
				if r.Key() == key.Int16() && left > 0 {
					left--
					tamper(r)
				}
			})
			if diff := cmp.Diff(want, got); diff != "" {
				t.Error(diff)
			}
			if gaps := fmt.Sprint(snapshot(t, tamper).Gaps); !strings.Contains(gaps, "OFFSET_NOT_AVAILABLE") {
				t.Error(gaps)
			}
		})
	}
}

func TestOtherErrorsAreNotRetried(t *testing.T) {
	invalidRequest := on(func(r *kmsg.DescribeConfigsResponse) { r.Resources[0].ErrorCode = kerr.InvalidRequest.Code })
	b := &fakeBroker{topics: 1, partitions: 1, tamper: invalidRequest}
	must(b.start(t).Snapshot(t.Context()))
	b.mu.Lock()
	defer b.mu.Unlock()
	if n := b.requests[kmsg.DescribeConfigs]; n != 1 {
		t.Errorf("%d requests", n)
	}
}

// The leader epoch is above the newest entry on a mirror, and below it after an election during the import.
func TestEpochWalkRebuildsTheCache(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		var cache []disk.Epoch
		next := disk.Epoch{Epoch: rapid.Int32Range(0, 3).Draw(t, "epoch"), Start: rapid.Int64Range(0, 9).Draw(t, "start")}
		w := &epochWalk{ask: rapid.Int64Range(0, 200).Draw(t, "leader epoch"), logStart: next.Start, found: -1, missing: math.MaxInt32}
		for range rapid.IntRange(0, 8).Draw(t, "entries") {
			cache = append([]disk.Epoch{next}, cache...)
			next = disk.Epoch{
				Epoch: next.Epoch + rapid.Int32Range(1, 12).Draw(t, "step"),
				Start: next.Start + rapid.Int64Range(1, 5).Draw(t, "size"),
			}
		}
		ascending, logEnd := upTo(len(cache), func(i int32) disk.Epoch { return cache[len(cache)-1-int(i)] }), next.Start-1
		for rounds := 0; !w.done; rounds++ {
			if w.answer(endOffsetFor(ascending, logEnd, int32(w.ask))); rounds > 33+len(cache) {
				t.Fatalf("the walk does not end: %+v", w)
			}
		}
		if diff := cmp.Diff(cache, w.history); diff != "" || w.err != nil || cache != nil && w.logEnd != logEnd {
			t.Errorf("%+v\n%s", w, diff)
		}
	})
}
