package mirror

import (
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/kip1279"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
	"mirrorsim/model/replica"
	"mirrorsim/model/wire"
)

// fetcher finds the source's leader and fetches from the local log end. Like Kafka's MirrorFetcherThread it runs alongside the state
// machine, so it keeps appending while the next state is being stored.
type fetcher struct {
	running  bool
	wait     wait
	source   id.Node // the source's leader; id.None while it is looked up
	epoch    int32   // the source's leader epoch
	stale    bool    // a batch had a higher epoch than that
	hasHW    bool
	sourceHW int64
}

// nextFetch is what the fetcher does after a response.
type nextFetch uint8

const (
	fetchNow   nextFetch = iota
	fetchLater           // back off and look up the source's leader again
	fetchNoMore
)

func (l leader) startFetcher() {
	l.fetcher = fetcher{running: true, wait: wait{timer: TimerFetch}, source: id.None, epoch: -1}
	l.offsets.acked = nil
	if l.state == record.Mirroring && l.Config.OnUnusedEpoch() == protocol.UnusedEpochTruncated {
		l.dropUnusedEpochs()
	}
	if l.state == record.Mirroring && l.mustLowerOffsets() {
		l.lowerOffsets() // and then findSource
		return
	}
	l.findSource()
}

func (l leader) stopFetcher() {
	if l.fetcher.running {
		l.fetcher.wait.done(l)
		l.fetcher = fetcher{source: id.None, epoch: -1}
		l.Out.Report(typed.MirrorFetchStopped{
			Partition:   l.id,
			Mirror:      l.mirror,
			LeaderEpoch: l.epoch(),
			LogEnd:      l.replica.Log.End(),
		}.Pack())
	}
}

func (l leader) findSource() {
	l.fetcher.source = id.None
	to := l.nextSourceBroker()
	l.send(to, &wire.MetadataRequest{Partition: l.id, Confirm: l.Config.ConfirmsMissing(),
		Correlation: l.fetcher.wait.request(l, to, l.Settings.FetchTimeout)})
}

func (l leader) backOffFetcher() {
	l.manager.nextCorrelation() // skipped, as in recorded histories
	l.fetcher.wait.backOff(l)
}

func (l leader) fetchTimerFired() {
	switch {
	case !l.fetcher.running:
	case l.offsets.acked != nil:
		l.sendLowerOffsets()
	case l.fetcher.wait.on == onBackOff || !l.failIfUnreachable():
		l.findSource()
	}
}

// FoundSource handles a source broker's metadata response.
func (m *Manager) FoundSource(res *wire.MetadataResponse, env *replica.Env) {
	if m.syncer.BrokersTold(res, m.syncEnv(env)) || m.respondHosted(id.None, res.Partition, res.Correlation, res, env) {
		return
	}
	l, ok := m.leader(res.Partition, env)
	if ok && l.newest.Synced(l.mirror, res, env) {
		return
	}
	if !ok || !l.fetcher.wait.awaits(res.Correlation) {
		m.strayResponse(id.None, res.Partition, res.Correlation, res.Code, res, env)
		return
	}
	unknown := res.Code == wire.UnknownTopicOrPartition
	noTopic := unknown && res.Partitions == 0
	l.source.responded(noTopic, true)
	switch r := l.Image.Mirror(l.mirror); {
	case r != nil && res.Cluster != r.Source:
		l.fail(record.SourceReplaced)
	case noTopic && l.failIfTopicMissing():
	case unknown && !noTopic && !l.Config.ReportsMissingPartition() && l.failIfPartitionMissing():
	case res.Code != wire.OK, !l.admitSource(res): // no leader, or stale metadata
		l.backOffFetcher()
	case l.state == record.EpochFencing:
		if f, ok := l.activity.(*fencing); ok {
			f.sourceFound(l, res.LeaderEpoch)
		}
	case l.state == record.Mirroring && l.Config.StoresSourceEpoch() && res.LeaderEpoch > l.run.sourceEpoch:
		if l.activity != nil { // another state is on its way
			l.backOffFetcher()
			return
		}
		l.noteSourceEpoch(res.LeaderEpoch)
		l.fetcher.wait.done(l)
		l.transitionTo(record.Mirroring) // which starts the fetcher again
	default:
		l.noteSourceEpoch(res.LeaderEpoch)
		l.fetcher.source, l.fetcher.epoch = res.Leader, res.LeaderEpoch
		l.Out.Report(typed.MirrorFetchStarted{
			Partition:   l.id,
			Mirror:      l.mirror,
			Source:      res.Leader,
			FetchOffset: l.replica.Log.End(),
			LeaderEpoch: l.epoch(),
			SourceEpoch: res.LeaderEpoch,
		}.Pack())
		l.fetch()
	}
}

// admitSource reports whether the fetcher may follow the leader in res, which must not be older than one that the mirror remembers.
func (l leader) admitSource(res *wire.MetadataResponse) bool {
	switch {
	case res.LeaderEpoch < l.run.sourceEpoch:
		return false
	case l.Config.SyncsSourceLeader(): // the tracker has seen every leader of the fetcher, and knows when epochs have started again
		return l.newest.Admit(res, l.Env)
	}
	return res.LeaderEpoch >= l.fetcher.epoch
}

// noteSourceEpoch raises the lowest source epoch that the mirror may fetch from. The next state write stores it.
func (l leader) noteSourceEpoch(epoch int32) {
	if l.Config.StoresSourceEpoch() {
		l.run.sourceEpoch = max(l.run.sourceEpoch, epoch)
	}
}

// fetch sends a consumer fetch, which does not affect the source's ISR or high watermark.
func (l leader) fetch() {
	log := l.replica.Log
	req := &wire.FetchRequest{Partition: l.id, Replica: id.None, CurrentLeaderEpoch: l.fetcher.epoch, LastFetchedEpoch: -1,
		FetchOffset: log.End(), ReadCommitted: l.Config.FetchesCommittedOnly(), Mirror: true}
	if log.Start() < log.End() {
		req.LastFetchedEpoch = log.LastBatchEpoch() // the epoch cache may end in a local epoch without records
	}
	if l.Config.ComparesMirrorTail() {
		req.Tail = wire.LogTail{LastData: log.LastDataBatch(), Last: log.LastBatch()}
	}
	if l.wait.on != onVerification {
		req.MaxWait = l.Settings.FetchMaxWait
	}
	l.side.Redirect(req)
	req.Correlation = l.fetcher.wait.request(l, l.fetcher.source, l.Settings.FetchDeadline(req.MaxWait))
	l.send(l.fetcher.source, req)
}

// Fetched handles the source leader's fetch response.
func (m *Manager) Fetched(from id.Node, res *wire.FetchResponse, env *replica.Env) {
	if m.respondHosted(from, res.Partition, res.Correlation, res, env) {
		return
	}
	l, ok := m.leader(res.Partition, env)
	if !ok || !l.fetcher.wait.awaits(res.Correlation) || l.fetcher.source != from {
		m.strayResponse(from, res.Partition, res.Correlation, res.Code, res, env)
		return
	}
	// No other response is due, so the timer must not wait for one. It restarts a fetcher that does not go on below.
	l.Out.Arm(l.timer(TimerFetch), l.Settings.FetchDeadline(l.Settings.FetchMaxWait), 0)
	if res.FetchOffset != l.side.FetchOffset(l.replica.Log) { // the log has changed since the request
		return
	}
	l.fetcher.wait.on = onBackOff // a duplicate is ignored, and the timer is no timeout
	res = l.newest.Screen(from, res)
	if l.sourceRecreated(res) {
		if !l.sourceDeleted() {
			l.backOffFetcher()
		}
		return
	}
	if res.CreatedAt != 0 && res.CreatedAt < l.run.sourceCreatedAt { // a stale broker, which still leads the deleted topic
		l.backOffFetcher()
		return
	}
	switch next := l.handleFetch(res); {
	case next == fetchNoMore, l.fetcher.source != from: // the fetcher was stopped or restarted
	case l.storing(): // the next state decides
	case next == fetchLater:
		l.backOffFetcher()
	case l.state == record.Mirroring && l.mustLowerOffsets():
		l.startFetcher()
	default:
		l.fetcher.wait.attempts = 0
		l.fetch()
	}
}

func (l leader) handleFetch(res *wire.FetchResponse) nextFetch {
	if l.side.Filling() {
		return l.fillSideLog(res)
	}
	action := l.fetchAction(res)
	verifying, matches := l.wait.on == onVerification, action.Kind == kip1279.Append
	interrupted := !verifying && (l.state == record.Preparing || l.state == record.UleRecovery)
	if verifying && matches {
		l.dropIfBelow(res.LogStart)
	}
	if interrupted && l.isBelow(res.LogStart) { // the log stays, and the source could not compare it
		matches = false
	}
	l.Out.Report(typed.MirrorFetched{
		Partition:           l.id,
		Mirror:              l.mirror,
		Source:              l.fetcher.source,
		FetchOffset:         res.FetchOffset,
		SourceHighWatermark: res.HighWatermark,
		LeaderEpoch:         l.epoch(),
		SourceEpoch:         l.fetcher.epoch,
		Code:                res.Code,
		Diverging:           res.Code == wire.OK && !matches,
	}.Pack())
	l.source.timeouts = 0
	if res.Code == wire.OK || res.Code == wire.OffsetOutOfRange {
		l.fetcher.hasHW, l.fetcher.sourceHW = true, res.HighWatermark
		if l.state == record.Preparing {
			l.run.verified = matches
		}
	}
	switch {
	case l.refillsBefore(action, res):
		return fetchNow
	case verifying:
		return l.verify(action, res)
	case interrupted:
		return fetchNoMore
	}
	return l.followSource(action, res)
}

// fetchAction returns what the rules make of a response. They do not cover errors about leadership, which are retried.
func (l leader) fetchAction(res *wire.FetchResponse) kip1279.Action {
	answer := kip1279.FetchResponse{OutOfRange: res.Code == wire.OffsetOutOfRange, LogStart: res.LogStart, LogEnd: res.LogEnd}
	switch {
	case res.Code != wire.OK && !answer.OutOfRange:
		return kip1279.Action{Kind: kip1279.Retry}
	case res.Diverging:
		answer.Diverging = &kip1279.EpochEnd{Epoch: res.DivergingEpoch, End: res.DivergingOffset}
	}
	return l.Config.FetchRules().OnFetch(l.replica.Log.View(), answer, l.supportsUnclean())
}

// Lag returns the source's high watermark minus the local one. It is unknown until the source responds in this leader epoch.
func (m *Manager) Lag(x id.Partition) (int64, bool) {
	if status, ok := m.hosts.Status(x); ok {
		return status.Lag, status.LagKnown
	}
	p := m.find(x)
	if p == nil || !p.fetcher.hasHW {
		return 0, false
	}
	return p.fetcher.sourceHW - p.replica.Log.HighWatermark(), true
}
