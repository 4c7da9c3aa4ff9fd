package warnings

import (
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
)

// needsOnlyRecover reports whether a partition has used up its retries, although its source can be reached again.
func (r *Review) needsOnlyRecover(at place) bool {
	return r.Situations().UsedUpRetries(at.cluster, at.partition) && r.Situations().SourceLeaderAnswers(at.cluster, at.partition)
}

// permanentFailure is a FAILED partition whose error is not retried.
type permanentFailure struct {
	standstill episode
	reason     record.Reason // record.NoReason stands for any
}

// usedUpRetries is a FAILED partition that needs only a recover step.
type usedUpRetries struct{ exhaustion episode }

func (permanentFailure) isOccurrence() {}
func (usedUpRetries) isOccurrence()    {}

// failuresShownBy returns the failures of one partition that a line shows.
//
// A failure that is still retried becomes a permanent one if the mirror fetches nothing in between, so its state shows both.
// Used-up retries take an expectation after the source's return. An earlier one does not show that the failure outlasts the outage, and
// a runbook may wait for that failure only in order to recover it.
func (r *Review) failuresShownBy(line metLine) (shown []occurrence) {
	tp, ok := expectedToFail(line.Expectation)
	if !ok {
		return nil
	}
	at := r.placeOf(tp)
	switch e := line.Expectation.(type) {
	case format.Now:
		shown = append(shown, permanentFailure{r.standstills.current(at), record.NoReason})
	case format.ReasonIs:
		shown = append(shown, permanentFailure{r.standstills.current(at), e.Reason})
	}
	if line.how != cameTrue && r.needsOnlyRecover(at) {
		shown = append(shown, usedUpRetries{r.exhaustions.current(at)})
	}
	return shown
}

// expectedToFail returns the partition whose failure e describes.
func expectedToFail(e format.Expectation) (_ format.TP, ok bool) {
	switch e := e.(type) {
	case format.Now:
		is, ok := e.Condition.(format.StateIs)
		return is.TP, ok && is.State == record.Failed
	case format.ReasonIs:
		return e.TP, e.Reason != record.NoReason
	case format.AttemptsAre:
		return e.TP, true
	}
	return format.TP{}, false
}

// checkExhaustedRetries warns of each partition that needs only a recover step. While its source is down, no step would help.
func (r *Review) checkExhaustedRetries() {
	l := r.Ledger()
	for _, pt := range l.Parts {
		for c := range id.Cluster(l.Clusters) {
			at := place{c, pt.ID}
			if !r.needsOnlyRecover(at) || r.acceptance.has(usedUpRetries{r.exhaustions.current(at)}) {
				continue
			}
			r.warnOfFinalFailure(at)
		}
	}
}
