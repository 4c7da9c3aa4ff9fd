package timeline

import (
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// unstoppedTopics finds the topics that a stop by pattern has left in its mirror, and that nothing has stopped since.
type unstoppedTopics struct {
	pending []typed.AdminCalled // the stops by pattern that await their response
	topics  []TopicOn
}

func (u *unstoppedTopics) observe(l *ledger.Ledger, e *event.Event) {
	switch e.Kind {
	case event.AdminCalled:
		if call := typed.AsAdminCalled(e); call.Patterns {
			u.pending = append(u.pending, call)
		}
	case event.AdminReturned:
		response := typed.AsAdminReturned(e)
		isAnswered := func(call typed.AdminCalled) bool { return call.Op == response.Op && call.Cluster == response.Cluster }
		if i := slices.IndexFunc(u.pending, isAnswered); i >= 0 && response.Code == wire.OK {
			u.addLeftBy(l, u.pending[i])
		}
		u.pending = slices.DeleteFunc(u.pending, isAnswered)
	case event.IntentChanged:
		if intent := typed.AsIntentChanged(e); intent.Desired == record.WantStopped {
			stopped := TopicOn{l.Cluster(e.Node), intent.Topic}
			u.topics = slices.DeleteFunc(u.topics, func(x TopicOn) bool { return x == stopped })
		}
	}
}

func (u *unstoppedTopics) addLeftBy(l *ledger.Ledger, stop typed.AdminCalled) {
	for _, t := range l.Metadata.Topics {
		if t.Mirror[stop.Cluster] == stop.Mirror && Follows(t.Desired[stop.Cluster]) {
			u.topics = append(u.topics, TopicOn{stop.Cluster, t.ID})
		}
	}
}
