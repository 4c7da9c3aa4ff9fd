package replica

import "mirrorsim/model/wire"

// BumpRequest returns this leader's request for a leader epoch of at least minimum. Each attempt needs a new one, because the controller
// may have fenced the last.
func (r *Replica) BumpRequest(minimum int32, correlation uint32, env *Env) *wire.BumpLeaderEpochRequest {
	req := &wire.BumpLeaderEpochRequest{Partition: r.ID(), Minimum: minimum, Correlation: correlation}
	if env.Config.FencesBumps() {
		req.LeaderEpoch = r.LeaderEpoch()
	}
	return req
}
