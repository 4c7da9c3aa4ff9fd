package runbooktest

import "slices"

// failoverTarget returns a standby that has every record of production. If it has deleted some, production now deletes them too.
func (b *builder) failoverTarget() *cluster { return b.alignStarts(b.standby()) }

// alignStarts has production delete the records that target has deleted, and returns target.
func (b *builder) alignStarts(target *cluster) *cluster {
	for _, p := range target.partitions() {
		if start := target.logs[p].start; start > b.active().logs[p].start {
			b.note("production deletes what its standby lacks")
			b.deleteOnPurpose(p, start)
		}
	}
	return target
}

// takeOver moves production to target. It returns the old source and the transactions that are still open there.
func (b *builder) takeOver(target *cluster) (old *cluster, open []*transaction) {
	old, open = b.active(), b.transactions
	if target.source != old {
		b.note("failover along a chain")
	}
	if len(open) > 0 {
		b.note("transaction open across a failover")
	}
	old.role, b.transactions, b.failedOver = oldSource, nil, true
	b.promote(target, inProduction)
	b.leaveBehind(old, target)
	return old, open
}

// leaveBehind updates the old source and its followers, once production has moved to target.
func (b *builder) leaveBehind(old, target *cluster) {
	for p, l := range old.logs {
		if promoted := target.logs[p]; promoted != nil {
			l.shared = promoted.shared
		} else {
			old.leftBehind = true
		}
	}
	for _, c := range b.clustersWhere(func(c *cluster) bool { return c.follows(old) }) {
		c.unsettled = true
	}
}

// A failover is a planned switch or a disaster.
type failover struct {
	target *cluster
	outage outage
	// unmirrored, if not nil, writes to the source when the target can no longer copy from it.
	unmirrored func()
}

// failOver moves production, and some of the groups. It returns the same as takeOver.
func (b *builder) failOver(f failover) (old *cluster, open []*transaction) {
	moving, synced := b.releaseGroups(f.target)
	if f.outage == isolate {
		b.strike(isolate)
	}
	if f.unmirrored != nil {
		if f.outage != isolate {
			b.pauseMirror(f.target)
		}
		f.unmirrored()
		b.awaitMembers()
	}
	if f.outage == crash {
		b.strike(crash)
	}
	old, open = b.takeOver(f.target)
	for _, g := range moving {
		if synced {
			b.consume(g, f.target, b.maybe("synced group resumes with latest"))
		} else {
			b.note("group moves without a sync")
			b.resume(g, f.target)
		}
	}
	return old, open
}

// releaseGroups makes some of production's members leave, and may wait until target has their offsets.
func (b *builder) releaseGroups(target *cluster) (moving []*group, synced bool) {
	for _, g := range b.movableGroups() {
		if g.on == b.active() && !b.maybe("member stays on the old source") {
			b.leave(g)
			moving = append(moving, g)
		}
	}
	if synced = len(moving) > 0 && b.pick(2) == 1; synced {
		b.awaitSync(target)
	}
	return moving, synced
}

// strike takes production down.
func (b *builder) strike(o outage) {
	c := b.active()
	for _, g := range b.groups {
		if o == isolate && g.home == c && g.on != c { // it would be cut off from a cluster that goes on
			b.leave(g)
		}
	}
	b.declare("set stop-from=any")
	b.note(string(o))
	b.do("fault %s %s", o, c.name)
	c.outage = o
}

// harmlessFailover leaves only aborted and uncommitted records behind.
func (b *builder) harmlessFailover(o outage) {
	f := failover{target: b.failoverTarget(), outage: o}
	if b.maybe("unmirrored transaction") {
		f.unmirrored = func() {
			p := b.pickPartition()
			b.elect(p)
			if tx := b.begin(b.active(), p); b.pick(2) == 0 {
				b.end(tx, abort)
			}
		}
	}
	old, open := b.failOver(f)
	for _, tx := range open {
		if old.outage != crash && b.pick(2) == 1 {
			b.end(tx, abort)
		}
	}
	if b.pick(2) == 1 {
		b.writeToProduction()
	}
}

// addFollower starts a mirror or gives it another source: a failback, a fan-out, a chain or a re-pointed mirror.
func (b *builder) addFollower() {
	c := b.pickStandby()
	sources := b.clustersWhere(func(s *cluster) bool {
		return s != c && (s.role == inProduction || s.follows(b.active())) && !s.follows(c) && (c.role != follower || c.source != s)
	})
	if len(sources) == 0 {
		return
	}
	source := pickOne(b, sources...)
	b.follow(c, source)
	if source.role == follower {
		b.note("chain")
	} else if len(b.clustersWhere(func(d *cluster) bool { return d.role == follower && d.source == source })) > 1 {
		b.note("fan-out")
	}
}

// switchAndRepoint fails over, and then makes every other cluster follow the new production.
func (b *builder) switchAndRepoint() {
	for _, c := range b.clustersWhere(func(c *cluster) bool { return c.role == vacant }) {
		b.follow(c, b.active())
	}
	b.harmlessFailover(pickOne(b, noOutage, crash, isolate))
	for _, c := range b.clustersWhere(func(c *cluster) bool { return c.role != inProduction }) {
		if c.role != oldSource || b.pick(2) == 1 {
			b.follow(c, b.active())
		}
	}
	if b.pick(2) == 1 {
		b.expireInProduction()
	}
}

// beginDrill promotes c, which has caught up, while production goes on.
func (b *builder) beginDrill(c *cluster) {
	if len(b.transactions) > 0 {
		b.note("transaction open across a drill")
	}
	if c.source.role == follower {
		b.note("drill at the end of a chain")
	}
	if slices.ContainsFunc(b.clusters, func(d *cluster) bool { return d.follows(c) }) {
		b.note("drill in the middle of a chain")
	}
	b.promote(c, drillCopy)
}

func (b *builder) runNestedPhases() {
	for _, ph := range b.phase.nested {
		b.note(ph.kind.name + " during a drill")
		b.run(ph)
	}
	if b.maybe("expectation inside a drill") {
		b.do(noLoss)
	}
}

func (b *builder) undoDrill(c *cluster) {
	b.note("drill undone")
	b.catchUp(c.source)
	b.startMirror(c)
}

func (b *builder) endDrill(c *cluster) {
	if !b.maybe("drill copy deleted") && !c.leftBehind {
		b.undoDrill(c)
		return
	}
	if b.patterns {
		b.stopByPattern(c) // or else the mirror would discover the topics again
	}
	b.dropCopy(c, "")
}

// drillOnSpare leaves an old source as it is, if there is another cluster for the drill.
func (b *builder) drillOnSpare() {
	spares := b.clustersWhere(func(c *cluster) bool { return c.role == vacant || c.role == follower })
	if len(spares) == 0 {
		spares = append(spares, b.pickStandby())
	}
	b.drill(pickOne(b, spares...))
}

// drill promotes c and tries it out, without committing a record there.
func (b *builder) drill(c *cluster) {
	b.bringUpToDate(c)
	b.beginDrill(c)
	p := b.pickPartition()
	if b.maybe("aborted transaction on a drill copy") {
		b.end(b.begin(c, p), abort)
	}
	var tester *group
	if b.maybe("group on a drill copy") {
		tester = b.join(c, p)
		b.write(b.active(), p)
	}
	if b.maybe("deletion on a drill copy") {
		b.expireOnCopy(c)
	}
	b.runNestedPhases()
	b.endDrill(c)
	if tester != nil && tester.on == nil && b.servesAll(c, p) {
		b.resume(tester, c)
	}
}
