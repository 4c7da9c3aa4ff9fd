package host

import (
	"mirrorsim/model/id"
	"mirrorsim/model/kip1279"
	"mirrorsim/model/leader"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// fetch sends a consumer fetch from the log end, or for the side log while that is being filled.
func (p partition) fetch(c *call) {
	p.fetcherStarted()
	log := p.replica.Log
	req := &wire.FetchRequest{Partition: p.id, Replica: id.None, CurrentLeaderEpoch: p.source.leaderEpoch,
		LastFetchedEpoch: kip1279.None, FetchOffset: log.End(), ReadCommitted: p.Config.FetchesCommittedOnly(), Mirror: true}
	if log.Start() < log.End() {
		req.LastFetchedEpoch = log.LastBatchEpoch() // the epoch cache may end in a local epoch without records
	}
	if p.Config.ComparesMirrorTail() {
		req.Tail = wire.LogTail{LastData: log.LastDataBatch(), Last: log.LastBatch()}
	}
	if c.LongPoll {
		req.MaxWait = p.Settings.FetchMaxWait
	}
	p.side.Redirect(req)
	c.to, c.forSideLog = p.source.leader, p.side.Filling()
	req.Correlation = p.expect(c, c.to, p.Settings.FetchDeadline(req.MaxWait))
	p.send(c.to, req)
}

// refill fetches for the side log until that holds what a truncation to c.Offset needs. res is the source's latest response.
func (p partition) refill(c *call, res *wire.FetchResponse) {
	if p.side.Filling() || p.Config.RefillsGaps() && p.side.Defers(p.replica.Log, c.Offset, res) {
		p.fetch(c)
		return
	}
	p.answer(leader.Input{Kind: c.Kind})
}

func (p partition) fetchResponded(c *call, res *wire.FetchResponse) {
	p.source.timeouts = 0
	switch {
	case res.Code != wire.OK && res.Code != wire.OffsetOutOfRange:
		p.answerFetch(leader.Input{Kind: c.Kind, Error: kip1279.Code(res.Code.String())}, res)
	case c.forSideLog && !p.otherIncarnation(res):
		p.fillSideLog(c, res)
	case c.forSideLog: // the range was of a topic that no longer exists
		p.side.Drop()
		p.answer(leader.Input{Kind: c.Kind, Error: kip1279.UnknownTopicOrPartition})
	case p.rechecksGaps(res):
		p.fetch(c)
	default:
		p.answerFetch(leader.Input{Kind: c.Kind, Fetched: p.plainResponse(res)}, res)
	}
}

func (p partition) answerFetch(in leader.Input, res *wire.FetchResponse) {
	if c := p.call(in.Kind); c.LongPoll && len(res.Batches) == 0 && p.matchesLog(res) {
		p.busy = 0
	}
	p.answer(in)
	if in.Kind == leader.Fetch {
		p.replies[len(p.replies)-1].response = res
	}
}

func (p partition) fillSideLog(c *call, res *wire.FetchResponse) {
	switch {
	case p.side.NeedsCorrupt(p.replica.Log, res):
		p.answer(leader.Input{Kind: c.Kind, Failure: leader.CorruptBatch})
	case p.DiskFull:
		p.answer(leader.Input{Kind: c.Kind, Failure: leader.StorageError})
	case p.side.Filling() && !p.side.Add(p.replica.Log, res, res.HighWatermark):
		p.backOff(c)
	case c.Kind == leader.Refill:
		p.refill(c, res)
	default:
		p.fetch(c)
	}
}

// rechecksGaps reports whether a response that matches the log has to wait for the side log. A gap that was copied from the source can
// rely on a record that the source has truncated since, which no fetch would show. The machine never hears of this.
func (p partition) rechecksGaps(res *wire.FetchResponse) bool {
	log := p.replica.Log
	if !p.Config.RefillsGaps() || p.otherIncarnation(res) || !p.matchesLog(res) {
		return false
	}
	if p.side.Defers(log, log.End(), res) {
		return true
	}
	p.mergeSideLog()
	return false
}

func (p partition) mergeSideLog() {
	if p.side.MergeInto(p.replica.Log, p.Out) {
		p.replica.Rewritten(p.Env.Env)
	}
}

// matchesLog reports whether, by the revision's rules, res continues the log.
func (p partition) matchesLog(res *wire.FetchResponse) bool {
	return res.Code == wire.OK && p.Config.FetchRules().OnFetch(p.replica.Log.View(), rulesInput(res), false).Kind == kip1279.Append
}

// otherIncarnation reports whether res is about another topic than the one that this run has mirrored so far.
func (p partition) otherIncarnation(res *wire.FetchResponse) bool {
	known := p.seen.sourceCreatedAt
	return p.Config.FencesRecreatedTopic() && p.seen.state != record.Preparing && known != 0 && res.CreatedAt != 0 && res.CreatedAt != known
}

func (p partition) plainResponse(res *wire.FetchResponse) *leader.Fetched {
	fetched := &leader.Fetched{FetchResponse: rulesInput(res), Batches: headers(res.Batches)}
	if p.Config.FencesRecreatedTopic() {
		fetched.CreatedAt = res.CreatedAt
	}
	return fetched
}

func rulesInput(res *wire.FetchResponse) kip1279.FetchResponse {
	in := kip1279.FetchResponse{OutOfRange: res.Code == wire.OffsetOutOfRange, LogStart: res.LogStart, LogEnd: res.LogEnd}
	if res.Diverging {
		in.Diverging = &kip1279.EpochEnd{Epoch: res.DivergingEpoch, End: res.DivergingOffset}
	}
	return in
}
