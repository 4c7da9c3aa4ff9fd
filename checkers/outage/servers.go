package outage

import (
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
)

// Servers says which nodes the metadata logs have named, and when each cluster last changed. The zero value is empty, and a copy is
// independent.
type Servers struct {
	brokers id.Set
	control []id.Node     // the metadata logs, and the controllers that have been active; never changed in place
	changed []id.Duration // by cluster; never changed in place
}

// Note applies a record of the metadata log of cluster c.
func (s *Servers) Note(e *event.Event, c id.Cluster) {
	switch e.Kind {
	case event.BrokerChanged:
		s.brokers = s.brokers.With(typed.AsBrokerChanged(e).Broker)
	case event.PartitionChanged:
		s.brokers |= typed.AsPartitionChanged(e).Replicas
	case event.ControllerElected:
		s.addControl(typed.AsControllerElected(e).Controller)
	default:
		return
	}
	s.addControl(e.Node)
	if s.LastChange(c) != e.At {
		changed := make([]id.Duration, max(len(s.changed), int(c)+1))
		copy(changed, s.changed)
		changed[c], s.changed = e.At, changed
	}
}

func (s *Servers) addControl(n id.Node) {
	if !s.IsControl(n) {
		s.control = append(slices.Clip(s.control), n)
	}
}

// Brokers returns the brokers of all clusters.
func (s *Servers) Brokers() id.Set { return s.brokers }

// IsControl reports whether n is a metadata log, or a controller that has been active.
func (s *Servers) IsControl(n id.Node) bool { return slices.Contains(s.control, n) }

// LastChange returns when a leader, an ISR, a registration or the controller of cluster c last changed.
func (s *Servers) LastChange(c id.Cluster) id.Duration {
	if int(c) < len(s.changed) {
		return s.changed[c]
	}
	return 0
}
