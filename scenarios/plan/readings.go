package plan

import (
	"cmp"
	"fmt"

	"github.com/dustin/go-humanize"

	"mirrorsim/model/id"
	"mirrorsim/scenarios/plan/internal/forecast"
)

// currentLag returns the lag that the file gives for p, or 0 if both log ends were read later.
func (s *study) currentLag(p *part) int64 {
	if p.Lag == nil || s.lagAge(p) > max(s.age(&p.Sides[0]), s.age(&p.Sides[1])) {
		return 0
	}
	return *p.Lag
}

func (s *study) lagAge(p *part) id.Duration { return *cmp.Or(p.LagAge, &s.Measured) }

// exceedsWrites reports whether the listed producers cannot have taken the source's log to an offset by the time of a reading.
func (s *study) exceedsWrites(p *part, offset int64, age id.Duration) bool {
	source := &p.Sides[p.from]
	most := s.growth(p).Most * seconds(max(s.age(source)-age, 0))
	return !source.missing() && p.MirroredEnd == nil && float64(offset-(source.End-p.grown)) > most
}

// growth returns the offsets a second that the listed producers add to p.
func (s *study) growth(p *part) (sum interval) {
	for _, w := range p.load.writers {
		rate := s.writerRate(&w, p)
		sum.Least, sum.Most = sum.Least+rate.Least, sum.Most+rate.Most
	}
	if p.load.transactional() {
		sum.Most *= 2 // each record can have a marker
	}
	return sum
}

// lagExceedsWrites reports whether the lag implies more records on the source than its end and the listed producers explain.
// A lag without an age of its own may have been read a few seconds after the ends.
func (s *study) lagExceedsWrites(p *part) bool {
	dest, age := &p.Sides[p.to], s.lagAge(p)
	if s.currentLag(p) == 0 || age > s.age(dest) {
		return false
	}
	if p.LagAge == nil {
		age -= forecast.KeepUpSeconds * id.Second
	}
	return s.exceedsWrites(p, valueOr(dest.HighWatermark, dest.End)+*p.Lag, age)
}

// unexplainedGrowth says that a newer reading shows writes to the source of p that the file does not account for, or returns "".
func (s *study) unexplainedGrowth(p *part) string {
	dest := &p.Sides[p.to]
	witness := ""
	switch {
	case p.grown > 0 && s.exceedsWrites(p, dest.End, s.age(dest)):
		witness = "its end on " + s.Clusters[p.to].Name
	case s.lagExceedsWrites(p):
		witness = "its lag"
	default:
		return ""
	}
	return fmt.Sprintf("%s shows more records than its end on %s and the listed producers explain; add the missing producer, or measure again",
		witness, s.Clusters[p.from].Name)
}

// unexplainedWrites checks that only the listed producers write.
func (s *study) unexplainedWrites() (conflicts []conflict) {
	for _, p := range s.parts {
		if why := s.unexplainedGrowth(p); why != "" {
			conflicts = append(conflicts, conflict{p.title(), why, s.restOnCopy(p)})
		}
	}
	return conflicts
}

// stuckWatermarks checks that an ISR which accepts writes also commits them. A backlog that is being copied can explain some distance
// on the mirror, which then gets a warning.
func (s *study) stuckWatermarks() (conflicts []conflict) {
	for _, p := range s.parts {
		inFlight := oneBatch + forecast.KeepUpSeconds*s.growth(p).Most
		for c := range p.Sides {
			side := &p.Sides[c]
			uncommitted := side.End - valueOr(side.HighWatermark, side.End)
			if c == p.from {
				uncommitted -= p.grown
			}
			if side.missing() || !p.sides[c].accepts("all") || float64(uncommitted) <= inFlight {
				continue
			}
			found := conflict{subject: p.title(), why: fmt.Sprintf("its high watermark on %s was %s below its end, although its ISR "+
				"should commit them; check the followers and measure again, or give the real isr", s.Clusters[c].Name, records(uncommitted))}
			copying := c == p.to && s.seenRunning(p)
			if !copying || float64(uncommitted) > inFlight+s.readEnd(p).lag {
				found.questions = s.restOnCopy(p)
			}
			conflicts = append(conflicts, found)
		}
	}
	return conflicts
}

// readingDelay is how much older than its stated age a reading of a mirror may be. Readings this close show nothing about its speed.
const readingDelay = 30 * id.Second

// mirrorReading is what one reading shows of a mirror.
type mirrorReading struct {
	age      id.Duration
	position interval // the offset up to which it had copied
	lag      float64  // at least
}

// oneBatch is a distance between two offsets that needs no explanation where producers write.
const oneBatch = 50

// inflow returns the most offsets a second that were added to p between its readings. That is the producers' rate, unless an older
// end on the mirror shows that they wrote less: a rate that is too high must not make a stuck mirror look as if it kept up.
func (s *study) inflow(p *part) float64 {
	source, dest, listed := &p.Sides[p.from], &p.Sides[p.to], s.growth(p)
	between := s.age(dest) - s.age(source)
	if between <= readingDelay {
		return listed.Most
	}
	seen := max(float64(source.End-valueOr(dest.HighWatermark, dest.End))/seconds(between), oneBatch/forecast.KeepUpSeconds)
	if seen < listed.Least {
		return seen
	}
	return listed.Most
}

// readEnd returns what the log end on the mirror shows.
func (s *study) readEnd(p *part) mirrorReading {
	dest := &p.Sides[p.to]
	position := interval{Least: float64(valueOr(dest.HighWatermark, dest.End)), Most: float64(dest.End)}
	return mirrorReading{s.age(dest), position, s.sourceEnd(p, s.age(dest)).Least - position.Most}
}

// readLag returns what the lag shows. The file must give one.
func (s *study) readLag(p *part) mirrorReading {
	end, lag := s.sourceEnd(p, s.lagAge(p)), float64(*p.Lag)
	return mirrorReading{s.lagAge(p), interval{Least: end.Least - lag, Most: end.Most - lag}, lag}
}

// sourceEnd returns the range in which the end of the source's log lay at an age.
func (s *study) sourceEnd(p *part, age id.Duration) interval {
	source := &p.Sides[p.from]
	written := s.inflow(p) * seconds(s.age(source)-age) // negative before the source was read
	return interval{
		Least: float64(valueOr(source.HighWatermark, source.End)) + min(written, 0),
		Most:  float64(source.End) + max(written, 0),
	}
}

// overdue reports whether the mirror lacked records that the source had so much earlier that they cannot have been on their way.
func (s *study) overdue(p *part, r mirrorReading) bool {
	source := &p.Sides[p.from]
	waited := seconds(s.age(source) - r.age - readingDelay)
	return waited > forecast.KeepUpSeconds && r.position.Most < float64(valueOr(source.HighWatermark, source.End))
}

// lags reports whether a reading shows more records behind, or older ones, than are on their way to a mirror that keeps up.
func (s *study) lags(p *part, r mirrorReading) bool {
	return r.lag > forecast.KeepUpSeconds*s.inflow(p) || s.overdue(p, r)
}

// readMirror returns the oldest and the newest reading of p's mirror. They are the same if the file gives no lag.
func (s *study) readMirror(p *part) (earlier, later mirrorReading) {
	end := s.readEnd(p)
	if p.Lag == nil {
		return end, end
	}
	lag := s.readLag(p)
	if lag.age > end.age {
		return lag, end
	}
	return end, lag
}

// leastShares returns, by mirror, the fewest records a second that its throughput leaves to each partition that lags.
func (s *study) leastShares() []float64 {
	type demand struct{ partitions, lagging, otherWrites float64 }
	demands := make([]demand, len(s.Mirrors))
	for _, p := range s.parts {
		d := &demands[p.load.topic.Mirror]
		d.partitions++
		switch {
		case !s.seenRunning(p):
		case s.lags(p, s.readEnd(p)) || p.Lag != nil && s.lags(p, s.readLag(p)):
			d.lagging++
		default:
			d.otherWrites += s.inflow(p)
		}
	}
	shares := make([]float64, len(s.Mirrors))
	for m, d := range demands {
		shares[m] = forecast.MinThroughput / max(d.lagging, 1)
		if given := s.Mirrors[m].throughput; given != nil {
			shares[m] = max((given.Least-d.otherWrites)/max(d.lagging, 1), given.Least/max(d.partitions, 1))
		}
	}
	return shares
}

// slowMirrors checks the throughput against the readings of each partition's position on the mirror.
func (s *study) slowMirrors() (conflicts []conflict) {
	shares := s.leastShares()
	for _, p := range s.parts {
		if !s.seenRunning(p) || s.unexplainedGrowth(p) != "" {
			continue
		}
		share := shares[p.load.topic.Mirror]
		if why := cmp.Or(s.slowProgress(p, share), s.unprovenProgress(p, share), s.staleZeroLag(p)); why != "" {
			conflicts = append(conflicts, conflict{p.title(), why, s.restOnCopy(p)})
		}
	}
	return conflicts
}

// describeMirror quotes the readings of p's mirror.
func (s *study) describeMirror(p *part) string {
	text := s.describeEnd(p, p.to)
	if p.Lag != nil {
		text += fmt.Sprintf(" and its lag %s (%s)", humanize.Comma(*p.Lag), ago(int64(s.lagAge(p))))
	}
	return text
}

func (s *study) describeEnd(p *part, c int) string {
	return fmt.Sprintf("its end on %s was %s (%s)", s.Clusters[c].Name, humanize.Comma(p.Sides[c].End), ago(int64(s.age(&p.Sides[c]))))
}

// unprovenProgress says that records of p are overdue and no two readings show the mirror catching up at its share, or returns "".
func (s *study) unprovenProgress(p *part, share float64) string {
	earlier, later := s.readMirror(p)
	if !s.overdue(p, earlier) && !s.overdue(p, later) {
		return ""
	}
	between := seconds(earlier.age - later.age - readingDelay)
	moved := between > 0 && later.position.Least > earlier.position.Most
	if moved && (!s.lags(p, later) || later.position.Most-earlier.position.Most >= share*between) {
		return ""
	}
	return fmt.Sprintf("%s, but %s, so the mirror has been behind since then, and nothing shows that it moves; "+
		"measure both ends again, and add a lag with its lag-age from a minute later", s.describeEnd(p, p.from), s.describeMirror(p))
}

// slowProgress says that the mirror copied less of p than its share while it was certainly behind, or returns "".
func (s *study) slowProgress(p *part, share float64) string {
	earlier, later := s.readMirror(p)
	behindFor := seconds(earlier.age - later.age)
	if surplus := s.inflow(p) - share; surplus > 0 && !s.lags(p, earlier) { // a burst of writes can have built up the lag in less
		behindFor = min(behindFor, later.lag/surplus)
	}
	progress := max(later.position.Most-earlier.position.Least, 0)
	if !s.lags(p, later) || progress >= share*(behindFor-seconds(readingDelay)) {
		return ""
	}
	copied := cmp.Or(when(progress == 0, "nothing"), "at most "+records(roundUp(progress)))
	return fmt.Sprintf("%s, so the mirror copied %s in %v, not the %s a second assumed; "+
		"check that the lag falls and measure both again, or give the mirror's real throughput",
		s.describeMirror(p), copied, earlier.age-later.age, humanize.Comma(roundUp(share)))
}

// staleZeroLag says that a lag of 0 follows a backlog that the mirror cannot have copied in between, or returns "".
// Kafka's tool shows 0 for a mirror that has stopped fetching.
func (s *study) staleZeroLag(p *part) string {
	end := s.readEnd(p)
	if p.Lag == nil || *p.Lag != 0 || s.lagAge(p) > end.age || !s.lags(p, end) {
		return ""
	}
	fastest := s.fastestCopy(p)
	if end.lag <= fastest*seconds(end.age-s.lagAge(p)+readingDelay) {
		return ""
	}
	return fmt.Sprintf("%s, but %s, which takes more than %s a second; the lag may be a stale 0, so measure both ends again, "+
		"or give the mirror's real throughput", s.describeEnd(p, p.from), s.describeMirror(p), records(roundUp(fastest)))
}

// fastestCopy returns the most records a second that p's mirror may be taken to have copied.
func (s *study) fastestCopy(p *part) float64 {
	if given := s.Mirrors[p.load.topic.Mirror].throughput; given != nil {
		return given.Most
	}
	return unstatedRate
}
