package mechanism

import (
	"testing"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
)

// The violation names only the final leader. The follower that skipped the batch explains the loss only if it has led since the write.
func TestBlamesAFormerLeaderOnlyAfterTheWrite(t *testing.T) {
	const limit = "migration-follower-starts-above-a-record"
	s := sceneIn(t, "../../testdata/empty-follower-leads-for-a-while.scn", "", "loss-accounted")
	follower := s.here.last(truncated(event.BeyondLeader)).Node
	write := s.here.last(ownWrite)
	leads := is(func(change typed.PartitionChanged) bool { return change.Leader == follower })
	election := s.here.after(write).first(leads)
	if s.names(follower) || s.here.registeredLeader() == follower {
		t.Fatalf("the follower is named or still leads: %+v", s.facts)
	}
	if got := s.after(func(*scene) {}).limit(); got == nil || got.Name != limit {
		t.Fatalf("the unchanged history is taken for %v", got)
	}
	for _, c := range []struct {
		name   string
		change rewrite
	}{
		{"the follower never leads", without(leads)},
		{"the follower is elected only before the write", func(s *scene) {
			s.replace(s.here.before(write).last(leads), typed.AsPartitionChanged(election))
			without(leads, func(e *event.Event) bool { return e.Index > write.Index })(s)
		}},
		{"the follower is elected for another partition", func(s *scene) {
			elsewhere := typed.AsPartitionChanged(election)
			elsewhere.Partition.Index++
			s.replace(election, elsewhere)
		}},
	} {
		t.Run(c.name, func(t *testing.T) {
			if got := s.after(c.change).limit(); got != nil {
				t.Errorf("a loss with another cause is taken for %s: %+v", got.Name, s.facts)
			}
		})
	}
}

// The leader that wrote the batch had it. An ISR change under that leader is not an election.
func TestDoesNotBlameTheWriterForAnISRChange(t *testing.T) {
	s := sceneIn(t, "../../../corpus/limits/migration-follower-starts-above-a-record.scn", "", "durability")
	write := s.here.last(ownWrite)
	leads := is(func(change typed.PartitionChanged) bool { return change.Leader == write.Node })
	if !s.here.after(write).has(leads, changedBy(event.IsrChange)) {
		t.Fatal("the ISR does not change under the writer")
	}
	if s.blames(write.Node) {
		t.Errorf("the writer is blamed: %+v", s.facts)
	}
}
