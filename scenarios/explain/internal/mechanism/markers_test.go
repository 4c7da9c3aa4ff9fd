package mechanism

import (
	"testing"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
)

// A broker's producer state keeps a transaction open after its batch has been compacted away. A refill from the source changes nothing
// either. Only a batch that the source no longer had shows another bug.
func TestMissedMarkerOfACompactedBatch(t *testing.T) {
	s := sceneIn(t, "../../../corpus/limits/variants/replica-misses-an-abort-before-a-commit.scn", "", "client-transactions")
	copied := s.here.first(appended(event.FromMirror))
	batch := typed.AsAppended(copied).Batch
	spare := s.history.after(copied).where(by(copied.Node), func(e *event.Event) bool { return e.Kind.Group() == event.MirrorEvents })
	sourceCompacts := s.history.first(compactionOf(batch.Base))
	late := spare.after(sourceCompacts)
	compaction := typed.Compacted{Partition: s.partition, BaseOffset: batch.Base, End: batch.Last + 1, ByKey: true}
	refill := typed.Refilled{Partition: s.partition, Batch: batch, BaseOffset: batch.Base, End: batch.Last + 1}
	for _, c := range []struct {
		name     string
		cutAt    *event.Event // a truncation, after which the broker reads its source again
		refillAt *event.Event
		isLimit  bool
	}{
		{"no refill", nil, nil, true},
		{"the source has the batch", nil, spare.before(sourceCompacts).last(), true},
		{"the source may have compacted it after the read", nil, &late[1], true},
		{"the source has compacted it before the read", &late[0], &late[1], false},
	} {
		changed := s.after(func(s *scene) {
			s.replace(spare.first(), compaction)
			if c.cutAt != nil {
				s.replace(c.cutAt, typed.Truncated{Partition: s.partition, LogEnd: batch.Last + 1, LogEndBefore: batch.Last + 1})
			}
			if c.refillAt != nil {
				s.replace(c.refillAt, refill)
			}
		})
		if got := changed.limit() != nil; got != c.isLimit {
			t.Errorf("%s: taken for a limit: %v, want %v", c.name, got, c.isLimit)
		}
	}
}
