package kiptext

import (
	"cmp"
	"fmt"
	"slices"

	"mirrorsim/model/kip1279"
	"mirrorsim/model/leader"
)

// stopping is the progress through Remove 4 or Stop 5. Every step before the current one has finished.
type stopping struct {
	step      kip1279.Step   // the last one that has started, or ""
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

// cite returns the number that the revision's text gives a step, or the whole stop if it lacks that step.
func (m *Monitor) cite(step kip1279.Step) string {
	stop, steps := "Stop 5", kip1279.StartStop().Stop.Steps
	if m.revision == "add-remove" {
		stop, steps = "Remove 4", kip1279.AddRemove().Stop.Steps
	}
	if i := slices.Index(steps[:], step); i >= 0 {
		return fmt.Sprintf("%s.%d", stop, i+1)
	}
	return stop
}

func (m *Monitor) stoppingInput(in leader.Input) {
	s := &m.work.stopping
	bumped := s.request.Kind == leader.Bump && m.view.LeaderEpoch >= s.request.Epoch // Changed shows that before the reply does
	s.replied = s.replied || in.Kind == s.request.Kind || bumped
	s.committed = s.committed || s.replied && m.view.Replication.Committed
	s.open = m.view.Open
	if in.Kind == leader.WriteLME && !in.Rejected {
		m.told.storedLME, m.told.storedRun = in.LME, m.record.Run
	}
}

func (m *Monitor) stoppingCommand(c leader.Command) *departure {
	switch {
	case c.Kind == leader.WriteLME && c.LME != nil:
		return m.recordLME(c)
	case c.Kind == leader.Bump:
		return m.bumpEpoch(c)
	case c.Kind == leader.AppendMarkers:
		return m.appendMarkers(c)
	case c.Kind != leader.Truncate, m.fetches() && m.work.fetcher.due.Kind == kip1279.Truncate:
		return m.otherCommand(c)
	case c.Offset < m.view.Log.End:
		return m.truncateToLSO(c)
	}
	return nil // it removes no record
}

// position returns the index of the current step.
func (m *Monitor) position() int {
	return max(slices.Index(m.rules.Stop.Steps[:], m.work.stopping.step), 0)
}

// start judges the first request of a step, or one that replaces it.
func (m *Monitor) start(step kip1279.Step, request leader.Command) *departure {
	s, name := &m.work.stopping, stepNames[step]
	index := slices.Index(m.rules.Stop.Steps[:], step)
	switch {
	case index < 0:
		return departs("starts %s, which is no step of its stop", name).from(m.cite(step)).under("open-transactions")
	case index < m.position(), step == s.step && s.replied && step != kip1279.AbortTransactions: // each marker may have its own request
		return departs("goes back to %s", name).from(m.cite(step)).under("stop-order")
	}
	if d := m.checkStepsBefore(index, "starts "+name); d != nil {
		return d
	}
	*s = stopping{step: step, request: request, open: s.open}
	return nil
}

// checkStepsBefore refuses an action unless every step below the index has finished.
func (m *Monitor) checkStepsBefore(index int, action string) *departure {
	s := &m.work.stopping
	for _, step := range m.rules.Stop.Steps[m.position():index] {
		switch {
		case m.finished(step):
		case step == kip1279.ResetProducers && step == s.step && s.replied:
			return departs("%s before the ISR has the MIRROR_PID_RESET marker", action)
		default:
			return departs("%s before %s has finished", action, stepNames[step]).from(m.cite(step))
		}
	}
	return nil
}

// finished reports whether the current step or a later one has finished, or has nothing to do.
func (m *Monitor) finished(step kip1279.Step) bool {
	s := &m.work.stopping
	switch {
	case stepNames[step] == "": // fetcherCommand refuses the fetcher once another step has started
		return true
	case step == kip1279.AbortTransactions:
		return len(s.open) == 0
	case step == s.step && step == kip1279.ResetProducers:
		return s.committed
	case step == s.step:
		return s.replied
	case m.inheritsFinishedStop():
		return step != kip1279.ResetProducers || m.view.Replication.Committed
	case step == kip1279.RecordLME:
		return !m.mustRecordLME()
	case step == kip1279.BumpEpoch:
		_, needed := m.rules.Stop.Bump(m.stopState())
		return !needed
	default:
		return step == kip1279.TruncateToLSO && max(m.view.LastStable, m.firstOpenOffset()) == m.view.Log.End
	}
}

// inheritsFinishedStop reports whether an earlier leader has run every step. Its reset marker is in an epoch above the LME of this run,
// which tells it from a mirrored one.
func (m *Monitor) inheritsFinishedStop() bool {
	steps, tail, lme := m.rules.Stop.Steps, m.view.Tail, m.stopState().Stored
	if m.work.stopping.step != "" || steps[len(steps)-1] != kip1279.ResetProducers || lme == nil || len(tail) == 0 {
		return false
	}
	last := tail[len(tail)-1]
	return last.Type == kip1279.PIDReset && last.LeaderEpoch > lme.Epoch
}

func (m *Monitor) mustRecordLME() bool {
	stop := m.stopState()
	_, exists := m.rules.Stop.LME(stop)
	kept := stop.Stored != nil && !m.rules.Stop.ReplacesLME(stop)
	return exists && !kept && !m.withholdsLME()
}

func (m *Monitor) withholdsLME() bool { return m.rules.Fixes.ComparesLogs && !m.record.Aligned }

func (m *Monitor) recordLME(c leader.Command) *departure {
	stored, index := m.stopState().Stored, slices.Index(m.rules.Stop.Steps[:], kip1279.RecordLME)
	if index < m.position() && stored != nil && *stored == *c.LME && c.Record != nil && c.Record.Run == m.record.Run {
		return m.checkSharedFields(c.Record) // the write changes nothing
	}
	if d := m.start(kip1279.RecordLME, c); d != nil {
		return d
	}
	switch {
	case c.Record == nil: // the host ends the run
		return nil
	case c.Record.Run != m.record.Run:
		return departs("writes the LME under run %d, instead of %d", c.Record.Run, m.record.Run)
	case m.withholdsLME():
		return departs("writes an LME, although PREPARING has not finished in this run").under("alignment-wait")
	case m.rules.Fixes.CommitsBeforeLME && !m.view.Replication.Committed:
		return departs("writes the LME before the high watermark has reached the log end").under("position-end")
	}
	return cmp.Or(m.checkLME(*c.LME, c.KeepFirst), m.checkSharedFields(c.Record))
}

// checkLME judges the LME that a write leaves stored.
func (m *Monitor) checkLME(lme kip1279.LME, keepFirst bool) *departure {
	stop := m.stopState()
	want, _ := m.rules.Stop.LME(stop)
	switch replaces := m.rules.Stop.ReplacesLME(stop); {
	case stop.Stored != nil && !replaces && (keepFirst || lme == *stop.Stored):
		return nil
	case stop.Stored != nil && !replaces:
		return departs("overwrites the LME %d, which this stop has stored already", stop.Stored.Epoch).under("marker-rerun")
	case keepFirst && replaces && (stop.Stored != nil || !m.rules.Stop.RecordsEmptyLog):
		return departs("writes the LME with keepFirst, so an earlier one may stay").under("marker-rerun")
	case lme.Epoch != want.Epoch:
		return departs("writes the LME %d, instead of %d", lme.Epoch, want.Epoch).under("epoch-source")
	case lme.Offset != want.Offset:
		return departs("writes the LME with offset %d, instead of %d", lme.Offset, want.Offset).under("marker")
	}
	return nil
}

func (m *Monitor) bumpEpoch(c leader.Command) *departure {
	if d := m.start(kip1279.BumpEpoch, c); d != nil {
		return d
	}
	stop := m.stopState()
	want, _ := m.rules.Stop.Bump(stop)
	switch {
	case c.Epoch < want:
		return departs("bumps the leader epoch to %d, instead of at least %d", c.Epoch, want).from(m.cite(kip1279.BumpEpoch)).under("stop-bump")
	case m.bumpsToOwnRange() && !kip1279.OwnsEpoch(stop.Cluster, c.Epoch):
		return departs("bumps the leader epoch to %d, outside this cluster's ranges", c.Epoch).under("stop-bump")
	}
	return nil
}

func (m *Monitor) bumpsToOwnRange() bool {
	first, _ := m.rules.Stop.Bump(kip1279.Stop{})
	return kip1279.OwnsEpoch(0, first)
}

// truncateToLSO also accepts the offset that the LSO will have once the whole log is committed.
func (m *Monitor) truncateToLSO(c leader.Command) *departure {
	if d := m.start(kip1279.TruncateToLSO, c); d != nil {
		return d
	}
	if c.Offset != m.view.LastStable && c.Offset != m.firstOpenOffset() {
		return departs("truncates to offset %d, but the LSO is %d", c.Offset, m.view.LastStable).from(m.cite(kip1279.TruncateToLSO))
	}
	return nil
}

func (m *Monitor) appendMarkers(c leader.Command) *departure {
	for _, marker := range c.Markers {
		if marker.Type == kip1279.PIDReset {
			if d := m.start(kip1279.ResetProducers, c); d != nil {
				return d
			}
		} else if d := m.abort(marker, c); d != nil {
			return d
		}
	}
	m.work.stopping.open = m.view.Open // a further request would replace this one, so these markers count only once they are in the log
	return m.checkLowered(c.Kind)
}

func (m *Monitor) abort(marker kip1279.Batch, c leader.Command) *departure {
	if d := m.start(kip1279.AbortTransactions, c); d != nil {
		return d
	}
	s := &m.work.stopping
	i := slices.IndexFunc(s.open, func(t kip1279.OpenTransaction) bool { return t.ProducerID == marker.ProducerID })
	switch {
	case i < 0:
		return departs("appends an ABORT marker for producer %d, which has no open transaction", marker.ProducerID).from("Stop 5.4")
	case marker.ProducerEpoch != s.open[i].ProducerEpoch, marker.CoordinatorEpoch != s.open[i].CoordinatorEpoch:
		return departs("appends an ABORT marker with another producer epoch or coordinator epoch than the transaction's")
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

// stopState leaves out RequestedEpoch, which can only raise the least epoch of a bump.
func (m *Monitor) stopState() kip1279.Stop {
	stop := kip1279.Stop{
		Log:         m.view.Log,
		Batches:     m.view.Tail,
		LeaderEpoch: m.view.LeaderEpoch,
		Cluster:     m.config.ClusterNumber - 1,
		Repeated:    m.record.Previous == kip1279.Stopping,
	}
	if m.told.storedRun == m.record.Run {
		stop.Stored = m.told.storedLME
	}
	return stop
}
