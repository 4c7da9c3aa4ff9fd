package event

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

func TestStringReadsAsWords(t *testing.T) {
	p := id.Partition{Topic: 2}
	for want, e := range map[string]Event{
		"truncated: topic 2 partition 0, leader epoch 3, log end 4, log end before 9, cause aligned": {
			Kind: Truncated, Partition: p, LeaderEpoch: 3, Offset: 4, End: 9, Cause: uint8(AlignedToLME)},
		"state-entered: topic 2 partition 0, mirror 1, before STOPPING, state STOPPED, leader epoch 0, run 1": {
			Kind: StateEntered, Partition: p, Mirror: 1, From: uint8(record.Stopping), To: uint8(record.Stopped), Offset: 1},
		"link-set: to node 3, not up, delay 2s":                             {Kind: LinkSet, Peer: 3, Offset: int64(2 * id.Second)},
		"became-follower: topic 2 partition 0, leader epoch 0, leader none": {Kind: BecameFollower, Partition: p, Peer: id.None},
		"broker-changed: broker node 1, incarnation 2, fenced":              {Kind: BrokerChanged, Peer: 1, Sequence: 2, To: 1},
		"topic-created: topic 2, partitions 1, min isr 2, flags unclean+mirror-unclean": {
			Kind: TopicCreated, Partition: p, Sequence: 1, To: 2, From: 6},
		"admin-returned: op 0x3000001, cluster 1, index 0, code READ_ONLY_TOPIC": {
			Kind: AdminReturned, Op: OpOf(3, 1), From: 1, To: uint8(wire.ReadOnlyTopic)},
		"partition-changed: leader node 1, leader epoch 0, partition epoch 0, isr [1], replicas [1 2], cause created, " +
			"eligible [], last known leader [], not reassigning": {Kind: PartitionChanged, Peer: 1, Digest: 0b10, Offset: 0b110},
		"asserted": {Kind: Asserted},
		"?":        {Kind: Kind(Kinds)},
	} {
		if got := fmt.Sprintf("%v", &e); got != "#0 0s node 0 "+want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

// A number in From, To or Cause is an enumeration or a flag, unless it is one of a few counts and ids.
func TestStringNamesEveryEnumeration(t *testing.T) {
	numbers := regexp.MustCompile(`^(cluster|source|min isr|acks) `)
	for k := Kind(1); int(k) < Kinds; k++ {
		e := Event{Kind: k, From: 1, To: 1, Cause: 1}
		for _, v := range e.values() {
			if phrase := v.phrase(); strings.HasSuffix(phrase, " 1") && !numbers.MatchString(phrase) {
				t.Errorf("%v: a field reads %q", k, phrase)
			}
		}
		undefined := Event{Kind: k, From: 255, To: 255, Cause: 255}
		if text := undefined.String(); strings.Contains(text, "PANIC") {
			t.Errorf("%v with undefined values reads %q", k, text)
		}
	}
}
