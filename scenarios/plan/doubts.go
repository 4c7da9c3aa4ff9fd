package plan

import (
	"fmt"
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// doubts returns, for the partitions concerned, why the simulation cannot vouch for any answer about them.
func (s *simulation) doubts() map[*part]string {
	refused := map[*workload]*part{}
	for _, p := range slices.Backward(s.parts) {
		if s.refusedStep(p) >= 0 {
			refused[p.load] = p
		}
	}
	doubts := map[*part]string{}
	for _, p := range s.parts {
		dest := &p.sides[p.to]
		switch other := refused[p.load]; {
		case other != nil && s.refusedStep(p) != s.refusedStep(other):
			doubts[p] = fmt.Sprintf("step %d is refused for %s, and a request applies to a whole topic", s.refusedStep(other)+1, other.title())
		case (p.state == record.Unknown || p.state == record.Preparing) && dest.end > dest.start:
			doubts[p] = "it is " + p.State + ", and the file cannot say where the alignment will truncate its log"
		case s.mayLeadUncleanly(p, 0) || s.mayLeadUncleanly(p, 1):
			doubts[p] = "unclean.leader.election.enable lets a replica outside the ISR lead, and the file cannot say how much that one lacks"
		}
	}
	return doubts
}

// refusedStep returns the first step that is refused for p in most runs, or -1. A fault can make the odd run differ.
func (s *simulation) refusedStep(p *part) int {
	for _, b := range p.results.problems.bins {
		if b.value.refused && 2*b.runs > s.seeds {
			return b.value.step
		}
	}
	return -1
}

func (s *study) mayLeadUncleanly(p *part, c int) bool {
	restored := slices.ContainsFunc(s.Steps, func(x Step) bool { return x.Act == actRestore && x.To == c })
	roles := p.sides[c].roles
	return p.load.topic.Configs[c].Unclean && (slices.Contains(roles, lagging) || restored && slices.Contains(roles, offline))
}

// stalled reports whether writes to p on cluster c since the measurement have gone unmirrored. A running mirror has kept up.
func (s *study) stalled(p *part, c int) bool {
	return p.state != record.Mirroring || !s.connected() || p.sides[c].leaderless || p.sides[p.to].leaderless
}

// unseen returns the most that producers can have written to p on cluster c after it was measured and before it became
// unavailable. That is not known if the file does not list the producers.
func (s *study) unseen(p *part, c int) (n int64, known bool) {
	if s.age(&p.Sides[c]) > 0 && !s.ProducersSaid {
		return 0, p.sides[c].accepts("all")
	}
	for i, w := range p.load.writers {
		if w.cluster == c && s.stalled(p, c) && !p.sides[c].accepts(w.acks) {
			size, _ := s.burstSize(p, burst{i, sinceMeasured})
			n += size
		}
	}
	return n, true
}

func (s *study) measuredBeforeOutage(p *part, c int) string {
	return fmt.Sprintf("%s was measured %s and has brokers down now", s.Clusters[c].Name, ago(int64(s.age(&p.Sides[c]))))
}

// unseenWrites returns the doubt about records that the file cannot show, or "".
func (s *study) unseenWrites(p *part, c int) string {
	switch n, known := s.unseen(p, c); {
	case !known:
		return s.measuredBeforeOutage(p, c) + "; the file does not list the producers that may have written in between"
	case n > 0:
		return s.measuredBeforeOutage(p, c) + "; up to " + records(n) + " may have been written in between"
	}
	return ""
}

// unseenReads returns the doubt about how far an active group read before its cluster went down, or "".
func (s *study) unseenReads(p *part, g *Group) string {
	if c := p.home(); g.Active && p.sides[c].leaderless && s.age(&p.Sides[c]) > 0 {
		return s.measuredBeforeOutage(p, c) + "; the group may have read further in between"
	}
	return ""
}

// safeDrainRate is the catch-up rate, in records a second per partition, that is taken for granted.
const safeDrainRate = 1000

// undrained returns the doubt about a large lag that the runs copied in full without a wait for it, or "". The simulated mirror
// has no bandwidth limit. counted is the most that a run lost.
func (s *study) undrained(p *part, counted int64) string {
	var elapsed id.Duration
	for k := range s.Steps {
		step := &s.Steps[k]
		ours := p.load.applies[k] && step.Mirror == p.load.topic.Mirror
		switch {
		case ours && step.Act == actWaitForLag:
			return ""
		case ours && (step.Act == actResume || step.Act == actRecover):
			elapsed = 0
		case ours && step.Act == actStop:
			if p.lag() <= max(counted, smallLag, safeDrainRate*int64(elapsed/id.Second)) {
				return ""
			}
			return "no step waits for its lag before the stop, and the file cannot say how fast the mirror catches up"
		}
		elapsed += step.duration()
	}
	return ""
}
