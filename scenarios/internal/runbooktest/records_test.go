package runbooktest

import (
	"fmt"
	"slices"
	"strings"
)

// sharedKeys is the highest key that is written more than once. A harmful phase loses only records with a key of their own, so no later
// write supersedes them.
const sharedKeys = 4

const tombstoneSuffix = " tombstone"

// produce writes count records with the keys from firstKey on.
func (b *builder) produce(client string, c *cluster, p partition, count, firstKey int, suffix string) {
	b.do("produce %s %s %d batch=%d key=%d%s", client, c.at(p), count, b.phase.batch, firstKey, suffix)
	for i := range count {
		b.lastSerial++
		e := entry{serial: b.lastSerial, key: firstKey + i, startsStep: i == 0, tombstone: suffix == tombstoneSuffix, at: b.now}
		c.logs[p].entries = append(c.logs[p].entries, e)
	}
}

// newKeys reserves count keys and returns the first.
func (b *builder) newKeys(count int) int {
	b.lastKey += count
	return b.lastKey - count + 1
}

// write produces a few records, each with a key of its own.
func (b *builder) write(c *cluster, p partition) {
	count := 1 + b.pick(6)
	b.produce(c.producer(), c, p, count, b.newKeys(count), "")
}

func (b *builder) writeToProduction() { b.write(b.active(), b.pickPartition()) }

// updateKeys overwrites or deletes some of the shared keys in production.
func (b *builder) updateKeys(p partition) {
	suffix := ""
	if b.maybe("tombstone") {
		suffix = tombstoneSuffix
	}
	b.produce(b.active().producer(), b.active(), p, 1+b.pick(sharedKeys), 1, suffix)
}

// begin opens a transaction and writes a few records in it.
func (b *builder) begin(c *cluster, p partition) *transaction {
	tx := &transaction{client: b.newName("tx"), cluster: c, partition: p, first: c.logs[p].end()}
	b.declare("client %s transactional on %s", tx.client, c.name)
	c.logs[p].open[tx] = tx.first
	b.unended = append(b.unended, tx)
	count := 1 + b.pick(4)
	b.produce(tx.client, c, p, count, b.newKeys(count), "")
	tx.end = c.logs[p].end()
	return tx
}

type outcome string

const (
	commit outcome = "commit"
	abort  outcome = "abort"
)

func (b *builder) end(tx *transaction, o outcome) {
	l := tx.cluster.logs[tx.partition]
	l.close(tx, o, b.now)
	b.unended = slices.DeleteFunc(b.unended, func(other *transaction) bool { return other == tx })
	b.note(string(o))
	b.do("%s %s", o, tx.client)
	b.until("hw %s=%d", tx.cluster.at(tx.partition), l.end())
}

func (b *builder) openTransaction() {
	b.transactions = append(b.transactions, b.begin(b.active(), b.pickPartition()))
}

func (b *builder) wholeTransaction() {
	b.end(b.begin(b.active(), b.pickPartition()), pickOne(b, commit, abort))
}

// endTransactions ends every transaction that is open in production.
func (b *builder) endTransactions() {
	for _, tx := range b.transactions {
		b.end(tx, pickOne(b, commit, abort))
	}
	b.transactions = nil
}

// deleteBefore raises the log start offset, and claims no purpose. It uses retention only where a batch starts.
func (b *builder) deleteBefore(c *cluster, p partition, offset int) *step {
	l, verb := c.logs[p], "delete-records"
	if (offset == l.end() || l.entries[offset].startsStep) && b.pick(3) < 2 {
		verb = "retention"
	}
	b.note(verb)
	b.required.allowDeletion()
	l.start = offset
	return b.do("%s %s before=%d", verb, c.at(p), offset)
}

// deleteOnPurpose deletes records in production, once the running mirrors and the members have them.
func (b *builder) deleteOnPurpose(p partition, before int) {
	b.prepareDeletion()
	l := b.active().logs[p]
	gone, kept := l.serials(0, l.start), l.serials(l.start, before)
	s := b.deleteBefore(b.active(), p, before)
	s.mayDelete, s.deletes = gone, kept
}

func (b *builder) prepareDeletion() {
	b.catchUpAll()
	for _, g := range b.groups {
		// This member could later find its position out of range, and jump to the end of the log.
		if g.on != nil && g.latest && !b.isCurrent(g.on) {
			b.leave(g)
		}
	}
	b.awaitMembers()
}

func (b *builder) expireInProduction() {
	p := b.pickPartition()
	if l := b.active().logs[p]; l.start < l.lastStableOffset() {
		b.deleteOnPurpose(p, l.start+1+b.pick(l.lastStableOffset()-l.start))
	}
}

// expireOnCopy deletes records on a drill copy or an old source. Production keeps them, so nothing is lost unless c takes over.
func (b *builder) expireOnCopy(c *cluster) {
	p := pickOne(b, c.partitions()...)
	l, live := c.logs[p], b.active().logs[p]
	if live == nil {
		return
	}
	if limit := min(l.shared, l.lastStableOffset(), live.lastStableOffset()); l.start < limit {
		b.heal(c)
		b.awaitMembers()
		b.deleteBefore(c, p, l.start+1+b.pick(limit-l.start))
	}
}

func (b *builder) expireOnOldSource() {
	if old := b.clustersWhere(func(c *cluster) bool { return c.role == oldSource }); len(old) > 0 {
		b.note("deletion on an old source")
		b.expireOnCopy(pickOne(b, old...))
	}
}

// compact writes some keys twice and runs the cleaner in production.
func (b *builder) compact() {
	p := b.pickPartition()
	b.updateKeys(p)
	b.updateKeys(p)
	b.prepareDeletion()
	l := b.active().logs[p]
	s := b.do("compact %s", b.active().at(p))
	s.mayDelete, s.deletes = l.supersededFrom(0), l.supersededFrom(l.start)
}

// expireTombstone writes a value, lets between run, and deletes the key. It returns a function that compacts both records away.
func (b *builder) expireTombstone(between func()) (expire func() (*step, []serial)) {
	b.endTransactions() // the cleaner stops at the last stable offset
	c, p, key := b.active(), b.pickPartition(), b.newKeys(1)
	l := c.logs[p]
	first := l.end()
	b.produce(c.producer(), c, p, 1, key, "")
	between()
	b.produce(c.producer(), c, p, 1, key, tombstoneSuffix)
	b.write(c, p) // the cleaner keeps the newest batch
	return func() (*step, []serial) {
		keep := []string{"markers"}
		for offset, e := range l.entries { // also below the model's log start, where aligned may have records
			if e.key != key {
				keep = append(keep, fmt.Sprint(offset))
			}
		}
		records := l.serials(first, first+2)
		l.forget(first, first+2)
		return b.do("compact %s keep=%s", c.at(p), strings.Join(keep, ",")), records
	}
}

func (b *builder) expireMirroredTombstone() {
	expire := b.expireTombstone(func() {})
	b.prepareDeletion()
	s, records := expire()
	s.deletes = records
}

// addPartition adds a new partition of production to the model, and writes to it.
func (b *builder) addPartition(p partition) {
	b.active().logs[p] = newLog()
	if b.active().logs[partition{p.topic, 0}].promoted { // a new partition of a stopped topic goes through the stop sequence too
		b.active().logs[p].appendMarker(b.now)
	}
	b.write(b.active(), p)
}

func (b *builder) createTopic(prefix string) string {
	topic := b.newName(prefix)
	b.declare("topic %s on %s partitions=1 replicas=%d absent", topic, b.active().name, b.brokers)
	b.do("create-topics %s on %s", topic, b.active().name)
	b.do("wait 100ms")
	b.configure(topic, "")
	b.addPartition(partition{topic, 0})
	return topic
}

// tidyUp usually deletes the stopped mirror of production. Under aligned, a new partition of a stopped topic never becomes writable.
func (b *builder) tidyUp() {
	if b.active().source != nil && b.pick(8) < 7 {
		b.note("mirror deleted after a failover")
		b.deleteMirror(b.active())
	}
}

func (b *builder) createPartition() { b.growTopic(b.pickPartition().topic) }

// growTopic adds a partition in production, writes to it and returns it.
func (b *builder) growTopic(topic string) partition {
	count := len(slices.DeleteFunc(b.active().partitions(), func(p partition) bool { return p.topic != topic }))
	b.do("create-partitions %s on %s partitions=%d", topic, b.active().name, count+1)
	b.do("wait 100ms")
	b.addPartition(partition{topic, count})
	return partition{topic, count}
}

// elect moves a partition's leadership in production. Ten elections reach the leader epoch to which aligned bumps a mirror.
func (b *builder) elect(p partition) {
	if b.brokers > 1 {
		for range pickOne(b, 1, 10) {
			b.do("elect %s", b.active().at(p))
		}
		b.do("wait 2s")
	}
}
