package forecast

import (
	"math"
	"slices"
	"sort"
)

// MinThroughput is the low end of an unknown throughput, in records a second, on top of the writes that the mirror is seen to keep
// up with. The high end is unlimited.
const MinThroughput = 100

// A mirror or group is seen to keep up if its lag is at most KeepUpSeconds of writes, or of trickle records a second.
const (
	KeepUpSeconds = 10
	trickle       = 5
)

func (p *Partition) writeRate(high bool) (sum float64) {
	for _, x := range p.Rates {
		sum += x.at(high)
	}
	return sum
}

func (p *Partition) keepsUp(lag float64) bool {
	return lag <= KeepUpSeconds*max(p.writeRate(true), trickle)
}

// highAsRead returns a cluster's high watermark when its offsets were read, without the growth that a later reading shows.
func (p *Partition) highAsRead(cluster int) float64 {
	if cluster == p.Source {
		return min(p.High[cluster], p.End[cluster]-p.Grown)
	}
	return p.High[cluster]
}

// pace is what the partitions have in common in one world: the clock, and each mirror's throughput.
type pace struct {
	seconds  []float64   // by step
	limits   [][]float64 // by step and mirror: the most records a second that one partition gets
	timedOut []bool      // by step: a mirror was too slow for it
	assumed  bool
}

// demand is what one partition needs from a mirror in one step.
type demand struct {
	backlog float64 // at the start of the step
	rate    float64 // of new writes
	delay   float64 // the time without copying
	awaited bool
}

// need returns the records a second that clear the demand within a time.
func (d *demand) need(seconds float64) float64 {
	if n := d.backlog + d.rate*seconds; n > 0 {
		return n / max(seconds-d.delay, 0)
	}
	return 0
}

// load is the demand on one mirror in one step.
type load struct {
	demands    []demand
	throughput float64
}

// drains reports whether the awaited partitions catch up within a time. Partitions that are behind get equal shares.
func (l *load) drains(seconds float64) bool {
	var level, sum float64
	for i := range l.demands {
		if l.demands[i].awaited {
			level = max(level, l.demands[i].need(seconds))
		}
	}
	for i := range l.demands {
		sum += min(l.demands[i].need(seconds), level)
	}
	return sum <= l.throughput
}

// scale changes the time that the mirror has for its backlog. Mirrors are independent, so a slow one cannot count on a long wait
// for another one, which may be fast.
func (l *load) scale(factor float64) {
	var writes float64
	for _, d := range l.demands {
		writes += d.rate
	}
	if l.throughput > writes {
		l.throughput = writes + (l.throughput-writes)*factor
	}
}

// share returns the most records a second that a partition gets, and whether that leaves some behind.
func (l *load) share(seconds float64) (limit float64, short bool) {
	var needs []float64
	var sum float64
	for i := range l.demands {
		if n := l.demands[i].need(seconds); n > 0 && !math.IsInf(n, 1) {
			needs, sum = append(needs, n), sum+n
		}
	}
	if len(needs) == 0 {
		return l.throughput, false
	}
	if sum <= l.throughput {
		return slices.Max(needs) * (l.throughput / sum), false
	}
	slices.Sort(needs)
	left := l.throughput
	for i, n := range needs {
		if limit = left / float64(len(needs)-i); n > limit {
			break
		}
		left -= n
	}
	return limit, true
}

// pacer takes all partitions through the steps together. Each class follows its sample of that index, or its last one.
type pacer struct {
	*Plan
	sample  int
	world   world
	lengths []Interval // by step, over all worlds; nil if they are not known yet
	courses [][]course // by class
}

func (p *pacer) trace(c *Class) Trace { return c.Samples[min(p.sample, len(c.Samples)-1)].Trace }

func (p *Plan) pace(sample int, w world, lengths []Interval) *pace {
	r := &pacer{Plan: p, sample: sample, world: w, lengths: lengths, courses: make([][]course, len(p.Classes))}
	if slices.ContainsFunc(p.Mirrors, func(m Mirror) bool { return m.Throughput != nil || !w.high(Throughput) }) {
		for i, class := range p.Classes {
			r.courses[i] = make([]course, len(class.Partitions))
			for k, x := range class.Partitions {
				r.courses[i][k] = p.newCourse(x, w)
			}
		}
	}
	x := &pace{timedOut: make([]bool, len(p.Steps))}
	for k := range p.Steps {
		r.step(k, x)
	}
	return x
}

func (p *pacer) step(k int, x *pace) {
	step := &p.Steps[k]
	seconds := step.Seconds
	for _, class := range p.Classes {
		seen := &p.trace(class)[k]
		if seconds = max(seconds, seen.Seconds.at(!p.world.high(Timing))); seen.TimedOut {
			seconds = max(seconds, step.Within)
		}
	}
	loads := p.loads(k, seconds)
	for m := range loads {
		if l := &loads[m]; !l.drains(seconds) {
			most := int(max(step.Within-seconds, 0))
			more := sort.Search(most+1, func(n int) bool { return l.drains(seconds + float64(n)) })
			seconds, x.timedOut[k] = seconds+float64(min(more, most)), x.timedOut[k] || more > most
			x.assumed = x.assumed || p.Mirrors[m].Throughput == nil
		}
	}
	limits := make([]float64, len(loads))
	for m := range loads {
		if p.lengths != nil && step.Kind == AwaitsLag && step.Mirror != m {
			loads[m].scale(p.lengths[k].at(p.world.high(Throughput)) / seconds)
		}
		limit, short := loads[m].share(seconds)
		limits[m], x.assumed = limit, x.assumed || short && p.Mirrors[m].Throughput == nil
	}
	x.seconds, x.limits = append(x.seconds, seconds), append(x.limits, limits)
	for i, class := range p.Classes {
		phases := p.phases(nil, class, p.trace(class), k, seconds, p.world)
		for n := range p.courses[i] {
			p.courses[i][n].follow(phases, limits)
		}
	}
}

// loads finds each mirror's demand by trying step k without any copying.
func (p *pacer) loads(k int, seconds float64) []load {
	loads, none := make([]load, len(p.Mirrors)), make([]float64, len(p.Mirrors))
	for m, x := range p.Mirrors {
		switch {
		case x.Throughput != nil:
			loads[m].throughput = x.Throughput.at(p.world.high(Throughput))
		case p.world.high(Throughput):
			loads[m].throughput = math.Inf(1)
		default:
			loads[m].throughput = MinThroughput
		}
	}
	for i, class := range p.Classes {
		phases := p.phases(nil, class, p.trace(class), k, seconds, p.world)
		for _, trial := range p.courses[i] {
			trial.follow(phases, none)
			for c := range 2 {
				p.addDemand(loads, &trial, phases, c, seconds)
			}
		}
	}
	return loads
}

func (p *pacer) addDemand(loads []load, trial *course, phases []phase, c int, seconds float64) {
	part, k := trial.Partition, phases[0].step
	seen, idle := &p.trace(part.Class)[k], 0.0
	for i := range phases {
		if !phases[i].sides[c].Copying {
			idle += phases[i].seconds
		}
	}
	side := &seen.Sides[c]
	if !side.Copying && idle >= seconds || !trial.canCopy(c) {
		return
	}
	d := demand{rate: trial.rate[1-c], backlog: trial.backlog(c) - trial.rate[1-c]*seconds,
		awaited: p.Steps[k].Kind == AwaitsLag && p.Steps[k].Cluster == c && part.Class.Applies[k] && !part.Absent[c]}
	if idle > 0 {
		d.delay = max(idle, seen.Settled)
	}
	l := &loads[side.Mirror]
	l.demands = append(l.demands, d)
	if p.Mirrors[side.Mirror].Throughput == nil && part.Mirroring && part.keepsUp(max(part.End[part.Source]-part.Common, part.Lag)) {
		l.throughput += part.writeRate(p.world.high(WriteRate))
	}
}
