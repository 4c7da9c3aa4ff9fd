package scene

import (
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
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
	switch fields := typed.Unpack(&x.Event).(type) {
	case typed.Truncated:
		if fields.Cause == event.AlignedToLME {
			return []*entry{p.latest(event.LookupReturned, func(y *entry) bool { return y.Node == x.Node && !failed(&y.Event) })}
		}
	case typed.LookupReturned:
		if fields.Code == wire.OK {
			return []*entry{p.latest(event.PositionStored, func(y *entry) bool {
				return y.cluster != x.cluster && typed.AsPositionStored(&y.Event).Epoch == fields.Epoch
			})}
		}
	case typed.PositionStored:
		return p.sourcesOfLME(x.cluster, fields)
	case typed.OffsetStored:
		if fields.Origin == record.CommitMirror {
			return []*entry{p.latest(event.OffsetStored, func(y *entry) bool {
				original := typed.AsOffsetStored(&y.Event)
				return y.cluster != x.cluster && original.Group == fields.Group && original.Offset == fields.Offset
			})}
		}
	}
	return nil
}

// sourcesOfLME returns the stop request behind an LME write, and the election of the stored epoch if that is the writer's own. If the
// same stop wrote an LME before, it adds that write and the crash that interrupted its writer.
func (p past) sourcesOfLME(cluster id.Cluster, lme typed.PositionStored) []*entry {
	stop := p.latest(event.IntentChanged, func(y *entry) bool {
		return y.cluster == cluster && typed.AsIntentChanged(&y.Event).Desired == record.WantStopped
	})
	election := p.latest(event.PartitionChanged, func(y *entry) bool {
		change := typed.AsPartitionChanged(&y.Event)
		began := y.cluster == cluster && change.LeaderEpoch == lme.LeaderEpoch && change.Cause != event.IsrChange
		return began && lme.Epoch == lme.LeaderEpoch
	})
	earlier := p.latest(event.PositionStored, func(y *entry) bool {
		write := typed.AsPositionStored(&y.Event)
		return y.cluster == cluster && write.Mirror == lme.Mirror && write.Run == lme.Run && (stop == nil || y.Index > stop.Index)
	})
	crash := p.latest(event.Crashed, func(y *entry) bool {
		return earlier != nil && y.Node == typed.AsPositionStored(&earlier.Event).Writer && y.Index > earlier.Index
	})
	return []*entry{stop, election, earlier, crash}
}
