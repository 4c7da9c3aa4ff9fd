package kipsteps

import (
	"encoding/binary"
	"slices"

	"mirrorsim/checkers/internal/checks"
)

func (c *checker) Clone() checks.Checker {
	d := *c
	d.clusters, d.topics, d.partitions = slices.Clone(c.clusters), slices.Clone(c.topics), c.partitions.Copy()
	d.replicas, d.requests, d.registered = slices.Clone(c.replicas), slices.Clone(c.requests), slices.Clone(c.registered)
	for i := range d.clusters {
		d.clusters[i].controllers = slices.Clone(d.clusters[i].controllers)
	}
	for i := range d.topics {
		d.topics[i].cursors = slices.Clone(d.topics[i].cursors)
	}
	for i := range d.partitions.Rows {
		d.partitions.Rows[i].entries = slices.Clone(d.partitions.Rows[i].entries)
	}
	for i := range d.replicas {
		d.replicas[i] = slices.Clone(d.replicas[i])
	}
	for i := range d.requests {
		d.requests[i].states = slices.Clone(d.requests[i].states)
	}
	return &d
}

func (c *checker) AppendState(dst []byte) []byte {
	dst = put(dst, int64(c.started))
	for _, incarnation := range c.registered {
		dst = put(dst, int64(incarnation))
	}
	for _, x := range c.clusters {
		dst = put(dst, int64(x.brokers), int64(x.absent), int64(x.stateTopic), checks.Bits(x.hasDeleted), int64(len(x.controllers)))
		for _, n := range x.controllers {
			dst = put(dst, int64(n))
		}
	}
	for i, t := range c.topics {
		if len(t.intents) > 0 {
			dst = appendIntents(put(dst, int64(i)), t.intents)
		}
		for n, at := range t.cursors {
			if at != (cursor{}) {
				dst = put(dst, int64(n), int64(at.reported), int64(at.replayed))
			}
		}
	}
	for _, p := range c.partitions.Rows {
		dst = put(dst, int64(p.members.isr), int64(p.members.replicas), int64(len(p.entries)))
		for _, x := range p.entries {
			dst = put(dst, int64(x.mirror), int64(x.state.value), checks.Bits(x.state.pending, x.lme.pending))
			dst = put(dst, int64(x.state.version), int64(x.lme.version), int64(x.lmeRun), int64(x.alignedRun))
			dst = x.lme.value.appendState(dst)
		}
	}
	for slot, row := range c.replicas {
		for n := range row {
			if r := &row[n]; *r != (replica{}) {
				dst = r.leader.appendState(put(dst, int64(slot), int64(n), r.fetchOffset, checks.Bits(r.hasFetched)))
			}
		}
	}
	for _, q := range c.requests {
		dst = appendIntents(put(dst, int64(q.cluster), int64(q.topic), int64(q.mirror), int64(q.action), int64(len(q.states))), q.intents)
		for _, s := range q.states {
			dst = put(dst, int64(s))
		}
	}
	return dst
}

func (x *leader) appendState(dst []byte) []byte {
	p, f, s := &x.prepare, &x.fetcher, &x.step
	at := f.answers.position
	dst = put(dst, int64(x.stored), int64(x.entered), int64(x.desired), int64(x.chosen))
	dst = put(dst, checks.Bits(x.hasRead, x.unprepared, x.resumed, x.write.appended))
	dst = p.lme.appendState(p.own.appendState(put(dst, int64(p.phase), int64(p.informed), p.offset, checks.Bits(p.found, p.recalled))))
	dst = put(dst, f.sourceHW, f.due.offset, checks.Bits(f.running, f.responded, f.due.needed, f.due.known, at.outOfRange, at.diverging))
	dst = put(dst, int64(f.answers.count), int64(f.answers.lastEpoch), f.answers.logStart, f.answers.logEnd, int64(at.epoch), at.end)
	dst = put(dst, int64(x.stop.from), int64(x.stop.done), checks.Bits(x.stop.mayHaveLME, x.stop.aligned, x.stop.fetcherRemoved))
	dst = put(dst, int64(s.leaderEpoch), s.lastStable, int64(s.open), int64(s.effects))
	return s.lme.appendState(put(dst, checks.Bits(s.removesAll, s.write.appended, s.acked)))
}

func (x lme) appendState(dst []byte) []byte { return put(dst, int64(x.epoch), x.offset) }

func appendIntents(dst []byte, list []intent) []byte {
	dst = put(dst, int64(len(list)))
	for _, x := range list {
		dst = put(dst, int64(x.mirror), int64(x.desired))
	}
	return dst
}

// put appends values as varints, because most are small.
func put(dst []byte, values ...int64) []byte {
	for _, v := range values {
		dst = binary.AppendVarint(dst, v)
	}
	return dst
}
