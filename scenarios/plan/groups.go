package plan

import (
	"slices"

	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
)

// groupHistory is everything in a run that affects consumer groups. Groups do not affect the run, so each one is replayed
// against this history afterwards.
type groupHistory struct {
	events  []groupEvent
	offline [2]bool // the partition ends without a leader
}

// epochAhead reports whether groups move to a log whose last batch is above its leader epoch.
func (h *groupHistory) epochAhead() bool {
	return slices.ContainsFunc(h.events, func(e groupEvent) bool { return e.kind == groupsMove && e.later.epoch > e.later.leaderEpoch })
}

type groupEvent struct {
	kind    groupEventKind
	cluster int // where offsets are written, or where groups go
	step    int // groupsMove
	mirror  int // offsetsSynced
	logs    [2]snapshot
	later   snapshot // groupsMove: the new cluster's log, with what was mirrored to it afterwards
}

type groupEventKind uint8

const (
	offsetsSynced groupEventKind = iota
	offsetsLowered
	groupsMove
)

// placedEvent is a groupEvent with the offsets of one partition.
type placedEvent struct {
	*groupEvent
	here, there, ahead placedLog // the event's cluster, the other cluster, and later
	common             int64     // groupsMove: below this offset both logs hold the same records
}

func (s *study) placeEvents(p *part, h *groupHistory) []placedEvent {
	list := make([]placedEvent, len(h.events))
	for i := range h.events {
		e := &h.events[i]
		list[i] = placedEvent{groupEvent: e, here: s.place(p, e.logs[e.cluster]), there: s.place(p, e.logs[1-e.cluster])}
		if e.kind == groupsMove {
			list[i].ahead = s.place(p, e.later)
			list[i].common = list[i].divergence(p)
		}
	}
	return list
}

// divergence returns the offset of the first record on the new cluster that the old one never had, or the new cluster's log end.
func (e *placedEvent) divergence(p *part) int64 {
	at := e.ahead.logEnd()
	for i, x := range e.ahead.pieces {
		if x.cluster != bothClusters && !slices.Contains(e.there.pieces, x) {
			at = e.ahead.bounds[i]
			break
		}
	}
	if at == e.ahead.logStart() && p.MirroredEnd != nil && e.there.logStart() != at {
		return min(at, p.common) // retention has removed the point at which the logs part
	}
	return at
}

// commit is a committed offset.
type commit struct {
	offset int64 // -1: none
	epoch  int32 // -1: none, as for all offsets in the file
	synced bool  // a mirror wrote it
}

// groupRules is what the plan says about a group.
type groupRules struct {
	*Group
	moves    []bool // by step
	included []bool // by mirror: it synchronises the group's offsets
}

// move is the result of moving a group to one cluster. If it moves there twice, the counts add up.
type move struct {
	done           bool
	before, resume int64
	how            resumption
	skipped, again amount
	deleted        int64 // of the skipped records: those below the log start
}

type resumption uint8

const (
	atCommitted  resumption = iota
	noOffset                // by auto.offset.reset
	outOfRange              // by auto.offset.reset
	atDivergence            // the consumer detected the truncation (KIP-320)
)

// replay follows one group through the events and returns its moves by destination.
func (s *study) replay(p *part, g *groupRules, given [2]int64, events []placedEvent) (moves [2]move) {
	var commits [2]commit
	for c := range commits {
		commits[c] = commit{given[c], record.NoPosition, c != p.home()}
	}
	at := p.home()
	reading := g.Active && !p.sides[at].leaderless
	_, lowersAll := s.config.LowersOffsets()
	for i := range events {
		e := &events[i]
		here, there := &commits[e.cluster], &commits[1-e.cluster]
		if reading && at != e.cluster {
			*there = commit{offset: e.there.highWatermark(), epoch: e.there.epoch}
		}
		switch {
		case reading && at == e.cluster: // the coordinator refuses foreign commits for a group with a member
		case e.kind == offsetsSynced && g.included[e.mirror] && there.offset >= 0:
			here.sync(*there, &e.here, s.config)
		case e.kind == offsetsLowered && here.offset > e.here.logEnd() && (here.synced || lowersAll):
			*here = commit{offset: e.here.logEnd(), epoch: e.here.epoch}
		case e.kind == groupsMove && g.moves[e.step] && at != e.cluster:
			moves[e.cluster].resumeAt(e, *there, *here, g.Reset)
			at, reading = e.cluster, true
		}
	}
	return moves
}

// sync copies the source's commit, bounded by the destination's log as the revision requires.
func (c *commit) sync(source commit, log *placedLog, config *protocol.Config) {
	most := config.OffsetAtMost(source.offset, log.logEnd(), log.highWatermark(), protocol.NoEpochEnd)
	if most < source.offset {
		if most <= log.logStart() {
			return // no record precedes it, so its epoch is unknown
		}
		source.epoch = log.epoch
	}
	*c = commit{config.OffsetAtLeast(most, log.logStart()), source.epoch, true}
}

// resumeAt applies the consumer's rules for finding its position, and counts what it skips and reads again.
func (m *move) resumeAt(e *placedEvent, old, committed commit, reset string) {
	if committed.epoch > e.here.leaderEpoch {
		return // a consumer ignores metadata older than its committed epoch, and never finds the leader
	}
	m.done, m.before, m.resume, m.how = true, old.offset, committed.offset, atCommitted
	switch {
	case committed.offset < 0:
		m.how = noOffset
	case committed.epoch >= 0 && committed.synced && committed.offset > e.common && e.common >= e.here.logStart():
		m.how, m.resume = atDivergence, e.common
	case committed.offset < e.here.logStart() || committed.offset > e.here.logEnd():
		m.how = outOfRange
	}
	if m.how == noOffset || m.how == outOfRange {
		if m.resume = e.here.logStart(); reset == "latest" {
			m.resume = e.here.highWatermark()
		}
	}
	if old.offset < 0 { // it has read nothing
		m.before = min(e.there.logStart(), e.here.logStart())
	}
	read := min(m.before, e.common)
	e.ahead.count(&m.again, m.resume, read)
	e.ahead.count(&m.skipped, read, m.resume)
	m.deleted = max(e.here.logStart()-read, 0)
	m.skipped.records += m.deleted
}
