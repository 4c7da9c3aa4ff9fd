package replica

import (
	"mirrorsim/model/event"
	"mirrorsim/model/kip1279"
	"mirrorsim/model/node"
	"mirrorsim/model/wire"
)

// TruncateUnderFetcher truncates a follower's log without telling its replica fetcher, as deposed-fetcher=started does.
//
// Kafka's fetcher keeps its own offset, so it goes on fetching at the old log end, and the leader keeps it in the ISR. The first batch
// that it gets does not fit. It then stops until the next leader epoch.
func (r *Replica) TruncateUnderFetcher(offset int64, env *Env) {
	if r.stranded == nil && offset < r.Log.End() {
		r.stranded = &kip1279.FetchRequest{Offset: r.Log.End(), LastFetchedEpoch: r.lastEpoch()}
	}
	r.Log.TruncateTo(offset, r.Reg.LeaderEpoch, event.BeyondLeader, env.Out)
}

// fetchedWhileStranded handles the response to a fetch from the position that the log no longer has.
func (r *Replica) fetchedWhileStranded(res *wire.FetchResponse, env *Env) {
	switch {
	case res.Diverging || len(res.Batches) > 0:
		env.Out.Cancel(node.Timer{Kind: TimerFetch, Partition: r.ID()})
	case res.Code != wire.OK:
		r.backOff(env)
	default:
		r.fetch(env)
	}
}
