package plan

import (
	"fmt"
	"slices"

	"mirrorsim/checkers/property"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/plan/internal/forecast"
)

// groupAnswerer answers Q3. The simulation has no groups, so it also judges the two properties that concern them.
type groupAnswerer struct {
	*answerer
	rules      []forecast.GroupRules
	stalls     remarks
	violations []Violation
}

func newGroupAnswerer(a *answerer) *groupAnswerer {
	offsets, rules := 0, a.groupRules()
	for g := range a.Groups {
		offsets += len(a.Groups[g].Offsets)
		a.openUnlisted(g, &rules[g])
	}
	a.result.Items = slices.Grow(a.result.Items, 2*offsets)
	return &groupAnswerer{answerer: a, rules: rules}
}

// openUnlisted leaves a group open if it may read a topic, and the file gives its offsets for only some partitions of that topic.
func (a *answerer) openUnlisted(group int, rules *forecast.GroupRules) {
	g, started := &a.Groups[group], slices.Contains(rules.Moves, true)
	listed := map[int]int{}
	for _, o := range g.Offsets {
		listed[o.Topic]++
	}
	for _, o := range g.Offsets {
		t := &a.Topics[o.Topic]
		if listed[o.Topic] < len(t.Partitions) && (g.Active || a.needsOffsets(group, o.Topic, started)) {
			a.open(g.Name, "it has offsets for only some partitions of "+t.Name+"; add the others, with none where it has not committed")
		}
		listed[o.Topic] = len(t.Partitions) // each topic is judged once
	}
}

// needsOffsets reports whether a group that is not said to be active can stall, skip or reread on a partition that it does not list.
// With auto.offset.reset none, a consumer stalls even on an empty one.
func (s *study) needsOffsets(group, topic int, started bool) bool {
	g := &s.Groups[group]
	return slices.ContainsFunc(s.parts, func(p *part) bool {
		if p.ref.topic != topic || slices.ContainsFunc(p.groups, func(o groupOnPart) bool { return o.group == group }) {
			return false
		}
		empty := p.sides[0].start == p.sides[0].end && p.sides[1].start == p.sides[1].end && s.unknownOffsets(p) == ""
		return (started || s.hasMember(g, p) != forecast.No) && (!empty || s.growth(p).Most > 0 || g.Reset == "none")
	})
}

func (a *groupAnswerer) partition(p *part, f *forecast.Prediction) {
	for k, o := range p.groups {
		g, x := &a.Groups[o.group], &f.Groups[k]
		subject := g.Name + " of " + p.title()
		if f.Fenced[x.End] {
			a.open(g.Name, fmt.Sprintf("the group ends on %s, the old side; add - move-groups: {to: %s}",
				a.Clusters[x.End].Name, a.Clusters[1-x.End].Name))
		}
		if slices.ContainsFunc(p.class.results.endings[x.End].bins, func(b bin[ending]) bool { return b.value.state == "PAUSED" }) {
			a.open(subject, "the group ends on "+a.Clusters[x.End].Name+", where the mirror is PAUSED and it gets no new records")
		}
		if o.At[p.from] > p.sides[p.from].end && a.exceedsWrites(p, o.At[p.from], 0) {
			a.open(subject, "its offset on "+a.Clusters[p.from].Name+" is above the log end, so that end may be out of date")
		}
		if c := 1 - a.lastReadOn(p, o); o.facts[c].position != nil {
			a.open(subject, "it has a position on "+a.Clusters[c].Name+", but is taken to read on the other cluster; correct its cluster")
		}
		if x.Evicted {
			a.open(subject, "the truncation puts its member out of the group, which then rereads what it read until it noticed")
		}
		if x.ResetRefused {
			a.open(subject, "reset-offsets can fail, since the group has a member on that cluster or the partition has no leader; "+
				"put it after stop-groups and before move-groups, while the partition has a leader")
		}
		if why := a.unknownCluster(p, o, a.rules[o.group].Moves); why != "" {
			a.open(g.Name, why)
		}
		if why := a.doubts[p]; why != "" {
			a.open(subject, why)
		}
		for c := range letters {
			a.addStall(subject, p, o, c, &x.Stalled[c])
			a.openDeferred(subject, p, c, x.Deferred[c])
		}
		if x.BadEpoch {
			a.violate(property.ClientEpoch, subject+": a synced offset can have an epoch above the partition's leader epoch")
		}
		if a.neverCommitted(p, o) { // the counts rest on commits, and missingCommits leaves the question open
			a.applies = true
			continue
		}
		last := a.lastReadOn(p, o)
		unknown := o.facts[last].unknown || o.facts[1-last].unknown && !a.overwritesUnused(p, o, &a.rules[o.group])
		if x.BadOffset && !unknown && a.unknownOffsets(p) == "" {
			a.violate(property.GroupOffset, subject+": a synced offset can lie outside the log, or above records that the group has not read")
		}
		if x.Skipped[0].Of+x.Skipped[1].Of == 0 || !a.countable(p) {
			continue
		}
		if unknown {
			a.open(subject, "a committed offset is unknown; give it, or none")
			continue
		}
		for c := range letters {
			if x.Skipped[c].Of > 0 {
				a.addMove("skipped", subject, p, g, c, &x.Skipped[c])
				a.addMove("read-again", subject, p, g, c, &x.Again[c])
			}
		}
	}
}

// openDeferred leaves a group open if records that it jumps over can expire on cluster c before it returns to them.
func (a *groupAnswerer) openDeferred(subject string, p *part, c int, seconds float64) {
	if seconds == 0 {
		return
	}
	if limit := a.patienceOn(p, c); seconds > limit.seconds {
		a.open(subject, fmt.Sprintf("records that it jumps over can expire before it returns to them after %s, and %s. "+
			"Shorten that time, or raise the config", inMinutes(seconds), limit.config))
	}
}

func (a *groupAnswerer) addMove(what, subject string, p *part, g *Group, c int, t *forecast.MoveTally) {
	earlier := a.depends
	i, m := a.item(what, p, c, &t.Tally, p.load.stored(t.Interval), p.load.sparse()), &t.Worst
	if t.DependsOn(forecast.OffsetReset) && byDuration.MatchString(g.Reset) {
		facts := factsOf(&t.Tally)&^(1<<forecast.OffsetReset) | 1<<recordTimes
		i.Depends, a.depends = facts.names(), earlier|facts
	}
	i.Group, i.Subject = g.Name, subject
	i.Before, i.Resume, i.BeforePast = new(roundUp(m.Before)), new(roundUp(m.Resume)), m.Before > float64(p.sides[1-c].end)
	i.Why = explain(m, i.Cluster)
	if t.Most > 0 {
		i.Why = joinClauses(i.Why, a.advice(m, c))
	}
	a.add(p, i, &t.Tally, when(g.Active, a.unlistedWrites(p, 1-c)))
}

var stallReasons = map[forecast.Stall]string{forecast.NoLeader: "the partition has no leader",
	forecast.EpochAbove: "it has seen a leader epoch above the partition's, and so ignores its metadata",
	forecast.NoPosition: "its committed offset is missing, out of range or truncated, and auto.offset.reset is none"}

func (a *groupAnswerer) addStall(subject string, p *part, o groupOnPart, c int, t *forecast.MoveTally) {
	if t.Runs == 0 {
		return
	}
	stalls := when(t.Least == 0, "can stall") + when(t.Least > 0, "stalls")
	why := "the consumer " + stalls + " on " + a.Clusters[c].Name + ": " + stallReasons[t.Worst.Stall()]
	if t.Worst.Stall() == forecast.NoPosition {
		hasOffset := o.At[1-c] >= 0 || o.facts[1-c].unknown
		why += "; " + when(hasOffset, "have the offset synced, or ") + "add a reset-offsets step"
	}
	i := a.unfinished(p, c, &t.Tally, why)
	i.What, i.Group, i.Subject, i.Sentence = "stalled", a.Groups[o.group].Name, subject, i.Why
	a.result.Items = append(a.result.Items, i)
	a.open(subject, "its position after a stall is not known")
	if a.stalls.add(subject, i.Why); t.Worst.Stall() == forecast.EpochAbove {
		a.violate(property.ClientEpoch, subject+": "+i.Why)
	}
}

// violate records the first violation of a property.
func (a *groupAnswerer) violate(property property.ID, sentence string) {
	if !slices.ContainsFunc(a.violations, func(v Violation) bool { return v.Property == property.String() }) {
		a.violations = append(a.violations, Violation{Property: property.String(), Runs: a.seeds, Sentence: sentence, Seed: a.options.Start,
			Harm: property.Harm(), Command: a.planCommand() + " --ask Q3 --faults none"})
	}
}

// advice says how to get the group's position to cluster c, or why no wait can. It returns "" if the sync is not the cause.
func (a *groupAnswerer) advice(m *forecast.Move, c int) string {
	const place = " while the mirror runs and before the group moves"
	switch m.Obstacle {
	case forecast.NotMirrored:
		return "no wait can sync it, since no mirror to " + a.Clusters[c].Name + " runs before the group moves"
	case forecast.Excluded:
		return "mirror " + a.Mirrors[m.Mirror].Name +
			" does not sync this group; change its groups or exclude-groups, unless it is a streams group"
	case forecast.Uncommitted:
		return "no wait can sync it, since the group has not committed its position on " + a.Clusters[1-c].Name
	case forecast.StillReading, forecast.MayLag:
		return "add stop-groups, then wait-for-lag, then wait: " + a.syncWait(m.Mirror).String() + place +
			when(m.Obstacle == forecast.MayLag, "; or give the group's rate, if it catches up before the last sync")
	case forecast.TooSoon:
		return "once it has stopped reading, add wait-for-lag, then wait: " + a.syncWait(m.Mirror).String() + place
	}
	return ""
}

// syncWait returns a wait that includes an offset sync of the mirror, with a whole interval to spare.
func (s *study) syncWait(mirror int) id.Duration {
	first := s.settings.MetadataRefresh
	if next := s.Mirrors[mirror].nextSync; next != nil {
		first = max(first, id.Duration(roundUp(next.Most))*id.Second)
	}
	return first + s.settings.MetadataRefresh
}

// explain says how a group's position on a cluster relates to where it had read.
func explain(m *forecast.Move, cluster string) (why string) {
	switch {
	case m.Stall() == forecast.NoPosition:
		why = "the consumer has no valid offset on " + cluster + ", and stops"
	case m.How == forecast.NoOffset:
		why = "the group has no committed offset on " + cluster + ", so auto.offset.reset applies"
	case m.How == forecast.OutOfRange:
		why = "the committed offset on " + cluster + " is out of range, so auto.offset.reset applies"
	case m.How == forecast.AtDivergence:
		why = "the consumer detects that the log on " + cluster + " has diverged, and resumes there"
	case m.Resume < m.Before:
		why = "the committed offset on " + cluster + " is behind the group's position"
	case m.Resume > m.Before:
		why = "the committed offset on " + cluster + " is ahead of the group's position"
	default:
		why = "the group resumes at the same offset"
	}
	if m.Deleted > 0 {
		why += fmt.Sprintf("; %s that the group has not read lie below the log start", records(roundUp(m.Deleted)))
	}
	if m.ReadLater {
		why += "; records that it reads after a later move do not count as skipped"
	}
	if m.CatchesUp {
		why += "; records that it had jumped over do not count as read again"
	}
	if m.CutShort {
		why += "; only the records that it reaches before it next resumes count as read again"
	}
	return why
}
