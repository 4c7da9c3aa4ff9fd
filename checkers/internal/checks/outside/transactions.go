package outside

import (
	"slices"

	"mirrorsim/checkers/internal/facts/committed"
	"mirrorsim/checkers/internal/facts/depend"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// transaction is the batches that a producer sent between two calls to commit or abort.
type transaction struct {
	sends   []*send
	commit  *call          // nil unless the application asked to commit
	outcome record.Control // as the read-back first showed it, in the log seen
	seen    *read
	ended   bool // its producer was told the outcome before the last round
}

// committed reports whether s is not transactional, or the cluster that took it has confirmed the commit.
func (s *send) committed() bool {
	t := s.transaction
	return t == nil || t.commit != nil && t.commit.code == wire.OK && t.commit.cluster == s.cluster
}

func (h *history) checkTransactions() {
	h.checkProducerIDs()
	for _, t := range h.transactions {
		for _, s := range t.sends {
			if s.committed() {
				h.checkCommit(s, t.commit)
			}
		}
	}
	for _, r := range h.reads {
		for _, x := range r.entries {
			if x.batch.Transactional && len(h.sendsOf[x.record]) == 1 && h.sendsOf[x.record][0].transaction != nil {
				h.checkOutcome(r, x, h.sendsOf[x.record][0])
			}
		}
		if r.isolated != nil {
			h.checkIsolation(r)
			h.checkLastStable(r.asIsolatedSaw())
		}
	}
}

// checkProducerIDs requires a cluster to give each producer id to one client, with a higher epoch each time.
func (h *history) checkProducerIDs() {
	type producer struct {
		cluster id.Cluster
		id      int64
	}
	given := map[producer]int{}
	for at := range h.events {
		e := &h.events[at]
		if e.Kind != event.ProducerIdReceived {
			continue
		}
		h.result.Checks[property.ClientTransactions]++
		got := typed.AsProducerIdReceived(e)
		pid := producer{got.Cluster, got.ProducerID}
		before, reused := given[pid]
		given[pid] = at
		if !reused {
			continue
		}
		sameClient := h.events[before].Node == e.Node
		oldEpoch := typed.AsProducerIdReceived(&h.events[before]).ProducerEpoch
		if !sameClient || oldEpoch >= got.ProducerEpoch {
			x := evidence{place{cluster: got.Cluster}, before, at, Structural}
			if sameClient {
				x.class = Derived
			}
			h.report(property.ClientTransactions, duplicateProducerID, x,
				"%s gave producer id %d to %s with epoch %d, and then to %s with epoch %d",
				h.Names.Cluster(got.Cluster), got.ProducerID, h.clientName(before), oldEpoch, h.clientName(at), got.ProducerEpoch).
				dependsOn(x.stored().TransactionalID(e.Node))
		}
	}
}

// checkCommit requires that a batch of a committed transaction succeeded, under an epoch that had not been fenced.
func (h *history) checkCommit(s *send, commit *call) {
	h.result.Checks[property.ClientTransactions]++
	if s.code != wire.OK && !slices.ContainsFunc(s.batch.Records, func(r record.Record) bool { return len(h.sendsOf[r]) > 1 }) {
		h.report(property.ClientTransactions, partialCommit, evidence{s.place, s.returned, commit.returned, Structural},
			"%s committed a transaction although its batch for %s failed with %v", h.clientName(s.called), h.placeName(s.place), s.code)
	}
	producer := h.events[s.called].Node
	for _, c := range h.requests {
		fences := c.admin.Request.Is(wire.InitProducerId) && c.admin.Client == producer && c.cluster == s.cluster
		if !fences || c.code != wire.OK || c.returned > commit.called {
			continue
		}
		initialized := func(e event.Event) bool { return e.Kind == event.ProducerIdReceived && e.Node == producer }
		if !slices.ContainsFunc(h.events[c.called:commit.returned], initialized) {
			h.report(property.ClientTransactions, zombieCommit,
				evidence{s.place, c.returned, commit.returned, Derived},
				"%s committed a transaction on %s after it was fenced", h.clientName(s.called), h.placeName(s.place)).dependsOn(h.stateOf(s))
		}
	}
}

// checkOutcome compares the fate of a transactional record with what its producer asked for and was told. A failover may abort a
// committed transaction, so only a log that stayed with its cluster must keep the commit.
func (h *history) checkOutcome(r *read, x entry, s *send) {
	h.result.Checks[property.ClientTransactions]++
	t := s.transaction
	flag := func(kind anomaly, earlier int, why string) *Anomaly {
		return h.report(property.ClientTransactions, kind, evidence{r.place, earlier, r.at, Derived}, "%s at offset %d in %s %s",
			recordName(x.record), x.offset, h.readName(r), why).
			readIn(r).ofRecord(x.offset, x.record).concerns(committed.ProducerState(x.batch.ProducerID)).since(&h.events[t.sends[0].called]).
			dependsOn(depend.SeenFrom(h.stateOf(s), r.stored()))
	}
	if r.committed && (t.commit == nil || t.commit.called > r.at) {
		flag(abortedRead, s.called, "is visible to read_committed, but its producer had not asked to commit (G1a)")
	}
	if r != h.leaders[s.place] || !h.owned(s.place, s.called, r.at) {
		return
	}
	switch outcome := r.outcome(x); {
	case s.committed() && t.commit.returned < h.lastRound && outcome != record.Commit:
		flag(lostCommit, t.commit.returned, "is not committed, but its producer was told so")
	case outcome == undecided:
		flag(hangingTransaction, s.called, "belongs to a transaction that is still open after the transaction timeout")
	case s.cluster != t.sends[0].cluster:
	case t.outcome == undecided:
		t.outcome, t.seen = outcome, r
	case t.outcome != outcome:
		flag(fracturedRead, t.seen.at, "belongs to a transaction that is partly committed and partly aborted").comparedWith(t.seen.place)
	}
}

// checkIsolation derives from the markers of a whole log what its read_committed read must return.
func (h *history) checkIsolation(r *read) {
	isolated := r.isolated
	h.result.Checks[property.ClientTransactions]++
	x := evidence{r.place, isolated.at, r.at, Structural}
	for _, e := range r.between(isolated.from, isolated.to) {
		switch committed, visible := r.outcome(e) == record.Commit, len(isolated.between(e.offset, e.offset+1)) > 0; {
		case visible && !committed:
			h.report(property.ClientTransactions, abortedRead, x,
				"%s at offset %d has no COMMIT marker, but %s returns it with read_committed (G1a)",
				recordName(e.record), e.offset, h.readName(r)).readIn(r).ofRecord(e.offset, e.record)
		case committed && !visible:
			h.report(property.ClientTransactions, hiddenCommit, x, "%s at offset %d is committed, but %s skips it with read_committed",
				recordName(e.record), e.offset, h.readName(r)).readIn(r).ofRecord(e.offset, e.record)
		}
	}
}

// checkLastStable requires a reason for a last stable offset below the high watermark. A writable log has none, and a copy that has
// caught up has only its source's. Any other copy can keep an open transaction.
//
// A leader is read again until the transaction timeout has passed. The other replicas are read once, possibly before that.
func (h *history) checkLastStable(r *read) {
	stable := r.isolated.to
	if stable >= r.to || r != h.leaders[r.place] && h.awaitsTimeout(r.partition) {
		return
	}
	flag := func(class Class, why string) {
		h.report(property.ClientTransactions, stuckLastStableOffset, evidence{r.place, r.isolated.at, r.at, class},
			"%s ends at offset %d with read_committed, %s", h.readName(r), stable, why).
			readIn(r).at(stable).concerns(r.producerStateAt(stable)).dependsOn(r.transactionAt(stable), h.stopsSince(r, stable))
	}
	b, original := r.batchAt(stable), h.caughtUpWith(r)
	switch {
	case b != nil && stable >= r.firstKnown() && r.outcome(entry{offset: b.Base, batch: b}) != undecided:
		flag(Structural, "where no open transaction begins")
	case !h.mirrored(r.place, h.lastRound, r.at):
		flag(Derived, "although the partition is writable and every transaction has timed out")
	case original != nil && original.isolated.to == original.to:
		flag(Derived, "although its source "+h.placeName(original.place)+" has no open transaction")
	}
}

// awaitsTimeout reports whether a producer has left a transaction on p unfinished. A leader that has deleted its records does not show it.
func (h *history) awaitsTimeout(p id.Partition) bool {
	return slices.ContainsFunc(h.sends, func(s *send) bool { return s.partition == p && s.transaction != nil && !s.transaction.ended })
}

// caughtUpWith returns the log of the source that r's partition is mirroring, if both end at the same offset.
func (h *history) caughtUpWith(r *read) *read {
	for i := range h.Mirrors {
		m := &h.Mirrors[i]
		if source, known := h.source(m); known && m.Cluster == r.cluster && h.mirroring(m, r.place) {
			if original := h.leaders[place{source, r.partition}]; original != nil && original.isolated != nil && original.to == r.to {
				return original
			}
		}
	}
	return nil
}
