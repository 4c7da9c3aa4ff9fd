package outside

import (
	"slices"

	"mirrorsim/checkers/property"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// checkLog requires the start of a whole log, and any gap in it, to have been asked for.
func (h *history) checkLog(r *read) {
	cleaner := r.place
	if h.mirrored(r.place, 0, r.at) {
		cleaner.cluster = anyCluster
	}
	x, next := evidence{r.place, r.at, r.at, Structural}, r.from
	if r.from > 0 && !h.trimmed(cleaner, r.from-1, 0) {
		h.report(property.ClientRecords, overdeleted, x,
			"%s starts at offset %d, beyond what retention or DeleteRecords asked for", h.readName(r), r.from).readIn(r).at(r.from)
	}
	for _, b := range r.batches {
		if b.Base <= next {
			next = b.Last + 1
		}
	}
	if next < r.to && !h.compacted(cleaner, r, entry{}, 0, false) {
		h.report(property.ClientRecords, logGap, x,
			"%s lacks offset %d, although the log was never compacted", h.readName(r), next).readIn(r).at(next)
	}
	for _, c := range h.cleanings {
		if c.place == r.place && c.before > r.from && r == h.leaders[r.place] &&
			h.replicated(c.request) && h.owned(r.place, h.stale(c.called), r.at) {
			h.report(property.ClientMetadata, undeletedRecords, evidence{r.place, c.request.returned, r.at, Structural},
				"DeleteRecords before offset %d succeeded, but %s starts at %d", c.before, h.readName(r), r.from).readIn(r).at(c.before)
		}
	}
}

// replicated reports whether DeleteRecords succeeded, and the followers had time to learn of it before any fault or election.
// Brokers checkpoint the log start offset only periodically, so no broker may have crashed since.
func (h *history) replicated(c *call) bool {
	crash := func(e event.Event) bool { return e.Kind == event.Crashed && h.Cluster[e.Node] == c.cluster }
	if c == nil || c.code != wire.OK || slices.ContainsFunc(h.events[c.called:], crash) {
		return false
	}
	from, to := h.events[c.called].At-h.staleness, h.events[c.returned].At+h.staleness
	return !slices.ContainsFunc(h.outages, func(o period) bool { return o.from <= to && o.to >= from }) &&
		!slices.ContainsFunc(h.requests, func(o *call) bool {
			return o.admin.Request.Is(wire.ElectLeaders) && o.place == c.place && h.events[o.called].At <= to && h.events[o.returned].At >= from
		})
}

// checkReplica compares a newly elected replica with the previous leader, unless a mirror may still truncate the log or its source.
func (h *history) checkReplica(r, leader *read) {
	unsteady := func(m Mirror) bool {
		p := place{m.Cluster, r.partition}
		_, described := h.description(&m, p)
		upstream := h.mirrored(r.place, h.lastRound, r.at) && described
		return (p == r.place || upstream) && !h.steady(&m, p)
	}
	if r == leader || slices.ContainsFunc(h.Mirrors, unsteady) {
		return
	}
	h.checkContains(property.ClientRecords, replicaDiffers, r, leader, r.to, true)
	h.checkContains(property.ClientRecords, replicaDiffers, leader, r, leader.to, true)
	if leader.from == leader.to && h.mirrored(r.place, h.lastRound, r.at) {
		return // the log was restarted at the source's log start offset, which followers learn later
	}
	for _, pair := range [][2]*read{{leader, r}, {leader.isolated, r.isolated}} {
		before, now := pair[0], pair[1]
		if before == nil || now == nil {
			continue
		}
		if now.to < before.to && (!now.committed || now.to >= max(leader.firstKnown(), r.firstKnown())) {
			kind, x := nonmonotonicEnd, evidence{r.place, before.at, now.at, Structural}
			if now.committed {
				kind.symptom, x.class = symptom.StuckLastStableOffset, Derived
			}
			h.report(property.ClientRecords, kind, x,
				"%s ends at offset %d, but after a clean election %s ends at %d (read_committed=%t)",
				h.readName(before), before.to, h.readName(now), now.to, now.committed).
				readIn(before, now).at(now.to).concerns(r.producerStateAt(now.to)).dependsOn(r.transactionAt(now.to))
			return
		}
	}
}

// stateFor is the state that a partition rests in under each desired state.
var stateFor = map[record.Desired]record.State{record.WantMirroring: record.Mirroring, record.WantPaused: record.Paused,
	record.WantStopped: record.Stopped}

// description returns the read-back's first description of p in m, if it has one.
func (h *history) description(m *Mirror, p place) (typed.MirrorDescribed, bool) {
	if a, ok := h.final[key{p, event.MirrorDescribed, uint64(m.ID)}]; ok {
		return typed.AsMirrorDescribed(&h.events[a.at]), true
	}
	return typed.MirrorDescribed{}, false
}

// steady reports whether p is described as being in its desired state, or as not being in m.
func (h *history) steady(m *Mirror, p place) bool {
	described, ok := h.description(m, p)
	return ok && stateFor[described.Desired] == described.State
}
