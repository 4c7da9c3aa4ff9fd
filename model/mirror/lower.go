package mirror

import (
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/mirror/internal/host"
	"mirrorsim/model/record"
	"mirrorsim/model/replica"
	"mirrorsim/model/wire"
)

// offsetLowering has the group coordinators lower committed offsets to the last stable offset after a truncation (offset-reclamp).
// Nothing is appended until all have responded, however long that takes: a group whose offset stayed higher would skip the new records,
// and those of a transaction whose ABORT marker was truncated.
// A stop that interrupts the alignment waits for this only under offset-reclamp=all-and-fence.
type offsetLowering struct {
	due         bool   // an offset may be above the last stable offset
	truncated   bool   // because this leader truncated, and not only because an earlier one may have
	firstRun    bool   // this leader started the mirror's first run
	acked       []bool // by partition of __consumer_offsets; nil unless a request is in progress
	correlation uint32
	token       int64 // the fencing token of the request
}

func (l leader) mustLowerOffsets() bool {
	enabled, _ := l.Config.LowersOffsets()
	return enabled && l.offsets.due && l.Image.GroupTopic != nil
}

func (l leader) lowerOffsets() {
	l.offsets.acked, l.offsets.correlation = make([]bool, l.Image.GroupTopic.Partitions), l.manager.nextCorrelation()
	if l.Config.FencesOffsets() {
		l.manager.fences++
		l.offsets.token = l.manager.fencingToken(l.replica)
	}
	l.sendLowerOffsets()
}

// fencingToken orders offset syncs against lowerings (offset-reclamp=all-and-fence). A synced offset carries the token from when the
// leader bounded it. Every truncation, new leader and stop stores a higher one at each group coordinator, which then rejects it.
func (m *Manager) fencingToken(r *replica.Replica) int64 {
	return int64(r.LeaderEpoch())<<32 | int64(m.fences)
}

// sendLowerOffsets asks each group coordinator that has not yet succeeded.
func (l leader) sendLowerOffsets() {
	_, all := l.Config.LowersOffsets()
	end := l.replica.Log.End()
	if l.offsets.due {
		end = host.StableEnd(l.replica.Log)
	}
	for i, acked := range l.offsets.acked {
		if groups, coordinator := l.groupCoordinator(i); !acked {
			l.send(coordinator, &wire.LowerOffsetsRequest{Groups: groups, Mirror: l.mirror, Partition: l.id, Offset: end,
				Epoch: epochBefore(l.replica, end), All: all && l.offsets.due, Correlation: l.offsets.correlation,
				Token: l.offsets.token, CreatedAt: l.Image.Topic(l.id.Topic).CreatedAt})
		}
	}
	if l.stopAwaiting(awaitGroupOffsets) != nil {
		l.wait.expect(l, l.Settings.RetryBackoffMax)
	} else {
		l.fetcher.wait.expect(l, l.Settings.RetryBackoffMax)
	}
}

// groupCoordinator returns partition i of __consumer_offsets and its leader, or id.None.
func (l leader) groupCoordinator(i int) (id.Partition, id.Node) {
	groups := id.Partition{Topic: l.Image.GroupTopic.Topic, Index: uint16(i)}
	if reg := l.Image.Partition(groups); reg != nil {
		return groups, reg.Leader
	}
	return groups, id.None
}

// Lowered handles a group coordinator's response. After the last one, the stop or the fetcher continues.
func (m *Manager) Lowered(res *wire.LowerOffsetsResponse, env *replica.Env) {
	if m.respondHosted(id.None, res.Partition, res.Correlation, res, env) {
		return
	}
	l, ok := m.leader(res.Partition, env)
	if !ok || l.offsets.acked == nil || l.offsets.correlation != res.Correlation || res.Code != wire.OK {
		return
	}
	l.offsets.acked[res.Groups.Index] = true
	if slices.Contains(l.offsets.acked, false) {
		return
	}
	l.offsets = offsetLowering{firstRun: l.offsets.firstRun}
	if s := l.stopAwaiting(awaitGroupOffsets); s != nil {
		s.offsetsLowered(l)
	} else if l.fetcher.running {
		l.findSource()
	}
}

// epochBefore returns the leader epoch of the record before offset, or -1 if the log has none.
func epochBefore(r *replica.Replica, offset int64) int32 {
	if offset <= r.Log.Start() || offset > r.Log.End() {
		return record.NoPosition
	}
	return r.Log.EpochAt(offset - 1)
}
