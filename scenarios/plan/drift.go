package plan

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"github.com/dustin/go-humanize"

	"mirrorsim/model/record"
	"mirrorsim/scenarios/plan/internal/forecast"
)

// drift is the distance between two offsets of a group, of which one is assumed to follow the other.
type drift struct {
	offsets  float64
	seconds  float64 // of reading that can lie between them if the assumption holds
	copied   float64 // how many of the offsets a mirror that is catching up explains
	noReader bool    // fast reading cannot explain it: the group is said to have no member, or one offset was never set
	readings func() string
}

// driftMargin is the number of intervals by which an offset may trail, since rates are averages.
const driftMargin = 2

// unstatedRate is the most records a second that an explanation may assume where the file gives no rate.
const unstatedRate = forecast.MinThroughput

// speed returns how fast the group must have read to cover a number of offsets in the time of the drift.
func (d *drift) speed(offsets float64) float64 {
	if d.seconds <= 0 && offsets > 0 {
		return math.Inf(1)
	}
	return max(offsets-oneBatch, 0) / max(d.seconds, tolerance)
}

// drifts reports each group and topic where the group would have had to read a partition faster than it is written. It gets the
// warning if the mirror's copying, the group's rate or an uneven spread of the topic's writes covers the distance. Otherwise it is
// a contradiction, and gets the advice.
func (s *study) drifts(rules []forecast.GroupRules, warning, advice string, measure func(*part, groupOnPart) drift) (conflicts []conflict) {
	type reading struct {
		speed, writes         float64 // over the topic
		subject, readings     string  // of the first partition that is too fast, or else of the first that needs an explanation
		tooFast, lacksReaders bool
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
			speed := d.speed(d.offsets - d.copied)
			r.speed, r.writes = r.speed+speed, r.writes+writes
			if d.speed(d.offsets) <= writes || r.lacksReaders {
				continue
			}
			r.lacksReaders = speed > writes && d.noReader
			tooFast := speed > writes && speed > s.fastestRead(p, o, &rules[o.group])
			if r.subject == "" || r.lacksReaders || tooFast && !r.tooFast {
				r.subject, r.readings = s.Groups[o.group].Name+" of "+p.title(), d.readings()
				r.tooFast = tooFast
			}
		}
	}
	for _, r := range order {
		if r.lacksReaders || r.tooFast && r.speed > r.writes {
			why := r.readings + ", " + advice + when(!r.lacksReaders, ", or the group's rate if it was catching up")
			conflicts = append(conflicts, conflict{r.subject, why, []Question{Groups}})
		} else if r.subject != "" {
			conflicts = append(conflicts, conflict{subject: r.subject, why: r.readings + ", " + warning})
		}
	}
	return conflicts
}

// fastestRead returns the group's rate, or else that of the writes. Where nobody writes, the writes may only just have stopped.
func (s *study) fastestRead(p *part, o groupOnPart, rules *forecast.GroupRules) float64 {
	if rate := s.groupInput(p, o, rules).Rate; rate != nil {
		return rate.Most
	}
	return cmp.Or(s.growth(p).Most, unstatedRate)
}

// backlogCopied returns how many offsets of p a mirror that is catching up can have copied in a time. That is no more than it still
// lacks, since a small lag is no evidence of a large backlog.
func (s *study) backlogCopied(p *part, duration float64) float64 {
	return max(min(s.fastestCopy(p)*duration, s.readEnd(p).lag), 0)
}

// staleSyncs checks the interval of the offset sync against each moving group's commits on the two clusters.
func (s *study) staleSyncs(rules []forecast.GroupRules) []conflict {
	const warning = "which takes a burst of reading or copying to explain; check that the offset sync works before you stop the mirror"
	advice := fmt.Sprintf("further apart than a sync every %v explains; check that the sync works and measure both again, or give the real "+
		"metadata-refresh in settings, or the throughput of a mirror with a backlog", s.settings.MetadataRefresh)
	interval := seconds(s.settings.MetadataRefresh + s.settings.GroupCommit)
	return s.drifts(rules, warning, advice, func(p *part, o groupOnPart) drift {
		g, r := &s.Groups[o.group], &rules[o.group]
		read := !o.facts[0].unknown && !o.facts[1].unknown && o.At[p.from] >= 0
		needsSync := s.lastReadOn(p, o) == p.from && slices.Contains(r.Moves, true) && !s.replacesSync(p, o, r)
		if !read || !needsSync || !s.seenRunning(p) || !r.Synced[p.load.topic.Mirror] {
			return drift{}
		}
		dest, end := &p.sides[p.to], s.readEnd(p)
		// A sync keeps an offset within the mirror's log, so the commit of a group that is ahead of a lagging mirror moves with the mirror.
		within := func(offset int64) float64 { return max(min(float64(offset), end.position.Least), float64(dest.start)) }
		d := drift{
			offsets:  within(o.At[p.from]) - within(o.At[p.to]),
			seconds:  seconds(end.age - s.age(&p.Sides[p.from])),
			noReader: o.At[p.to] < 0 || !g.Active && !g.activityUnknown,
			readings: func() string { return s.describeCommits(p, o) },
		}
		if d.offsets < 0 { // only a newer reading of the mirror may be ahead
			d.offsets, d.seconds = -d.offsets, max(-d.seconds, 0)
		}
		d.seconds += driftMargin * interval
		if o.At[p.from] > dest.end && o.At[p.to] >= 0 {
			d.copied = s.backlogCopied(p, d.seconds)
		}
		return d
	})
}

// replacesSync reports whether a step sets the group's offset on p's mirror after the stop, and before the group first moves.
func (s *study) replacesSync(p *part, o groupOnPart, rules *forecast.GroupRules) bool {
	stopped := false
	resets := s.resetsOf(p, o.group)
	for k, step := range s.Steps {
		if rules.Moves[k+1] || resets == nil {
			break
		}
		if _, set := resets[k+1]; set && stopped && step.To == p.to {
			return true
		}
		stopped = stopped || step.Act == actStop && p.load.applies[k]
	}
	return false
}

// overwritesUnused reports whether a step sets the group's offset on the cluster where it did not last read, before a move or a sync
// can use the old one.
func (s *study) overwritesUnused(p *part, o groupOnPart, rules *forecast.GroupRules) bool {
	c, resets := 1-s.lastReadOn(p, o), s.resetsOf(p, o.group)
	if c == p.from && p.state != record.Stopped {
		return false
	}
	for k, step := range s.Steps {
		if rules.Moves[k+1] || step.Act == actStart && p.load.applies[k] && s.Mirrors[step.Mirror].From == c {
			break
		}
		if _, set := resets[k+1]; set && step.To == c {
			return true
		}
	}
	return false
}

func (s *study) describeCommits(p *part, o groupOnPart) string {
	commit := func(c int) string {
		offset := "none"
		if o.At[c] >= 0 {
			offset = humanize.Comma(o.At[c])
		}
		return fmt.Sprintf("%s on %s (%s)", offset, s.Clusters[c].Name, ago(int64(s.age(&p.Sides[c]))))
	}
	return "its commit was " + commit(p.from) + " and " + commit(p.to)
}

// neverCommitted reports whether a group that may have a member has no commit for p, although it has had records to read there.
// An empty log excuses that, unless producers write to it and the group has no commit for any other partition either.
func (s *study) neverCommitted(p *part, o groupOnPart) bool {
	g, c := &s.Groups[o.group], s.lastReadOn(p, o)
	committed := func(x GroupOffset) bool { return x.At[c] >= 0 || x.facts[c].unknown }
	if committed(*o.GroupOffset) || s.hasMember(g, p) == forecast.No {
		return false
	}
	return p.sides[c].end > p.sides[c].start || s.growth(p).Most > 0 && !slices.ContainsFunc(g.Offsets, committed)
}

// missingCommits checks that each active group commits at all.
func (s *study) missingCommits() (conflicts []conflict) {
	for _, p := range s.parts {
		for _, o := range p.groups {
			if !s.neverCommitted(p, o) {
				continue
			}
			g, c := &s.Groups[o.group], s.lastReadOn(p, o)
			why := fmt.Sprintf("it %s a member on %s and has never committed there. Without a commit, it %s when it moves; "+
				"make it commit and measure again, or leave it out if it need not keep its position%s",
				cmp.Or(when(g.Active, "has"), "may have"), s.Clusters[c].Name, g.withoutOffset(),
				when(!g.Active, "; add active: false if it has no member"))
			conflicts = append(conflicts, conflict{g.Name + " of " + p.title(), why, []Question{Groups}})
		}
	}
	return conflicts
}

// lateCommits checks the commit interval against each active group's position and commit.
func (s *study) lateCommits(rules []forecast.GroupRules) []conflict {
	const warning = "which takes a burst of reading to explain; check how often it commits, and give that as group-commit in settings"
	advice := fmt.Sprintf("further apart than a commit every %v explains; give the real group-commit in settings", s.settings.GroupCommit)
	return s.drifts(rules, warning, advice, func(p *part, o groupOnPart) drift {
		c := s.lastReadOn(p, o)
		position := o.facts[c].position
		if position == nil || o.At[c] < 0 || s.hasMember(&s.Groups[o.group], p) == forecast.No {
			return drift{}
		}
		readings := func() string {
			return fmt.Sprintf("its position on %s was %s and its commit %s",
				s.Clusters[c].Name, humanize.Comma(*position), humanize.Comma(o.At[c]))
		}
		return drift{offsets: float64(*position - o.At[c]), seconds: driftMargin * seconds(s.settings.GroupCommit), readings: readings}
	})
}
