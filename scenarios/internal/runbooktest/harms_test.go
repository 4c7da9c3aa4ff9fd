package runbooktest

// Each method in this file loses at least one committed record, in a way that no later phase repairs.

func (b *builder) pickOutage() outage { return pickOne(b, noOutage, crash, isolate) }

func (b *builder) failOverWithLag() {
	b.failOver(failover{target: b.failoverTarget(), outage: b.pickOutage(), unmirrored: func() {
		p := b.pickPartition()
		b.allowable = "lost"
		if b.pick(2) == 0 {
			b.write(b.active(), p)
		} else {
			b.end(b.begin(b.active(), p), commit)
		}
	}})
}

// failOverFromLiveSource returns the same as takeOver. The old source still serves its own clients.
func (b *builder) failOverFromLiveSource() (old *cluster, open []*transaction) {
	return b.failOver(failover{target: b.failoverTarget(), outage: pickOne(b, noOutage, isolate)})
}

func (b *builder) writeToOldSource() {
	old, _ := b.failOverFromLiveSource()
	b.allowable = "after"
	b.write(old, b.pickPartition())
}

func (b *builder) commitOnOldSource() {
	b.openTransaction()
	_, open := b.failOverFromLiveSource()
	b.end(pickOne(b, open...), commit)
}

func (b *builder) writeToDrillCopy() {
	c := b.standby()
	b.beginDrill(c)
	b.write(c, b.pickPartition())
	b.runNestedPhases()
	b.endDrill(c)
}

// forgetRestart never ends a drill. The real failover is then a stop of topics that are stopped already.
func (b *builder) forgetRestart() {
	b.endTransactions()
	c := b.failoverTarget()
	b.beginDrill(c)
	b.nameProduction(c, "drill that never ends")
	b.writeToProduction()
	b.awaitMembers()
	old := b.active()
	old.role, c.role, b.failedOver = oldSource, inProduction, true
	b.do("stop %s in %s", topicList(c), c.mirror())
	if b.patterns {
		b.stopByPattern(c)
	}
	b.leaveBehind(old, c)
}

// skipAddedPartition has a group that has read one partition start a new one at its end.
func (b *builder) skipAddedPartition() {
	b.tidyUp()
	g := b.newGroup(b.active(), b.pickPartition())
	b.consume(g, b.active(), false)
	b.leave(g)
	g.partition = b.growTopic(g.partition.topic)
	b.catchUpAll()
	b.consume(g, b.active(), true)
	b.retire(g)
}

// writeVictims writes twice to production. Deleting before the returned offset removes the first write and keeps the second.
// The second matters: a mirror with an empty log would copy everything again.
func (b *builder) writeVictims() (p partition, before int) {
	b.endTransactions()
	p = b.pickPartition()
	b.write(b.active(), p)
	before = b.active().logs[p].end()
	b.write(b.active(), p)
	return p, before
}

func (b *builder) failOverToTrimmedDrillCopy() {
	p, before := b.writeVictims()
	c := b.failoverTarget()
	b.beginDrill(c)
	b.awaitMembers()
	b.deleteBefore(c, p, before)
	b.undoDrill(c)
	b.failOver(failover{target: c, outage: b.pickOutage()})
}

func (b *builder) failBackToTrimmedOldSource() {
	target := b.failoverTarget()
	if target.source != b.active() { // only a direct failback keeps the old source's log
		b.follow(target, b.active())
	}
	p, before := b.writeVictims()
	b.catchUpAll()
	old, _ := b.failOver(failover{target: target})
	b.awaitMembers()
	b.deleteBefore(old, p, before)
	b.follow(old, target)
	b.failOver(failover{target: old})
}

func (b *builder) deleteUnmirroredRecords() {
	c := b.standby()
	b.pauseMirror(c)
	p, before := b.writeVictims()
	b.awaitMembers()
	b.deleteBefore(b.active(), p, before)
	b.do("wait 1s") // the mirrors between production and c learn the new log start offset
	b.resumeMirror(c)
}

func (b *builder) expireUnmirroredTombstone() {
	c := b.standby()
	if c.source != b.active() { // a mirror in between would keep the tombstone for c
		b.follow(c, b.active())
	}
	b.dropOtherCopies(c) // one that kept the tombstone could take over later
	expire := b.expireTombstone(func() {
		b.catchUp(c)
		b.pauseMirror(c)
	})
	expire()
	b.resumeMirror(c)
}

// dropOtherCopies deletes every copy but those in production and on keep, which must mirror production directly.
func (b *builder) dropOtherCopies(keep *cluster) {
	for _, c := range b.clusters {
		if c != keep && c.role != inProduction && c.role != vacant {
			b.dropCopy(c, "")
		}
	}
}

// deleteTopic uses a topic that no mirror covers, because hardened promotes a mirror whose source topic is deleted.
func (b *builder) deleteTopic() {
	topic := b.createTopic("scratch")
	b.do("delete-topics %s on %s", topic, b.active().name)
	delete(b.active().logs, partition{topic, 0})
}

// failOverBeforeDiscovery fails over before the next metadata sync can find the topic or partition that create adds.
func (b *builder) failOverBeforeDiscovery(create func()) {
	target := b.directStandby() // the mirrors of other copies would find it
	b.awaitSync(target)
	create()
	if b.pick(2) == 1 {
		b.strike(crash)
	}
	b.takeOver(target)
}

func (b *builder) leaveTopicBehind() { b.failOverBeforeDiscovery(func() { b.createTopic("t") }) }

func (b *builder) leavePartitionBehind() {
	b.tidyUp()
	b.failOverBeforeDiscovery(b.createPartition)
}

func (b *builder) skipWithoutSyncedOffset() { b.retire(b.skipAtFailover()) }

// skipAfterRetention resumes a group below the log start offset. With reset=latest it also skips records that are still there.
func (b *builder) skipAfterRetention() {
	b.endTransactions()
	g := b.newGroup(b.active(), b.pickPartition())
	b.write(b.active(), g.partition)
	b.consume(g, b.active(), false)
	b.leave(g)
	b.write(b.active(), g.partition)
	before := b.active().logs[g.partition].end()
	b.write(b.active(), g.partition)
	b.deleteOnPurpose(g.partition, before)
	b.consume(g, b.active(), true)
	b.retire(g)
}
