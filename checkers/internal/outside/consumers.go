package outside

import (
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
)

// reader is a consumer on one partition.
type reader struct {
	place
	client id.Node
}

// checkConsumers follows each consumer's position. Polls and commits use it, and only a reset to the log start, to the latest
// offset or to the committed offset moves it past records.
func (h *history) checkConsumers() {
	type position struct {
		offset int64
		at     int
	}
	positions := map[reader]position{}
	for at := range h.events {
		e := &h.events[at]
		commits := e.Kind == event.OffsetValue && e.Peer == e.Node && event.Stage(e.Cause) == event.Requested
		moves := e.Kind == event.ConsumerMoved && wire.Code(e.To) == wire.OK
		if !commits && !moves && e.Kind != event.ConsumerRead && e.Kind != event.OffsetFetched {
			continue
		}
		who := reader{h.placeOf(e), e.Node}
		was, next, anomaly := positions[who], max(e.Offset, 0), ""
		switch everywhere := (place{anyCluster, e.Partition}); {
		case e.Kind == event.OffsetFetched, e.Offset == was.offset:
		case commits:
			if next = was.offset; e.Offset > was.offset {
				anomaly = "commit-ahead"
			}
		case moves && (h.events[was.at].Kind != event.OffsetFetched || h.events[was.at].Offset < 0):
			if e.Offset > was.offset && e.Sequence == 0 && !h.trimmed(everywhere, e.Offset-1, 0) {
				anomaly = "poll-skip"
			}
		case e.Offset > was.offset:
			anomaly = "poll-skip"
		default:
			anomaly = "nonmonotonic-poll"
		}
		if anomaly != "" {
			h.report(property.ClientRecords, anomaly, evidence{who.place, was.at, at, Structural}, "%s was at offset %d of %s, and went on with offset %d",
				h.clientName(at), was.offset, h.placeName(who.place), e.Offset)
		}
		if e.Kind == event.ConsumerRead {
			next = e.End
		}
		positions[who] = position{next, at}
	}
	h.checkCommits()
	for _, c := range h.requests {
		if wire.API(h.events[c.called].To) == wire.OffsetCommit && c.code == wire.OK {
			h.checkGroupEmpty(c)
		}
	}
}

// checkCommits requires the offset that a member takes for committed to be the one that it sent.
func (h *history) checkCommits() {
	sent := map[reader]int{}
	for at := range h.events {
		e := &h.events[at]
		if e.Kind == event.ConsumerAssigned { // it forgets its commits, and fetches the offset again
			delete(sent, reader{h.placeOf(e), e.Node})
		}
		if e.Kind != event.OffsetValue || e.Peer != e.Node {
			continue
		}
		who := reader{h.placeOf(e), e.Node}
		if event.Stage(e.Cause) == event.Requested {
			sent[who] = at
		} else if asked, ok := sent[who]; ok && h.events[asked].Offset != e.Offset {
			h.report(property.ClientMetadata, "unsent-commit", evidence{who.place, asked, at, Structural},
				"%s takes offset %d of %s for committed, but it sent %d", h.clientName(at), e.Offset, h.placeName(who.place), h.events[asked].Offset)
		}
	}
}

// checkGroupEmpty requires that an operator reset no offset of an active group. A member was active throughout if it commits
// afterwards without having joined since the call.
func (h *history) checkGroupEmpty(reset *call) {
	group := h.events[reset.called].Peer
	sentLater := map[key]bool{}
	for at := reset.called; at < len(h.events); at++ {
		e := &h.events[at]
		if e.Node != group || h.placeOf(e).cluster != reset.cluster {
			continue
		}
		if e.Kind == event.GroupJoined {
			return
		}
		if k, _, _ := h.valueOf(e); e.Kind == event.OffsetValue && event.Stage(e.Cause) == event.Requested {
			sentLater[k] = at > reset.returned
		} else if e.Kind == event.OffsetValue && event.Stage(e.Cause) == event.Acknowledged && sentLater[k] {
			h.report(property.ClientMetadata, "reset-of-active-group", evidence{reset.place, reset.returned, at, Derived},
				"the offset of group %s for %s was reset while the group had a member", h.Names.Node(group), h.placeName(reset.place))
			return
		}
	}
}
