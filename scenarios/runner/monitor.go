package runner

import (
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
)

// Progress is how far a run has come.
type Progress struct {
	Virtual id.Duration  // the simulated time
	Step    *format.Step // the step that is under way, or not due yet
	Seed    *uint64      // set by a caller that runs several schedules; nil for the default one
	Slow    string       // what keeps the run from becoming idle, once the step has taken much work; otherwise ""
}

func (r *Execution) reportProgress() {
	if r.Options.Progress == nil || r.At.Next == 0 {
		return
	}
	p := Progress{Virtual: r.World.Now(), Step: r.At.Steps[r.At.Next].Step}
	if r.meter.Slow(p.Virtual) {
		p.Slow = handle{r}.whyAwake()
	}
	r.Options.Progress(p)
}
