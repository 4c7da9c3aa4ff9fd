package outside

import (
	"slices"

	"mirrorsim/checkers/property"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// checkMirrors compares what the read-back found on each destination with what it found on the source.
func (h *history) checkMirrors() {
	for i := range h.Mirrors {
		m := &h.Mirrors[i]
		source, known := h.source(m)
		for _, a := range h.answers {
			switch k := a.key; {
			case k.cluster != m.Cluster || a.from != h.lastRound:
			case k.kind == event.MirrorDescribed && k.name == uint64(m.ID):
				h.checkDescription(a)
				if known && a == h.final[k] && h.mirroring(m, k.place) {
					h.checkCopy(a, h.leaders[k.place], h.leaders[k.on(source).place])
				}
			case known && a == h.final[k] && h.includes(m, k):
				if original, ok := h.final[k.on(source)]; ok && h.mustSync(m, a, original) {
					h.checkSynced(m, a, original)
				}
			}
		}
	}
}

// source returns the source of m at the end, if the requests leave only one possibility.
func (h *history) source(m *Mirror) (id.Cluster, bool) {
	k := topicKey(m.Cluster, 0, event.MirrorValue, uint64(m.ID))
	last := h.lastCertain(k, h.lastRound).value
	return id.Cluster(last), last != unset && !h.may(k, h.lastRound, h.end(), func(v int64) bool { return v != last && v != unset })
}

// wants reports whether the read-back describes a topic with that desired state in m.
func (h *history) wants(m *Mirror, t id.Topic, desired record.Desired) bool {
	return h.final[desiredKey(m, t)].value == int64(desired)
}

func (h *history) mirroring(m *Mirror, p place) bool {
	return h.wants(m, p.partition.Topic, record.WantMirroring) && h.steady(m, p)
}

// mustSync reports whether m is obliged to give the destination's register the source's value.
func (h *history) mustSync(m *Mirror, copied, original answer) bool {
	k, t := copied.key, copied.key.partition.Topic
	switch k.kind {
	case event.ACLValue:
		syncs := func(m *Mirror) bool {
			return h.includes(m, k) && slices.ContainsFunc(h.topics, func(t id.Topic) bool { return h.wants(m, t, record.WantMirroring) })
		}
		return syncs(m) && !h.anyMirror(m.Cluster, func(other *Mirror) bool {
			source, known := h.source(other)
			return (!known || source != original.key.cluster) && syncs(other) || slices.ContainsFunc(m.aclTopics(k), func(t id.Topic) bool {
				return h.wants(other, t, record.WantPaused) || h.wants(other, t, record.WantStopped)
			})
		})
	case event.OffsetValue:
		// The offset is copied unchanged if the group is inactive here, and the log has the record that the group read last.
		log := h.leaders[k.place]
		if log == nil || original.value < log.from || original.value > h.syncLimit(log) || !h.mirroring(m, k.place) || h.hasMember(k) {
			return false
		}
		b, epoch := log.batchAt(original.value-1), typed.AsOffsetValue(&h.events[original.at]).Epoch
		return epoch < 0 || b != nil && b.LeaderEpoch == epoch
	case event.TopicValue:
		return copied.value <= original.value && original.value != unset && (h.wants(m, t, record.WantMirroring) || h.mustDiscover(m, copied))
	}
	return original.value != unset && h.wants(m, t, record.WantMirroring) && !h.blocked(m, original)
}

// syncLimit returns the highest group offset that a sync must copy unchanged to the log of a whole read.
func (h *history) syncLimit(log *read) int64 {
	if h.ClampsToStable && log.isolated != nil {
		return log.isolated.to
	}
	return log.to
}

// mustDiscover reports whether m's patterns select a missing topic, and the operator has done nothing that could prevent its creation.
func (h *history) mustDiscover(m *Mirror, topic answer) bool {
	t := topic.key.partition.Topic
	_, selected := h.selectsTopic(m, t, h.lastRound, h.end())
	return topic.value == unset && selected &&
		typed.AsRecordingStarted(&h.events[0]).StartCreatesTopics && len(h.writes[desiredKey(m, t)]) == 1 &&
		!slices.ContainsFunc(h.topics, func(other id.Topic) bool { return other != t && h.Names.BaseName(other) == h.Names.BaseName(t) })
}

// hasMember reports whether the group of k has subscribed on k's cluster and not left before the last round.
func (h *history) hasMember(k key) bool {
	for at := h.lastRound; at > 0; at-- {
		e := &h.events[at]
		switch {
		case uint64(e.Node) != k.name:
		case e.Kind == event.ConsumerAssigned && typed.AsConsumerAssigned(e).Cluster == k.cluster:
			return true
		case e.Kind == event.GroupReturned:
			if result := typed.AsGroupReturned(e); result.Leave && result.Cluster == k.cluster {
				return false
			}
		}
	}
	return false
}

func (h *history) checkSynced(m *Mirror, copied, original answer) {
	h.result.Checks[property.MirrorComplete]++
	if k := copied.key; copied.value != original.value {
		a := h.report(property.MirrorComplete, valueAnomaly("unsynced", symptom.UnsyncedMetadata, k),
			evidence{k.place, original.at, copied.at, Structural},
			"%s is %s, but %s on its source %s",
			h.keyName(k), valueName(k, copied.value), valueName(k, original.value), h.Names.Cluster(original.key.cluster)).ofValue(k)
		if k.kind != event.OffsetValue && h.loops(m, k, len(h.Mirrors)) {
			a.Limit = "the operator left clusters mirroring each other, so they can swap a value forever"
		}
	}
}

// loops reports whether the chain of mirrors that sync k, upstream from m, is longer than limit.
func (h *history) loops(m *Mirror, k key, limit int) bool {
	source, _ := h.source(m)
	return limit == 0 || h.anyMirror(source, func(next *Mirror) bool {
		return h.includes(next, k) && h.maySync(next, k, h.lastRound, h.end()) && h.loops(next, k, limit-1)
	})
}

// checkCopy compares the log of a partition that is described as MIRRORING with its source's.
func (h *history) checkCopy(description answer, copied, original *read) {
	if copied == nil || original == nil {
		return
	}
	h.result.Checks[property.MirrorComplete]++
	h.checkContains(property.MirrorComplete, unsyncedRecords, copied, original, copied.to, true)
	h.checkContains(property.MirrorComplete, unsyncedRecords, original, copied, original.to, false)
	x := evidence{copied.place, original.at, copied.at, Structural}
	described := typed.AsMirrorDescribed(&h.events[description.at])
	if copied.to != original.to || copied.from < original.from {
		h.report(property.MirrorComplete, unsyncedRange, x, "%s has offsets %d up to %d, but its source %s has %d up to %d",
			h.placeName(copied.place), copied.from, copied.to, h.placeName(original.place), original.from, original.to).at(copied.from)
	} else if !described.LagKnown || described.Lag != 0 {
		h.report(property.ClientMetadata, wrongLag, evidence{copied.place, description.at, copied.at, Structural},
			"%s has all of its source's records, but DescribeMirrors shows lag %d (known: %t)",
			h.placeName(copied.place), described.Lag, described.LagKnown)
	}
}

// checkDescription requires that a quiet partition does not rest in a state other than the desired one, and that a new
// coordinator describes a STOPPED partition as the old one did.
func (h *history) checkDescription(a answer) {
	first := h.final[a.key]
	now := typed.AsMirrorDescribed(&h.events[a.at])
	before := typed.AsMirrorDescribed(&h.events[first.at])
	resting := now.State == record.Mirroring || now.State == record.Paused || now.State == record.Stopped
	changed := now.State != before.State || now.Epoch != before.Epoch || now.Offset != before.Offset
	x := evidence{a.key.place, first.at, a.at, Structural}
	switch {
	case a == first && resting && now.State != stateFor[now.Desired]:
		h.report(property.ClientMetadata, wrongState, x,
			"%s is described as %v, but its desired state is %v", h.placeName(x.place), now.State, now.Desired)
	case before.State == record.Stopped && now.Desired == record.WantStopped && changed:
		h.report(property.ClientMetadata, forgottenState, x,
			"%s was STOPPED with last mirrored epoch %d and offset %d, but a new coordinator says %v with %d and %d",
			h.placeName(x.place), before.Epoch, before.Offset, now.State, now.Epoch, now.Offset)
	}
}
