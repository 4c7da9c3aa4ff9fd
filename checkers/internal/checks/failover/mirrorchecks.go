package failover

import (
	"slices"

	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
)

// Checks is the family's checker. It turns each event into typed facts, and passes them to its parts. Each part has its own state for
// every partition on every cluster, which starts empty when the topic is created again.
//
// The facts depend on every event, and the suite asks them which events are outdated. So it calls Checks first, and for every event.
type Checks struct {
	reader factReader
	rows   checks.PerCluster[partitionChecks]
}

// New returns the checker of a new run.
func New() Checks { return Checks{reader: newFactReader()} }

// Outdated reports whether e belongs to a deleted incarnation or a deposed coordinator, so that no other checker should judge it.
func (c *Checks) Outdated(l *ledger.Ledger, e *event.Event) bool { return c.reader.outdatedState(l, e) }

// Share says that clones will be taken, by several goroutines at a time.
func (c *Checks) Share() { c.reader.Share() }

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

func (c *Checks) at(a at) *partitionChecks {
	row := c.rows.At(a.Ledger, a.Part, a.Cluster)
	if row.incarnation != a.Incarnation() {
		*row = partitionChecks{incarnation: a.Incarnation()}
	}
	return row
}

func (c *Checks) deliver(f fact, r *checks.Reporter) {
	if source, ok := failbackSource(f); ok {
		c.at(source).cleanSwitch.failback(f, source, r)
	}
	row := c.at(f.About().at)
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

// Observe is as in checks.Checker.
func (c *Checks) Observe(l *ledger.Ledger, e *event.Event, r *checks.Reporter) {
	c.reader.Read(l, e, func(f fact) { c.deliver(f, r) })
}

// Finish is as in checks.Checker.
func (c *Checks) Finish(l *ledger.Ledger, r *checks.Reporter) {
	for _, pt := range l.Parts {
		for cluster := range pt.In {
			c.deliver(&finished{Head: Head{at: at{Ledger: l, Part: pt}.on(id.Cluster(cluster)), Node: id.None}}, r)
		}
	}
}

// Clone is as in checks.Checker.
func (c *Checks) Clone() Checks {
	d := Checks{c.reader.Clone(), c.rows.Copy()}
	for i := range d.rows.Rows {
		x := &d.rows.Rows[i]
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

// AppendState is as in checks.Checker.
func (c *Checks) AppendState(dst []byte) []byte {
	for i := range c.rows.Rows {
		x := &c.rows.Rows[i]
		dst = x.replicas.appendState(x.exactCut.appendState(x.prefix.appendState(dst)))
		dst = x.groupOffset.appendState(x.stopKeeps.appendState(x.cleanSwitch.appendState(dst)))
		dst = x.lme.appendState(x.states.appendState(x.transactions.appendState(dst)))
		dst = checks.AppendInts(x.failures.appendState(dst), int64(x.incarnation))
		dst = checks.AppendInts(dst, checks.Bits(x.lowered.index > 0, x.lowered.reopened), x.lowered.end, x.lowered.start)
	}
	return c.reader.AppendState(dst)
}
