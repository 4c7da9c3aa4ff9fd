package runbooktest

import (
	"maps"
	"slices"
)

// pass waits, and brings the model to the state that Kafka's clocks lead to. Whatever production deletes meanwhile, it deletes on
// purpose, so a harmful phase must forget its victims first. The same goes for a standby that expires records while production is down.
func (b *builder) pass(length hours) {
	b.noteStay(length)
	b.timeOutTransactions()
	b.now += length
	s := b.do("wait %v", length)
	for _, p := range b.active().partitions() {
		l := b.active().logs[p]
		s.mayDelete = append(s.mayDelete, l.serials(0, b.retainedFrom(l, b.recordLife()))...)
		if b.policy != deleteOnly {
			s.mayDelete = append(s.mayDelete, l.supersededFrom(0)...)
			s.deletes = append(s.deletes, l.supersededFrom(l.start)...)
		}
		s.deletes = append(s.deletes, b.expireTombstones(p)...)
		s.deletes = append(s.deletes, b.expireRecords(l)...)
	}
	for _, g := range b.groups {
		maps.DeleteFunc(g.offsetOn, func(c *cluster, since hours) bool { return g.on != c && b.now-since > offsetsRetention })
	}
	for _, c := range b.clusters {
		if c.role == follower && c.source.outage != noOutage {
			b.giveUp(c)
		}
	}
}

// giveUp records that the mirror of c has used up its retries during a stay.
func (b *builder) giveUp(c *cluster) {
	b.note("mirror runs out of retries")
	c.exhausted, c.unsettled = true, true
}

// timeOutTransactions aborts the open transactions, as their coordinators do in the first hour of a stay.
func (b *builder) timeOutTransactions() {
	if b.endlessTransactions {
		if len(b.transactions) > 0 {
			b.note("transaction open across a stay")
		}
		return
	}
	for _, tx := range b.unended {
		l := tx.cluster.logs[tx.partition]
		if l == nil || !l.isOpen(tx) || tx.cluster.outage == crash {
			// Its ABORT marker would reach a log that has moved on, at an offset that the model cannot predict.
			b.required.endlessTransactions = true
			continue
		}
		b.note("transaction times out during a stay")
		l.close(tx, abort, b.now)
	}
	b.transactions, b.unended = nil, nil
}

// retainedFrom returns the log start offset that a retention of the given length leads to.
func (b *builder) retainedFrom(l *partitionLog, life hours) int {
	start := l.start
	for start < l.end() && b.now-l.entries[start].at > life {
		start++
	}
	return start
}

// expireRecords runs retention on a log of production, and returns the deleted records. The copies follow when they catch up.
func (b *builder) expireRecords(l *partitionLog) []serial {
	start := b.retainedFrom(l, b.recordLife())
	records := l.serials(l.start, start)
	if l.start = start; len(records) > 0 {
		b.note("records expire")
	}
	return records
}

// expireTombstones returns the tombstones of p that have expired in production, and the older values of their keys.
// A promoted copy or an old source that needed an expired tombstone or ABORT marker can no longer follow production with its logs.
func (b *builder) expireTombstones(p partition) (records []serial) {
	l := b.active().logs[p]
	for offset, e := range l.entries {
		switch {
		case e.aborts != nil && b.now-e.at > b.tombstoneLife():
			b.strandCopies(p, e.aborts.first, offset)
		case e.tombstone && e.serial != 0 && offset+1 < l.end() && b.now-l.entries[offset+1].at > b.tombstoneLife():
			b.note("tombstone expires")
			for older, value := range l.entries[:offset+1] {
				if value.key == e.key && value.serial != 0 {
					b.strandCopies(p, older, offset)
					records = append(records, value.serial)
				}
			}
		}
	}
	return records
}

// strandCopies marks the clusters that left production's history with the record at one offset, and without that at a later one.
func (b *builder) strandCopies(p partition, has, lacks int) {
	for _, c := range b.clustersWhere(func(c *cluster) bool { return c.role == oldSource || c.role == drillCopy }) {
		if l := c.logs[p]; l != nil && has < l.shared && l.shared <= lacks {
			b.note("stale copy must be rebuilt")
			c.leftBehind = true
		}
	}
}

// noteStay notes the state in which a stay begins, and how it compares with each clock.
func (b *builder) noteStay(length hours) {
	b.longestStay = max(b.longestStay, length)
	compare := func(clock string, life hours) {
		if length > life {
			b.note("stay longer than " + clock)
		} else {
			b.note("stay within " + clock)
		}
	}
	compare("offsets-retention", offsetsRetention)
	if b.policy != compactOnly {
		compare("retention.ms="+string(b.retention), b.recordLife())
	}
	if b.policy != deleteOnly {
		compare("delete.retention.ms="+string(b.deleteRetention), b.tombstoneLife())
	}
	b.note("stay with cleanup.policy=" + string(b.policy))
	for _, c := range b.clusters {
		if state := b.stateOf(c); state != "" {
			b.note("stay with " + state)
		}
	}
	if slices.ContainsFunc(b.groups, func(g *group) bool { return g.on != nil }) {
		b.note("stay with a member")
	}
}

func (b *builder) stateOf(c *cluster) string {
	switch {
	case c.role == inProduction && c.outage != noOutage:
		return "production down"
	case c.role == follower && b.isCurrent(c):
		return "a current mirror"
	case c.role == drillCopy:
		return "a drill copy"
	case c.role == oldSource && c.outage == noOutage:
		return "a live old source"
	case c.role == oldSource:
		return "a dead old source"
	}
	return ""
}
