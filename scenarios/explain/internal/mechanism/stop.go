package mechanism

import (
	"cmp"
	"slices"

	"mirrorsim/checkers/symptom"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
)

// stop is the last failover of the partition on one cluster.
type stop struct {
	earlier events // on that cluster, before the stop was requested
	during  events // from then until STOPPED was stored
	later   events
}

// lastStop finds the stop in the events of one cluster. All its parts are empty if no stop has begun.
func lastStop(h events) stop {
	begun := h.last(entered(record.Stopping))
	if begun == nil {
		return stop{}
	}
	request := cmp.Or(h.before(begun).last(desired(record.WantStopped)), begun)
	x := stop{earlier: h.before(request), during: h.after(request)}
	// A write of STOPPED that is never committed does not end the stop: STOPPING is then stored again.
	if end := cmp.Or(h.after(h.last(stored(record.Stopping))).first(stopped), h.after(begun).first(stopped)); end != nil {
		x.during, x.later = x.during.before(end), h.after(end)
	}
	return x
}

// stop returns the failover that the violation depends on. A violation of the stored state depends on the cluster's own stop. Any
// other depends on the stop at the source, whose LME decided the truncation.
func (s *scene) stop() stop {
	if slices.Contains([]string{"position-durable", "legal-state", "epoch-order", "follower-keeps-shared"}, s.property) ||
		s.facts.Symptom == symptom.NonlinearizableState {
		return lastStop(s.here)
	}
	return lastStop(s.alignment().source)
}

// inStop makes a fact of a statement about that failover.
func inStop(holds func(stop) bool) fact { return func(s *scene) bool { return holds(s.stop()) } }

// finalWrite returns the last write of an LME by the stop's newest leader, or nil. A deposed leader may still write after it.
func (x stop) finalWrite() (final *event.Event) {
	writes := x.during.where(kind(event.PositionWriteCalled))
	for i := range writes {
		if final == nil || typed.AsPositionWriteCalled(&writes[i]).LeaderEpoch >= typed.AsPositionWriteCalled(final).LeaderEpoch {
			final = &writes[i]
		}
	}
	return final
}

// wrongLME returns the stop's final write of an LME if no mirrored batch has that epoch, and otherwise nil.
func (x stop) wrongLME() *event.Event {
	write := x.finalWrite()
	if write == nil {
		return nil
	}
	lme := typed.AsPositionWriteCalled(write).Epoch
	if lme < 0 || slices.Concat(x.earlier, x.during).has(appended(event.FromMirror), appendedInEpoch(lme)) {
		return nil
	}
	return write
}

// storesElectedEpoch: a leader was elected during the stop, and the LME is the epoch of that election.
func (x stop) storesElectedEpoch() bool {
	write := x.wrongLME()
	if write == nil {
		return false
	}
	lme := typed.AsPositionWriteCalled(write).Epoch
	return x.during.before(write).has(election, is(func(change typed.PartitionChanged) bool { return change.LeaderEpoch == lme }))
}

// storesLeaderEpoch: the LME is the leader epoch of the broker that wrote it, and the log has records.
func (x stop) storesLeaderEpoch() bool {
	e := x.wrongLME()
	if e == nil {
		return false
	}
	write := typed.AsPositionWriteCalled(e)
	return write.Epoch == write.LeaderEpoch && !x.ofEmptyLog()
}

func (x stop) ofEmptyLog() bool {
	step := x.during.first(kind(event.StopStepDone))
	return step != nil && typed.AsStopStepDone(step).LogEnd == 0
}

func (x stop) storesAnLME() bool {
	return x.during.has(is(func(write typed.PositionWriteCalled) bool { return write.Epoch >= 0 }))
}

// recordsOwnEpoch: the stop ran again after it had appended a marker, and then stored an unmirrored epoch.
func (x stop) recordsOwnEpoch() bool { return x.during.before(x.wrongLME()).has(ownWrite) }

// storesOwnEpochInRerun: the stop began again from its first step, and wrote an LME that its first pass had not written. That LME
// describes what the cluster has done since the stop was requested: it is the writer's leader epoch, or the epoch of one of the markers.
func (x stop) storesOwnEpochInRerun() bool {
	final := x.finalWrite()
	steps := x.during.before(final).where(kind(event.StopStepDone))
	if len(steps) == 0 {
		return false
	}
	lme := typed.AsPositionWriteCalled(final)
	firstPass := x.during.before(steps[1:].first(stepDone(typed.AsStopStepDone(&steps[0]).Step)))
	isOwn := lme.Epoch == lme.LeaderEpoch || x.during.before(final).has(ownWrite, appendedInEpoch(lme.Epoch))
	return len(firstPass) > 0 && isOwn && !firstPass.has(writesLME(lme))
}

// writesLME selects the writes of the same epoch and offset.
func writesLME(lme typed.PositionWriteCalled) test {
	return is(func(write typed.PositionWriteCalled) bool {
		return write.Epoch == lme.Epoch && write.Offset == lme.Offset
	})
}

func stepDone(step protocol.Step) test {
	return is(func(done typed.StopStepDone) bool { return done.Step == step })
}

// handover returns by how much the log of the leader that finished the stop was longer than that of the leader that began it.
// It is 0 with one leader, and once the first has appended a marker.
func (x stop) handover() int64 {
	first, last := x.during.first(kind(event.PositionWriteCalled)), x.during.last(kind(event.StopStepDone))
	if first == nil || last == nil || first.Node == last.Node {
		return 0
	}
	next := x.during.first(kind(event.StopStepDone), by(last.Node))
	whole := slices.Concat(x.earlier, x.during)
	marker := is(func(write typed.Appended) bool { return !write.Batch.IsData() })
	if x.during.before(next).has(marker, by(next.Node)) {
		return 0
	}
	return typed.AsStopStepDone(next).LogEnd - whole.before(first).logEnd(first.Node)
}

// wipesEpochCache: a broker added an epoch below the one that it had added before.
func (x stop) wipesEpochCache() bool {
	whole := slices.Concat(x.earlier, x.during)
	return x.during.has(kind(event.EpochAdded), func(e *event.Event) bool {
		previous := whole.before(e).last(kind(event.EpochAdded, event.Truncated), by(e.Node))
		return previous != nil && previous.Kind == event.EpochAdded && typed.AsEpochAdded(previous).Epoch > typed.AsEpochAdded(e).Epoch
	})
}

// losesUnawaitedLME: a leader went on to its next step without a response to its write of the LME, and that LME had not been committed
// when the stop ended or wrote another one.
func (x stop) losesUnawaitedLME() bool {
	return x.during.has(kind(event.PositionWriteCalled), func(e *event.Event) bool {
		write, since := typed.AsPositionWriteCalled(e), x.during.after(e)
		next := since.first(by(e.Node), kind(event.StopStepDone))
		if next == nil || since.before(next).has(is(func(response typed.PositionWriteReturned) bool { return response.Op == write.Op })) {
			return false
		}
		if other := since.first(kind(event.PositionWriteCalled), func(w *event.Event) bool { return !writesLME(write)(w) }); other != nil {
			since = since.before(other)
		}
		return !since.has(kind(event.PositionCommitted))
	})
}

// staleWrite returns the last write of kind k that a coordinator accepted after a write from a newer leader, or nil.
func (x stop) staleWrite(k event.Kind) *event.Event {
	writes := slices.Concat(x.earlier, x.during, x.later).where(kind(event.StateStored, event.PositionStored))
	return writes.last(kind(k), func(e *event.Event) bool {
		epoch, _ := typed.LeaderEpoch(e)
		return writes.before(e).has(func(earlier *event.Event) bool {
			earlierEpoch, _ := typed.LeaderEpoch(earlier)
			return earlier.Mirror == e.Mirror && earlierEpoch > epoch
		})
	})
}

func (x stop) acceptsStaleLME() bool { return x.staleWrite(event.PositionStored) != nil }

// acceptsLMEOfEarlierStop: the stale LME was sent before this stop was requested.
func (x stop) acceptsLMEOfEarlierStop() bool {
	stale := x.staleWrite(event.PositionStored)
	if stale == nil {
		return false
	}
	op := typed.AsPositionStored(stale).Op
	return x.earlier.has(is(func(write typed.PositionWriteCalled) bool { return write.Op == op }))
}

func (s *scene) acceptsStaleState() bool {
	return stop{earlier: s.here}.staleWrite(event.StateStored) != nil
}

// reusesEpoch: the stop skipped its bump, because the leader epoch was above the log's. The cluster then wrote in that leader epoch, as it
// had done before the stop.
func (s *scene) reusesEpoch() bool {
	x := lastStop(s.here)
	write := slices.Concat(x.during, x.later).first(ownWrite)
	if write == nil {
		return false
	}
	epoch := typed.AsAppended(write).BatchEpoch
	wasAbove := x.during.has(is(func(done typed.StopStepDone) bool { return done.LeaderEpoch == epoch && done.LastBatchEpoch < epoch }))
	return wasAbove && x.earlier.has(ownWrite, appendedInEpoch(epoch))
}

// addsOwnEpochBelowMirrored: the entry that revealed the violation is the partition's leader epoch, and the broker's previous entry is
// the higher epoch of a mirrored batch.
func (s *scene) addsOwnEpochBelowMirrored() bool {
	added := s.revealing()
	if added == nil || added.Kind != event.EpochAdded {
		return false
	}
	earlier := s.here.before(added)
	previous, registration := earlier.last(kind(event.EpochAdded), by(added.Node)), earlier.last(kind(event.PartitionChanged))
	if previous == nil || registration == nil {
		return false
	}
	own, mirrored := typed.AsEpochAdded(added).Epoch, typed.AsEpochAdded(previous).Epoch
	isLeaderEpoch := own == typed.AsPartitionChanged(registration).LeaderEpoch
	return isLeaderEpoch && own < mirrored && earlier.has(appended(event.FromMirror), appendedInEpoch(mirrored))
}

// leaderIsInUnknown: the leader has entered no mirror state since it took over. The committed state can be another.
func (s *scene) leaderIsInUnknown() bool {
	leader := s.here.registeredLeader()
	entered := s.here.last(by(leader), kind(event.StateEntered, event.BecameFollower, event.Recovered))
	return leader != id.None && (entered == nil || !is(func(x typed.StateEntered) bool { return x.State != record.Unknown })(entered))
}

// addedAfterStop: the partition was created when its topic was already to be stopped.
func (s *scene) addedAfterStop() bool {
	intent := s.here.before(s.here.last(created)).last(kind(event.IntentChanged))
	return intent != nil && desired(record.WantStopped)(intent)
}

// failed requires that the partition's last stored state is FAILED for the reason.
func failed(reason record.Reason) fact {
	return func(s *scene) bool {
		e := s.here.last(kind(event.StateStored))
		return e != nil && failedFor(reason)(e)
	}
}

// failedForGood: the partition's last stored state is FAILED, and it is not retried.
func (s *scene) failedForGood() bool {
	e := s.here.last(kind(event.StateStored))
	return e != nil && stored(record.Failed)(e) && typed.AsStateStored(e).Attempts == record.NotRetryable
}

// failsPromoted selects a write that moves a STOPPED partition to FAILED.
var failsPromoted = is(func(write typed.StateStored) bool {
	return write.Before == record.Stopped && write.State == record.Failed
})

// followerFailsPromoted: the broker that moved the promoted partition to FAILED was a follower.
func (s *scene) followerFailsPromoted() bool {
	failure := s.here.last(failsPromoted)
	if failure == nil {
		return false
	}
	writer := typed.AsStateStored(failure).Writer
	role := s.here.before(failure).last(kind(event.BecameLeader, event.BecameFollower), by(writer))
	return role != nil && role.Kind == event.BecameFollower
}

// restartedWithoutRequest: the topic went from stopped to mirroring although no request for it was issued in between.
func (s *scene) restartedWithoutRequest() bool {
	return s.history.has(desired(record.WantMirroring), func(start *event.Event) bool {
		topic := s.history.before(start).where(func(e *event.Event) bool { return e.Partition.Topic == start.Partition.Topic })
		previous := topic.last(kind(event.IntentChanged), by(start.Node))
		return previous != nil && desired(record.WantStopped)(previous) && !topic.after(previous).has(kind(event.AdminCalled))
	})
}
