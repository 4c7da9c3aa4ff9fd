package runner

import (
	"mirrorsim/model/mirror"
	"mirrorsim/model/node"
	"mirrorsim/scenarios/internal/clock"
)

// shiftTimers gives the periodic timers of a world that has just booted their phases. A search with a timer quantum moves timers itself.
func (r *Execution) shiftTimers() {
	if r.Options.Lean || r.Settings.TimerQuantum > 0 {
		return
	}
	r.Result.Shifts = clock.ChoosePhases(r.layout, r.World.Choices(), r.Options.Net.Phase)
	for _, s := range r.Result.Shifts {
		switch s.Timer {
		case clock.RetentionCheck:
			r.watchToChange().clock.SetPhase(s.Cluster, s.Offset)
		case clock.MetadataSync:
			for _, broker := range r.brokersOf(s.Cluster) {
				r.World.Rearm(broker, node.Timer{Kind: mirror.TimerSync}, s.Offset)
			}
		}
	}
}
