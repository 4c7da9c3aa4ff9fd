package outside

import (
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// anyMirror reports whether f holds for a mirror whose destination is c.
func (h *history) anyMirror(c id.Cluster, f func(*Mirror) bool) bool {
	for i := range h.Mirrors {
		if h.Mirrors[i].Cluster == c && f(&h.Mirrors[i]) {
			return true
		}
	}
	return false
}

// mirrored reports whether p can have been a mirror's destination at some time between from and to.
func (h *history) mirrored(p place, from, to int) bool {
	return h.anyMirror(p.cluster, func(m *Mirror) bool { return h.may(desiredKey(m, p.partition.Topic), from, to, readOnly) })
}

// owned reports whether p was neither mirrored nor deleted between from and to, so that nothing was entitled to truncate it.
// A successful stop is not enough: a leader that lags may take writes before it has even seen the start.
func (h *history) owned(p place, from, to int) bool {
	deleted := func(c *call) bool {
		return c.called <= to && h.deletes(c, key{place: p}) && h.after(c.returned, h.staleness) >= from
	}
	if h.mirrored(p, from, to) || slices.ContainsFunc(h.requests, deleted) {
		return false
	}
	if at, ok := h.promoted[p]; ok && at <= from {
		return true
	}
	return !h.anyMirror(p.cluster, func(m *Mirror) bool {
		return slices.ContainsFunc(h.writes[desiredKey(m, p.partition.Topic)], func(w write) bool {
			return readOnly(w.value) && w.called <= to && h.after(w.until, h.staleness) >= from
		})
	})
}

// batchThen returns the batch that p had at an offset at position at, or nil. It is known only from a final log that has kept that
// offset, and that nothing was entitled to truncate since.
func (h *history) batchThen(p place, offset int64, at int) (_ *record.Batch, known bool) {
	log := h.leaders[p]
	if log == nil || offset < log.from || !h.owned(p, at, h.end()) {
		return nil, false
	}
	return log.batchAt(offset), true
}

// findPromotions finds when each partition's last stop had certainly completed: by the first acknowledgement, after that stop,
// of a batch that follows the last reset marker in the final log.
func (h *history) findPromotions() {
	for _, s := range h.sends {
		log := h.leaders[s.place]
		_, found := h.promoted[s.place]
		if found || log == nil || !h.acknowledged(s) || s.returned > h.lastRound || h.mirrored(s.place, s.called, h.end()) {
			continue
		}
		rest := log.batchesFrom(s.baseOffset)
		if len(rest) > 0 && slices.Equal(rest[0].Records, s.batch.Records) &&
			!slices.ContainsFunc(rest, func(b *record.Batch) bool { return b.Control == record.MirrorPidReset }) {
			h.promoted[s.place] = s.returned
		}
	}
}
