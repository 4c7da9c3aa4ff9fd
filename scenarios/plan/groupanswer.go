package plan

import (
	"fmt"
	"slices"

	"mirrorsim/model/metadata"
	"mirrorsim/model/record"
)

// groups answers Q3.
func (a *answerer) groups() {
	if !a.GroupsSaid {
		a.open("", "the file does not list the consumer groups; add groups: {NAME: ...}, or groups: {} for none")
		return
	}
	rules, offsets := make([]groupRules, len(a.Groups)), 0
	for g, moves := range a.namedBy(len(a.Groups), actMoveGroups) {
		rules[g] = groupRules{Group: &a.Groups[g], moves: moves}
		offsets += len(a.Groups[g].Offsets)
		for _, m := range a.Mirrors {
			filter := &record.MirrorRecord{Groups: m.Groups, NoGroups: m.NoGroups}
			rules[g].included = append(rules[g].included, metadata.IncludesGroup(filter, a.Groups[g].Name))
		}
	}
	a.result.Items = slices.Grow(a.result.Items, 2*offsets)
	for _, p := range a.parts {
		if len(p.groups) > 0 {
			a.groupsOf(p, rules)
		}
	}
}

// moveTally counts a group's move to one cluster over runs.
type moveTally struct {
	skipped, again           tally
	worstSkipped, worstAgain move
}

func (a *answerer) groupsOf(p *part, rules []groupRules) {
	tallies := make([][2]moveTally, len(p.groups))
	for _, b := range p.results.groups.bins {
		events := a.placeEvents(p, &b.value)
		for k, g := range p.groups {
			for c, m := range a.replay(p, &rules[g.group], g.at, events) {
				if !m.done || b.value.offline[c] {
					continue
				}
				t := &tallies[k][c]
				m.skipped.about = m.skipped.about || m.deleted > 0 && p.load.sparse()
				if t.skipped.take(b.sample, m.skipped) {
					t.worstSkipped = m
				}
				if t.again.take(b.sample, m.again) {
					t.worstAgain = m
				}
			}
		}
	}
	for k, g := range p.groups {
		group := &rules[g.group]
		destinations := a.destinations(group, p.home())
		if len(destinations) == 0 {
			a.open(group.Name, "no step moves the group away from "+a.Clusters[p.home()].Name+"; add - move-groups: {to: CLUSTER}")
		}
		for _, c := range destinations {
			t := &tallies[k][c]
			a.addMove("skipped", p, group.Group, c, &t.skipped, t.worstSkipped)
			a.addMove("read-again", p, group.Group, c, &t.again, t.worstAgain)
		}
	}
}

// destinations returns the clusters that the steps move a group to, given where it starts.
func (s *study) destinations(g *groupRules, at int) (list []int) {
	for k := range s.Steps {
		if to := s.Steps[k].To; g.moves[k] && to != at && !slices.Contains(list, to) {
			at, list = to, append(list, to)
		}
	}
	return list
}

func (a *answerer) addMove(what string, p *part, g *Group, c int, t *tally, m move) {
	i := a.item(what, p, c, t)
	i.Group, i.Subject = g.Name, g.Name+" of "+i.Subject
	i.Before, i.Resume, i.BeforePast = new(m.before), new(m.resume), m.before > p.sides[1-c].end
	i.Why = m.explain(a.Clusters[1-c].Name, i.Cluster)
	a.add(p, i, a.unreached(t, "the group found no usable leader on "+i.Cluster), a.unseenReads(p, g))
}

// explain says how a group's position on the new cluster relates to that on the old one.
func (m *move) explain(from, to string) (why string) {
	switch {
	case m.how == noOffset:
		why = "the group has no committed offset on " + to + ", so auto.offset.reset applies"
	case m.how == outOfRange:
		why = "the committed offset on " + to + " is out of range, so auto.offset.reset applies"
	case m.how == atDivergence:
		why = "the consumer detects that the log on " + to + " has diverged, and resumes there"
	case m.resume < m.before:
		why = "the committed offset on " + to + " is behind that on " + from
	case m.resume > m.before:
		why = "the committed offset on " + to + " is ahead of that on " + from
	case m.skipped.records > 0:
		why = "the offsets are equal, but " + to + " has records of its own below them"
	default:
		why = "the offsets are equal"
	}
	if m.deleted > 0 {
		why += fmt.Sprintf("; %s that the group has not read lie below the log start", records(m.deleted))
	}
	return why
}
