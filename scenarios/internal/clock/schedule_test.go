package clock

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/model/id"
)

type check struct {
	At       id.Duration
	Clusters []id.Cluster
}

func nextChecks(s schedule, n int) (list []check) {
	for range n {
		list = append(list, check{At: s.next})
		list[len(list)-1].Clusters = s.pass(s.next)
	}
	return list
}

func TestEachClusterKeepsItsPhase(t *testing.T) {
	s := newSchedule(2, 10)
	if diff := cmp.Diff([]check{{10, []id.Cluster{0, 1}}, {20, []id.Cluster{0, 1}}}, nextChecks(s, 2)); diff != "" {
		t.Errorf("by default (-want +got):\n%s", diff)
	}
	s.setPhase(1, 3)
	if diff := cmp.Diff([]check{{3, []id.Cluster{1}}, {10, []id.Cluster{0}}, {13, []id.Cluster{1}}}, nextChecks(s, 3)); diff != "" {
		t.Errorf("with a phase (-want +got):\n%s", diff)
	}
	s.pass(1000)
	if first, later := s.next, s.firstFrom(2004); first != 1003 || later != 2010 {
		t.Errorf("after a skip, the next check is at %d, and the first from 2004 on is at %d", first, later)
	}
}

func TestARestartAddsOneCheck(t *testing.T) {
	s := newSchedule(2, id.Minute)
	s.restarted(1, 10*id.Second)
	s.restarted(1, 10*id.Second)
	want := []check{{40 * id.Second, []id.Cluster{1}}, {id.Minute, []id.Cluster{0, 1}}, {2 * id.Minute, []id.Cluster{0, 1}}}
	if diff := cmp.Diff(want, nextChecks(s, 3)); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestAPeriodOfZeroHasNoChecks(t *testing.T) {
	s := newSchedule(2, 0)
	s.restarted(0, id.Second)
	if s.next != Never || s.firstFrom(5) != Never {
		t.Errorf("%+v", s)
	}
}
