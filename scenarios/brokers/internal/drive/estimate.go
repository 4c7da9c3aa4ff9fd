package drive

import (
	"time"

	"mirrorsim/scenarios/format"
)

// Rough costs on an idle machine.
const (
	nodeStart = 8 * time.Second  // to format and start a broker or controller
	faultStep = 10 * time.Second // until a broker is fenced, or has rejoined
	toolCall  = 3 * time.Second  // to run the mirror tool
)

// Estimate returns about how long the batch takes if every run goes as the model predicts.
func (b *Batch) Estimate() time.Duration {
	var start, steps time.Duration
	for _, n := range b.needs {
		start += time.Duration(n.spec.Brokers) * nodeStart
		if n.spec.SeparateController {
			start += nodeStart
		}
	}
	for _, r := range b.Runs {
		steps = max(steps, r.estimate())
	}
	return start + steps
}

func (r *Run) estimate() time.Duration {
	settling := r.quietWindow() + pollInterval
	total := settling + time.Duration(len(r.Scenario.Mirrors))*toolCall
	for i, step := range r.Steps {
		switch a := step.Do.(type) {
		case *format.Wait:
			total += duration(a.For)
		case *format.Fault:
			total += faultStep
		case *format.Operate, *format.CreateMirror, *format.DeleteMirror:
			total += toolCall
		}
		if r.Decisive(r.Trace[:i]) {
			total += slowSync
		} else {
			total += settling
		}
	}
	return total
}
