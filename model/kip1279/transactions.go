package kip1279

import "slices"

// OpenTransaction is a transaction whose marker is not in the log.
type OpenTransaction struct {
	ProducerID       int64 `json:"producerId"`       // the producer's id
	ProducerEpoch    int16 `json:"producerEpoch"`    // the producer's epoch in the transaction's last batch
	CoordinatorEpoch int32 `json:"coordinatorEpoch"` // that of the producer's entry when the transaction began, or 0 after a reset
	Start            int64 `json:"firstOffset"`      // the transaction's first offset
}

// EndedTransaction is Kafka's CompletedTxn. An aborted one goes into the transaction index.
type EndedTransaction struct {
	ProducerID int64 `json:"producerId"`
	Start      int64 `json:"firstOffset"`
	Marker     int64 `json:"markerOffset"`
	Aborted    bool  `json:"aborted"`
}

// LastStable returns the last stable offset of a log whose markers are all below highWatermark. TruncateToLSO truncates to it.
func (s *ProducerState) LastStable(highWatermark int64) int64 {
	stable := highWatermark
	for _, t := range s.Open {
		stable = min(stable, t.Start)
	}
	return stable
}

// Current returns the producer's open transaction, or nil. One from before the last MIRROR_PID_RESET belongs to another cluster's
// producer, although the id may be equal.
func (s *ProducerState) Current(producerID int64) *OpenTransaction {
	for i, t := range s.Open {
		if t.ProducerID == producerID && t.Start >= s.ResetEnd {
			return &s.Open[i]
		}
	}
	return nil
}

func (s *ProducerState) begin(b Batch, coordinatorEpoch int32) {
	if t := s.Current(b.ProducerID); t != nil {
		t.ProducerEpoch = b.ProducerEpoch
		return
	}
	i := 0
	for i < len(s.Open) && s.Open[i].ProducerID <= b.ProducerID {
		i++
	}
	s.Open = slices.Insert(s.Open, i, OpenTransaction{b.ProducerID, b.ProducerEpoch, coordinatorEpoch, b.Base})
}

// end closes the transaction that a marker is for. A producer id has several only if a reset has left some open. The marker is then
// for the newest in its own epoch, or else the newest in a lower one, since a coordinator may raise the epoch with the marker
// (KIP-890). Failing that, it ends the current transaction whatever its epoch, as a replicated marker does in Kafka.
func (s *ProducerState) end(marker Batch) []EndedTransaction {
	for _, matches := range [...]func(OpenTransaction) bool{
		func(t OpenTransaction) bool { return t.ProducerEpoch == marker.ProducerEpoch },
		func(t OpenTransaction) bool { return t.ProducerEpoch < marker.ProducerEpoch },
		func(t OpenTransaction) bool { return t.Start >= s.ResetEnd },
	} {
		for i, t := range slices.Backward(s.Open) {
			if t.ProducerID == marker.ProducerID && matches(t) {
				s.Open = slices.Delete(s.Open, i, i+1)
				return []EndedTransaction{{t.ProducerID, t.Start, marker.Base, marker.Type == Abort}}
			}
		}
	}
	return nil // the transaction wrote nothing to this partition
}
