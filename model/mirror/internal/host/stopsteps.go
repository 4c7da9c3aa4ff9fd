package host

import (
	"slices"

	"mirrorsim/model/event/typed"
	"mirrorsim/model/kip1279"
	"mirrorsim/model/leader"
	"mirrorsim/model/point"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
)

// stopProgress tracks the steps of a stop. A machine may run them in any order or skip some, so a step is reported only when its effect
// is seen, and never because a later one has started.
type stopProgress struct {
	done             [len(failpointAfter)]bool
	endsTransactions bool  // the machine has appended an ABORT marker or truncated
	resetEnd         int64 // the offset after its reset marker, or 0
}

var failpointAfter = [...]point.Point{
	protocol.StepFetchers:     point.FetcherRemoved,
	protocol.StepRecord:       point.PositionRecorded,
	protocol.StepBump:         point.EpochBumped,
	protocol.StepTransactions: point.TransactionsDone,
	protocol.StepReset:        point.ProducersReset,
}

// observeStop reports the steps whose effect shows in the log and the queues.
func (p partition) observeStop() {
	if !p.stopping() {
		return
	}
	stop, log := &p.seen.stop, p.replica.Log
	if !p.fetchOutstanding() && !slices.ContainsFunc(p.commands, copiesBatches) {
		p.fetcherStopped()
		p.stepDone(protocol.StepFetchers)
	}
	// With nothing to abort the step has no command of its own. It is reported when the machine is about to rely on it.
	due := stop.endsTransactions || len(p.commands) > 0 && needsNoOpenTransaction(&p.commands[0])
	if due && log.LastStable() == log.End() && len(log.OpenTransactions()) == 0 {
		p.stepDone(protocol.StepTransactions)
	}
	if stop.resetEnd > 0 && log.HighWatermark() >= stop.resetEnd {
		p.stepDone(protocol.StepReset)
	}
}

func copiesBatches(c leader.Command) bool { return c.Kind == leader.Fetch || c.Kind == leader.Append }

func needsNoOpenTransaction(c *leader.Command) bool {
	return c.Kind == leader.AppendMarkers && c.Markers[0].Type == kip1279.PIDReset ||
		c.Kind == leader.WriteState && c.Record.State == kip1279.Stopped
}

// stopRequestDone reports the step that a successful WriteLME or Bump finishes.
func (p partition) stopRequestDone(c *call) {
	switch {
	case !c.duringStop || !p.stopping():
	case c.Kind == leader.WriteLME:
		p.stepDone(protocol.StepRecord)
	default:
		p.stepDone(protocol.StepBump)
	}
}

func (p partition) markerAppended(kind kip1279.BatchType) {
	if kind == kip1279.PIDReset {
		p.seen.stop.resetEnd = p.replica.Log.End()
	} else {
		p.seen.stop.endsTransactions = true
	}
}

func (h *host) stopping() bool { return h.seen.entered && h.seen.state == record.Stopping }

// stepDone reports a step, once in each stop.
func (p partition) stepDone(step protocol.Step) {
	if p.seen.stop.done[step] {
		return
	}
	p.seen.stop.done[step] = true
	log := p.replica.Log
	p.Out.Report(typed.StopStepDone{
		Partition:      p.id,
		Mirror:         p.mirror,
		Step:           step,
		LeaderEpoch:    p.replica.LeaderEpoch(),
		LogEnd:         log.End(),
		LastBatchEpoch: log.LastBatchEpoch(),
	}.Pack())
	p.points = append(p.points, failpointAfter[step])
}
