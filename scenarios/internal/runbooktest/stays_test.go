package runbooktest

import "slices"

// The phases in this file let hours or weeks pass, and lose nothing.

func (b *builder) pickLength() hours { return pickOne(b, stayLengths...) }

func (b *builder) pickLengthWhere(keep func(hours) bool) hours {
	return pickOne(b, slices.DeleteFunc(slices.Clone(stayLengths), func(h hours) bool { return !keep(h) })...)
}

// stay lets time pass in the present state, once the running mirrors and the members have every record.
func (b *builder) stay(length hours) {
	// The model lets no clock reach the records of an open transaction.
	if b.endlessTransactions && b.couldExpireOpenRecords(length) {
		b.endTransactions()
	}
	b.prepareStay()
	b.pass(length)
	b.catchUpAll()
}

func (b *builder) couldExpireOpenRecords(length hours) bool {
	return slices.ContainsFunc(b.transactions, func(tx *transaction) bool {
		age := b.now + length - b.active().logs[tx.partition].entries[tx.first].at
		return age > min(b.recordLife(), b.tombstoneLife())
	})
}

func (b *builder) prepareStay() {
	b.restoreConfigs()
	if slices.ContainsFunc(b.clusters, func(c *cluster) bool { return c.role == drillCopy }) {
		for _, p := range b.active().partitions() {
			// The drill copy's reset marker has started this tombstone's clock. A write starts it in production too.
			if l := b.active().logs[p]; l.entries[l.end()-1].tombstone {
				b.write(b.active(), p)
			}
		}
	}
	b.prepareDeletion()
}

// workAndStay gives the clocks something to delete, and then stays.
func (b *builder) workAndStay() {
	p := b.pickPartition()
	if b.pick(2) == 1 {
		b.join(b.active(), p)
	}
	if b.policy != deleteOnly {
		b.updateKeys(p)
		b.updateKeys(p)
	}
	if b.pick(2) == 1 {
		b.write(b.active(), p)
	}
	if b.pick(4) == 3 {
		b.openTransaction()
	}
	b.stay(b.pickLength())
}

// writeValues gives the standbys values that a later tombstone can delete.
func (b *builder) writeValues() {
	if b.policy != deleteOnly {
		b.produce(b.active().producer(), b.active(), b.pickPartition(), sharedKeys, 1, "")
	}
}

func (b *builder) stayInDrill() {
	b.writeValues()
	c := b.standby()
	b.beginDrill(c)
	b.runNestedPhases()
	b.workAndStay()
	b.endDrill(c)
}

// stayOnStandby fails over and stays. It may then mirror back to the old source, and move production there again.
func (b *builder) stayOnStandby() {
	b.writeValues()
	old := b.active()
	b.harmlessFailover(b.pickOutage())
	b.workAndStay()
	if b.maybe("stay before a failback") {
		b.follow(old, b.active())
		b.failOver(failover{target: old})
	}
}

// stayBeforeFailover promotes a standby long after production went down. Its records have expired only if production's would have.
func (b *builder) stayBeforeFailover() {
	b.endTransactions()
	target := b.failoverTarget()
	b.prepareStay()
	moving, _ := b.releaseGroups(target)
	b.strike(pickOne(b, crash, isolate))
	b.pass(b.pickLength())
	for p, l := range target.logs {
		l.start = b.active().logs[p].start
	}
	b.takeOver(target)
	for _, g := range moving {
		b.resume(g, target)
	}
}

// interrupt keeps a standby from copying, by a pause or a network partition. It returns a function that lets it catch up after a stay.
func (b *builder) interrupt(c *cluster) (restore func()) {
	if !b.maybe("link down during a stay") {
		b.note("mirror paused during a stay")
		b.pauseMirror(c)
		return func() { b.resumeMirror(c) }
	}
	for _, g := range b.groups {
		if g.on != nil && g.on != g.home { // it could be cut off
			b.leave(g)
		}
	}
	b.do("fault cut %s>%s", c.source.name, c.name)
	return func() {
		b.do("fault heal %s>%s", c.source.name, c.name)
		b.giveUp(c)
		b.catchUp(c)
	}
}

// stayWithBacklog interrupts a mirror for less time than its backlog is retained.
func (b *builder) stayWithBacklog() {
	b.endTransactions()
	c := b.standby()
	b.prepareStay()
	restore := b.interrupt(c)
	b.writeToProduction()
	b.pass(b.pickLengthWhere(func(h hours) bool { return h < b.recordLife() }))
	restore()
	b.catchUpAll()
}

// directStandby returns a standby that mirrors production directly and has caught up. No other copy is left.
func (b *builder) directStandby() *cluster {
	c := b.failoverTarget()
	if c.source != b.active() {
		b.follow(c, b.active())
	}
	b.dropOtherCopies(c)
	return c
}

// expireOnStandby has a standby keep one topic for only shortLimit during a stay, and returns that standby.
func (b *builder) expireOnStandby(length hours) *cluster {
	c := b.directStandby()
	p, _ := b.writeVictims() // hardened spares only the newest batch
	b.prepareStay()
	paused := b.retention != defaultLimit // or else the next sync would overwrite the standby's value
	if paused {
		b.pauseMirror(c)
	}
	b.do("config %s on %s retention.ms=%s", p.topic, c.name, shortLimitMs)
	b.pass(length)
	b.do("config %s on %s retention.ms=%s", p.topic, c.name, b.retentionMs())
	for q, l := range c.logs {
		if q.topic == p.topic && b.policy != compactOnly {
			l.start = b.retainedFrom(l, shortLimit)
		}
	}
	if paused {
		b.resumeMirror(c)
	}
	b.catchUp(c)
	return c
}

// stayWithShorterStandby promotes the standby only if production's retention has passed too.
func (b *builder) stayWithShorterStandby() {
	length := b.pickLength()
	if c := b.expireOnStandby(length); length > b.recordLife() {
		b.note("standby promoted after both retentions")
		b.failOver(failover{target: b.alignStarts(c), outage: b.pickOutage()})
	}
}

// idleGroup has a new group read everything, leave, and stay away. Production may move before or after the stay.
// Production then has records that the group has not read. inRange means that retention has not passed the group's offset.
func (b *builder) idleGroup(length hours) (g *group, inRange bool) {
	b.endTransactions()
	target := b.failoverTarget()
	g = b.newGroup(target, b.pickPartition())
	b.write(b.active(), g.partition)
	b.consume(g, b.active(), false)
	b.leave(g)
	offset := b.active().logs[g.partition].end()
	b.catchUpAll()
	b.awaitSync(target)
	switch b.pick(3) {
	case 0:
		b.stay(length)
	case 1:
		b.note("group idle after a failover")
		b.failOver(failover{target: target})
		b.stay(length)
	default:
		b.note("group idle before a failover")
		b.stay(length)
		b.failOver(failover{target: target})
	}
	b.write(b.active(), g.partition)
	return g, b.active().logs[g.partition].start <= offset
}

func (b *builder) stayWithIdleGroup() {
	length := b.pickLength()
	g, inRange := b.idleGroup(length)
	live := inRange && length < offsetsRetention
	if live {
		b.note("idle group resumes from a live offset")
	} else {
		b.note("idle group resumes with earliest")
	}
	b.consume(g, b.active(), live)
}
