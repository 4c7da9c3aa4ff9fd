package mirror

import (
	"mirrorsim/model/protocol"
	"mirrorsim/model/replica"
)

// The methods in this file take the result of the revision's rule and let protocol.Rules override it.

func (p *partition) customEpoch(epoch int32, env *replica.Env) int32 {
	if r := env.Config.Rules; r != nil && r.LastMirroredEpoch != nil {
		return max(-1, r.LastMirroredEpoch(p.stopInput(epoch)))
	}
	return epoch
}

func (p *partition) customBump(epoch int32, needed bool, env *replica.Env) (int32, bool) {
	if r := env.Config.Rules; r != nil && r.BumpEpoch != nil {
		epoch = r.BumpEpoch(p.stopInput(epoch))
		needed = epoch > p.replica.LeaderEpoch()
	}
	return epoch, needed
}

func (p *partition) customTruncation(offset int64, env *replica.Env) int64 {
	if r := env.Config.Rules; r != nil && r.TruncationOffset != nil {
		in := protocol.TruncationInput{
			Log: p.replica.Log, LastMirroredEpoch: p.position.epoch, LastMirroredOffset: p.position.offset, Default: offset,
		}
		return min(max(r.TruncationOffset(in), 0), p.replica.Log.End())
	}
	return offset
}

func (p *partition) stopInput(epoch int32) protocol.StopInput {
	return protocol.StopInput{Log: p.replica.Log, LeaderEpoch: p.replica.LeaderEpoch(), Default: epoch}
}
