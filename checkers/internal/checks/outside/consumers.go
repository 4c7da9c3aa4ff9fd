package outside

import (
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
)

// reader is a consumer on one partition.
type reader struct {
	place
	client id.Node
}

// position is where a consumer reads next.
type position struct {
	offset  int64
	at      int  // the consumer's last event on the partition
	resumed bool // that event gave it a committed offset
}

// checkConsumers follows each consumer's position. Polls and commits use it, and only a seek, or a reset to the log start, to the
// latest offset or to the committed offset moves it past records.
func (h *history) checkConsumers() {
	positions := map[reader]position{}
	for at := range h.events {
		e := &h.events[at]
		offset, ok := consumerOffset(e)
		if !ok {
			continue
		}
		who := reader{h.placeOf(e), e.Node}
		was := positions[who]
		if kind := h.jump(was, offset, e); kind != (anomaly{}) {
			h.report(property.ClientRecords, kind, evidence{who.place, was.at, at, Structural},
				"%s was at offset %d of %s, and went on with offset %d", h.clientName(at), was.offset, h.placeName(who.place), offset).at(was.offset)
		}
		next := position{offset: max(offset, 0), at: at}
		switch e.Kind {
		case event.OffsetValue: // a commit does not move the consumer
			next.offset = was.offset
		case event.ConsumerRead:
			next.offset = typed.AsConsumerRead(e).To
		case event.OffsetFetched:
			next.resumed = offset >= 0
		}
		positions[who] = next
	}
	h.checkCommits()
	for _, c := range h.requests {
		if c.admin.Request.Is(wire.OffsetCommit) && c.code == wire.OK {
			h.checkGroupEmpty(c)
		}
	}
}

// consumerOffset returns the offset that a consumer commits, moves to, reads from or resumes at, if e is such an event.
func consumerOffset(e *event.Event) (offset int64, ok bool) {
	switch e.Kind {
	case event.OffsetValue:
		commit := typed.AsOffsetValue(e)
		return commit.Offset, commit.Group == e.Node && commit.Stage == event.Requested
	case event.ConsumerMoved:
		move := typed.AsConsumerMoved(e)
		return move.Position, move.Code == wire.OK
	case event.ConsumerRead:
		return typed.AsConsumerRead(e).From, true
	case event.OffsetFetched:
		return typed.AsOffsetFetched(e).Offset, true
	}
	return 0, false
}

// jump names the anomaly of a consumer that was at one position and goes on with offset in e. It returns the zero value if there is none.
func (h *history) jump(was position, offset int64, e *event.Event) anomaly {
	ahead := offset > was.offset
	switch {
	case e.Kind == event.OffsetFetched, offset == was.offset:
	case e.Kind == event.ConsumerMoved && typed.AsConsumerMoved(e).Seek:
	case e.Kind == event.OffsetValue:
		if ahead {
			return commitAhead
		}
	case e.Kind == event.ConsumerMoved && !was.resumed:
		everywhere := place{anyCluster, e.Partition}
		if ahead && !typed.AsConsumerMoved(e).ResetsToLatest && !h.trimmed(everywhere, offset-1, 0) {
			return pollSkip
		}
	case ahead:
		return pollSkip
	default:
		return nonmonotonicPoll
	}
	return anomaly{}
}

// checkCommits requires the offset that a member takes for committed to be the one that it sent.
func (h *history) checkCommits() {
	type request struct {
		offset int64
		at     int
	}
	sent := map[reader]request{}
	for at := range h.events {
		e := &h.events[at]
		if e.Kind == event.ConsumerAssigned { // it forgets its commits, and fetches the offset again
			delete(sent, reader{h.placeOf(e), e.Node})
		}
		if e.Kind != event.OffsetValue {
			continue
		}
		commit := typed.AsOffsetValue(e)
		if commit.Group != e.Node {
			continue
		}
		who := reader{h.placeOf(e), e.Node}
		if commit.Stage == event.Requested {
			sent[who] = request{commit.Offset, at}
		} else if asked, ok := sent[who]; ok && asked.offset != commit.Offset {
			h.report(property.ClientMetadata, unsentCommit, evidence{who.place, asked.at, at, Structural},
				"%s takes offset %d of %s for committed, but it sent %d", h.clientName(at), commit.Offset, h.placeName(who.place), asked.offset)
		}
	}
}

// checkGroupEmpty requires that an operator reset no offset of an active group. A member was active throughout if it commits
// afterwards without having joined since the call.
func (h *history) checkGroupEmpty(reset *call) {
	group := reset.admin.Client
	sentLater := map[key]bool{}
	for at := reset.called; at < len(h.events); at++ {
		e := &h.events[at]
		if e.Node != group || h.placeOf(e).cluster != reset.cluster {
			continue
		}
		if e.Kind == event.GroupJoined {
			return
		}
		if e.Kind != event.OffsetValue {
			continue
		}
		commit, _ := h.valueOf(e)
		if commit.stage == event.Requested {
			sentLater[commit.key] = at > reset.returned
		} else if commit.stage == event.Acknowledged && sentLater[commit.key] {
			h.report(property.ClientMetadata, resetOfActiveGroup, evidence{reset.place, reset.returned, at, Derived},
				"the offset of group %s for %s was reset while the group had a member", h.Names.Node(group), h.placeName(reset.place)).
				dependsOn(reset.stored().Membership(group))
			return
		}
	}
}
