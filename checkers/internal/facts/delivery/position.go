package delivery

import (
	"slices"

	"mirrorsim/checkers/internal/facts/book"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// member is the group's consumer on one cluster.
type member struct {
	cluster id.Cluster
	phase   phase
	fetch   heldFetch
	resumed bool  // a leader has accepted a position that came from a committed offset
	unread  int64 // see Group.UnreadAtReset
	// deleting is the version of a tombstone for the group's offset that is stored and not yet committed, or 0.
	deleting int64

	// The records below checkedTo have been judged against a log with these contents. This only saves work.
	checked   Contents
	checkedTo int64
}

// phase says where a member's position comes from.
type phase uint8

const (
	reading   phase = iota
	fetched         // its next position is a committed offset
	resetting       // its next position comes from the reset policy
	resuming        // its position is a committed offset that no leader has accepted yet
	fenced          // its generation is over, as after a truncation, so it has to rejoin and fetch its committed offset
	topicGone       // its position belongs to a topic that has been deleted
)

// heldFetch is the state of an offset fetch that a coordinator confirms with a barrier, because the offset has no leader epoch.
// The fetch takes effect at the barrier. A later generation fences the member, whether it begins before or after the response arrives.
type heldFetch uint8

const (
	notHeld   heldFetch = iota
	held                // no generation has begun since the barrier
	overtaken           // one has
)

// Finding is the result of judging a position.
type Finding struct {
	Resumed  bool          // the position is a committed offset from which the member has just resumed
	Skipped  int64         // the committed records that it skips, with the cause ByOffset
	First    *record.Batch // the batch of the first of those
	Withheld bool          // that batch was aborted or open when the group read past it
	Stale    bool          // they all lie below a position that a deposed leader gave to the reset policy
}

func (g *Group) member(c id.Cluster) *member {
	i := slices.IndexFunc(g.members, func(m member) bool { return m.cluster == c })
	if i < 0 {
		i, g.members = len(g.members), append(g.members, member{cluster: c})
	}
	return &g.members[i]
}

// Resumed reports whether a leader of cluster c has accepted a committed offset as the group's position.
func (g *Group) Resumed(c id.Cluster) bool {
	return slices.ContainsFunc(g.members, func(m member) bool { return m.cluster == c && m.resumed })
}

// Consumed reports whether the group's member has had a position in the partition.
func (g *Group) Consumed() bool { return g.consumed }

// Begun reports whether it is decided where the group starts.
func (g *Group) Begun() bool { return g.began }

// Begin records that the group has consumed another partition of the topic. It is therefore owed all records of this one too.
func (g *Group) Begin() { g.began = true }

// ConsumedBefore records that the group had committed an offset on the log's cluster before the history began. It has
// therefore received the records of that log below the offset.
func (g *Group) ConsumedBefore(log Log, offset int64) {
	writes := log.Writes(0, offset)
	for i := range writes {
		if log.Standing(&writes[i]) != Foreign {
			g.earlier.add(writes[i].ID())
		}
	}
	g.OffsetStored(log, offset, -1, record.CommitAdmin)
	g.consumed = true
}

// UnreadAtReset returns how many records a reset to the end of the log would have skipped, if the last move of the member on cluster c
// was a reset after the group had begun. Otherwise it returns 0.
func (g *Group) UnreadAtReset(c id.Cluster) int64 {
	if i := slices.IndexFunc(g.members, func(m member) bool { return m.cluster == c }); i >= 0 {
		return g.members[i].unread
	}
	return 0
}

// FetchHeld records that a coordinator on cluster c has appended a barrier for the member's offset fetch.
func (g *Group) FetchHeld(c id.Cluster) { g.member(c).fetch = held }

// OffsetFetched records that the member on cluster c has fetched its committed offset, which is negative if there is none.
func (g *Group) OffsetFetched(c id.Cluster, offset int64, epoch int32) {
	m := g.member(c)
	if offset <= 0 || epoch >= 0 { // no barrier precedes such a response, so it answers another fetch
		m.fetch = notHeld
	}
	m.phase = fetched
	if offset < 0 {
		m.phase = resetting
	}
}

// OutOfRange records that a broker of cluster c has refused the member's position.
func (g *Group) OutOfRange(c id.Cluster) {
	if m := g.member(c); m.phase != fetched {
		m.phase = resetting
	}
}

// GenerationChanged records that the coordinator on cluster c has begun a new generation of the group.
func (g *Group) GenerationChanged(c id.Cluster) {
	m := g.member(c)
	if m.phase == reading || m.phase == resuming {
		m.phase = fenced
	}
	if m.fetch == held {
		m.fetch = overtaken
	}
}

// TopicDeleted records that cluster c has deleted the topic, and its committed offsets with it.
func (g *Group) TopicDeleted(c id.Cluster) {
	*g.member(c) = member{cluster: c, phase: topicGone, resumed: g.Resumed(c), deleting: g.member(c).deleting}
}

// VersionStored records the end offset in __consumer_offsets at which cluster c has stored the group's offset, or its tombstone.
func (g *Group) VersionStored(c id.Cluster, version int64, tombstone bool) {
	switch m := g.member(c); {
	case tombstone:
		m.deleting = version
	case version <= m.deleting: // a new coordinator lacks the tombstone
		m.deleting = 0
	}
}

// VersionCommitted records that this version has been committed. It reports whether a later tombstone had deleted it by then, as after
// the deletion of its topic. Such an offset says nothing about the present log.
func (g *Group) VersionCommitted(c id.Cluster, version int64) (deleted bool) {
	m := g.member(c)
	if version >= m.deleting {
		m.deleting = 0
	}
	return m.deleting > 0
}

// OffsetStored records that the coordinator on the log's cluster has stored an offset for the group.
func (g *Group) OffsetStored(log Log, offset int64, epoch int32, origin record.CommitOrigin) {
	switch m := g.member(log.Bounds().Now.Cluster); {
	case offset < 0:
	case origin == record.CommitMember && m.phase == fenced: // the coordinator that began the new generation was deposed
		m.phase = reading
	case origin == record.CommitAdmin:
		g.startAt(log, offset)
		if offset > log.Bounds().HighWatermark {
			g.Waive(log, 0, offset) // the operator can mean the records of a source that is ahead, but none that are written later
			g.setTo = max(g.setTo, offset)
		}
	case origin != record.CommitMember && epoch < 0:
		g.raisedTo = max(g.raisedTo, offset)
	}
}

// Moved records that the member on the log's cluster has a position at which no read has left it.
func (g *Group) Moved(log Log, position int64) {
	bounds := log.Bounds()
	m := g.member(bounds.Now.Cluster)
	m.unread = 0
	switch m.phase {
	case fetched:
		m.phase = resuming
		if m.fetch == overtaken {
			m.phase = fenced
		}
		m.fetch = notHeld
	case resetting:
		m.phase = reading
		if g.began {
			m.unread = g.unread(log, position)
		}
		g.reset(log, position)
		if position > bounds.HighWatermark {
			g.resetTo = max(g.resetTo, position)
		}
	}
	g.began, g.consumed, g.latest = true, true, position
}

// unread counts the committed records of the log from an offset on that the group is owed and has not received.
func (g *Group) unread(log Log, from int64) (n int64) {
	writes := log.Writes(from, log.Bounds().HighWatermark)
	for i := range writes {
		w := &writes[i]
		waived := w.Offset < g.latest && g.waived.has(w.ID())
		if !waived && !g.hasReceived(w.ID()) && log.Standing(w) == Committed {
			n++
		}
	}
	return n
}

// startAt waives the records of the log below an offset at which the group is meant to start.
func (g *Group) startAt(log Log, offset int64) {
	writes := log.Writes(0, offset)
	for i := range writes {
		if w := &writes[i]; !g.AccountsFor(w) && log.Standing(w) != Foreign {
			g.waived.add(w.ID())
		}
	}
	g.began, g.latest = true, offset
}

// reset applies a position from the reset policy. For a new group, the policy only says where it starts.
func (g *Group) reset(log Log, position int64) {
	if !g.began {
		g.startAt(log, position)
		return
	}
	writes := log.Writes(0, position)
	for i := range writes {
		w := &writes[i]
		if w.Offset >= g.latest && log.Standing(w) != Foreign { // the group has gone back below it, so it was ahead of the group again
			g.waived = slices.DeleteFunc(g.waived, func(k book.Key) bool { return k == w.ID() })
		}
		g.pass(log, w, ByResetPolicy)
	}
}

// Accepted judges a position from which the leader with the given log has let the member fetch.
func (g *Group) Accepted(log Log, position int64) Finding {
	m := g.member(log.Bounds().Now.Cluster)
	if m.phase == fetched || m.phase == resetting || m.phase == fenced { // the member is about to give the position up
		return Finding{}
	}
	finding := g.judge(log, m, position)
	if m.phase == resuming {
		m.phase, m.resumed, finding.Resumed = reading, true, true
	}
	return finding
}

// Committed judges a position that the member has committed on the log's cluster.
func (g *Group) Committed(log Log, position int64) Finding {
	return g.judge(log, g.member(log.Bounds().Now.Cluster), position)
}

// judge adds a skip for each record of the log below position that the group is owed and has not received.
func (g *Group) judge(log Log, m *member, position int64) (finding Finding) {
	bounds := log.Bounds()
	if m.checked != bounds.Contents {
		m.checked, m.checkedTo = bounds.Contents, 0
	}
	from, to := m.checkedTo, min(position, bounds.HighWatermark)
	m.checkedTo = max(m.checkedTo, min(to, bounds.LastStable))
	cause := ByOffset
	if m.phase == topicGone {
		cause = ByTopicDeletion
	}
	writes := log.Writes(from, to)
	for i := range writes {
		w := &writes[i]
		if !g.pass(log, w, cause) || cause != ByOffset {
			continue
		}
		if finding.Skipped++; finding.First == nil {
			finding.First, finding.Withheld = w.Batch, g.withheld.has(w.ID())
		}
		finding.Stale = w.Offset < g.resetTo
	}
	return finding
}

// pass applies that the group's position is above w. It reports whether that skips a record which the log has as committed, other
// than through an operator's offset.
func (g *Group) pass(log Log, w *book.Write, cause Cause) bool {
	k := w.ID()
	at, skipped := g.findSkip(k)
	undecided := skipped && g.skips[at].Standing == Open && g.skips[at].Cause == ByOffset
	lapsed := cause == ByResetPolicy && w.Offset >= g.latest
	if w.Offset < g.setTo && !lapsed {
		cause, undecided = ByOperator, false
	}
	if g.hasReceived(k) || g.waived.has(k) || skipped && !undecided {
		return false
	}
	standing := log.Standing(w)
	if standing == Committed && w.RemovedBy != 0 && w.Offset < g.raisedTo {
		standing = Uncopied
	}
	skip := Skip{Key: k, Act: log.Bounds().Now, Cause: cause, Standing: standing, Deletions: len(w.Deletions)}
	switch {
	case standing == Foreign, standing == Aborted && (cause != ByResetPolicy || g.withheld.has(k)):
	case undecided && standing == Committed:
		g.skips[at] = skip
	case undecided:
	case standing == Deleted:
		g.waived.add(k)
		g.expired.add(k)
	case standing == Compacted:
		g.waived.add(k)
	default:
		g.skips = slices.Insert(g.skips, at, skip)
	}
	return standing == Committed && cause != ByOperator
}
