package sim

import (
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
)

// An idle fetcher repeats one round: the leader's timer ends the long poll, an empty response goes out, and the next request is parked.
// The world records such rounds. Once a poll has had two equal ones, and nothing has happened to its partition since they began,
// further rounds would only postpone the timers that they arm. The world then postpones those itself, by whole periods. An event of the
// partition takes back the rounds that have not begun, so the poll keeps its phase. The one difference is that the request stays parked
// during the round trip of a skipped round.

// maxPollGap is the longest time for which the rounds of a poll are skipped. It bounds the delay of a change that has no event.
const maxPollGap = 30 * id.Second

// polls is what the world knows about idle fetches.
type polls struct {
	on        bool
	until     id.Duration // no round that ends later is skipped
	maxTrip   id.Duration // nor any with a longer round trip
	current   uint32      // the slot of the poll whose step is under way, plus one; 0 if there is none
	bySlot    []poll      // by the slot of the leader's timer
	byTopic   []topicPolls
	listed    int         // the total length of their lists
	anyChange id.Duration // the time of the last event or command that may concern any topic
}

// topicPolls is the state of one topic's polls.
type topicPolls struct {
	changed id.Duration // the time of the last event that may concern all of its partitions
	byIndex []partitionPolls
}

// partitionPolls is the state of one partition's polls.
type partitionPolls struct {
	changed id.Duration // the time of its last event that was no poll
	list    []uint32    // the slots of the polls that have skipped rounds since then
}

// poll is one fetcher's fetch of one partition.
type poll struct {
	last, previous round
	partition      id.Partition
	listed         bool
	awaits         wire.Body              // the message with which the last round goes on; nil if it is over
	seqs           [maxRoundTimers]uint64 // of the last round's timers, as long as nothing else has armed them
	skipped        id.Duration            // by how much they are postponed
}

// SkipPolls lets the world skip the rounds of idle fetches that end by time until, and whose response and next request take at most
// maxTrip together. A skipped round has no events, messages or choices. With until 0, no further rounds are skipped.
// It does nothing to a world with a quantum.
func (w *World) SkipPolls(until, maxTrip id.Duration) {
	if !w.polls.on && w.quantum == 0 {
		w.polls.on, w.polls.anyChange = true, w.now
	}
	w.polls.until, w.polls.maxTrip = until, maxTrip
}

func (p *polls) clone() polls {
	c := *p
	c.bySlot, c.byTopic = slices.Clone(p.bySlot), slices.Clone(p.byTopic)
	for i := range c.byTopic {
		partitions := slices.Clone(c.byTopic[i].byIndex)
		for k := range partitions {
			partitions[k].list = slices.Clone(partitions[k].list)
		}
		c.byTopic[i].byIndex = partitions
	}
	return c
}

func (p *polls) ofTopic(t id.Topic) *topicPolls {
	p.byTopic = reach(p.byTopic, int(t))
	return &p.byTopic[t]
}

func (p *polls) ofPartition(x id.Partition) *partitionPolls {
	t := p.ofTopic(x.Topic)
	t.byIndex = reach(t.byIndex, int(x.Index))
	return &t.byIndex[x.Index]
}

// reach extends s with zero values until it has index i.
func reach[T any](s []T, i int) []T {
	if i < len(s) {
		return s
	}
	return append(s, make([]T, i+1-len(s))...)
}

// skipRounds skips rounds from the one that the timer of entry e would begin, if it can, and reports whether it has.
func (w *World) skipRounds(e entry) bool {
	p := &w.polls
	if int(e.slot) >= len(p.bySlot) || len(w.catches) > 0 {
		return false
	}
	x := &p.bySlot[e.slot]
	if !w.repeats(x) {
		return false
	}
	by := (min(p.until, x.last.began+maxPollGap) - e.at) / x.last.period * x.last.period
	if by <= 0 {
		return false
	}
	w.postpone(x, by)
	if !x.listed {
		of := p.ofPartition(x.partition)
		of.list, x.listed = append(of.list, e.slot), true
		p.listed++
	}
	return true
}

// repeats reports whether the next round of x would be like its last two, and may be skipped.
func (w *World) repeats(x *poll) bool {
	a, b := &x.previous, &x.last
	if b.period == 0 || a.period != b.period || a.timers != b.timers || b.trip > w.polls.maxTrip {
		return false
	}
	for i, s := range b.timers[:b.count] {
		if t := &w.timers.slots[s]; !t.armed || t.seq != x.seqs[i] {
			return false
		}
	}
	return a.began > max(w.polls.anyChange, w.polls.ofTopic(x.partition.Topic).changed, w.polls.ofPartition(x.partition).changed)
}

// postpone moves the timers of x that nothing else has touched. A negative time moves them back.
func (w *World) postpone(x *poll, by id.Duration) {
	x.skipped += by
	for i, s := range x.last.timers[:x.last.count] {
		if t := &w.timers.slots[s]; t.armed && t.seq == x.seqs[i] {
			w.seq++
			t.at, t.seq, x.seqs[i] = t.at+by, w.seq, w.seq
			w.queueInTime(s)
		}
	}
}

// resumePollsFor resumes the polls that event e may concern.
func (w *World) resumePollsFor(e *event.Event) {
	switch {
	case e.Kind == event.FetchAnswered, e.Kind == event.MirrorFetched, e.Kind == event.BatchPolled: // only what a fetch has returned
	case e.Kind == event.PointReached: // a fault that strikes there has events of its own
	case e.Partition.Topic == 0:
		w.resumePolls()
	case e.Partition.Index == 0: // an event of a whole topic has that index too
		w.resumeTopic(w.polls.ofTopic(e.Partition.Topic))
	default:
		w.resumePartition(w.polls.ofPartition(e.Partition))
	}
}

// resumePollsForCommand resumes the polls that a command of the runner may concern.
func (w *World) resumePollsForCommand(b wire.Body) {
	if produce, ok := b.(*wire.ProduceCommand); ok && w.polls.on {
		w.resumePartition(w.polls.ofPartition(produce.Partition))
	} else {
		w.resumePolls()
	}
}

// resumePolls has every poll simulated again from its next round.
func (w *World) resumePolls() {
	w.polls.anyChange = w.now
	for i := 0; w.polls.listed > 0; i++ {
		w.resumeTopic(&w.polls.byTopic[i])
	}
}

func (w *World) resumeTopic(t *topicPolls) {
	t.changed = w.now
	for i := range t.byIndex {
		w.resumePartition(&t.byIndex[i])
	}
}

// resumePartition takes back the skipped rounds of a partition that have not begun.
func (w *World) resumePartition(p *partitionPolls) {
	p.changed = w.now
	for _, slot := range p.list {
		x := &w.polls.bySlot[slot]
		x.listed = false
		if x.skipped == 0 {
			continue
		}
		next := x.last.began + x.last.period + x.skipped
		if ahead := min(next-w.now, x.skipped) / x.last.period * x.last.period; ahead > 0 {
			w.postpone(x, -ahead)
		}
	}
	w.polls.listed -= len(p.list)
	p.list = p.list[:0]
}
