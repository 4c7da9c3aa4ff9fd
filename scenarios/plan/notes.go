package plan

import (
	"fmt"
	"slices"

	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
)

// warnings lists what needs attention whichever questions are asked.
func (s *simulation) warnings() []string {
	var r remarks
	for _, p := range s.parts {
		failback := s.requests(p, actStart, 0) || s.requests(p, actStart, 1)
		if failback && p.load.topic.compacted && s.config.OnDivergence() != protocol.DivergenceRecovers {
			r.add(p.load.topic.Name, "under this revision, failback of a compacted topic can lose keys: it truncates late writes and "+
				"does not refetch the values that they replaced. Q2 does not count these. Check the logs with mirrorsim audit (docs/audit.md)")
		}
	}
	for _, p := range s.parts {
		for _, b := range p.results.problems.bins {
			r.add(p.title(), fmt.Sprintf("step %d (%s)%s: %s", b.value.step+1, s.Steps[b.value.step].Act,
				when(b.runs < s.seeds, ", in some runs"), s.translate(p, b.value.why)))
		}
		if p.state == record.Failed {
			r.add(p.title(), "FAILED at the start; a recover step is assumed to find the cause fixed")
		}
		for _, b := range p.results.failures.bins {
			if f := b.value; f != (failure{p.to, s.initialState(p).Reason}) {
				r.add(p.title(), fmt.Sprintf("becomes FAILED on %s (%v)%s, at least for a time", s.Clusters[f.cluster].Name, f.reason,
					when(b.runs < s.seeds, " in some runs")))
			}
		}
		if len(p.groups) > 0 && slices.ContainsFunc(p.results.groups.bins, func(b bin[groupHistory]) bool { return b.value.epochAhead() }) {
			r.add(p.title(), "groups move to a log whose batch epochs are above its leader epoch, which can stall consumers")
		}
		if p.diverged() {
			r.add(p.title(), "the destination holds mirrored records that the source does not have: the logs have diverged")
		}
	}
	for _, p := range s.parts {
		if p.gap() > 0 {
			r.add(p.title(), p.gapWarning())
		}
	}
	if !s.ProducersSaid {
		r.add("", "the file does not list the producers, so writes since the measurement are not counted")
	}
	return append([]string{}, r.lines()...)
}

func (p *part) gapWarning() string {
	if p.gap() == 0 {
		return ""
	}
	return fmt.Sprintf("gap of %s (offsets %s to %s), which the source deleted before they were mirrored", records(p.gap()),
		count(p.mirrored), count(p.mirrored+p.gap()-1))
}

// notes lists the assumptions behind the answers.
func (s *simulation) notes() []string {
	var r remarks
	note := func(applies bool, subject, text string) {
		if applies {
			r.add(subject, text)
		}
	}
	note(s.done() && s.seeds < s.options.Count, "", fmt.Sprintf("The work budget allowed %d of %d schedules. --count runs as many "+
		"as it says.", s.seeds, s.options.Count))
	note(len(s.parts) > 1, "", "Partitions are simulated separately. Totals add up the worst run of each.")
	note(len(s.Producers) > 0, "", fmt.Sprintf("Producers write at exactly their rates, evenly over their partitions, for the time "+
		"that each step takes (%v by default).", defaultTakes))
	note(slices.ContainsFunc(s.Producers, func(x Producer) bool { return x.Transactional }), "",
		"No transaction is open at the start. A stop aborts any that is, and its records are lost too.")
	note(len(s.Groups) > 0, "", "An active group reads to the high watermark; any other stays at its committed offset until it is "+
		"moved. The next offset sync is a full refresh interval away.")
	note(slices.ContainsFunc(s.Groups, func(g Group) bool { return g.Reset == "" }), "", "auto.offset.reset is earliest unless given.")
	note(slices.ContainsFunc(s.Steps, func(x Step) bool { return max(x.For, x.Within) > longestWait }), "",
		fmt.Sprintf("A wait is simulated for at most %v. Writes are counted for its whole length.", longestWait))
	note(len(s.ignored) > 0, "", "These topic configs are not simulated and were ignored: "+list(few(s.ignored))+".")
	outage := fmt.Sprintf("An unavailable source has been so for about %v before the first step.", outageTime)
	for _, p := range s.parts {
		aged, name := s.age(&p.Sides[p.from]) > 0, p.title()
		note(aged && !s.stalled(p, p.from), "", "Running mirrors have kept up since the measurement, so their lag is that of the file.")
		note(aged && s.stalled(p, p.from) && len(p.load.writers) > 0, "", "Where no mirror runs, writes since the measurement are counted.")
		note(s.failing(p), "", outage)
		note(p.lag() > smallLag, "", "Bandwidth is not simulated: a mirror that can run catches up within any wait-for-lag.")
		note(p.Sides[p.from].Epochs == nil || p.MirroredEnd != nil && p.Sides[p.to].Epochs == nil, name,
			"without an epoch history, each cluster's own records are taken to have one leader epoch.")
		note(len(p.sides[0].with(lagging))+len(p.sides[1].with(lagging)) > 0, name, "replicas outside the ISR stay out, although their brokers are up.")
		note(p.load.sparse(), p.load.topic.Name, "counts of existing records are estimates, since compaction or transaction markers "+
			"leave offsets without a record.")
	}
	return append([]string{}, r.lines()...)
}
