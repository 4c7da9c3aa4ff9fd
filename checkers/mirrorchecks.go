package checkers

import (
	"slices"

	"mirrorsim/checkers/internal/fact"
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
)

// mirrorChecks runs the checkers that read typed facts. Each has its own state for every partition on every cluster, which starts
// empty when the topic is created again. The Suite calls it for every event.
type mirrorChecks struct {
	reader fact.Reader
	rows   perCluster[partitionChecks]
}

// partitionChecks is those checkers for one partition on one cluster.
type partitionChecks struct {
	incarnation  int32
	prefix       mirrorPrefix
	exactCut     exactCut
	replicas     replicasAligned
	cleanSwitch  cleanSwitch
	stopKeeps    stopKeepsMirrored
	groupOffset  groupOffset
	lowered      loweredOffsets
	transactions noOpenTransaction
	states       legalState
	failures     failureHasCause
	lme          positionDurable
}

func (c *mirrorChecks) at(a fact.At) *partitionChecks {
	row := c.rows.at(a.Ledger, a.Part, a.Cluster)
	if row.incarnation != a.Incarnation() {
		*row = partitionChecks{incarnation: a.Incarnation()}
	}
	return row
}

func (c *mirrorChecks) deliver(f fact.Fact, r *Reporter) {
	if source, ok := failbackSource(f); ok {
		c.at(source).cleanSwitch.failback(f, source, r)
	}
	row := c.at(f.About().At)
	row.prefix.observe(f, r)
	row.exactCut.observe(f, r)
	row.replicas.observe(f, r)
	row.cleanSwitch.observe(f, r)
	row.stopKeeps.observe(f, r)
	row.groupOffset.observe(f, r)
	row.lowered.observe(f, r)
	row.transactions.observe(f, r)
	row.states.observe(f, r)
	row.failures.observe(f, r)
	row.lme.observe(f, r)
}

func (c *mirrorChecks) observe(l *Ledger, e *event.Event, r *Reporter) {
	c.reader.Read(l, e, func(f fact.Fact) { c.deliver(f, r) })
}

func (c *mirrorChecks) finish(l *Ledger, r *Reporter) {
	for _, pt := range l.Parts {
		for cluster := range pt.In {
			c.deliver(&fact.Finished{Head: fact.Head{At: fact.At{Ledger: l, Part: pt}.On(id.Cluster(cluster)), Node: id.None}}, r)
		}
	}
}

func (c *mirrorChecks) clone() mirrorChecks {
	d := mirrorChecks{c.reader.Clone(), c.rows.clone()}
	for i := range d.rows.rows {
		x := &d.rows.rows[i]
		x.exactCut.removed, x.replicas.removed = slices.Clone(x.exactCut.removed), slices.Clone(x.replicas.removed)
		x.groupOffset.commits, x.lme.sealed = slices.Clone(x.groupOffset.commits), slices.Clone(x.lme.sealed)
		x.groupOffset.clamps = slices.Clone(x.groupOffset.clamps)
		x.failures = x.failures.clone()
		x.states.entries = slices.Clone(x.states.entries)
		for k := range x.states.entries {
			h := &x.states.entries[k]
			h.values, h.reads = slices.Clone(h.values), slices.Clone(h.reads)
		}
	}
	return d
}

func (c *mirrorChecks) appendState(dst []byte) []byte {
	for i := range c.rows.rows {
		x := &c.rows.rows[i]
		dst = x.replicas.appendState(x.exactCut.appendState(x.prefix.appendState(dst)))
		dst = x.groupOffset.appendState(x.stopKeeps.appendState(x.cleanSwitch.appendState(dst)))
		dst = x.lme.appendState(x.states.appendState(x.transactions.appendState(dst)))
		dst = x.failures.appendState(dst)
		dst = appendInts(dst, bits(x.lowered.index > 0), x.lowered.end, x.lowered.start)
	}
	return dst
}

// appendInts appends values to a fingerprint, and bits packs booleans into one.
func appendInts(dst []byte, values ...int64) []byte {
	for _, v := range values {
		dst = ledger.Words(dst, uint64(v))
	}
	return dst
}

func bits(flags ...bool) (word int64) {
	for i, set := range flags {
		word |= int64(id.Bit(set)) << i
	}
	return word
}
