package replica

import (
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/wire"
)

// deletion is a DeleteRecords request that waits for the followers, like Kafka's DelayedDeleteRecords.
type deletion struct {
	from        id.Node
	correlation uint32
	logStart    int64
}

// AnswerDeletion answers a DeleteRecords request that this leader has applied, at the time that deletion-ack says.
// The request times out in the client, whose retry replaces it.
func (r *Replica) AnswerDeletion(from id.Node, correlation uint32, env *Env) {
	r.deletions = slices.DeleteFunc(r.deletions, func(d deletion) bool { return d.from == from })
	r.deletions = append(r.deletions, deletion{from, correlation, r.Log.Start()})
	r.completeDeletions(env)
}

// completeDeletions answers the requests that the low watermark has reached. A former leader refuses them all.
func (r *Replica) completeDeletions(env *Env) {
	r.deletions = slices.DeleteFunc(r.deletions, func(d deletion) bool {
		lags := func(f follower) bool { return f.start < d.logStart && env.Image.Live().Has(f.node) }
		if env.Config.DeletionAwaitsReplicas() && slices.ContainsFunc(r.followers, lags) {
			return false
		}
		res := &wire.DeleteRecordsResponse{Partition: r.ID(), LogStart: d.logStart, Correlation: d.correlation}
		if r.Role != Leader {
			res.Code, res.LogStart = wire.NotLeaderOrFollower, -1
		}
		env.Out.Send(d.from, res)
		return true
	})
}
