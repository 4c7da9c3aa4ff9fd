package host

import (
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/internal/plain"
	"mirrorsim/model/kip1279"
	"mirrorsim/model/leader"
	"mirrorsim/model/point"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// observed is what the host has seen the machine do. The events and failpoints come from it.
type observed struct {
	state   record.State // in the last record that the machine was given
	run     int32
	reason  record.Reason
	known   bool // it has been given one
	entered bool // it has stored that state, or acted on it

	announced    bool // the failpoints before the next command have been passed
	alignmentDue bool // the source has answered the lookup, so the next truncation is the one to the LME
	stop         stopProgress

	fetching        bool // between MirrorFetchStarted and MirrorFetchStopped
	newSource       bool // no fetch has gone to the source's leader since it was found
	sourceCreatedAt int64
	sourceHW        int64
	hasSourceHW     bool
}

// stateKnown is called just before the machine gets the reply to a read or a write of the state.
func (p partition) stateKnown(request leader.Kind, r *leader.Record) {
	s := &p.seen
	from, to := s.state, plain.RecordState(r.State)
	continues := s.entered && from == record.Preparing && to == from && r.Run == s.run // it has only stored a field of this run
	if r.Run != s.run || s.sourceCreatedAt == 0 {
		s.sourceCreatedAt = r.SourceCreatedAt
	}
	s.state, s.run, s.known = to, r.Run, true
	s.reason, _ = record.ParseReason(string(r.Reason))
	if to != from {
		p.source.timeouts, p.source.noTopic = 0, 0
	}
	switch {
	case request == leader.ReadState:
		s.entered, s.alignmentDue = false, false
	case !continues:
		p.enter(from)
	}
}

func (p partition) enter(from record.State) {
	s := &p.seen
	s.entered, s.stop = true, stopProgress{}
	s.alignmentDue = s.alignmentDue && s.state == record.Preparing
	if s.state == record.Preparing || s.state == record.Stopping {
		p.side.Drop()
	}
	p.Out.Report(typed.StateEntered{
		Partition:   p.id,
		Mirror:      p.mirror,
		Before:      from,
		State:       s.state,
		LeaderEpoch: p.replica.LeaderEpoch(),
		Run:         s.run,
	}.Pack())
	if !p.fetchOutstanding() {
		p.fetcherStopped()
	}
}

// actsOnState notes that the machine has entered the state that it has read, even though it has not stored it again.
func (p partition) actsOnState() {
	if p.seen.known && !p.seen.entered {
		p.enter(p.seen.state)
	}
}

// announce emits what the next command shows. It reports false if a failpoint comes first, and is then called again.
func (p partition) announce(c *leader.Command) bool {
	if p.seen.announced {
		p.seen.announced = false
		return true
	}
	switch c.Kind {
	case leader.Cancel, leader.Sleep:
	case leader.ReadState:
		p.pauseFetcher()
	case leader.WriteState:
		p.announceWrite(c.Record.State)
	case leader.Fetch:
		p.actsOnState()
		if p.seen.alignmentDue { // it has chosen to keep the whole log, which counts as a copy from now on
			p.truncate(p.replica.Log.End())
		}
	default:
		p.actsOnState()
	}
	p.seen.announced = len(p.points) > 0
	return !p.seen.announced
}

func (p partition) announceWrite(next kip1279.State) {
	if next != kip1279.Stopping { // clean-switch checks a stop only if the fetcher was running when STOPPING was stored
		p.pauseFetcher()
	}
	if p.seen.state == record.Preparing && next == kip1279.Mirroring {
		p.Out.Report(typed.Aligned{
			Partition:   p.id,
			Mirror:      p.mirror,
			LeaderEpoch: p.replica.LeaderEpoch(),
			LogEnd:      p.replica.Log.End(),
		}.Pack())
		p.points = append(p.points, point.ReplicasFollowed)
	}
	p.points = append(p.points, point.StateChosen)
}

// fetchOutstanding reports whether the machine can still get batches from a fetch that it has sent.
func (h *host) fetchOutstanding() bool {
	for i := range h.replies {
		if h.replies[i].Kind == leader.Fetch {
			return true
		}
	}
	return h.call(leader.Fetch) != nil
}

func (p partition) pauseFetcher() {
	if !p.fetchOutstanding() {
		p.fetcherStopped()
	}
}

func (p partition) fetcherStarted() {
	if s := &p.seen; s.newSource || !s.fetching {
		s.newSource, s.fetching = false, true
		p.Out.Report(typed.MirrorFetchStarted{
			Partition:   p.id,
			Mirror:      p.mirror,
			Source:      p.source.leader,
			FetchOffset: p.replica.Log.End(),
			LeaderEpoch: p.replica.LeaderEpoch(),
			SourceEpoch: p.source.leaderEpoch,
		}.Pack())
	}
}

func (p partition) fetcherStopped() {
	if s := &p.seen; s.fetching {
		s.fetching, s.hasSourceHW = false, false
		p.Out.Report(typed.MirrorFetchStopped{
			Partition:   p.id,
			Mirror:      p.mirror,
			LeaderEpoch: p.replica.LeaderEpoch(),
			LogEnd:      p.replica.Log.End(),
		}.Pack())
	}
}

// fetchDelivered is called after the machine has handled a fetch response, and before its commands run. The checkers take a response
// that matches as proof that the log is aligned. So they hear of it only after the machine has discarded a log that it cannot verify.
func (p partition) fetchDelivered(res *wire.FetchResponse, matches bool) {
	if p.otherIncarnation(res) {
		return // it says nothing about this log
	}
	if res.CreatedAt != 0 {
		p.seen.sourceCreatedAt = res.CreatedAt
	}
	if matches && len(p.commands) > 0 && p.commands[0].Kind == leader.Restart {
		discard := p.commands[0]
		p.commands = p.commands[1:]
		p.execute(discard)
	}
	p.Out.Report(typed.MirrorFetched{
		Partition:           p.id,
		Mirror:              p.mirror,
		Source:              p.source.leader,
		FetchOffset:         res.FetchOffset,
		SourceHighWatermark: res.HighWatermark,
		LeaderEpoch:         p.replica.LeaderEpoch(),
		SourceEpoch:         p.source.leaderEpoch,
		Code:                res.Code,
		Diverging:           res.Code == wire.OK && !matches,
	}.Pack())
	if res.Code == wire.OK || res.Code == wire.OffsetOutOfRange {
		p.seen.sourceHW, p.seen.hasSourceHW = res.HighWatermark, true
	}
	if matches {
		p.backOffs = 0
	}
}

func (p partition) setWritable(writable bool) {
	if p.access.Produce != writable {
		p.access.Produce = writable
		p.Out.Report(typed.WritableChanged{
			Partition:   p.id,
			Mirror:      p.mirror,
			LeaderEpoch: p.replica.LeaderEpoch(),
			Writable:    writable,
			Run:         p.seen.run,
		}.Pack())
	}
}

// op returns the Op that the events of one request to the coordinator share.
func (p partition) op(correlation uint32) uint32 { return event.OpOf(uint8(p.Self), correlation) }
