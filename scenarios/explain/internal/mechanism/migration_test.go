package mechanism

import (
	"slices"
	"testing"

	"mirrorsim/model/event/typed"
	"mirrorsim/model/wire"
)

// A broker can have several reads of the source in flight. A response that arrives after it has sent a write cannot have caused it.
func TestAWriteIsComparedOnlyWithEarlierResponses(t *testing.T) {
	s := sceneIn(t, "../../../corpus/limits/variants/migration-sync-from-a-stale-broker.scn", "", "metadata-sync")
	makeRoom := everyMessage(func(_ *scene, _ *delivery, req *wire.IncrementalAlterConfigsRequest) { req.Correlation += 2 })
	makeRoom(s)
	request, found := s.requestFor(s.revealing())
	if !found {
		t.Fatal("no request has asked for the write")
	}
	source := request.earlier[slices.IndexFunc(request.earlier, func(d delivery) bool { return d.reports(s.revealing()) })].from
	other := &wire.DescribeConfigsResponse{
		Correlation: request.correlation - 1,
		Configs:     []wire.TopicConfig{{Topic: typed.AsConfigChanged(s.revealing()).Topic, Key: "retention.ms", Value: "1"}},
	}
	original := s.deliveries
	for _, late := range []bool{true, false} {
		response := delivery{sent: request.sent, at: request.sent, from: source, to: request.from, body: other}
		if late {
			response.at++
		}
		s.deliveries = slices.Insert(slices.Clone(original), len(request.earlier), response)
		if got := s.writesWhatItRead(); got != late {
			t.Errorf("with another value that arrives after the write was sent (%t), the write is faithful: %t", late, got)
		}
	}
}

func TestOnlyConcurrentReadsOfTwoSourceBrokersBothCount(t *testing.T) {
	configs := &wire.DescribeConfigsResponse{}
	first := sourceRead{delivery{sent: 10, at: 30, from: 1, body: configs}, 1}
	for name, c := range map[string]struct {
		later    delivery
		replaces bool
	}{
		"another broker, in flight together": {delivery{sent: 20, at: 40, from: 2, body: configs}, false},
		"another broker, afterwards":         {delivery{sent: 31, at: 40, from: 2, body: configs}, true},
		"the same broker":                    {delivery{sent: 20, at: 40, from: 1, body: configs}, true},
	} {
		if got := first.isReplacedBy(sourceRead{c.later, 2}); got != c.replaces {
			t.Errorf("%s: replaces the first response: %t", name, got)
		}
	}
}
