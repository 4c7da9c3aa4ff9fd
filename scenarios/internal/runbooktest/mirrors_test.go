package runbooktest

import (
	"maps"
	"slices"
	"strings"
)

// topicPattern matches every topic that is meant to be mirrored.
const topicPattern = "t.*"

func topicList(c *cluster) string { return strings.Join(c.topics(), " ") }

// heal ends the outage of c, if it has one.
func (b *builder) heal(c *cluster) {
	if c.outage == noOutage {
		return
	}
	b.do("fault heal %s", c.name)
	b.do("wait 12s") // restarted brokers register once their old sessions have expired
	c.outage, b.disturbed = noOutage, true
}

// standby returns a cluster that follows production and has caught up.
func (b *builder) standby() *cluster {
	c := b.pickStandby()
	b.bringUpToDate(c)
	return c
}

func (b *builder) bringUpToDate(c *cluster) {
	if !c.follows(b.active()) {
		b.follow(c, b.active())
	}
	b.catchUpAll()
}

// follow makes c mirror source, which must be in production or follow it.
func (b *builder) follow(c, source *cluster) {
	b.heal(c)
	b.catchUp(source)
	failback := c.role == oldSource && source.role == inProduction && source.source == c && !c.leftBehind
	switch {
	case failback:
		b.note("failback")
	case c.role == follower && b.maybe("re-pointed mirror"):
		// Neither cluster has an LME. Under aligned the mirror then truncates to 0 by itself; hardened refuses to.
		b.dropCopy(c, "under lookup-missing=fail-over-records: ")
	case c.role != vacant:
		b.note("rebuilt copy")
		b.dropCopy(c, "")
	}
	// A stop by pattern has moved the pattern to the exclude list, so that mirror cannot start again.
	if c.source != nil && (c.source != source || b.patterns) {
		b.deleteMirror(c)
	}
	if c.source == nil {
		b.createMirror(c, source)
	}
	b.startMirror(c)
}

func (b *builder) createMirror(c, source *cluster) {
	c.source = source
	include := ""
	if b.patterns {
		include = " include=" + topicPattern
	}
	b.declare("mirror %s from %s to %s absent%s", c.mirror(), source.name, c.name, include)
	b.do("create %s", c.mirror())
}

// deleteMirror deletes the stopped mirror of c, and with it the LMEs that a failback needs.
func (b *builder) deleteMirror(c *cluster) {
	b.do("delete %s", c.mirror())
	b.do("wait 1s")
	c.source = nil
	for _, l := range c.logs {
		l.promoted = false
	}
}

// startMirror starts every topic of the source in the mirror of c, and waits until c has caught up.
func (b *builder) startMirror(c *cluster) {
	b.do("start %s in %s", topicList(c.source), c.mirror())
	c.role, c.unsettled = follower, true
	for _, p := range c.source.partitions() {
		if c.logs[p] == nil {
			c.logs[p] = newLog()
		}
	}
	for _, downstream := range b.clustersWhere(func(d *cluster) bool { return d.follows(c) }) {
		downstream.unsettled = true
	}
	b.catchUp(c)
}

func (b *builder) catchUpAll() {
	for _, c := range b.clustersWhere(func(c *cluster) bool { return c.follows(b.active()) }) {
		b.catchUp(c)
	}
}

// catchUp waits until c, and every mirror between production and c, has copied everything.
func (b *builder) catchUp(c *cluster) {
	if c.role != follower {
		return
	}
	b.catchUp(c.source)
	if c.exhausted {
		b.do("recover %s in %s", topicList(c), c.mirror())
		c.exhausted = false
	}
	if c.unsettled {
		b.do("wait 2s")
	}
	for _, topic := range c.source.topics() {
		isNew := !slices.Contains(c.topics(), topic)
		if isNew && !b.patterns {
			b.do("start %s in %s", topic, c.mirror())
		}
		if isNew || c.unsettled {
			b.until("state %s/%s=MIRRORING", c.name, topic)
		}
	}
	for _, p := range c.source.partitions() {
		b.copyLog(c, p)
	}
	c.unsettled = false
}

func (b *builder) copyLog(c *cluster, p partition) {
	if c.logs[p] == nil {
		c.logs[p] = newLog()
	}
	from, to := c.source.logs[p], c.logs[p]
	if c.unsettled || to.end() != from.end() {
		b.until("hw %s=%d", c.at(p), from.end())
	}
	if to.start < from.start && b.harm != "" {
		// A copy that was promoted before it learned the new log start offset could bring lost records back.
		b.do("wait 1s")
	}
	to.entries, to.open, to.start = slices.Clone(from.entries), maps.Clone(from.open), max(to.start, from.start)
}

func (b *builder) pauseMirror(c *cluster) {
	b.do("pause %s in %s", topicList(c), c.mirror())
	for _, topic := range c.topics() {
		b.until("state %s/%s=PAUSED", c.name, topic)
	}
}

func (b *builder) resumeMirror(c *cluster) {
	b.do("resume %s in %s", topicList(c), c.mirror())
	c.unsettled = true
	b.catchUp(c)
}

// promote stops the mirror of c and gives c a new role. Unless that is drillCopy, the mirror also stops discovering topics.
func (b *builder) promote(c *cluster, as role) {
	byPattern := b.patterns && as != drillCopy
	// A pattern does not stop FAILED partitions.
	byName := !byPattern || c.source.outage != noOutage || c.unsettled
	if c.exhausted {
		b.declare("set failed-stop=at-once") // or else the stop would wait for a retry
	}
	c.role, c.exhausted = as, false
	if byName {
		b.do("stop %s in %s", topicList(c), c.mirror())
	}
	if byPattern {
		b.stopByPattern(c)
	}
	naming := b.pick(6)
	if naming == 4 {
		b.nameProduction(c, "production line during a promotion")
	}
	for _, topic := range c.topics() {
		b.until("writable %s/%s", c.name, topic)
	}
	if naming == 5 {
		b.nameProduction(c, "production line after a promotion")
	}
	for _, l := range c.logs {
		l.shared, l.promoted = l.end(), true
		for tx, first := range l.open { // the stop aborts them
			l.forget(first, tx.end)
			l.close(tx, abort, b.now)
		}
		l.appendMarker(b.now) // the reset marker
	}
}

// nameProduction says where production is for the topics of c, which has been stopped. That is true, so it changes no verdict.
func (b *builder) nameProduction(c *cluster, feature string) {
	topics := slices.DeleteFunc(c.topics(), func(topic string) bool { return !slices.Contains(b.active().topics(), topic) })
	if len(topics) > 0 {
		b.note(feature)
		b.do("production %s on %s", strings.Join(topics, " "), b.active().name)
	}
}

func (b *builder) stopByPattern(c *cluster) { b.do("stop in %s pattern=%s", c.mirror(), topicPattern) }

// dropCopy deletes the topics of c, after those of its followers. scope is a prefix for the delete-topics step.
func (b *builder) dropCopy(c *cluster, scope string) {
	for _, d := range b.clusters {
		if d.role == follower && d.source == c {
			b.dropCopy(d, "")
		}
	}
	b.heal(c)
	for _, g := range b.groups {
		if g.on == c {
			b.leave(g)
		}
		delete(g.offsetOn, c)
	}
	if c.role == follower {
		if c.follows(b.active()) {
			b.catchUp(c) // or else the mirror could discover a topic of which the model knows nothing
		}
		b.promote(c, vacant)
	}
	b.do("%sdelete-topics %s on %s", scope, topicList(c), c.name).dropsCopy = c.name
	b.do("wait 1s")
	clear(c.logs)
	c.role, c.leftBehind = vacant, false
}

// awaitSync returns just after a metadata sync of each mirror between production and c. The next one on c is over 4 s away.
func (b *builder) awaitSync(c *cluster) {
	if c.role != follower {
		return
	}
	b.awaitSync(c.source)
	size := "max.message.bytes=" + b.newName("100000")
	b.do("config t1 on %s %s", b.active().name, size)
	b.until("config t1 on %s %s", c.name, size)
	b.do("wait 500ms")
}
