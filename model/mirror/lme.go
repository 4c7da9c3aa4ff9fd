package mirror

import (
	"cmp"
	"math"

	"mirrorsim/model/internal/plain"
	"mirrorsim/model/kip1279"
	"mirrorsim/model/plog"
	"mirrorsim/model/protocol"
	"mirrorsim/model/replica"
)

func later(x, y kip1279.LME) kip1279.LME {
	if y.Epoch > x.Epoch || y.Epoch == x.Epoch && y.Offset > x.Offset {
		return y
	}
	return x
}

// AlignmentOffset returns the offset to which alignment truncates log: the end of the last mirrored epoch in log, or the last
// mirrored offset if that is lower. It returns 0 if nothing was mirrored, and under lookup-above=cut-all if the LME is above every
// epoch in log.
func AlignmentOffset(log *plog.Log, config *protocol.Config, epoch int32, offset int64) int64 {
	return config.Reference().Truncate(log.View(), kip1279.LME{Epoch: epoch, Offset: offset})
}

// truncationOffset returns where to truncate before the first fetch, unless a custom rule overrides it.
//
// Under alignment-truncation=divergence that fetch finds the divergence by itself, given an LME, which shows that the two logs share a
// history, and a batch to compare. An empty log may still have the epochs and producer state of deleted batches that the source never had.
func truncationOffset(c *protocol.Config, log *plog.Log, lme kip1279.LME, hasLME bool) int64 {
	offset := AlignmentOffset(log, c, lme.Epoch, lme.Offset)
	if c.Reference().OnlyAtDivergence && hasLME && log.LastBatch() != nil {
		offset = log.End()
	}
	if c.Rules != nil && c.Rules.TruncationOffset != nil {
		in := protocol.TruncationInput{Log: log, LastMirroredEpoch: lme.Epoch, LastMirroredOffset: lme.Offset, Default: offset}
		return min(max(c.Rules.TruncationOffset(in), 0), log.End())
	}
	return offset
}

// holdsRecords reports whether log has a batch other than the markers that a stop appends.
func holdsRecords(log *plog.Log) bool {
	return log.LastMirroredEpoch() >= 0
}

// clusterNumber returns the number, from 1, that selects the cluster's range of leader epochs.
func clusterNumber(env *replica.Env) uint8 { return cmp.Or(env.Number, uint8(env.Cluster)+1) }

// stopState returns the input of the stop's rules.
func (l leader) stopState() kip1279.Stop {
	log := l.replica.Log
	s := kip1279.Stop{Log: log.View(), LeaderEpoch: l.epoch(), RequestedEpoch: l.bumps.awaited, Cluster: clusterNumber(l.Env) - 1}
	if l.run.hasLME {
		s.Stored = new(l.run.lme)
	}
	batches := log.Read(0, math.MaxInt64, math.MaxInt32)
	s.Batches = make([]kip1279.Batch, len(batches))
	for i, b := range batches {
		s.Batches[i] = plain.Header(b)
	}
	return s
}

// customLME returns lme with the epoch that a custom rule chooses, if there is one.
func (l leader) customLME(lme kip1279.LME) kip1279.LME {
	if byEpoch, _ := l.Config.MarkerParts(); byEpoch && l.Config.Rules != nil && l.Config.Rules.LastMirroredEpoch != nil {
		lme.Epoch = max(kip1279.None, l.Config.Rules.LastMirroredEpoch(l.customInput(lme.Epoch)))
	}
	return lme
}

// bumpTarget returns the leader epoch that the stop asks for. lme is the one that it has sent to the coordinator.
func (l leader) bumpTarget(lme kip1279.LME) (target int32, needed bool) {
	state := l.stopState()
	state.Stored = &lme
	target, needed = l.Config.StopRules().Bump(state)
	if custom := l.Config.Rules; custom != nil && custom.BumpEpoch != nil {
		target = custom.BumpEpoch(l.customInput(target))
		needed = target > l.epoch()
	}
	return target, needed
}

func (l leader) customInput(epoch int32) protocol.StopInput {
	return protocol.StopInput{Log: l.replica.Log, LeaderEpoch: l.epoch(), Default: epoch}
}
