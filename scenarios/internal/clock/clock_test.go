package clock

import (
	"slices"
	"testing"

	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/setting"
	"mirrorsim/scenarios/internal/layout"
)

func observeAt(k *Clock, at id.Duration, x typed.Event) {
	e := x.Pack()
	e.At = at
	k.Observe(&layout.Layout{Cluster: []id.Cluster{0}, Settings: new(setting.Default())}, &e)
}

func TestOnlyPollsLeaveARunIdle(t *testing.T) {
	const now = 20 * id.Minute
	s := new(setting.Default())
	for _, c := range []struct {
		event typed.Event
		ago   id.Duration
		idle  bool
	}{
		{typed.FetchAnswered{}, id.Second, true},
		{typed.Crashed{}, settleTime - 1, false},
		{typed.Crashed{}, settleTime, true},
		{typed.StartMoved{}, id.Second, false},
		{typed.StartMoved{}, 5 * id.Minute, true},
	} {
		var k Clock
		observeAt(&k, now-c.ago, c.event)
		if got := k.Idle(s, now); got != c.idle {
			t.Errorf("%v after %T, idle is %t", c.ago, c.event, got)
		}
	}
}

func TestACommandIsRepeatedOnlyAfterActivity(t *testing.T) {
	x := expired{what: expiredRecords, upTo: 3}
	k := Clock{last: lastCheck{issued: []expired{x}}}
	if k.needsCommand(x) || !k.needsCommand(expired{what: expiredRecords, upTo: 4}) {
		t.Error("only the command that was not issued yet is needed")
	}
	observeAt(&k, id.Second, typed.Crashed{})
	if !k.needsCommand(x) {
		t.Error("the command is not repeated after a crash")
	}
}

func TestACloneOfAClockIsIndependent(t *testing.T) {
	k := Clock{schedule: newSchedule(1, id.Minute)}
	observeAt(&k, 0, typed.GroupStored{Group: 1, Active: true})
	clone := k.Clone()
	observeAt(&clone, id.Second, typed.GroupStored{Group: 1})
	clone.Stop()
	if g := (Group{Client: 1}); !k.offsets.active(g) || clone.offsets.active(g) {
		t.Error("the group must be active in the original only")
	}
	if slices.Equal(k.AppendState(nil), clone.AppendState(nil)) {
		t.Error("the stop is missing from the fingerprint")
	}
}
