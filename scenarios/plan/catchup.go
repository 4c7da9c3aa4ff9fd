package plan

import (
	"fmt"
	"math"
	"slices"

	"mirrorsim/model/id"
)

// catchUp returns a sentence with the rate that the most demanding wait-for-lag needs, or "" if that is taken for granted. The
// simulated mirror has no bandwidth limit, so the answers hold only if the real one is that fast.
func (s *simulation) catchUp() string {
	rates := make([]float64, len(s.Steps))
	for _, p := range s.parts {
		s.addCatchUp(rates, p)
	}
	if len(rates) == 0 || slices.Max(rates) <= safeDrainRate {
		return ""
	}
	k := slices.Index(rates, slices.Max(rates))
	return fmt.Sprintf(" This assumes that the mirror catches up by at least %s a second, or step %d times out.",
		records(int64(min(math.Ceil(rates[k]), 1<<62))), k+1)
}

// backlog is what the mirror to one cluster has yet to copy, beyond keeping up with new writes.
type backlog struct {
	records int64
	running bool
	time    id.Duration // for which it has been running
}

// addCatchUp adds to rates, by step, the records a second that a wait-for-lag needs for p.
func (s *simulation) addCatchUp(rates []float64, p *part) {
	var to [2]backlog
	for c, side := range p.sides {
		to[1-c].records = max(side.end-max(p.common, side.start), 0)
	}
	to[p.to].running = !s.stalled(p, p.from)
	for k := range s.Steps {
		s.addWrites(&to, p, k-1)
		step := &s.Steps[k]
		switch b := &to[s.Mirrors[step.Mirror].To]; {
		case !p.load.applies[k]:
		case operates(step.Act):
			if b.running = step.Act != actStop && step.Act != actPause; step.Act == actStart {
				to[s.Mirrors[step.Mirror].From] = backlog{} // the alignment truncates it
			}
		case step.Act == actWaitForLag && !s.alwaysFails(p, k):
			if b.records > smallLag {
				rates[k] += float64(b.records) * float64(id.Second) / float64(max(b.time+step.Within, id.Millisecond))
			}
			*b = backlog{running: true}
		}
		for c := range to {
			if to[c].time += step.duration(); !to[c].running {
				to[c].time = 0
			}
		}
	}
}

// addWrites adds what producers write during a step, or since the measurement, while no mirror copies it.
func (s *study) addWrites(to *[2]backlog, p *part, step int) {
	for i, w := range p.load.writers {
		cluster, writing := w.cluster, true
		for k := range step + 1 {
			if w.named[k] {
				cluster, writing = s.Steps[k].To, s.Steps[k].Act == actMoveProducers
			}
		}
		if writing && !to[1-cluster].running {
			n, _ := s.burstSize(p, burst{i, step})
			to[1-cluster].records += n
		}
	}
}

func (s *simulation) alwaysFails(p *part, step int) bool {
	runs := 0
	for _, b := range p.results.problems.bins {
		if b.value.step == step {
			runs += b.runs
		}
	}
	return runs >= s.seeds
}
