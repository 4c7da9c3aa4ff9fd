package runbooktest

// Each phase in this file lets a clock lose at least one committed record, in a way that no later phase repairs.

func (b *builder) outlastRetention() {
	b.endTransactions()
	c := b.standby()
	b.prepareStay()
	restore := b.interrupt(c)
	p := b.pickPartition()
	l := b.active().logs[p]
	first := l.end()
	b.write(b.active(), p)
	l.forget(first, l.end())
	b.pass(b.pickLengthWhere(func(h hours) bool { return h > b.recordLife() }))
	restore()
	b.catchUpAll()
}

// writeValue writes a key of its own to production and lets the standbys copy it.
// It returns a function that deletes the key, wherever production is by then, and starts the tombstone's clock.
func (b *builder) writeValue() (deleteKey func()) {
	p, key := b.pickPartition(), b.newKeys(1)
	b.produce(b.active().producer(), b.active(), p, 1, key, "")
	b.prepareStay()
	return func() {
		l := b.active().logs[p]
		b.produce(b.active().producer(), b.active(), p, 1, key, tombstoneSuffix)
		l.forget(l.end()-1, l.end())
		b.write(b.active(), p)
	}
}

// pickTombstoneStay returns a length that the tombstone does not outlive, and that the value does.
func (b *builder) pickTombstoneStay() hours {
	return b.pickLengthWhere(func(h hours) bool { return b.tombstoneLife() < h && h < b.recordLife() })
}

func (b *builder) failBackAfterTombstoneExpired() {
	b.endTransactions()
	target := b.directStandby()
	deleteKey := b.writeValue()
	old, _ := b.failOver(failover{target: target, outage: b.pickOutage()})
	deleteKey()
	b.stay(b.pickTombstoneStay())
	b.follow(old, target)
	b.failOver(failover{target: old})
}

func (b *builder) failOverAfterTombstoneExpired() {
	b.endTransactions()
	c := b.directStandby()
	deleteKey := b.writeValue()
	restore := b.interrupt(c)
	deleteKey()
	b.pass(b.pickTombstoneStay())
	restore()
	b.failOver(failover{target: c, outage: b.pickOutage()})
}

func (b *builder) skipAfterOffsetExpired() {
	g, _ := b.idleGroup(b.pickLengthWhere(func(h hours) bool { return h > offsetsRetention }))
	b.consume(g, b.active(), true)
	b.retire(g)
}

func (b *builder) failOverToShorterStandby() {
	c := b.expireOnStandby(b.pickLengthWhere(func(h hours) bool { return shortLimit < h && h < b.recordLife() }))
	b.failOver(failover{target: c, outage: b.pickOutage()})
}
