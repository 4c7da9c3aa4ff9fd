package scene

import (
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/record"
)

// past is a list of entries, newest first.
type past []*entry

// before returns the entries that are older than x, which is one of them.
func (p past) before(x *entry) past { return p[slices.Index(p, x)+1:] }

// latest returns the newest entry of a kind that passes the test, or nil.
func (p past) latest(kind event.Kind, test func(*entry) bool) *entry {
	for _, x := range p {
		if x.Kind == kind && test(x) {
			return x
		}
	}
	return nil
}

// origins returns the entries that the values in roots came from, each with the number of steps from the nearest root.
func (p past) origins(roots []*entry) map[*entry]int {
	steps := map[*entry]int{}
	for queue := slices.Clone(roots); len(queue) > 0; queue = queue[1:] {
		for _, source := range p.before(queue[0]).sourcesOf(queue[0]) {
			if source != nil && steps[source] == 0 {
				steps[source] = steps[queue[0]] + 1
				queue = append(queue, source)
			}
		}
	}
	return steps
}

// sourcesOf returns the entries that directly gave x its value. p precedes x. A source that p does not hold is nil.
func (p past) sourcesOf(x *entry) []*entry {
	switch {
	case x.Kind == event.Truncated && event.TruncateCause(x.Cause) == event.AlignedToLME:
		return []*entry{p.latest(event.LookupReturned, func(y *entry) bool { return y.Node == x.Node && y.To == 0 })}
	case x.Kind == event.LookupReturned && x.To == 0:
		return []*entry{p.latest(event.PositionStored, func(y *entry) bool { return y.cluster != x.cluster && y.BatchEpoch == x.BatchEpoch })}
	case x.Kind == event.PositionStored:
		return p.sourcesOfLME(x)
	case x.Kind == event.OffsetStored && record.CommitOrigin(x.Cause) == record.CommitMirror:
		return []*entry{p.latest(event.OffsetStored, func(y *entry) bool {
			return y.cluster != x.cluster && y.Peer == x.Peer && y.Offset == x.Offset
		})}
	}
	return nil
}

// sourcesOfLME returns the stop request behind an LME write, and the election of the stored epoch if that is the writer's own. If the
// same stop wrote an LME before, it adds that write and the crash that interrupted its writer.
func (p past) sourcesOfLME(x *entry) []*entry {
	stop := p.latest(event.IntentChanged, func(y *entry) bool { return y.cluster == x.cluster && record.Desired(y.To) == record.WantStopped })
	election := p.latest(event.PartitionChanged, func(y *entry) bool {
		began := y.cluster == x.cluster && y.LeaderEpoch == x.LeaderEpoch && event.ChangeCause(y.Cause) != event.IsrChange
		return began && x.BatchEpoch == x.LeaderEpoch
	})
	earlier := p.latest(event.PositionStored, func(y *entry) bool {
		return y.cluster == x.cluster && y.Mirror == x.Mirror && y.Sequence == x.Sequence && (stop == nil || y.Index > stop.Index)
	})
	crash := p.latest(event.Crashed, func(y *entry) bool { return earlier != nil && y.Node == earlier.Peer && y.Index > earlier.Index })
	return []*entry{stop, election, earlier, crash}
}
