package kiptext

import (
	"errors"
	"fmt"
	"slices"

	"mirrorsim/model/kip1279"
	"mirrorsim/model/leader"
)

// stopping is the progress through Remove 4 or Stop 5. Every step before the current one has finished.
type stopping struct {
	step      int            // the index of the last step that has started
	request   leader.Command // that started it
	replied   bool
	committed bool                      // a view has shown the whole log committed since the reply
	open      []kip1279.OpenTransaction // those of the view, without any that a command of this output aborts
}

var stepNames = map[kip1279.Step]string{
	kip1279.RecordLME:         "the write of the LME",
	kip1279.BumpEpoch:         "the epoch bump",
	kip1279.TruncateToLSO:     "the truncation to the LSO",
	kip1279.AbortTransactions: "the abort of every open transaction",
	kip1279.ResetProducers:    "the write of MIRROR_PID_RESET",
}

// cite returns the number that the text gives the step at an index.
func (m *Monitor) cite(index int) string {
	if slices.Contains(m.rules.Stop.Steps[:], kip1279.TruncateToLSO) {
		return fmt.Sprintf("Remove 4.%d", index+1)
	}
	return fmt.Sprintf("Stop 5.%d", index+1)
}

func (m *Monitor) stoppingInput(in leader.Input) {
	s := &m.work.stopping
	bumped := s.request.Kind == leader.Bump && m.view.LeaderEpoch >= s.request.Epoch // Changed shows that before the reply does
	s.replied = s.replied || in.Kind == s.request.Kind || bumped
	s.committed = s.committed || s.replied && m.view.Replication.Committed
	s.open = m.view.Open
}

func (m *Monitor) stoppingCommand(c leader.Command) error {
	switch {
	case c.Kind == leader.WriteLME && c.LME != nil:
		return m.recordLME(c)
	case c.Kind == leader.Bump:
		return m.bumpEpoch(c)
	case c.Kind == leader.Truncate && c.Offset < m.view.Log.End:
		return m.truncateToLSO(c)
	case c.Kind == leader.Truncate:
		return nil // it removes no record
	case c.Kind == leader.AppendMarkers:
		return m.appendMarkers(c)
	}
	return m.outOfPlace(c)
}

// start judges the first request of a step, or one that replaces it.
func (m *Monitor) start(step kip1279.Step, request leader.Command) error {
	s, name := &m.work.stopping, stepNames[step]
	index := slices.Index(m.rules.Stop.Steps[:], step)
	switch {
	case index < 0:
		return fmt.Errorf("starts %s, which this revision does not have", name)
	case index < s.step, index == s.step && s.replied && step != kip1279.AbortTransactions: // each marker may have its own request
		return fmt.Errorf("goes back to %s (%s)", name, m.cite(index))
	}
	if err := m.checkStepsBefore(index, "starts "+name); err != nil {
		return err
	}
	*s = stopping{step: index, request: request, open: s.open}
	return nil
}

// checkStepsBefore returns an error unless every step below the index has finished. action is what the leader does now.
func (m *Monitor) checkStepsBefore(index int, action string) error {
	for i := m.work.stopping.step; i < index; i++ {
		if !m.finished(i) {
			return fmt.Errorf("%s before %s has finished (%s)", action, stepNames[m.rules.Stop.Steps[i]], m.cite(i))
		}
	}
	return nil
}

// finished reports whether the current step or a later one has finished, or has nothing to do.
func (m *Monitor) finished(index int) bool {
	s := &m.work.stopping
	step := m.rules.Stop.Steps[index]
	switch {
	case step == kip1279.RemoveFetchers: // the monitor refuses every fetch and append in STOPPING
		return true
	case step == kip1279.AbortTransactions:
		return len(s.open) == 0
	case index == s.step && step == kip1279.ResetProducers:
		return s.committed
	case index == s.step:
		return s.replied
	case step == kip1279.RecordLME:
		_, exists := m.rules.Stop.LME(m.stopState())
		return !exists
	default:
		return step == kip1279.TruncateToLSO && max(m.view.LastStable, m.firstOpenOffset()) == m.view.Log.End
	}
}

func (m *Monitor) recordLME(c leader.Command) error {
	if err := m.start(kip1279.RecordLME, c); err != nil {
		return err
	}
	cite := m.cite(m.work.stopping.step)
	switch want, _ := m.rules.Stop.LME(m.stopState()); {
	case *c.LME != want:
		return fmt.Errorf("writes the LME %d with offset %d, instead of %d with offset %d (%s)",
			c.LME.Epoch, c.LME.Offset, want.Epoch, want.Offset, cite)
	case c.Record != nil && c.Record.Run != m.record.Run:
		return fmt.Errorf("writes the LME under run %d, instead of %d (%s)", c.Record.Run, m.record.Run, cite)
	case c.KeepFirst:
		return fmt.Errorf("writes the LME with keepFirst, so an earlier one may stay (%s)", cite)
	}
	return nil
}

func (m *Monitor) bumpEpoch(c leader.Command) error {
	if err := m.start(kip1279.BumpEpoch, c); err != nil {
		return err
	}
	if want, _ := m.rules.Stop.Bump(m.stopState()); c.Epoch < want {
		return fmt.Errorf("bumps the leader epoch to %d, instead of at least %d (%s)", c.Epoch, want, m.cite(m.work.stopping.step))
	}
	return nil
}

// truncateToLSO also accepts the offset that the LSO will have once the whole log is committed.
func (m *Monitor) truncateToLSO(c leader.Command) error {
	if err := m.start(kip1279.TruncateToLSO, c); err != nil {
		return err
	}
	if c.Offset != m.view.LastStable && c.Offset != m.firstOpenOffset() {
		return fmt.Errorf("truncates to offset %d, but the LSO is %d (%s)", c.Offset, m.view.LastStable, m.cite(m.work.stopping.step))
	}
	return nil
}

func (m *Monitor) appendMarkers(c leader.Command) error {
	for _, marker := range c.Markers {
		if marker.Type == kip1279.PIDReset {
			if err := m.start(kip1279.ResetProducers, c); err != nil {
				return err
			}
		} else if err := m.abort(marker, c); err != nil {
			return err
		}
	}
	m.work.stopping.open = m.view.Open // a further request would replace this one, so these markers count only once they are in the log
	return nil
}

func (m *Monitor) abort(marker kip1279.Batch, c leader.Command) error {
	if err := m.start(kip1279.AbortTransactions, c); err != nil {
		return err
	}
	s := &m.work.stopping
	i := slices.IndexFunc(s.open, func(t kip1279.OpenTransaction) bool { return t.ProducerID == marker.ProducerID })
	switch {
	case i < 0:
		return fmt.Errorf("appends an ABORT marker for producer %d, which has no open transaction (Stop 5.4)", marker.ProducerID)
	case marker.ProducerEpoch != s.open[i].ProducerEpoch, marker.CoordinatorEpoch != s.open[i].CoordinatorEpoch:
		return errors.New("appends an ABORT marker with another producer epoch or coordinator epoch than the transaction's (Stop 5.4)")
	}
	s.open = slices.Delete(slices.Clone(s.open), i, i+1)
	return nil
}

// firstOpenOffset returns where the first open transaction starts, or the log end.
func (m *Monitor) firstOpenOffset() int64 {
	offset := m.view.Log.End
	for _, t := range m.view.Open {
		offset = min(offset, t.Start)
	}
	return offset
}

func (m *Monitor) stopState() kip1279.Stop {
	return kip1279.Stop{Log: m.view.Log, Batches: m.view.Tail, LeaderEpoch: m.view.LeaderEpoch}
}
