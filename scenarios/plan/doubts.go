package plan

import (
	"cmp"
	"fmt"
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/plan/internal/forecast"
)

// maxLatency is the one-way delay up to which a record reaches a mirror within the second that the forecast allows.
const maxLatency = 250 * id.Millisecond

// doubts returns, for the partitions concerned, why the simulation cannot vouch for any answer about them.
func (s *simulation) doubts() map[*part]string {
	refused := map[*workload]*part{}
	for _, p := range slices.Backward(s.parts) {
		if s.refusedStep(p) >= 0 {
			refused[p.load] = p
		}
	}
	doubts, refusedFor := map[*part]string{}, s.wholeRefusals()
	for _, p := range s.parts {
		dest := &p.sides[p.to]
		switch other := refused[p.load]; {
		case other != nil && s.refusedStep(p) != s.refusedStep(other):
			doubts[p] = fmt.Sprintf("step %d is refused for %s, and a request applies to a whole topic", s.refusedStep(other)+1, other.title())
		case (p.state == record.Unknown || p.state == record.Preparing) && dest.end > dest.start:
			doubts[p] = "it is " + p.State + ", and the file cannot say where the alignment will truncate its log"
		case p.Sides[p.from].absent && p.state != record.Stopped:
			doubts[p] = "its source " + s.Clusters[p.from].Name + " does not have it"
		case s.reliesOnRetry(p):
			doubts[p] = s.retryDoubt(p)
		case s.mayElectShorterLog(p, 0) || s.mayElectShorterLog(p, 1):
			doubts[p] = "unclean.leader.election.enable or elr lets a replica outside the ISR lead, and the file cannot say how much it lacks"
		case slices.ContainsFunc(p.class.results.traces, forecast.Sample.HasLoop):
			doubts[p] = "at some step each cluster mirrors the other; stop one mirror before the other starts"
		case p.Index >= len(p.load.topic.Partitions):
			doubts[p] = "the file leaves out a lower partition of its topic, and a request applies to a whole topic"
		case max(len(p.Sides[0].Replicas), len(p.Sides[1].Replicas)) > maxReplicas:
			doubts[p] = fmt.Sprintf("it has more than %d replicas, and only so many are simulated", maxReplicas)
		case s.settings.LatencyBetween+s.settings.LatencyInside > maxLatency:
			doubts[p] = fmt.Sprintf("with latencies above %v, records can be in flight for longer than the forecast allows", maxLatency)
		default:
			doubts[p] = cmp.Or(refusedWithOther(p, refusedFor), s.unexplainedGrowth(p), s.unknownRate(p),
				s.unknownMinISR(p, 0), s.unknownMinISR(p, 1))
		}
	}
	return doubts
}

// switches reports whether a step fails p over or back, or a stop is under way.
func (s *study) switches(p *part) bool {
	return p.state == record.Stopping || s.requests(p, actStop, p.to) && p.state != record.Stopped || s.requests(p, actStart, 0) ||
		s.requests(p, actStart, 1)
}

// unknownMinISR says that a broker's default of min.insync.replicas could block a stop on cluster c, or returns "".
func (s *study) unknownMinISR(p *part, c int) string {
	side, t := &p.sides[c], p.load.topic
	short := len(side.with(inSync)) < len(side.brokers) && !side.leaderless && !t.minISRGiven[c] && t.Configs[c].MinInSync == 1
	doubt := "its ISR on " + s.Clusters[c].Name + " is short; give min.insync.replicas in the topic's configs"
	return when(short && s.requests(p, actStop, c), doubt)
}

// unknownRate says that a producer of p has rates by partition and none for p, or returns "".
func (s *study) unknownRate(p *part) string {
	for _, w := range p.load.writers {
		for _, i := range w.producers {
			x := &s.Producers[i]
			if _, given := x.rate.byPartition[p.ref]; !given && x.rate.byPartition != nil {
				return "producer " + x.Name + " has no rate for it; add one, or 0"
			}
		}
	}
	return ""
}

// refusedStep returns the first step that is refused for p in some run, or -1.
func (s *simulation) refusedStep(p *part) int {
	for _, b := range p.class.results.problems.bins {
		if b.value.refused {
			return b.value.step
		}
	}
	return -1
}

// wholeRefusals returns, for each step, a partition whose state gets the whole request refused in some run, or nil.
func (s *simulation) wholeRefusals() []*part {
	refusedFor := make([]*part, len(s.Steps))
	for _, c := range s.classes {
		for _, b := range c.results.problems.bins {
			if b.value.wholly {
				refusedFor[b.value.step] = cmp.Or(refusedFor[b.value.step], c.parts[0])
			}
		}
	}
	return refusedFor
}

// refusedWithOther says that a request for p is refused because of another topic, or returns "". p is simulated without that topic, so
// its own runs accept the request.
func refusedWithOther(p *part, refusedFor []*part) string {
	for k, other := range refusedFor {
		isRefusal := func(b bin[stepProblem]) bool { return b.value.refused && b.value.step == k }
		if other != nil && p.load.applies[k] && !slices.ContainsFunc(p.class.results.problems.bins, isRefusal) {
			return fmt.Sprintf("step %d is refused for %s, and so for every topic of the request", k+1, other.title())
		}
	}
	return ""
}

// mayNeverRetry reports whether p is FAILED for a reason that may not be retryable.
func (p *part) mayNeverRetry() bool { return p.state == record.Failed && p.reason == record.NoReason }

// retryDoubt says which step would make sure that p's mirror runs again after a restore.
func (s *simulation) retryDoubt(p *part) string {
	if p.mayNeverRetry() {
		return "it is FAILED without a reason, so it may never be retried after the restore; add a recover step"
	}
	return "after the restore, its next retry may be up to " + s.settings.FailureRetryMax.String() +
		" away; add a recover step, or a wait-for-lag within at least that"
}

// reliesOnRetry reports whether the steps restore the source of a failing mirror and go on without making sure that it runs again.
// Its back-off depends on how long the outage has lasted, which the file does not say.
func (s *simulation) reliesOnRetry(p *part) bool {
	restored := false
	for k, step := range s.Steps {
		ours := p.load.applies[k] && step.Mirror == p.load.topic.Mirror
		awaits := step.Act == actWaitForLag || step.Act == actWaitForState && step.State == record.Mirroring
		switch {
		case step.Act == actRestore:
			restored = true
		case ours && step.Act == actStop && (restored || s.refusedStep(p) < 0): // after a refused stop, the retries go on
			return restored && s.failing(p)
		case ours && restored && (step.Act == actRecover || awaits && step.Within >= s.settings.FailureRetryMax && !p.mayNeverRetry()):
			return false
		}
	}
	return restored && s.failing(p)
}

func (s *study) mayElectShorterLog(p *part, c int) bool {
	restored := slices.ContainsFunc(s.Steps, func(x Step) bool { return x.Act == actRestore && x.To == c })
	roles, x := p.sides[c].roles, &p.Sides[c]
	return p.load.topic.Configs[c].Unclean && (slices.Contains(roles, lagging) || restored && slices.Contains(roles, offline)) ||
		x.electsELR && (restored || x.Leader >= 0) && valueOr(x.HighWatermark, x.End) < x.End // only committed records are certain
}

// unknownOffsets says why no record of p can be counted, or returns "".
func (s *study) unknownOffsets(p *part) string {
	for c := range p.Sides {
		if p.Sides[c].unknown {
			return "its offsets on " + s.Clusters[c].Name + " are unknown; give log-start and end"
		}
	}
	return when(p.failoverUnknown, "its failover offset is unknown; mirrorsim audit finds mirrored-end")
}

// unknownProgress says why the simulation of p may finish where the real partition does not, or returns "".
func (s *study) unknownProgress(p *part) string {
	for c := range p.Sides {
		switch side, name := &p.Sides[c], s.Clusters[c].Name; {
		case side.absent:
			return "it does not exist on " + name + " yet; measure again once the mirror has created it"
		case side.unknown && p.original.Sides[c].Replicas == nil && !s.down[c] && (c == p.to || s.connected()):
			return "its replicas on " + name + " are unknown; give them, or down: all"
		case side.unknown && s.requests(p, actWaitForLag, 1-c):
			return "a step waits for its lag, which is unknown"
		}
	}
	return ""
}

// unlistedWrites says that producers which the file does not list may write to p on cluster c, or returns "".
func (s *study) unlistedWrites(p *part, c int) string {
	return when(!s.ProducersSaid && (!p.sides[c].leaderless || s.age(&p.Sides[c]) > 0), unlistedProducers)
}

const unlistedProducers = "the file does not list the producers; add producers: {NAME: ...}, or producers: {} for none"

// unknownCluster says that a step moves a group to where it is assumed to be already, or returns "".
func (s *study) unknownCluster(p *part, o groupOnPart, moves []bool) string {
	first := slices.Index(moves, true) - 1
	if p.MirroredEnd == nil || s.Groups[o.group].cluster != nil || first < 0 || s.Steps[first].To != p.to || min(o.At[0], o.At[1]) < 0 {
		return ""
	}
	return "the group may have moved to " + s.Clusters[p.to].Name + " already, or not; add cluster: CLUSTER to it"
}

// unforeseen says that the simulation removed records where the forecast counts none, or returns "".
func (s *study) unforeseen(p *part, q Question, counted bool) string {
	removed := slices.ContainsFunc(p.class.results.removed.bins, func(b bin[Question]) bool { return b.value == q })
	idle := slices.Contains(p.input.Rates, interval{}) // its simulated producer writes all the same
	return when(removed && !counted && !idle, "a simulated run removes records that the rates do not account for")
}
