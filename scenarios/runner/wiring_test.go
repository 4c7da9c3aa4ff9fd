package runner

import (
	"strconv"
	"testing"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/format"
)

// Topic ids must not wrap around: two topics would then share their logs.
func TestTooManyTopicsAreRefused(t *testing.T) {
	testenv.Long(t)
	for topics, refused := range map[int]bool{maxTopicIDs - 1: false, maxTopicIDs: true} { // __mirror_state takes one id
		s := &format.Scenario{Clusters: []format.Cluster{{Name: "A", Brokers: 1, Controllers: 1}}}
		for i := range topics {
			s.Topics = append(s.Topics, format.Topic{Name: "t" + strconv.Itoa(i), On: "A", Partitions: 1, Replicas: 1})
		}
		if err := Runnable(s, protocol.Config{}); (err != nil) != refused {
			t.Errorf("%d topics: got error %v, want refused=%v", topics, err, refused)
		}
	}
}
