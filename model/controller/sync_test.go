package controller_test

import (
	"testing"

	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

func TestAbandonedSyncWritesAreRefused(t *testing.T) {
	r := active(t, mirrored(), "sync-recheck=versioned")
	write := func(correlation uint32) wire.Code {
		return call[*wire.IncrementalAlterConfigsResponse](r, a, x, &wire.IncrementalAlterConfigsRequest{
			Mirror:      1,
			Synced:      record.SourceVersion{Cluster: 1},
			Changes:     []wire.TopicConfig{{Topic: mirroring, Key: "retention.ms", Value: "1"}},
			Correlation: correlation,
		}).Code
	}
	for _, abandoned := range []uint32{5, 4} { // the second heartbeat is late
		call[*wire.BrokerHeartbeatResponse](r, a, x, &wire.BrokerHeartbeatRequest{Incarnation: 1, AbandonedSync: abandoned})
	}
	equal(t, "an abandoned write", write(5), wire.InvalidUpdateVersion)
	equal(t, "a later write", write(6), wire.OK)
	r.fence(t, a)
	equal(t, "a fenced broker's write", write(7), wire.InvalidUpdateVersion)
}
