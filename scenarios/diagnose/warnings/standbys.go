package warnings

import (
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/diagnose/obstacles"
)

// finalStandstill is a topic whose mirror on a cluster is failed or paused after the last step. One partition is enough to show it.
type finalStandstill struct {
	topicOn
	state record.State // record.Failed or record.Paused
}

func (finalStandstill) isOccurrence() {}

// standstillsShownBy returns the standstill that a line after the last step shows. An earlier line shows none: the runbook goes on from
// there.
func (r *Review) standstillsShownBy(line metLine) []occurrence {
	if len(r.Begun()) < len(r.Steps()) {
		return nil
	}
	state := record.Failed
	tp, shows := expectedToFail(line.Expectation)
	if is, ok := expectedState(line.Expectation); ok && is.State == record.Paused {
		tp, state, shows = is.TP, record.Paused, true
	}
	if !shows {
		return nil
	}
	at := r.placeOf(tp)
	return []occurrence{finalStandstill{topicOn{at.cluster, at.partition.Topic}, state}}
}

// checkStandbys warns of each topic whose mirror from production is paused or failing when the run ends, so that it protects no new record.
// A failure that is not retried has been checked already. A mirror from an old source is only a standby that was not restored.
func (r *Review) checkStandbys() {
	var warned []finalStandstill
	for _, pt := range r.Ledger().Parts {
		for c := range id.Cluster(r.Ledger().Clusters) {
			at := place{c, pt.ID}
			state, still := r.standstillAt(at)
			x := finalStandstill{topicOn{c, pt.ID.Topic}, state}
			if still && !slices.Contains(warned, x) && !r.acceptance.has(x) && !r.cutOffFromProduction(at) {
				warned = append(warned, x)
				r.warnOfStandstill(at, state)
			}
		}
	}
}

// standstillAt reports whether a mirror is paused, or has failed and not fetched since. Its retries pass through MIRRORING.
func (r *Review) standstillAt(at place) (_ record.State, still bool) {
	l := r.Ledger()
	if !l.Seek(at.partition).In[at.cluster].Registered {
		return record.Unknown, false
	}
	switch l.Desired(at.cluster, at.partition) {
	case record.WantPaused:
		return record.Paused, true
	case record.WantMirroring:
		failing := l.State(at.cluster, at.partition) == record.Failed || r.Situations().IsRetrying(at.cluster, at.partition)
		return record.Failed, failing && !r.hasFailedForGood(at) && !r.needsOnlyRecover(at)
	}
	return record.Unknown, false
}

func (r *Review) warnOfStandstill(at place, state record.State) {
	tp := r.tpOf(at)
	kind, d := PartitionPaused, diagnosis{problem: "ends PAUSED, so the standby gets no new records", remedy: "add a `resume` of the topic"}
	if state == record.Failed {
		why := obstacles.Explain(obstacles.EndHealthy, r.Situations().OfPartition(at.cluster, at.partition))
		kind, d = PartitionFailed, explained("ends failed, so the standby gets no new records", why)
	}
	r.diagnosedHarm(kind, 0, tp.Cluster+"/"+tp.Topic, r.acceptedAtEnd(d, stateLine(tp, state)))
}
