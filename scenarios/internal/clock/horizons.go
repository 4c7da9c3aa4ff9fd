package clock

import (
	"encoding/binary"
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// horizons remembers under which delete.retention.ms each compacted topic has been cleaned. The first cleaning that reaches a tombstone or
// a marker writes its delete horizon into the batch, so a later change of the config does not move it. It is never changed in place.
type horizons []cleaningPeriod

// cleaningPeriod is a series of cleanings of one topic on one cluster, all with the same limit.
type cleaningPeriod struct {
	cluster id.Cluster
	topic   id.Topic
	limit   id.Duration
	last    id.Duration // the time of its last cleaning
	events  uint64      // the length of the history then
}

// afterCleaning returns h with a cleaning, now, of every compacted topic on the clusters.
func (h horizons) afterCleaning(r Run, clusters []id.Cluster) horizons {
	_, events, _ := r.Sim().Count()
	next := slices.Clone(h)
	for _, topic := range r.Ledger().Metadata.Topics {
		for _, c := range clusters {
			if !topic.Internal && compacts(topic, c) {
				limit := configuredLimit(topic, c, record.DeleteRetentionMs, DefaultDeleteRetention)
				next = next.extend(cleaningPeriod{c, topic.ID, limit, r.Sim().Now(), events})
			}
		}
	}
	return next
}

// extend adds a cleaning to the topic's last period, or begins a new one if the limit has changed. It changes h.
func (h horizons) extend(x cleaningPeriod) horizons {
	for i, period := range slices.Backward(h) {
		if period.cluster != x.cluster || period.topic != x.topic {
			continue
		}
		if period.limit == x.limit {
			h[i] = x
			return h
		}
		break
	}
	return append(h, x)
}

// limitOf returns the limit of the first cleaning of a batch that the event with index appended has added, and that became cleanable at
// since. It reports false if there has been none.
func (h horizons) limitOf(c id.Cluster, topic id.Topic, appended uint64, since id.Duration) (id.Duration, bool) {
	for _, period := range h {
		if period.cluster == c && period.topic == topic && appended < period.events && since <= period.last {
			return period.limit, true
		}
	}
	return 0, false
}

func (h horizons) appendState(dst []byte) []byte {
	for _, period := range h {
		dst = append(dst, byte(period.cluster), byte(period.topic>>8), byte(period.topic))
		dst = binary.AppendVarint(dst, int64(period.limit))
	}
	return dst
}
