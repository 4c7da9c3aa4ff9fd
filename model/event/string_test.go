package event

import (
	"fmt"
	"strings"
	"testing"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

func TestStringReadsAsWords(t *testing.T) {
	p := id.Partition{Topic: 2}
	for want, e := range map[string]Event{
		"truncated: topic 2 partition 0, leader epoch 3, log end after 4, log end before 9, truncate cause alignment": {
			Kind: Truncated, Partition: p, LeaderEpoch: 3, Offset: 4, End: 9, Cause: uint8(AlignedToLME)},
		"state-entered: topic 2 partition 0, mirror 1, state before STOPPING, state STOPPED, leader epoch 0, run 1": {
			Kind: StateEntered, Partition: p, Mirror: 1, From: uint8(record.Stopping), To: uint8(record.Stopped), Offset: 1},
		"link-set: to node 3, down, delay 2s":                               {Kind: LinkSet, Peer: 3, Offset: int64(2 * id.Second)},
		"became-follower: topic 2 partition 0, leader epoch 0, leader none": {Kind: BecameFollower, Partition: p, Peer: id.None},
		"broker-changed: broker node 1, incarnation 2, not fenced":          {Kind: BrokerChanged, Peer: 1, Sequence: 2},
		"topic-created: topic 2, partitions 1, min.insync.replicas 2, unclean, mirror unclean": {
			Kind: TopicCreated, Partition: p, Sequence: 1, To: 2, From: 6},
	} {
		if got := fmt.Sprintf("%v", &e); got != "#0 0s node 0 "+want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

// A small number in From, To or Cause is an enumeration or a flag, unless it is one of a few counts and ids.
func TestStringNamesEveryEnumeration(t *testing.T) {
	numbers := map[string]bool{"cluster": true, "source cluster": true, "min.insync.replicas": true, "acks": true}
	for k := Kind(1); int(k) < Kinds; k++ {
		e := Event{Kind: k, From: 1, To: 1, Cause: 1}
		for _, f := range schemas[k].Fields {
			field, meaning, _ := strings.Cut(f, ":")
			small := field == "From" || field == "To" || field == "Cause"
			if phrase := e.phrase(field, meaning); small && !numbers[meaning] && (phrase == "" || strings.HasSuffix(phrase, " 1")) {
				t.Errorf("%v: %s reads %q", k, f, phrase)
			}
		}
		if e.From, e.To, e.Cause = 255, 255, 255; !strings.Contains(e.String(), k.String()) {
			t.Errorf("%v with undefined values reads %q", k, e)
		}
	}
}
