package host

import (
	"mirrorsim/model/id"
	"mirrorsim/model/leader"
	"mirrorsim/model/mirror/internal/sourceleader"
)

// sourceState is what the host knows about the source's brokers, which it asks in turn. One broker may be down or have stale metadata,
// so a single bad result proves nothing.
type sourceState struct {
	leader      id.Node // found last, or id.None
	leaderEpoch int32
	newest      sourceleader.Tracker

	turn                 uint8
	asked                id.Node // the broker whose turn it is
	timeouts             uint8   // consecutive
	noTopic, noPartition id.Set  // the brokers that have said so since any said otherwise
}

func (p partition) nextSourceBroker() id.Node {
	m := p.Image.Mirror(p.mirror)
	if m == nil || len(m.Bootstrap) == 0 {
		return id.None
	}
	p.source.turn++
	p.source.asked = m.Bootstrap[int(p.source.turn)%len(m.Bootstrap)]
	return p.source.asked
}

// sourceTimedOut counts a timeout, and reports whether the source now counts as unreachable.
func (p partition) sourceTimedOut() bool {
	s := &p.source
	s.timeouts++
	s.noTopic = 0
	if id.Duration(s.timeouts)*p.Settings.FetchTimeout < p.Settings.SourceTimeout {
		return false
	}
	s.timeouts = 0
	return true
}

// sourceAnswered notes the answer of the broker that was asked last, and returns why the request has failed, or "".
func (p partition) sourceAnswered(cluster id.Cluster, noTopic, noPartition bool) leader.Reason {
	s, m := &p.source, p.Image.Mirror(p.mirror)
	s.timeouts = 0
	if m == nil {
		return ""
	}
	unanimous := func(brokers *id.Set, says bool) bool {
		if !says {
			*brokers = 0
			return false
		}
		if *brokers = brokers.With(s.asked); brokers.Len() < len(m.Bootstrap) {
			return false
		}
		*brokers = 0
		return true
	}
	switch deleted, missing := unanimous(&s.noTopic, noTopic), unanimous(&s.noPartition, noPartition); {
	case cluster != m.Source:
		return leader.SourceReplaced
	case deleted:
		return leader.SourceDeleted
	case missing:
		return leader.PartitionMissing
	}
	return ""
}
