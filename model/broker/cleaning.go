package broker

import (
	"math"
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/replica"
	"mirrorsim/model/wire"
)

// checkedCommand is a command of the runner's retention check. The log can change between the check and the command's turn.
type checkedCommand interface {
	// Planned returns the command for the log as the check saw it.
	Planned() wire.Body
	// Restrict returns a command that removes from log only records that the check saw, or nil.
	Restrict(log []*record.Batch, lastStable int64) wire.Body
}

// cleanChecked handles the part of c that is still valid.
func (b *Broker) cleanChecked(c checkedCommand, env *replica.Env) {
	var r *replica.Replica
	switch planned := c.Planned().(type) {
	case *wire.RetentionCommand:
		r = b.find(planned.Partition)
	case *wire.CompactCommand:
		r = b.find(planned.Partition)
	case *wire.OffsetRetentionCommand:
		r = b.groupsOf(planned.Group)
	}
	if r == nil {
		return
	}
	log := r.Log.Read(0, math.MaxInt64, math.MaxInt)
	if restricted := c.Restrict(log, r.Log.LastStable()); restricted != nil {
		b.receive(id.None, restricted, env)
	}
}

// retain is a pass of retention over a partition that this broker leads; its followers hear of the new log start with their
// next fetch. In Kafka every replica does this by itself, by its own clock, with the same outcome.
//
// A read-only mirror follows its source's log start offset. Whether it also applies retention.ms is the decision mirror-retention. An
// internal topic is compacted, and nothing is deleted from it by age.
func (b *Broker) retain(c *wire.RetentionCommand, env *replica.Env) {
	t, r := b.image.Topic(c.Partition.Topic), b.find(c.Partition)
	if t == nil || r == nil || !r.IsLeader() || t.Internal != record.NotInternal {
		return
	}
	retains, keepsNewest := env.Config.RetainsOnMirror()
	switch newest := r.Log.LastBatch(); {
	case b.mirror.Writable(r, env):
		r.Retain(c.Before, env)
	case !c.ByClock || !retains || newest == nil:
	case keepsNewest:
		r.Retain(min(c.Before, newest.Base), env)
	default:
		r.Retain(c.Before, env)
	}
}

// compact is a pass of this broker's cleaner over its replica of a partition, leading or following: every replica is cleaned
// by itself, up to its own last stable offset, so that logs of one history may differ in what is left of it. A mirrored topic
// is compacted like any other: offsets stay, and what goes is what a newer record of the same history has outdated.
func (b *Broker) compact(c *wire.CompactCommand, env *replica.Env) {
	if r := b.find(c.Partition); r != nil && !r.Failed {
		keep := c.Keep
		if keep != nil {
			keep = append(slices.Clip(keep), r.Log.NeededTombstones(keep)...)
		}
		r.Log.Compact(keep, env.Out)
		if c.ExpireMarkers {
			r.Log.ExpireMarkers(c.Keep, env.Out)
		}
	}
}
