package expiry

import (
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/setting"
)

// A run is idle once every periodic timer has fired twice, and nothing but polls has happened. It then repeats itself until the next
// step, the end of a fault or an expiry, so the clock moves there. Syncs and checkpoints keep their times. Long polls go on
// where they were, so each returns up to one period earlier or later than it would have.

// settleTime is twice the longest period of a timer with Kafka's defaults, metadata.max.age.ms. The world knows of longer timers.
const settleTime = 10 * id.Minute

// activity says when the history last had more than polls.
type activity struct {
	active  id.Duration // by anything but a cleaning
	cleaned id.Duration // by a cleaning, or by what follows from one
	syncing bool        // the last replica report was for an offset sync
}

func (x *activity) observe(e *event.Event) {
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
		x.active = e.At
	}
}

// Idle reports whether Skip is worth calling. It is cheap enough to ask before every input.
func (k *Clock) Idle(s *setting.Settings, now id.Duration) bool {
	if now < k.activity.active+settleTime || now < k.skipAgainAt {
		return false
	}
	followUp := s.MetadataRefresh + s.Checkpoint + 10*id.Second // only a metadata sync or a checkpoint follows up on a cleaning
	return now >= k.activity.cleaned+min(settleTime, followUp)
}

// Skip moves the time of an idle run towards limit, and returns by how much. It stops before the next expiry.
func (k *Clock) Skip(r Run, limit id.Duration) id.Duration {
	w, unit := r.Sim(), skipUnit(r.Layout().Settings)
	before := w.Now()
	k.skipAgainAt = before + unit
	if w.Skip(r.Layout().Admin[0], min(limit, k.nextExpiry(r))-before-1, unit, settleTime) <= 0 {
		return 0
	}
	k.horizons = k.horizons.afterCleaning(r, k.schedule.pass(w.Now())) // the checks in between would have removed nothing
	k.renewSyncedOffsets(r)
	return w.Now() - before
}

// skipUnit returns the time of which every skip is a multiple, so that syncs and checkpoints happen when they would have.
func skipUnit(s *setting.Settings) id.Duration {
	for unit := id.Minute; unit <= settleTime; unit += id.Minute {
		if unit%s.MetadataRefresh == 0 {
			return unit
		}
	}
	return min(s.MetadataRefresh, settleTime)
}
