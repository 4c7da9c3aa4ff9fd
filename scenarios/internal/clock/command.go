package clock

import (
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/internal/layout"
)

// command has x deleted. keep is what stays of a compacted log.
func command(r Run, x expired, keep []int64) {
	w, l := r.Sim(), r.Layout()
	clean := func(planned wire.Body) {
		w.Inject(x.node, &checkedCommand{planned: planned, seen: r.Ledger().Log(x.node, x.partition).Batches()})
	}
	switch x.what {
	case expiredRecords:
		layout.ReportCleaning(r, x.cluster, x.partition, event.DeleteBefore, x.upTo)
		clean(&wire.RetentionCommand{Partition: x.partition, Before: x.upTo, ByClock: true})
	case expiredTombstonesOrMarkers:
		layout.ReportCleaning(r, x.cluster, x.partition, event.CompactByOffset, 0)
		clean(&wire.CompactCommand{Partition: x.partition, Keep: keep, ExpireMarkers: true})
	case supersededValues:
		layout.ReportCleaning(r, x.cluster, x.partition, event.CompactByKey, 0)
		clean(&wire.CompactCommand{Partition: x.partition})
	case expiredOffset, expiredUnreadOffset:
		deletion := typed.OffsetValue{Stage: event.Requested, Cluster: x.cluster, Partition: x.partition, Group: x.node, Offset: -1, Epoch: -1}
		w.Report(l.Admin[x.cluster], deletion.Pack())
		group := record.Group{Client: x.node, Name: l.Names.Node(x.node)}
		planned := &wire.OffsetRetentionCommand{Group: group, Partition: x.partition, Unsubscribed: x.what == expiredUnreadOffset}
		for _, broker := range l.BrokersOf(x.cluster) { // only the coordinator acts
			w.Inject(broker, &checkedCommand{planned: planned, seen: commitsOn(r.Ledger(), broker, planned)})
		}
	}
}

// checkedCommand is a command of a retention check, with the batches that the check has read. A slow or paused broker can change its log
// before it handles the command, so the broker calls Restrict first. Like every message, it is immutable.
type checkedCommand struct {
	planned wire.Body
	seen    seenBatches
}

// API is that of the planned command.
func (c *checkedCommand) API() wire.API { return c.planned.API() }

// Words of the message; see wire.Body.
func (c *checkedCommand) Words(dst []uint64) []uint64 {
	dst = c.planned.Words(dst)
	for _, b := range c.seen {
		dst = append(dst, uint64(b.Base), uint64(b.LeaderEpoch), uint64(b.CRC))
	}
	return dst
}

// Planned returns the command for the log as the check saw it.
func (c *checkedCommand) Planned() wire.Body { return c.planned }

// Restrict returns the command for the log as it is now, or nil to leave the work to the next check. The result removes no record that
// the check has not read.
func (c *checkedCommand) Restrict(log []*record.Batch, lastStable int64) wire.Body {
	switch planned := c.planned.(type) {
	case *wire.RetentionCommand:
		restricted := *planned
		if i := slices.IndexFunc(log, c.seen.lacks); i >= 0 {
			restricted.Before = min(planned.Before, log[i].Base)
		}
		return &restricted
	case *wire.CompactCommand:
		unseen := c.seen.unseenIn(log)
		if planned.Keep != nil {
			restricted := *planned
			restricted.Keep = append(slices.Clip(planned.Keep), unseen...)
			return &restricted
		}
		if len(unseen) > 0 && newCleaner(log, lastStable, policy{}).removesByKey(unseen) {
			return nil
		}
	case *wire.OffsetRetentionCommand:
		if slices.ContainsFunc(commitsIn(log, planned), c.seen.lacks) {
			return nil
		}
	}
	return c.planned
}

// commitsOn returns commitsIn of a broker's replica of the group's partition of __consumer_offsets.
func commitsOn(l *ledger.Ledger, broker id.Node, cmd *wire.OffsetRetentionCommand) (commits []*record.Batch) {
	for _, pt := range l.Parts {
		if log := pt.Replicas[broker]; log != nil && l.Topic(pt).Offsets {
			commits = append(commits, commitsIn(log.Batches(), cmd)...)
		}
	}
	return commits
}

// commitsIn returns the batches that commit the offset which cmd deletes. A transactional commit takes effect with its COMMIT marker, so
// that marker is among them.
func commitsIn(log []*record.Batch, cmd *wire.OffsetRetentionCommand) (commits []*record.Batch) {
	isCommit := func(r record.GroupRecord) bool {
		return r.Kind == record.OffsetCommit && r.Group == cmd.Group && r.Partition == cmd.Partition
	}
	pending := map[int64]bool{} // by producer id
	for _, b := range log {
		if slices.ContainsFunc(b.Groups, isCommit) || b.Control == record.Commit && pending[b.ProducerID] {
			commits = append(commits, b)
			pending[b.ProducerID] = b.Transactional
		}
		if !b.IsData() {
			delete(pending, b.ProducerID)
		}
	}
	return commits
}
