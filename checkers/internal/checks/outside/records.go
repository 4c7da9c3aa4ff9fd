package outside

import (
	"cmp"
	"slices"
	"sort"

	"mirrorsim/checkers/internal/facts/committed"
	"mirrorsim/checkers/property"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// ack is a record that was acknowledged with acks=all.
type ack struct {
	entry
	send *send
}

func (h *history) acknowledged(s *send) bool {
	return s.code == wire.OK && s.acks == wire.AcksAll
}

// sameSession reports whether both batches went to one log under one producer id and epoch.
func (s *send) sameSession(o *send) bool {
	return s.place == o.place && s.batch.HasProducer() &&
		s.batch.ProducerID == o.batch.ProducerID && s.batch.ProducerEpoch == o.batch.ProducerEpoch
}

// collides reports whether o went to another cluster under the producer id, epoch and sequence of s.
func (s *send) collides(o *send) bool {
	a, b := s.batch, o.batch
	return o.cluster != s.cluster && o.partition == s.partition && a.HasProducer() &&
		a.ProducerID == b.ProducerID && a.ProducerEpoch == b.ProducerEpoch && a.BaseSequence == b.BaseSequence
}

// checkRecords compares every read with what producers sent and were told, and with the leader's final log.
func (h *history) checkRecords() {
	acks := h.checkSends()
	for _, r := range h.reads {
		h.result.Checks[property.ClientRecords]++
		h.checkOrigins(r)
		if r.whole && r.committed {
			continue // checkIsolation compares it with the read_uncommitted read
		}
		h.checkAcks(r, acks[r.place])
		switch leader := h.leaders[r.place]; {
		case r.whole:
			h.checkLog(r)
			h.checkReplica(r, leader)
		case leader != nil && len(r.batches) > 0:
			// Two logs that share a batch, with its leader epoch, share everything before it.
			last := r.batches[len(r.batches)-1]
			if b := leader.batchAt(last.Base); b != nil && b.Same(last) && last.IsData() {
				h.checkContains(property.ClientRecords, pollSkip, r, leader, last.Last, false)
			}
		}
	}
}

// checkSends requires an idempotent producer's offsets to increase. It returns each log's acknowledged records, by offset.
func (h *history) checkSends() map[place][]ack {
	type stream struct {
		place
		producer id.Node
	}
	acks, previous := map[place][]ack{}, map[stream]*send{}
	for _, s := range h.sends {
		if !h.acknowledged(s) {
			continue
		}
		h.result.Checks[property.ClientRecords]++
		base, of := s.baseOffset, stream{s.place, h.events[s.called].Node}
		for i, r := range s.batch.Records {
			acks[s.place] = append(acks[s.place], ack{entry{base + int64(i), r, s.batch}, s})
		}
		p := previous[of]
		previous[of] = s
		if p == nil || base >= p.baseOffset+p.batch.Count() {
			continue
		}
		sequenced := p.sameSession(s) && !h.trimmed(s.place, base, p.called) // which may delete the producer's state
		if last := max(p.returned, s.returned); (sequenced || p.returned < s.called) && h.owned(s.place, h.stale(p.called), last) {
			h.report(property.ClientRecords, nonmonotonicSend, evidence{s.place, p.returned, s.returned, Derived},
				"%s acknowledged a batch of %s at offset %d, and a later one at offset %d",
				h.placeName(s.place), h.clientName(s.called), p.baseOffset, base).
				at(base).concerns(committed.ProducerState(s.batch.ProducerID)).since(&h.events[p.called]).dependsOn(h.stateOf(s))
		}
	}
	for _, list := range acks {
		slices.SortStableFunc(list, func(a, b ack) int { return cmp.Compare(a.offset, b.offset) })
	}
	return acks
}

// checkOrigins requires each record of r to have been sent, to this cluster or to one that it mirrored, and to be stored once.
func (h *history) checkOrigins(r *read) {
	promoted, proven := h.promoted[r.place]
	if !h.mirrored(r.place, 0, r.at) {
		promoted = 0
	} else if !proven || !r.whole {
		promoted = r.at
	}
	for i, x := range r.entries {
		flag := func(kind anomaly, earlier int, class Class, why string) *Anomaly {
			return h.report(property.ClientRecords, kind, evidence{r.place, earlier, r.at, class}, "%s has %s at offset %d, %s",
				h.readName(r), recordName(x.record), x.offset, why).readIn(r).ofRecord(x.offset, x.record)
		}
		if i > 0 && x.offset <= r.entries[i-1].offset {
			flag(nonmonotonicPoll, r.at, Structural, "which does not follow the previous record's offset")
		}
		sends := h.sendsOf[x.record]
		if !slices.ContainsFunc(sends, func(s *send) bool { return s.partition == r.partition && s.called < r.at }) {
			flag(phantomRecord, r.at, Structural, "which no producer had sent to that partition")
			continue
		}
		s := sends[len(sends)-1]
		if slices.ContainsFunc(sends, func(o *send) bool { return o != s && !o.sameSession(s) }) {
			continue // Kafka cannot recognize it as a retry
		}
		if s.cluster != r.cluster && sends[0].called > promoted {
			flag(foreignWrite, s.called, Structural, "which was sent to "+h.Names.Cluster(s.cluster)+" when this partition was not mirrored")
		}
		base := s.baseOffset
		if !h.acknowledged(s) || !s.batch.HasProducer() || x.batch.Base == base {
			continue
		}
		// Deleting a producer's last batch may also delete the state that detects its retries.
		last := h.after(s.returned, h.transit)
		if h.owned(s.place, h.stale(s.called), last) && !h.trimmed(s.place, min(base, x.offset), s.called) {
			flag(duplicate, s.returned, Derived, "but its idempotent producer was acknowledged another offset").
				concerns(committed.ProducerState(s.batch.ProducerID)).since(&h.events[sends[0].called]).
				dependsOn(h.stateOf(s)).comparedWith(s.place)
		}
	}
}

// checkAcks requires r to have the acknowledged records that nothing was entitled to remove.
func (h *history) checkAcks(r *read, acks []ack) {
	if !r.whole {
		acks = acks[sort.Search(len(acks), func(i int) bool { return acks[i].offset >= r.from }):]
		acks = acks[:sort.Search(len(acks), func(i int) bool { return acks[i].offset >= r.to })]
	}
	for _, a := range acks {
		s, found := a.send, r.between(a.offset, a.offset+1)
		if len(found) > 0 && found[0].record == a.record || r.whole && s.returned > h.lastRound || r.committed && !s.committed() {
			continue
		}
		kind, from, last := lostWrite, s.called, max(s.returned, r.at)
		if !r.whole {
			kind, from = pollSkip, h.stale(min(s.called, r.at))
		}
		switch {
		case !h.owned(r.place, from, last):
			continue
		case len(found) > 0:
			kind = inconsistentOffsets
		case a.offset >= r.to:
			kind = unseen
		case a.offset < r.from && h.trimmed(r.place, a.offset, s.called), h.compacted(r.place, r, a.entry, s.called, r.whole):
			continue
		}
		// A record depends on others if it may have been superseded or aborted, or if only a reset marker tells it from a mirrored one.
		class := PerRecord
		if r.committed || h.compacted(r.place, r, a.entry, s.called, false) || slices.ContainsFunc(h.sends, s.collides) {
			class = Derived
		}
		promised := s.returned
		if r.committed && s.transaction != nil { // this reader is owed the record only by the commit
			promised = max(promised, s.transaction.commit.returned)
		}
		missing := h.report(property.ClientRecords, kind, evidence{r.place, promised, r.at, class},
			"%s was acknowledged at offset %d, but is not there in %s (offsets %d up to %d)",
			recordName(a.record), a.offset, h.readName(r), r.from, r.to).readIn(r).ofRecord(a.offset, a.record)
		missing.since(&h.events[from]).concernsOffset(r, a.entry)
		if class == Derived {
			missing.concerns(missing.Batches, committed.ProducerState(s.batch.ProducerID))
			missing.dependsOn(r.outcomesOf(a.entry)...)
		}
	}
}

// checkContains requires r to have the records that other has in r's range, below offset limit, unless they were compacted.
func (h *history) checkContains(p property.ID, kind anomaly, r, other *read, limit int64, strict bool) {
	everywhere := place{anyCluster, r.partition}
	for _, x := range other.between(r.from, limit) {
		found := r.between(x.offset, x.offset+1)
		if len(found) > 0 && found[0].record == x.record || r.committed && x.batch.Transactional {
			continue
		}
		sent := 0
		if sends := h.sendsOf[x.record]; sends != nil {
			sent = sends[0].called
		}
		if len(found) > 0 || !h.compacted(everywhere, r, x, sent, strict && (p == property.MirrorComplete || !h.supersededElsewhere(r, x))) {
			class := Derived
			if p == property.MirrorComplete && (len(found) > 0 || !h.compacted(r.place, r, x, sent, false)) {
				class = PerRecord // a mirror can fetch the record, whatever became of others
			}
			missing := h.report(p, kind, evidence{r.place, min(r.at, other.at), max(r.at, other.at), class},
				"%s has %s at offset %d, but %s does not", h.readName(other), recordName(x.record), x.offset, h.readName(r)).
				readIn(r, other).ofRecord(x.offset, x.record)
			missing.since(&h.events[sent]).concernsOffset(r, x)
			if class == Derived {
				missing.concerns(missing.Batches, committed.ProducerState(x.batch.ProducerID)).dependsOn(r.outcomesOf(x)...)
			}
			missing.comparedWith(other.place)
			return
		}
	}
}

// supersededElsewhere reports whether r's log can have copied a gap at x from a cluster that got another record of its key and was
// compacted. A failover may come before the mirror has copied that record.
func (h *history) supersededElsewhere(r *read, x entry) bool {
	supersedes := func(y record.Record) bool { return y.Key == x.record.Key && y != x.record }
	return h.mirrored(r.place, 0, r.at) && slices.ContainsFunc(h.sends, func(s *send) bool {
		return s.cluster != r.cluster && s.partition == r.partition && slices.ContainsFunc(s.batch.Records, supersedes) &&
			h.compacted(s.place, r, x, s.called, false)
	})
}
