package forecast

import (
	"math"

	"mirrorsim/model/protocol"
)

// frame is the state of the logs after a phase.
type frame struct {
	*phase
	logs
	parted float64 // where the logs parted before the phase
	reach  float64 // how far the logs will agree before either is truncated
	slowed bool    // a mirror was behind when it last copied, and might be faster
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

// Move is a group's resumption on a cluster. If there are several, the counts add up.
type Move struct {
	Before, Resume float64 // its old and its new position
	How            Resumption
	Deleted        float64 // of the skipped records: those below the log start offset

	done           bool
	skipped        float64
	again          Interval
	stall          Stall
	skipsByCommit  bool
	dependsOnEpoch bool
}

// Stall is the reason why a consumer makes no progress.
type Stall uint8

// The reasons for a stall.
const (
	NoStall    Stall = iota
	NoLeader         // the partition ends without a leader
	EpochAbove       // the consumer has seen an epoch above the leader epoch, and ignores the partition's metadata
)

// storedCommit is a Commit during the replay.
type storedCommit struct {
	Commit
	synced bool // a mirror wrote it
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
	position, latest float64
	at               int
	reading          bool
	disturbed        bool // its log or its offset has changed while it had no member
	seen             [2]float64
	commits          [2]storedCommit
	session          [2]float64 // seconds of uptime for which a cluster keeps a member that could not leave it

	moves       [2]Move
	resumptions int
	evicted     bool // lowering its offset put its member out of the group
	badOffset   bool // a sync stored an offset outside the log
	badEpoch    bool // or one whose epoch may be above the leader epoch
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
		case switching:
			for _, e := range f.events {
				if e.Kind == Truncated {
					r.truncated(f, e.Cluster)
				}
			}
		case moving:
			r.move(f)
		case committing:
			if r.reading && f.sides[r.at].Up {
				r.commit()
				r.latest = r.position
			}
		case syncing:
			r.sync(f)
		}
	}
	last := &frames[len(frames)-1]
	if r.disturbed {
		r.resume(last, r.at)
	}
	if m := &r.moves[r.at]; m.done && !last.sides[r.at].Up {
		m.stall = NoLeader
	}
	if active || r.resumptions > 1 {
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
	r.latest = r.position
	switch {
	case r.Position != nil:
		r.position, r.latest = *r.Position, *r.Position
	case r.reading:
		r.latest = advance(r.latest, r.final*r.plan.CommitInterval, r.part.High[r.at])
		if r.steady == r.final {
			r.position = r.latest
		}
	}
}

func advance(position, by, limit float64) float64 { return max(position, min(position+by, limit)) }

func (r *reader) read(f *frame) {
	for c := range r.session {
		if r.session[c] > 0 && f.sides[c].Up {
			r.session[c] -= f.seconds
		}
	}
	seconds := r.plan.seconds(f.phase, r.part.Age[r.at])
	leaving := r.leavesEarly && r.Moves[f.step] && r.plan.Steps[f.step].Cluster != r.at
	if !r.reading || !f.sides[r.at].Up || seconds == 0 || leaving {
		return
	}
	r.position = advance(r.position, r.steady*seconds, f.high[r.at])
	r.latest = advance(r.latest, r.final*seconds, f.high[r.at])
	if f.sides[r.at].EpochAhead {
		r.moves[r.at].stall = EpochAbove
	}
}

func (r *reader) commit() {
	if x := &r.commits[r.at]; r.position != x.Offset {
		*x = storedCommit{Commit: Commit{r.position, r.at, math.Inf(1), r.Commits[r.Cluster].HasEpoch, -1}}
	}
}

// sync copies the other cluster's commit, bounded as the revision requires. A coordinator refuses it for a group with a member.
func (r *reader) sync(f *frame) {
	c, config := f.cluster, r.plan.Protocol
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
	if x.Offset < f.start[c] && config.OffsetAtLeast(int64(x.Offset), int64(f.start[c])) > int64(x.Offset) {
		x.Commit = Commit{f.start[c], c, math.Inf(1), No, -1}
	}
	x.synced = true
	r.badOffset = r.badOffset || x.Offset < f.start[c] || x.Offset > f.high[c]
	r.badEpoch = r.badEpoch || x.HasEpoch != No && (f.sides[c].EpochAhead || f.sides[c].EpochBehind && x.Offset > f.common)
	if r.at == c && x.Offset != r.commits[c].Offset && !r.disturbed {
		r.disturbed, r.seen[c] = true, max(r.seen[c], r.position)
	}
	r.commits[c] = x
}

func (r *reader) move(f *frame) {
	if !r.Moves[f.step] {
		return
	}
	to := r.plan.Steps[f.step].Cluster
	if r.reading && to != r.at {
		if r.position = r.latest; f.sides[r.at].Up {
			r.commit()
		} else if !r.world.high(NextSync) {
			r.session[r.at] = r.plan.SessionTimeout
		}
	}
	if to != r.at || r.disturbed {
		r.resume(f, to)
	}
	r.reading = true
}

// truncated cuts what the group knows of cluster c back to what both logs had.
func (r *reader) truncated(f *frame, c int) {
	affected := r.at == c && (r.latest > min(f.parted, f.end[c]) || r.position < f.start[c])
	lowersSynced, lowersAll := r.plan.Protocol.LowersOffsets()
	if affected && r.reading {
		r.position, r.evicted = r.latest, r.evicted || lowersAll
		r.commit()
		r.commits[c].HasEpoch = Unknown // a member may fetch out of range before it hears of a new leader epoch
	}
	if r.at == c {
		r.seen[c] = max(r.seen[c], r.position)
	}
	r.seen[1-c], r.seen[c] = max(r.seen[1-c], min(r.seen[c], f.parted)), 0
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

// resume applies the consumer's rules for finding its position on cluster c, and counts what it skips and reads again.
func (r *reader) resume(f *frame, c int) {
	m, x := &r.moves[c], &r.commits[c]
	if !r.disturbed || r.at != c {
		r.seen[r.at] = max(r.seen[r.at], r.position)
	}
	m.done, m.Before, r.resumptions = true, r.position, r.resumptions+1
	diverged := r.locate(f, c, m)
	side := &f.sides[c]
	above := r.part.LeaderEpoch[c] != nil && x.Epoch > *r.part.LeaderEpoch[c]+side.EpochRaise
	if above || side.EpochAhead || diverged && side.EpochBehind {
		m.stall = EpochAbove
	}
	later := f.logs
	later.common = f.reach
	read := max(r.seen[c], min(r.seen[1-c], f.reach))
	again := later.records(c, m.Resume, read)
	if m.again.Least += again; f.slowed { // a faster mirror would have copied more of what the group has read
		again = later.records(c, m.Resume, max(read, r.seen[1-c]))
	}
	passed := later.records(c, max(read, f.start[c]), m.Resume)
	m.Deleted = max(f.start[c]-max(read, min(r.part.Start[0], r.part.Start[1])), 0) // not those that neither cluster had at the start
	m.again.Most, m.skipped = m.again.Most+again, m.skipped+passed+m.Deleted
	m.skipsByCommit = m.skipsByCommit || passed > 0 && m.How == AtCommitted && !m.dependsOnEpoch
	r.at, r.position, r.latest, r.disturbed = c, m.Resume, m.Resume, false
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
