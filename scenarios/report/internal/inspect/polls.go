package inspect

import (
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/runner"
	"mirrorsim/sim"
)

// polls are sent again and again. One is idle if it says the same as the previous one on its link.
var polls = []wire.API{wire.Fetch, wire.MetadataFetch, wire.BrokerHeartbeat, wire.Heartbeat, wire.ListGroups, wire.DescribeConfigs,
	wire.DescribeAcls, wire.DescribeTopicPartitions}

// poll is a request or response that repeats on one link.
type poll struct {
	from, to  id.Node
	api       wire.API
	partition id.Partition // of a fetch
}

// pollContent is what a poll said, and its fate.
type pollContent struct {
	text  string
	fetch fetchContent // in place of the text, because most messages are fetches
	lost  sim.Loss
	late  bool
}

// fetchContent is a fetch request, or a response without records. Fields that a row does not show are zero.
type fetchContent struct {
	request                                     wire.FetchRequest
	code                                        wire.Code
	leaderEpoch                                 int32
	highWatermark, lastStable, logStart, logEnd int64
	cleanedEnd                                  int64
	truncations                                 uint32
	mirrored, inISR, eligible                   bool
}

// pollHistory has the last content of each poll.
type pollHistory map[poll]pollContent

// row describes m, and says whether it is idle. With onlyNews, it returns nil for an idle message.
func (h pollHistory) row(run runner.View, m sim.Message, onlyNews bool) *Row {
	var r *Row
	var idle bool
	switch api := m.Body.API() &^ 1; {
	case api == wire.Fetch:
		idle = h.idleFetch(m)
	case slices.Contains(polls, api):
		r = messageRow(run, m)
		idle = h.repeats(m, id.Partition{}, pollContent{text: r.Text}) || r.Text == ""
	}
	if idle && onlyNews {
		return nil
	}
	if r == nil {
		r = messageRow(run, m)
	}
	r.Idle = idle
	return r
}

// idleFetch reports whether a fetch request or response repeats the last one. After a response with news, the next request counts as new.
func (h pollHistory) idleFetch(m sim.Message) bool {
	if request, ok := m.Body.(*wire.FetchRequest); ok {
		shown := *request
		shown.Correlation, shown.MaxWait, shown.Tail, shown.BrokerEpoch, shown.CreatedAt = 0, 0, wire.LogTail{}, 0, 0
		return h.repeats(m, request.Partition, pollContent{fetch: fetchContent{request: shown}})
	}
	r := m.Body.(*wire.FetchResponse)
	if len(r.Batches) > 0 || r.Diverging {
		delete(h, poll{m.To, m.From, wire.Fetch, r.Partition})
		return false
	}
	return h.repeats(m, r.Partition, pollContent{fetch: fetchContent{
		truncations: r.Cut, code: r.Code, leaderEpoch: r.LeaderEpoch,
		highWatermark: r.HighWatermark, lastStable: r.LastStable, logStart: r.LogStart, logEnd: r.LogEnd, cleanedEnd: r.CleanedEnd,
		mirrored: r.Mirrored, inISR: r.InISR, eligible: r.Eligible,
	}})
}

// repeats stores the content of m, and reports whether the last one was the same.
func (h pollHistory) repeats(m sim.Message, p id.Partition, content pollContent) bool {
	content.lost, content.late = m.Lost, m.Late >= id.Second
	key := poll{m.From, m.To, m.Body.API(), p}
	if previous, seen := h[key]; seen && previous == content {
		return true
	}
	h[key] = content
	return false
}
