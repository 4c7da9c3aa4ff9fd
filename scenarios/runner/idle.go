package runner

import (
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
)

// A run is idle once every periodic timer has fired twice, and nothing but polls has happened. It then repeats itself until the next
// step, the end of a fault or an expiry, so the runner moves the clock there. Syncs and checkpoints keep their times. Long polls go on
// where they were, so each returns up to one period earlier or later than it would have.

// settleTime is twice the longest period of a timer with Kafka's defaults, metadata.max.age.ms. The world knows of longer timers.
const settleTime = 10 * id.Minute

// idleness says when the history last had more than polls.
type idleness struct {
	stirred id.Duration // by anything but a cleaning
	cleaned id.Duration // by a cleaning, or by what follows from one
	syncing bool        // the last replica report was for an offset sync
}

func (x *idleness) observe(e *event.Event) {
	switch e.Kind {
	case event.FetchAnswered, event.MirrorFetched, event.MirrorSynced, event.TimeSkipped:
	case event.ReplicaReported:
		x.syncing = typed.AsReplicaReported(e).Cause == event.ReportOffsetSync
		fallthrough
	case event.EpochReported, event.ProducerReported:
		if !x.syncing {
			x.cleaned = e.At
		}
	case event.LogCleaned, event.StartMoved, event.Compacted, event.OffsetValue, event.OffsetStored, event.OffsetCommitted,
		event.Appended, event.HighWatermark, event.EpochAdded: // a client's write has events of other kinds too
		x.cleaned = e.At
	default:
		x.stirred = e.At
	}
}

// skipIdle moves the clock towards limit, if the run is idle.
func (r *Execution) skipIdle(limit id.Duration) {
	now, idle := r.World.Now(), &r.watch().idle
	if now < idle.stirred+settleTime || now < r.skipAgainAt || r.Options.neverSkip {
		return
	}
	// Only a metadata sync or a checkpoint follows up on a cleaning.
	if now < idle.cleaned+min(settleTime, r.Settings.MetadataRefresh+r.Settings.Checkpoint+10*id.Second) {
		return
	}
	unit := r.skipUnit()
	r.skipAgainAt = now + unit
	if r.World.Skip(r.admin[0], min(limit, r.nextExpiry())-now-1, unit, settleTime) > 0 {
		r.Result.Skipped += r.World.Now() - now
		r.clocks.checked = r.World.Now() // the checks in between would have found nothing
		r.renewSyncedOffsets()
	}
}

// skipUnit returns the time of which every skip is a multiple, so that syncs and checkpoints happen when they would have.
func (r *Execution) skipUnit() id.Duration {
	for unit := id.Minute; unit <= settleTime; unit += id.Minute {
		if unit%r.Settings.MetadataRefresh == 0 {
			return unit
		}
	}
	return min(r.Settings.MetadataRefresh, settleTime)
}
