package forecast

import (
	"math"
	"slices"

	"mirrorsim/model/protocol"
)

// frame is the state of the logs after a phase.
type frame struct {
	*phase
	logs
	parted float64 // where the logs parted before the phase
	reach  float64 // how far the logs will agree before either is truncated
	slowed bool    // a mirror was behind when it last copied, and might be faster
	stable float64 // at a sync: the lowest last stable offset that the mirror can have
}

// recordsIn counts the records that cluster c has in a span, once the mirror has copied all that it will.
func (f *frame) recordsIn(c int, s span) float64 {
	later := f.logs
	later.common = f.reach
	return later.records(c, s.from, s.to)
}

// truncates reports whether the phase truncates the log of cluster c.
func (x *phase) truncates(c int) bool {
	return slices.ContainsFunc(x.events, func(e Event) bool { return e.Kind == Truncated && e.Cluster == c })
}

// Resumption is how a consumer finds its position.
type Resumption uint8

// The ways to resume.
const (
	AtCommitted  Resumption = iota
	NoOffset                // by auto.offset.reset
	OutOfRange              // by auto.offset.reset
	AtDivergence            // the consumer detects the truncation (KIP-320)
)

// Move is a group's resumption on a cluster.
type Move struct {
	Before, Resume float64 // its old and its new position
	How            Resumption
	Deleted        float64 // of the skipped records: those below the log start offset
	Obstacle       Obstacle
	Mirror         int  // the one that leads to the cluster
	ReadLater      bool // it jumps over records that it reads after a later move
	CatchesUp      bool // it reads records that an earlier move jumped over
	CutShort       bool // it resumes again before it has reread all that it had read

	done           bool
	stall          Stall
	skipsByCommit  bool
	dependsOnEpoch bool
}

// Stall returns why the group then makes no progress.
func (m *Move) Stall() Stall { return m.stall }

// Obstacle is the reason why the offset sync has not carried a group's position to the cluster on which it resumes.
type Obstacle uint8

// The obstacles.
const (
	NoObstacle   Obstacle = iota // it has, or the group's position is not in that log
	NotMirrored                  // no mirror to the cluster runs before the move
	Excluded                     // the mirror does not sync the group
	Uncommitted                  // the position is not committed on the old cluster
	StillReading                 // the group reads until it moves
	MayLag                       // likewise, but a group that is known to be fast would have had nothing left to read
	TooSoon                      // the group had stopped, and no sync of its last commit is certain
)

// Stall is the reason why a consumer makes no progress.
type Stall uint8

// The reasons for a stall.
const (
	NoStall    Stall = iota
	NoLeader         // the partition ends without a leader
	EpochAbove       // the consumer has seen an epoch above the leader epoch, and ignores the partition's metadata
	NoPosition       // the consumer cannot resume at a commit, and auto.offset.reset is none
)

// storedCommit is a Commit during the replay.
type storedCommit struct {
	Commit
	synced bool // a mirror wrote it
	byHand bool // the operator chose the offset
}

// reader replays one group against the frames of one world.
type reader struct {
	*Group
	plan      *Plan
	part      *Partition
	world     world
	consulted world // the facts about the group that have made a difference so far

	// The group reads at the steady rate, except that it may use the final one after its last commit.
	steady, final    float64
	leavesEarly      bool // it stops reading at the start of the step that moves it
	leavesLate       bool // it catches up until the end of that step
	position, latest float64
	at               int
	reading          bool
	stopped          bool    // a step has stopped its member, and none has started it again
	reached          float64 // it has read every record below this offset
	available        float64 // the high watermark at its last periodic commit
	mirrored         [2]bool // a mirror to the cluster has run while the group was on the other one
	disturbed        bool    // its log or its offset has changed while it had no member
	halted           bool    // its consumer has found no position, and neither reads nor commits
	commits          [2]storedCommit
	session          [2]float64 // seconds of uptime for which a cluster keeps a member that could not leave it

	resetRefused bool

	received receipts
	settled  float64 // the position up to which received includes its reads
	visits   []visit
	deferred [2]float64 // see GroupPrediction.Deferred

	moves     [2]Move // the last one to each cluster
	evicted   bool    // lowering its offset put its member out of the group
	badOffset bool    // a sync stored an offset outside the log
	badEpoch  bool    // or one whose epoch may be above the leader epoch
}

// decide returns a truth value in this world.
func (r *reader) decide(m Maybe, f Fact) bool {
	if m == Unknown {
		r.consulted = r.consulted.with(f)
	}
	return m == Yes || m == Unknown && r.world.high(f)
}

// rates returns the range of a group's speed. Unless the plan gives it, only a group that keeps up has a minimum.
func (p *Partition) rates(g *Group) Interval {
	switch {
	case g.Rate != nil:
		return *g.Rate
	case p.keepsUp(p.highAsRead(g.Cluster) - g.Commits[g.Cluster].Offset):
		return Interval{p.writeRate(true) + trickle, math.Inf(1)}
	}
	return Interval{0, math.Inf(1)}
}

func (r *reader) replay(frames []frame) {
	r.begin()
	active := r.reading
	for i := range frames {
		switch f := &frames[i]; f.kind {
		case flowing:
			r.read(f)
			r.syncBack(f)
		case switching:
			for c := range f.sides {
				r.mirrored[c] = r.mirrored[c] || f.sides[c].Copying
			}
			r.followLogs(&frames[max(i-1, 0)], f)
		case moving:
			r.move(f)
		case leaving:
			if r.reading && r.Stops[f.step] {
				r.leave(f)
				r.stopped = true
			}
		case resetting:
			r.reset(f)
		case committing:
			if r.reading && f.sides[r.at].Up {
				r.commit()
				r.latest, r.available = r.position, f.high[r.at]
			}
		case syncing:
			r.sync(f, f.cluster)
		}
	}
	last := &frames[len(frames)-1]
	if r.disturbed {
		r.resume(last, r.at)
	}
	if m := &r.moves[r.at]; m.done && !last.sides[r.at].Up {
		m.stall = NoLeader
	}
	r.finish(last)
	if active || len(r.visits) > 1 {
		r.consulted = r.consulted.with(ReadRate)
	}
}

func (r *reader) begin() {
	r.at, r.reading = r.Cluster, r.decide(r.Active, Membership)
	for c, x := range r.Commits {
		r.commits[c] = storedCommit{Commit: x, synced: x.History != c}
	}
	if r.position = r.Commits[r.at].Offset; r.position < 0 { // it has read nothing
		r.position = min(r.part.Start[0], r.part.Start[1])
	}
	r.latest, r.reached = r.position, r.position
	switch {
	case r.Position != nil:
		r.position, r.latest = *r.Position, *r.Position
		r.reached = r.position
	case r.reading:
		r.latest = advance(r.latest, r.final*r.plan.CommitInterval, r.part.High[r.at])
		if r.steady == r.final {
			r.readTo(r.latest, r.part.Start[r.at])
		}
	}
	r.received.passed[r.at] = r.position
	r.settled = r.position
}

// readTo advances the group's position in a log that begins at start. Once it has skipped a record, reached stays there.
func (r *reader) readTo(position, start float64) {
	if start <= r.position && r.position <= r.reached {
		r.reached = max(r.reached, position)
	}
	r.position = position
}

func advance(position, by, limit float64) float64 { return max(position, min(position+by, limit)) }

func (r *reader) read(f *frame) {
	for c := range r.session {
		if r.session[c] > 0 && f.sides[c].Up {
			r.session[c] -= f.seconds
		}
	}
	seconds := r.plan.seconds(f.phase, r.part.Age[r.at])
	left := r.leavesEarly && r.Moves[f.step] && r.plan.Steps[f.step].Cluster != r.at
	if !r.reading || r.halted || !f.sides[r.at].Up || seconds == 0 || left {
		return
	}
	r.readTo(advance(r.position, r.steady*seconds, f.high[r.at]), f.start[r.at])
	r.latest = advance(r.latest, r.final*seconds, f.high[r.at])
	if f.sides[r.at].EpochAhead {
		r.moves[r.at].stall = EpochAbove
	}
}

func (r *reader) commit() {
	if x := &r.commits[r.at]; r.position != x.Offset && !r.halted {
		*x = storedCommit{Commit: Commit{r.position, r.at, math.Inf(1), r.Commits[r.Cluster].HasEpoch, -1}}
	}
}

// sync copies the other cluster's commit, bounded as the revision requires. A coordinator refuses it for a group with a member.
func (r *reader) sync(f *frame, c int) {
	config := r.plan.Protocol
	x := r.commits[1-c]
	if !r.Synced[f.sides[c].Mirror] || r.reading && r.at == c || r.session[c] > 0 || x.Offset < 0 || f.time < -r.part.Age[c] {
		return
	}
	if f.time < -r.part.Age[1-c] && !r.world.high(NextSync) { // it copies an older commit than the file has
		x.Offset = min(x.Offset, max(r.commits[c].Offset, f.start[c]))
	}
	if config.Clamp() != protocol.ClampNone && x.Offset > f.high[c] {
		if f.high[c] <= f.start[c] {
			return // no record precedes it, so it has no epoch
		}
		x.Commit = Commit{f.high[c], c, math.Inf(1), Yes, -1}
	}
	// The last stable offset never falls below an offset that an earlier sync has stored.
	stable := max(f.stable, r.commits[c].Offset)
	if f.kind == syncing && config.FencesOffsets() && !r.world.high(NextSync) && x.Offset > stable {
		if stable <= f.start[c] {
			return
		}
		x.Commit = Commit{stable, c, math.Inf(1), Yes, -1}
	}
	if x.Offset < f.start[c] && config.OffsetAtLeast(int64(x.Offset), int64(f.start[c])) > int64(x.Offset) {
		x.Commit = Commit{f.start[c], c, math.Inf(1), No, -1}
	}
	x.synced = true
	r.badOffset = r.badOffset || x.Offset < f.start[c] || x.Offset > f.high[c]
	r.badEpoch = r.badEpoch || x.HasEpoch != No && (f.sides[c].EpochAhead || f.sides[c].EpochBehind && x.Offset > f.common)
	r.overwrite(c, x)
}

// overwrite stores a commit that the group did not make. The group has no member on that cluster.
func (r *reader) overwrite(c int, x storedCommit) {
	if r.at == c && x.Offset != r.commits[c].Offset {
		r.disturbed = true
	}
	r.commits[c] = x
}

// reset follows kafka-consumer-groups --reset-offsets, which keeps the offset within the log and commits it without an epoch.
func (r *reader) reset(f *frame) {
	offset, applies := r.Resets[f.step]
	c := r.plan.Steps[f.step].Cluster
	switch {
	case !applies:
	case r.reading && r.at == c || r.session[c] > 0 || !f.sides[c].Up:
		r.resetRefused = true
	default:
		offset = max(min(offset, f.high[c]), f.start[c])
		r.overwrite(c, storedCommit{Commit: Commit{offset, c, math.Inf(1), No, -1}, byHand: true})
	}
}

// syncBack lets the reverse mirror overwrite the commit of a group that stayed behind without a member. The worst case is an old
// sync away from its cluster and then a prompt one back, and no timeline has both.
func (r *reader) syncBack(f *frame) {
	here, there := r.at, 1-r.at
	stayed := here == r.part.Source || r.mirrored[there]
	if r.reading || !stayed || !f.sides[here].Copying || r.world.high(NextSync) || r.commits[here].Offset == r.commits[there].Offset {
		return
	}
	if r.decide(Unknown, SyncBack) {
		r.sync(f, here)
	}
}

func (r *reader) move(f *frame) {
	if !r.Moves[f.step] {
		return
	}
	to := r.plan.Steps[f.step].Cluster
	if to != r.at {
		wasReading := r.reading
		if wasReading {
			r.linger(f)
			r.leave(f)
		}
		r.moves[to].Obstacle, r.moves[to].Mirror = r.obstacle(f, to, wasReading), f.sides[to].Mirror
	}
	if to != r.at || r.disturbed || r.stopped {
		r.resume(f, to)
	} else { // it reads on where it was, so its speed decides where a later move finds it
		r.consulted = r.consulted.with(ReadRate)
	}
	r.reading, r.stopped = true, false
}

// linger lets a group that is behind its frontier read on through the step that moves it.
// The longest visit begins early and ends late, and no timeline has both.
func (r *reader) linger(f *frame) {
	seconds := r.plan.Steps[f.step].Seconds
	if !r.leavesLate || r.world.high(MoveTime) || r.halted || !f.sides[r.at].Up || seconds == 0 {
		return
	}
	limit := min(r.received.frontier(r.at, f.reach), f.high[r.at])
	r.latest = advance(r.latest, r.final*seconds, limit)
}

// leave stops the group's member. It commits its position if its cluster is up.
func (r *reader) leave(f *frame) {
	r.readTo(r.latest, f.start[r.at])
	r.reading = false
	if f.sides[r.at].Up {
		r.commit()
	} else if !r.world.high(NextSync) {
		r.session[r.at] = r.plan.SessionTimeout
	}
}

// obstacle is called when the group has left its cluster and is about to resume on cluster c.
func (r *reader) obstacle(f *frame, c int, wasReading bool) Obstacle {
	switch {
	case r.commits[c].Offset == r.position || r.position < f.start[c] || r.commits[c].byHand:
		return NoObstacle
	case !r.mirrored[c]:
		return NotMirrored
	case !r.Synced[f.sides[c].Mirror]:
		return Excluded
	case r.commits[r.at].Offset != r.position:
		return Uncommitted
	case !wasReading:
		return TooSoon
	case r.Rate == nil && r.position <= r.available:
		return MayLag
	}
	return StillReading
}

// followLogs applies the truncations and log start offsets by which f differs from the frame before it.
func (r *reader) followLogs(before, f *frame) {
	if f.truncates(r.at) || f.start[r.at] != before.start[r.at] {
		r.settle(before, r.position)
		if len(r.visits) > 0 { // its speed decides which records it has read by now
			r.consulted = r.consulted.with(ReadRate)
		}
	}
	for c := range f.sides {
		if f.truncates(c) {
			r.truncated(before, f, c)
		}
	}
}

// truncated cuts what the group knows of cluster c back to what both logs had.
func (r *reader) truncated(before, f *frame, c int) {
	affected := r.at == c && (r.latest > min(f.parted, f.end[c]) || r.position < f.start[c])
	lowersSynced, lowersAll := r.plan.Protocol.LowersOffsets()
	if affected && r.reading {
		r.position, r.evicted = r.latest, r.evicted || lowersAll
		r.settle(before, r.position)
		r.commit()
		r.commits[c].HasEpoch = Unknown // a member may fetch out of range before it hears of a new leader epoch
	}
	r.received.truncate(c, f.parted)
	for i := range r.commits {
		x := &r.commits[i]
		if x.History == c {
			x.History, x.Valid = 1-c, min(x.Valid, f.parted)
		}
		if i == c && x.Offset > f.end[c] && (lowersAll || lowersSynced && x.synced) {
			x.Commit = Commit{f.end[c], 1 - c, math.Inf(1), Yes, -1}
		}
	}
	if r.disturbed = r.disturbed || affected; r.disturbed && r.reading {
		r.resume(f, c)
	}
}

// resume applies the consumer's rules for finding its position on cluster c, and begins a visit there.
func (r *reader) resume(f *frame, c int) {
	m, x := &r.moves[c], &r.commits[c]
	r.endVisit(f)
	m.done, m.Before = true, r.position
	diverged := r.locate(f, c, m)
	side := &f.sides[c]
	above := r.part.LeaderEpoch[c] != nil && x.Epoch > *r.part.LeaderEpoch[c]+side.EpochRaise
	if above || side.EpochAhead || diverged && side.EpochBehind {
		m.stall = EpochAbove
	}
	r.halted = r.NoReset && m.How != AtCommitted
	if r.halted { // the consumer throws, so it neither skips nor rereads
		m.stall = NoPosition
		m.Resume = max(r.received.frontier(c, f.reach), f.start[c])
	}
	passed := r.beginVisit(f, c)
	m.skipsByCommit = m.skipsByCommit || passed > 0 && m.How == AtCommitted && !m.dependsOnEpoch && !x.byHand
	r.at, r.position, r.latest, r.disturbed = c, m.Resume, m.Resume, false
	r.mirrored[1-c] = f.sides[1-c].Copying
}

// locate sets where and how the group resumes. It reports whether the commit has an epoch that the log may not know.
func (r *reader) locate(f *frame, c int, m *Move) (diverged bool) {
	x := &r.commits[c]
	valid := x.Valid
	if x.History != c {
		valid = min(valid, f.common)
	}
	if x.Offset > valid {
		m.dependsOnEpoch = m.dependsOnEpoch || x.HasEpoch == Unknown
		diverged = r.decide(x.HasEpoch, CommitEpoch)
	}
	switch m.How, m.Resume = AtCommitted, x.Offset; {
	case x.Offset < 0:
		m.How = NoOffset
	case diverged && x.Offset >= f.start[c]:
		m.How, m.Resume = AtDivergence, max(valid, f.start[c])
	case x.Offset < f.start[c] || x.Offset > f.end[c]:
		m.How = OutOfRange
	}
	if m.How == NoOffset || m.How == OutOfRange {
		if m.Resume = f.start[c]; r.decide(r.Latest, OffsetReset) {
			m.Resume = f.high[c]
		}
	}
	return diverged
}
