package forecast

import (
	"math"

	"mirrorsim/model/record"
)

// inFlight is how many seconds a record can take to reach a mirror that keeps up.
const inFlight = 1

// Removal is what a failover leaves behind on a cluster, or what a failback discards from it.
type Removal struct {
	Records     float64  // those that the other cluster never had, and Expired
	Expired     float64  // mirrored, but below the other cluster's log start offset
	Aborted     float64  // on top of Records, the most that are in transactions which a stop aborts
	Unbounded   bool     // such transactions may exist, and nothing bounds their size
	Uncommitted float64  // of Records: above the high watermark
	Offsets     Interval // of the tail, without its end
	Unexplained bool     // a failback that no failover preceded

	done       bool
	expiredEnd float64 // the offset that follows the Expired records
}

// truncation is where a failback truncates a log.
type truncation struct {
	done, restart bool
	offset        float64
	recopied      float64
}

// course follows one partition through the phases of one world.
type course struct {
	*Partition
	logs
	plan  *Plan
	world world

	rate     [2]float64 // of the writes in the last period
	lastRate [2]float64 // of the last writes
	idle     [2]float64 // seconds since then
	open     [2]bool    // the mirror of this log may end inside a transaction that has an end
	hanging  [2]hanging
	counted  float64 // of Grown
	copied   bool    // since the measurement
	slowed   bool    // a throughput that may be higher left a mirror behind when it last copied

	fenced, aligning [2]bool
	shared           [2]Interval // the offsets that both logs had when the alignment began
	aborted          [2]Removal  // by old source: what the last stop can have aborted
	lost, discarded  [2]Removal
	truncated        [2]truncation
}

func (p *Plan) newCourse(x *Partition, w world) course {
	c := course{Partition: x, plan: p, world: w, fenced: x.Class.Fenced,
		logs: logs{start: x.Start, high: x.High, end: x.End, common: x.Common}}
	if x.Reset >= 0 {
		c.controls = []control{{1 - x.Source, x.Reset}}
	}
	if x.Transactional && w.high(WriteRate) {
		c.counted = x.Grown / 2 // these can be markers
	}
	source := x.Source
	transactional := x.Transactional || x.hasOpenTransaction(0) || x.hasOpenTransaction(1)
	c.open[source] = transactional && x.End[source] > x.Common || !x.Stopped && x.hasOpenTransaction(1-source) ||
		c.transactionRate(source, 0) > 0
	for cluster := range c.hanging {
		if transactional && (cluster == source || x.Stopped) {
			c.hanging[cluster] = c.findHanging(cluster)
		}
	}
	if x.Stopped && x.End[source] > x.Common {
		c.aborted[source] = c.abort(source)
	}
	return c
}

func (c *course) follow(phases []phase, limits []float64) {
	for i := range phases {
		c.advance(&phases[i], limits)
	}
}

func (c *course) advance(x *phase, limits []float64) {
	switch x.kind {
	case flowing:
		written := c.write(x)
		for to := range x.sides {
			if x.sides[to].Copying && c.canCopy(to) {
				c.copy(x, to, limits[x.sides[to].Mirror], written[1-to])
			}
		}
	case switching:
		if x.step == 0 && !c.world.high(Timing) {
			c.keepLag()
		}
		for i, e := range x.events {
			c.apply(e)
			c.fenced = fence(c.fenced, x.events[i:i+1])
		}
		for cluster := range x.sides {
			c.startAt(cluster, float64(c.Marks[x.sides[cluster].Start]))
			c.trim(cluster)
		}
	}
}

// keepLag leaves the mirror at least as far behind as its newest lag reading, even if the log ends and rates do not explain that.
func (c *course) keepLag() {
	from, to := c.Source, 1-c.Source
	if c.end[from]-c.common >= c.Lag || c.end[to] > c.common {
		return
	}
	c.common = max(c.Common, c.end[from]-c.Lag)
	c.end[to], c.high[to] = c.common, min(c.high[to], c.common)
	missing := c.common + c.Lag - c.end[from]
	c.end[from], c.high[from] = c.end[from]+missing, c.high[from]+missing
}

// seconds returns the length of a period on a cluster. The two sides may have been measured at different times.
func (p *Plan) seconds(x *phase, age float64) float64 {
	if x.step == 0 && x.seconds > 0 {
		return x.seconds * (age / p.Steps[0].Seconds)
	}
	return x.seconds
}

func (c *course) write(x *phase) (written [2]float64) {
	c.rate = [2]float64{}
	for i := range c.Class.Writers {
		w, fast := &c.Class.Writers[i], c.world.high(WriteRate)
		for cluster := range c.rate {
			if w.writesOn(cluster, x.step, fast) && x.accepts(w, cluster) {
				c.rate[cluster] += c.Rates[i].at(fast)
				c.open[cluster] = c.open[cluster] || w.Transactional && x.seconds > 0
			}
		}
	}
	for cluster, rate := range c.rate {
		written[cluster] = rate * c.plan.seconds(x, c.Age[cluster])
		ahead := 0.0 // how far the end is above what has been written by now
		if x.step == 0 && cluster == c.Source {
			known := min(written[cluster], c.Grown-c.counted)
			written[cluster], c.counted = written[cluster]-known, c.counted+known
			ahead = c.Grown - c.counted
		}
		c.end[cluster] += written[cluster]
		if c.idle[cluster] += x.seconds; written[cluster] > 0 {
			c.lastRate[cluster], c.idle[cluster] = rate, 0
		}
		if x.sides[cluster].InSync {
			c.high[cluster] = c.end[cluster] - ahead
		}
	}
	return written
}

// canCopy is false while the destination has a tail of its own or a gap before it. A missing partition may never be created.
func (c *course) canCopy(to int) bool {
	return c.end[to] <= c.common && c.common >= c.start[1-to] && (!c.Absent[to] || c.world.high(Timing))
}

// fetchable returns the offset up to which a mirror of unlimited throughput would have copied to a cluster.
func (c *course) fetchable(to int) float64 {
	from := 1 - to
	if c.world.high(Timing) {
		return c.high[from]
	}
	return c.high[from] - c.lastRate[from]*max(inFlight-c.idle[from], 0)
}

func (c *course) backlog(to int) float64 { return max(c.fetchable(to)-c.common, 0) }

func (c *course) copy(x *phase, to int, limit, written float64) {
	const roundingError = 1e-3
	most := limit
	if !math.IsInf(limit, 1) {
		most *= c.plan.seconds(x, c.Age[to])
	}
	switch {
	case c.Absent[to] && x.seconds == 0:
		return
	case x.step == 0 && !c.world.high(Timing):
		most = min(most, written) // nothing shows that the lag has shrunk since it was measured
	}
	backlog := c.backlog(to)
	throughput, behind := c.plan.Mirrors[x.sides[to].Mirror].Throughput, backlog > most+roundingError
	if c.slowed = behind && (throughput == nil || throughput.Least < throughput.Most); behind {
		c.common += most
	} else {
		c.common = max(c.common, c.fetchable(to))
	}
	if c.end[to], c.copied = c.common, c.copied || min(most, backlog) > 0; x.sides[to].InSync {
		c.high[to] = c.common
	}
	if from := 1 - to; x.seconds > 0 && c.common == c.end[from] && c.transactionRate(from, x.step) == 0 {
		c.open[from] = false // a producer that stops ends its transaction
	}
}

func (c *course) apply(e Event) {
	here, there := e.Cluster, 1-e.Cluster
	switch e.Kind {
	case StopBegan:
		c.aborted[there] = c.abort(there)
		l := &c.lost[there]
		deleted := min(c.start[here], c.common)
		l.expire(c.records(there, c.start[there], deleted), deleted)
		l.done = false
		c.removeTail(l, there, c.common)
		l.add(c.aborted[there])
		c.aligning[here] = false
		if x := c.aborted[there]; (x.Aborted > 0 || x.Unbounded) && !c.world.high(Timing) {
			c.appendControl(there) // the source ends the transaction with a marker of its own
		}
	case Stopped:
		c.lost[there].done = true
		if _, resets := c.plan.Protocol.MirroredProducer(record.NoProducer); resets {
			c.appendControl(here)
		}
	case Aligning:
		d := &c.discarded[here]
		d.add(c.aborted[here])
		d.Unexplained = d.Unexplained || !c.fenced[here] && !c.fenced[there]
		c.aligning[here], c.aborted[here], c.hanging[here] = true, Removal{}, hanging{}
		c.shared[here] = Interval{c.start[here], c.common}
	case Truncated:
		c.cut(e)
	}
}

func (r *Removal) add(aborted Removal) {
	r.Aborted, r.Unbounded = r.Aborted+aborted.Aborted, r.Unbounded || aborted.Unbounded
}

// removeTail adds the records that only a cluster has, from an offset on.
func (c *course) removeTail(r *Removal, cluster int, from float64) {
	n := c.tail(cluster, from)
	if n > 0 {
		r.Offsets = Interval{max(from, c.common, c.start[cluster]), max(r.Offsets.Most, c.end[cluster])}
	}
	r.Records, r.Uncommitted = r.Records+n, r.Uncommitted+c.tail(cluster, max(from, c.high[cluster]))
}

func (c *course) cut(e Event) {
	here, to := e.Cluster, c.common
	if e.Mark != AtCommon {
		to = float64(c.Marks[e.Mark])
	}
	reported := to
	if e.Restart {
		to = 0
	}
	if t := &c.truncated[here]; c.aligning[here] {
		c.discarded[here].done = true
		c.removeTail(&c.discarded[here], here, to)
		if reported < c.end[here] {
			t.done, t.offset, t.restart = true, reported, t.restart || e.Restart || to == 0
		}
		t.recopied += c.records(here, max(to, c.start[here], c.start[1-here]), c.common)
	}
	c.truncate(here, to)
}

// trim counts the shared records that a failback drops because the new source no longer has them.
func (c *course) trim(cluster int) {
	if s, d := &c.shared[cluster], &c.discarded[cluster]; c.aligning[cluster] && c.start[cluster] > s.Least {
		deleted := min(c.start[cluster], s.Most)
		d.expire(c.records(cluster, s.Least, deleted), deleted)
		s.Least = c.start[cluster]
	}
}
