package mirror

import (
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/mirror/internal/host"
	"mirrorsim/model/mirror/internal/metasync"
	"mirrorsim/model/plog"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
	"mirrorsim/model/replica"
	"mirrorsim/model/wire"
)

// Bound answers the broker that does the mirror-wide work of a mirror: the offset of a source's group as it may be committed
// here, by the log of the partition, which r leads; r is nil where this broker has no replica (section 9 of the design). A
// bounded offset has the local epoch of the record before it. Where that is not known, as at the log start, one that D19 has
// lowered is not committed; one that D44 has raised to the log start, below which nothing is left to read, has epoch -1.
//
// With offset-clamp=local-leo a syncing broker that has a replica asks itself, leader or not. Any other sees only the high
// watermark, as ListOffsets reports it.
func (m *Manager) Bound(from id.Node, req *wire.BoundOffsetRequest, r *replica.Replica, env *replica.Env) {
	res := &wire.BoundOffsetResponse{Partition: req.Partition, Offset: -1, Epoch: record.NoPosition, Correlation: req.Correlation}
	local := env.Config.Clamp() == protocol.ClampLocal
	ownReplica := local && from == env.Self
	switch t := env.Image.Topic(req.Partition.Topic); {
	case r == nil || !r.IsLeader() && !ownReplica || t == nil:
		res.Code = wire.NotLeaderOrFollower
	case metasync.Overtaken(t, req.Mirror, env.Config) || !m.settled(r, env):
		res.Code = wire.TopicNotInClusterMirror
	default:
		r.Report(event.ReportOffsetSync, env)
		if env.Config.FencesOffsets() {
			res.Token = m.fencingToken(r)
		}
		log := r.Log
		most := env.Config.OffsetAtMost(req.Offset, log.End(), log.HighWatermark(), epochEnd(r, req.Offset, req.Epoch))
		if most < 0 {
			res.Code = wire.UnknownLeaderEpoch
			break
		}
		if local && !ownReplica {
			most = min(most, log.HighWatermark())
		}
		if env.Config.FencesOffsets() { // the source may have aborted an open transaction in a failover that it then undoes
			most = min(most, host.StableEnd(log))
		}
		res.Offset = env.Config.OffsetAtLeast(most, log.Start())
		if res.Epoch = req.Epoch; res.Offset != req.Offset {
			res.Epoch = epochBefore(r, res.Offset)
		}
		if res.Epoch == record.NoPosition && res.Offset == most && most < req.Offset {
			res.Code, res.Offset = wire.UnknownLeaderEpoch, -1
		}
	}
	env.Out.Send(from, res)
}

// epochEnd is where the epoch of the record before a source's offset ends in the log, when the log has another record there: it
// is not of the history in which the group has read (D19). -1 stands for an epoch that the log does not know, or has on both
// sides of the offset. Where the log has no record before the offset, an epoch above the leader epoch is one that is not known here.
func epochEnd(r *replica.Replica, offset int64, epoch int32) int64 {
	local := epochBefore(r, offset)
	switch {
	case epoch < 0 || local == epoch:
		return protocol.NoEpochEnd
	case offset <= r.Log.Start() && epoch > r.LeaderEpoch():
		return -1
	case offset <= r.Log.Start() || fitsGap(r.Log, offset, epoch):
		return protocol.NoEpochEnd
	}
	_, end, ok := r.Log.EndOffsetFor(epoch)
	if ok { // otherwise the epoch may yet be copied
		_, end, _ = r.Log.EndOffsetForReader(epoch)
	}
	if !ok || end >= offset {
		return -1
	}
	return end
}

// fitsGap reports whether the record before offset was compacted away, and can have had that epoch. A source without mirroring
// code does not send the epochs of its gaps, so only the next batch can vouch for one. An older epoch fits only the gap before
// the first batch, where the offset skips no record.
func fitsGap(log *plog.Log, offset int64, epoch int32) bool {
	next := log.Read(offset-1, log.End(), 1)
	if len(next) == 0 || next[0].Base < offset {
		return false
	}
	if isFirst := log.Read(log.Start(), offset, 1) == nil; isFirst {
		return epoch <= next[0].LeaderEpoch
	}
	return epoch == next[0].LeaderEpoch
}

// settled tells whether the partition's leader vouches for its log: with offset-after-stop=fenced it must be MIRRORING, with
// no cut of which the group coordinators do not know yet (D32).
func (m *Manager) settled(r *replica.Replica, env *replica.Env) bool {
	x := r.ID()
	if env.Config.OffsetsAfterStop() != protocol.SyncFenced && !env.Config.FencesOffsets() {
		return true
	}
	if status, ok := m.hosts.Status(x); ok {
		return status.SyncOffsets && (!env.Config.FencesOffsets() || !r.AwaitsTruncation(env))
	}
	l, ok := m.leader(x, env)
	if ok && env.Config.FencesOffsets() && l.replica.AwaitsTruncation(env) {
		return false // restarting the log raises the high watermark before the ISR has followed
	}
	return ok && l.entered && l.state == record.Mirroring && !l.leaving() && !l.mustLowerOffsets()
}
