package outage

import (
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
)

// Forever is the end of a fault that is still in force. A bound can be added to it, or subtracted from -Forever, without overflow.
const Forever id.Duration = 1 << 60

// Kind is the way in which a fault affects its target.
type Kind uint8

// The kinds of outage.
const (
	Down     Kind = iota // a node has crashed
	Hindered             // a node is paused or slow, or its disk is slow, full or broken
	Link                 // a link is cut or slow
	Message              // a message was lost, delayed or duplicated
	Corrupt              // a batch on a broker's disk is corrupt
)

// Target is what a fault affects. A later event about the same target ends or replaces the fault.
type Target struct {
	Kind      Kind
	From, To  id.Node         // the same for a fault of a node
	Hindrance event.Hindrance // if Hindered
	Batch     Batch           // if Corrupt
}

// Batch names a batch on a broker's disk.
type Batch struct {
	Partition id.Partition
	Base      int64
}

// Outage is the latest fault of a target.
type Outage struct {
	Target
	Active bool // no event has ended the fault yet
	Drops  bool // the fault loses messages

	Began uint64      // the event that began it
	Since id.Duration // from when the target has had such a fault without a break

	delay   id.Duration // that the fault adds while it is active
	settled id.Duration // when everything that the target's ended faults delayed has arrived
	dropped id.Duration // when an ended fault of the target last lost a message; -Forever if none has
}

// End returns the time at which the faults of the target stop having an effect. A lost message has one until its sender repeats it,
// which takes retry.
func (o *Outage) End(retry id.Duration) id.Duration {
	if o.Active {
		return Forever
	}
	return Residue(o, retry)
}

// Set has an Outage for each target that has had a fault. The zero value is empty, and slices.Clone copies a Set.
type Set []Outage

// Observe applies the fault that e begins or ends. It reports whether e begins one.
func (s *Set) Observe(e *event.Event) bool {
	on := Target{From: e.Node, To: e.Node}
	switch e.Kind {
	case event.Started:
		on.Kind = Down
		s.find(on).end(e.At)
		return false
	case event.Crashed:
		s.find(Target{Kind: Hindered, From: e.Node, To: e.Node, Hindrance: event.Paused}).end(e.At) // a pause ends with the process
		if typed.AsCrashed(e).Cause == event.DiskLost {
			s.EndCorruptions(e.Node, e.At, func(Batch) bool { return true })
		}
		on.Kind = Down
		return s.replace(Outage{Target: on, Active: true, Drops: true}, e)
	case event.NodeSet:
		fault := typed.AsNodeSet(e)
		on.Kind, on.Hindrance = Hindered, fault.Hindrance
		return s.replace(Outage{Target: on, Active: fault.Begins, delay: fault.Delay}, e)
	case event.LinkSet:
		link := typed.AsLinkSet(e)
		on.Kind, on.To = Link, link.To
		return s.replace(Outage{Target: on, Active: !link.Up || link.Delay > 0, Drops: !link.Up, delay: link.Delay}, e)
	case event.Caught:
		message := typed.AsCaught(e)
		on.Kind, on.To = Message, message.To
		s.replace(Outage{Target: on, Active: true, Drops: message.Became == event.Lost, delay: message.Delay}, e)
		s.find(on).end(e.At)
		return true
	case event.Corrupted:
		flip := typed.AsCorrupted(e)
		on.Kind, on.Batch = Corrupt, Batch{flip.Partition, flip.BaseOffset}
		return s.replace(Outage{Target: on, Active: flip.Corrupt}, e)
	}
	return false
}

// replace ends the fault of next's target, and begins next if it is active. It reports whether it is.
func (s *Set) replace(next Outage, e *event.Event) bool {
	next.Began, next.Since = e.Index, e.At
	o := s.find(next.Target)
	if o != nil && o.Active && o.Drops == next.Drops {
		next.Since = o.Since
	}
	o.end(e.At)
	switch {
	case !next.Active:
	case o == nil:
		next.settled, next.dropped = -Forever, -Forever
		*s = append(*s, next)
	default:
		next.settled, next.dropped = o.settled, o.dropped
		*o = next
	}
	return next.Active
}

// end ends the fault if it is active. o is nil for a target that has never had one.
func (o *Outage) end(now id.Duration) {
	if o != nil && o.Active {
		o.Active, o.settled = false, max(o.settled, now+o.delay)
		if o.Drops {
			o.dropped = now
		}
	}
}

// EndCorruptions ends the corruptions of the batches that a broker's disk has lost. No event of a fault tells of that.
func (s Set) EndCorruptions(broker id.Node, now id.Duration, isGone func(Batch) bool) {
	for i := range s {
		if o := &s[i]; o.Active && o.Kind == Corrupt && o.From == broker && isGone(o.Batch) {
			o.end(now)
		}
	}
}

// Active returns the fault that is in force on a target, or nil.
func (s Set) Active(on Target) *Outage {
	if o := s.find(on); o != nil && o.Active {
		return o
	}
	return nil
}

// Corrupts reports whether one of the brokers has a corrupt batch of a partition.
func (s Set) Corrupts(p id.Partition, among func(id.Node) bool) bool {
	return slices.ContainsFunc(s, func(o Outage) bool { return o.Active && o.Kind == Corrupt && o.Batch.Partition == p && among(o.From) })
}

// find returns the outage of a target, or nil. It copies no element, because every change of a link searches the whole set.
func (s Set) find(on Target) *Outage {
	for i := range s {
		if s[i].Target == on {
			return &s[i]
		}
	}
	return nil
}

// End returns the latest [Outage.End] of the targets that count, or -Forever if none of them has had a fault.
func (s Set) End(retry id.Duration, counts func(Target) bool) id.Duration {
	end := -Forever
	for i := range s {
		if counts(s[i].Target) {
			end = max(end, s[i].End(retry))
		}
	}
	return end
}

// Halts reports whether a node is down or paused.
func Halts(s Set, n id.Node) bool {
	return slices.ContainsFunc(s, func(o Outage) bool {
		return o.Active && o.From == n && (o.Kind == Down || o.Kind == Hindered && o.Hindrance == event.Paused)
	})
}

// Separates reports whether two nodes cannot exchange a request and its response, because one is halted or a link between them is cut.
func Separates(s Set, a, b id.Node) bool {
	return Halts(s, a) || Halts(s, b) || slices.ContainsFunc(s, func(o Outage) bool {
		return o.Active && o.Kind == Link && o.Drops && (o.From == a && o.To == b || o.From == b && o.To == a)
	})
}

// Fingerprint returns a hash of the active faults that does not depend on their order.
func (s Set) Fingerprint() (sum uint64) {
	for _, o := range s {
		if o.Active {
			link := event.Mix(^uint64(0), uint64(o.From)<<32|uint64(o.To))
			link = event.Mix(event.Mix(link, uint64(o.Batch.Partition.Word())), uint64(o.Batch.Base))
			sum += event.Mix(link, uint64(o.Kind)<<16|uint64(o.Hindrance)<<1|id.Bit64(o.Drops))
		}
	}
	return sum
}
