package plan

import (
	"cmp"
	"fmt"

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

// unexplainedGrowth says that a newer reading shows writes to the source of p that the file does not account for, or returns "".
func (s *study) unexplainedGrowth(p *part) string {
	dest := &p.Sides[p.to]
	witness := ""
	switch {
	case p.grown > 0 && s.exceedsWrites(p, dest.End, s.age(dest)):
		witness = "its end on " + s.Clusters[p.to].Name
	case s.currentLag(p) > 0 && s.lagAge(p) <= s.age(dest) && s.exceedsWrites(p, valueOr(dest.HighWatermark, dest.End)+*p.Lag, s.lagAge(p)):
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

// lags reports whether a reading shows more records behind than are on their way to a mirror that keeps up.
func (s *study) lags(p *part, r mirrorReading) bool {
	return r.lag > forecast.KeepUpSeconds*s.inflow(p)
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

// slowMirrors checks the throughput against the progress between a partition's lag and its log end on the mirror.
func (s *study) slowMirrors() (conflicts []conflict) {
	shares := s.leastShares()
	for _, p := range s.parts {
		if !s.seenRunning(p) || s.unexplainedGrowth(p) != "" {
			continue
		}
		end := s.readEnd(p)
		if why := s.slowProgress(p, shares[p.load.topic.Mirror]); why != "" {
			conflicts = append(conflicts, conflict{p.title(), why, s.restOnCopy(p)})
		} else if s.lags(p, end) && s.age(&p.Sides[p.from])-end.age > readingDelay { // it may be working off a larger backlog
			conflicts = append(conflicts, conflict{subject: p.title(), why: "the mirror still lacks records that an older reading shows on " +
				s.Clusters[p.from].Name + "; check that its lag falls"})
		}
	}
	return conflicts
}

// slowProgress says that the mirror copied less of p than its share while it was certainly behind, or returns "".
func (s *study) slowProgress(p *part, share float64) string {
	if p.Lag == nil {
		return ""
	}
	end, lag := s.readEnd(p), s.readLag(p)
	earlier, later := end, lag
	if lag.age > end.age {
		earlier, later = lag, end
	}
	behindFor := seconds(earlier.age - later.age)
	if surplus := s.inflow(p) - share; surplus > 0 && !s.lags(p, earlier) { // a burst of writes can have built up the lag in less
		behindFor = min(behindFor, later.lag/surplus)
	}
	progress := max(later.position.Most-earlier.position.Least, 0)
	if !s.lags(p, later) || progress >= share*(behindFor-seconds(readingDelay)) {
		return ""
	}
	copied := cmp.Or(when(progress == 0, "nothing"), "at most "+records(roundUp(progress)))
	return fmt.Sprintf("its end on %s was %s (%s) and its lag %s (%s), so the mirror copied %s in %v, not the %s a second assumed; "+
		"check that the lag falls and measure both again, or give the mirror's real throughput",
		s.Clusters[p.to].Name, count(p.Sides[p.to].End), ago(int64(end.age)), count(*p.Lag), ago(int64(lag.age)),
		copied, earlier.age-later.age, count(roundUp(share)))
}
