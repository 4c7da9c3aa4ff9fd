package plan

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"mirrorsim/scenarios/plan/internal/forecast"
)

// drift is the distance between two offsets of a group, of which one is assumed to follow the other.
type drift struct {
	offsets  float64
	seconds  float64 // of reading that can lie between them if the assumption holds
	anySpeed bool    // nothing bounds how fast the leading offset moved
	describe func() string
}

// driftMargin is the number of intervals by which an offset may trail, since rates are averages.
const driftMargin = 2

// speed returns how fast the group must have read to explain the drift.
func (d *drift) speed() float64 {
	if d.seconds <= 0 && d.offsets > 0 {
		return math.Inf(1)
	}
	return max(d.offsets-oneBatch, 0) / max(d.seconds, tolerance)
}

// drifts reports each group and topic where the group would have had to read a partition faster than it is written. That is a
// contradiction if neither the group's own rate nor an uneven spread of the topic's writes allows it, and otherwise gets the warning.
func (s *study) drifts(rules []forecast.GroupRules, warning string, measure func(*part, groupOnPart) drift) (conflicts []conflict) {
	type reading struct {
		speed, writes float64 // over the topic
		subject, why  string  // why is empty while the group's rate allows every speed
	}
	var order []*reading
	byGroupAndTopic := map[[2]int]*reading{}
	for _, p := range s.parts {
		writes := s.growth(p).Most
		for _, o := range p.groups {
			key := [2]int{o.group, o.Topic}
			r := byGroupAndTopic[key]
			if r == nil {
				r = &reading{}
				byGroupAndTopic[key] = r
				order = append(order, r)
			}
			d := measure(p, o)
			r.speed, r.writes = r.speed+d.speed(), r.writes+writes
			if d.speed() <= writes || r.why != "" {
				continue
			}
			r.subject = s.Groups[o.group].Name + " of " + p.title()
			if !d.anySpeed && d.speed() > s.fastestRead(p, o, &rules[o.group]) {
				r.why = d.describe()
			}
		}
	}
	for _, r := range order {
		if r.why != "" && r.speed > r.writes {
			conflicts = append(conflicts, conflict{r.subject, r.why, []Question{Groups}})
		} else if r.subject != "" {
			conflicts = append(conflicts, conflict{subject: r.subject, why: warning})
		}
	}
	return conflicts
}

// fastestRead returns the group's rate, or else that of the writes. Where nobody writes any more, any finite speed is possible.
func (s *study) fastestRead(p *part, o groupOnPart, rules *forecast.GroupRules) float64 {
	if rate := s.groupInput(p, o, rules).Rate; rate != nil {
		return rate.Most
	}
	return cmp.Or(s.growth(p).Most, math.MaxFloat64)
}

// staleSyncs checks the interval of the offset sync against each moving group's commits on the two clusters.
func (s *study) staleSyncs(rules []forecast.GroupRules) []conflict {
	const warning = "its commits on the two clusters are far apart; check that the offset sync works before you stop the mirror"
	interval := seconds(s.settings.MetadataRefresh + s.settings.GroupCommit)
	return s.drifts(rules, warning, func(p *part, o groupOnPart) drift {
		r := &rules[o.group]
		read := !o.facts[0].unknown && !o.facts[1].unknown && o.At[p.from] >= 0
		needsSync := s.lastReadOn(p, o) == p.from && slices.Contains(r.Moves, true)
		if !read || !needsSync || !s.seenRunning(p) || !r.Synced[p.load.topic.Mirror] {
			return drift{}
		}
		dest, end := &p.sides[p.to], s.readEnd(p)
		// A sync keeps an offset within the mirror's log, so the commit of a group that is ahead of a lagging mirror moves with the mirror.
		within := func(offset int64) float64 { return max(min(float64(offset), end.position.Least), float64(dest.start)) }
		d := drift{
			offsets:  within(o.At[p.from]) - within(o.At[p.to]),
			seconds:  seconds(end.age - s.age(&p.Sides[p.from])),
			anySpeed: o.At[p.from] > dest.end && s.lags(p, end),
			describe: func() string { return s.describeStaleSync(p, o) },
		}
		if d.offsets < 0 { // only a newer reading of the mirror may be ahead
			d.offsets, d.seconds = -d.offsets, max(-d.seconds, 0)
		}
		d.seconds += driftMargin * interval
		return d
	})
}

func (s *study) describeStaleSync(p *part, o groupOnPart) string {
	commit := func(c int) string {
		offset := "none"
		if o.At[c] >= 0 {
			offset = count(o.At[c])
		}
		return fmt.Sprintf("%s on %s (%s)", offset, s.Clusters[c].Name, ago(int64(s.age(&p.Sides[c]))))
	}
	return fmt.Sprintf("its commit was %s and %s, further apart than a sync every %v explains; check that the sync works and measure both "+
		"again, or give the real metadata-refresh in settings, or the group's rate if it was catching up",
		commit(p.from), commit(p.to), s.settings.MetadataRefresh)
}

// lateCommits checks the commit interval against each active group's position and commit.
func (s *study) lateCommits(rules []forecast.GroupRules) []conflict {
	const warning = "its position is far ahead of its commit; check how often it commits, and give that as group-commit in settings"
	return s.drifts(rules, warning, func(p *part, o groupOnPart) drift {
		c := s.lastReadOn(p, o)
		position := o.facts[c].position
		if position == nil || o.At[c] < 0 || s.hasMember(&s.Groups[o.group], p) == forecast.No {
			return drift{}
		}
		describe := func() string {
			return fmt.Sprintf("its position on %s was %s and its commit %s, further apart than a commit every %v explains; "+
				"give the real group-commit in settings, or the group's rate if it was catching up",
				s.Clusters[c].Name, count(*position), count(o.At[c]), s.settings.GroupCommit)
		}
		return drift{offsets: float64(*position - o.At[c]), seconds: driftMargin * seconds(s.settings.GroupCommit), describe: describe}
	})
}
