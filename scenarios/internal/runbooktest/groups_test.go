package runbooktest

import "slices"

func (b *builder) newGroup(home *cluster, p partition) *group {
	g := &group{name: b.newName("g"), home: home, partition: p, readCommitted: b.maybe("read-committed"), offsetOn: map[*cluster]hours{}}
	b.declare("client %s group on %s", g.name, home.name)
	b.groups = append(b.groups, g)
	return g
}

// consume starts the member of g on c, and lets it read everything.
func (b *builder) consume(g *group, c *cluster, latest bool) {
	b.reachClient(g)
	options := ""
	if g.readCommitted {
		options = " read-committed"
	}
	if latest {
		options += " reset=latest"
	}
	b.do("consume %s %s%s", g.name, c.at(g.partition), options)
	g.on, g.last, g.latest = c, c, latest
	b.awaitMembers()
}

func (b *builder) reachClient(g *group) {
	if g.home.outage == isolate {
		b.heal(g.home)
	}
}

// awaitMembers lets every member read to the end of its log.
func (b *builder) awaitMembers() {
	const shortWait = "wait 700ms"
	switch {
	case !slices.ContainsFunc(b.groups, func(g *group) bool { return g.on != nil }):
	case b.disturbed:
		b.do("wait 6s")
	case b.steps[len(b.steps)-1].text != shortWait:
		b.do(shortWait)
	}
	b.disturbed = false
}

func (b *builder) leave(g *group) {
	if g.on == nil {
		return
	}
	b.heal(g.on)
	b.reachClient(g)
	b.awaitMembers()
	b.do("leave %s on %s", g.name, g.on.name)
	g.offsetOn[g.on], g.on = b.now, nil
}

// retire ends a group that has skipped records. Even a member that stayed could receive them, if its log were copied again.
func (b *builder) retire(g *group) {
	b.leave(g)
	g.harmed = true
}

// join starts a new group on c. Records before its first position are not owed to it, so either reset policy is harmless.
func (b *builder) join(c *cluster, p partition) *group {
	g := b.newGroup(c, p)
	b.consume(g, c, b.maybe("group starts at latest"))
	if b.maybe("group leaves") {
		b.leave(g)
	} else if g.latest {
		// Without a committed offset, a member that has to rejoin would start at the end of the log again.
		b.do("commit %s on %s", g.name, c.name)
	}
	return g
}

// resume moves g to c. It uses reset=latest only if g has an offset there that cannot be out of range.
func (b *builder) resume(g *group, c *cluster) {
	b.leave(g)
	_, hasOffset := g.offsetOn[c]
	inRange := hasOffset && c.logs[g.partition].start == 0
	b.consume(g, c, inRange && b.maybe("group resumes with latest"))
}

// movableGroups returns the groups that a harmless phase may start anywhere.
func (b *builder) movableGroups() []*group {
	return slices.DeleteFunc(slices.Clone(b.groups), func(g *group) bool { return g.harmed })
}

func (b *builder) pickGroup() *group {
	if len(b.movableGroups()) == 0 {
		return b.join(b.active(), b.pickPartition())
	}
	return pickOne(b, b.movableGroups()...)
}

// resumeGroup restarts a group in production, or on the mirror where it was last.
func (b *builder) resumeGroup() {
	g := b.pickGroup()
	b.catchUpAll()
	if b.servesAll(g.last, g.partition) && b.pick(2) == 0 {
		b.resume(g, g.last)
		return
	}
	b.resume(g, b.active())
}

// servesAll reports whether c is current and has deleted no record of p that production has.
func (b *builder) servesAll(c *cluster, p partition) bool {
	return b.isCurrent(c) && c.logs[p].start <= b.active().logs[p].start
}

// setOffset has the operator set the offset of g in production, and restarts g there.
func (b *builder) setOffset(g *group, offset int) {
	b.leave(g)
	c := b.active()
	s := b.do("reset-offset %s %s to=%d", g.name, c.at(g.partition), offset)
	s.waivedFor, s.waives = g.name, c.logs[g.partition].serials(0, offset)
	g.offsetOn[c] = b.now
	b.resume(g, c)
}

func (b *builder) resetOffset() {
	g := b.pickGroup()
	b.leave(g)
	b.write(b.active(), g.partition)
	l := b.active().logs[g.partition]
	b.setOffset(g, l.lastStableOffset()-b.pick(l.lastStableOffset()-l.start+1))
}

// skipAtFailover fails over before a new group's offset is synced. With reset=latest, the group then skips records.
func (b *builder) skipAtFailover() *group {
	b.endTransactions()
	target := b.failoverTarget()
	b.awaitMembers()
	b.awaitSync(target)
	g := b.newGroup(target, b.pickPartition())
	b.write(b.active(), g.partition)
	b.consume(g, b.active(), false)
	b.leave(g)
	b.write(b.active(), g.partition)
	b.catchUp(target)
	b.takeOver(target)
	b.consume(g, target, true)
	return g
}

// skipAndRewind is harmless, because the group receives the skipped records in the end.
func (b *builder) skipAndRewind() {
	g := b.skipAtFailover()
	b.setOffset(g, b.active().logs[g.partition].start)
}
