package clock

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

func TestALateCommandRemovesOnlyWhatItsCheckSaw(t *testing.T) {
	type log = []*record.Batch
	before := func(offset int64) wire.Body { return &wire.RetentionCommand{Before: offset, ByClock: true} }
	keep := func(offsets ...int64) wire.Body { return &wire.CompactCommand{Keep: offsets, ExpireMarkers: true} }
	byKey := &wire.CompactCommand{}
	expire := &wire.OffsetRetentionCommand{Group: record.Group{Name: "g"}}

	abc := hourly("a b c")
	whole := record.NewData(record.NoProducer, -1, record.NoSequence, []record.Record{{Key: 1, Value: 1}, {Key: 2, Value: 2}}).At(0, 0)
	half := whole.Compact(func(i int) bool { return i == 1 })
	commit := func(group string, base int64) *record.Batch {
		return record.NewGroups([]record.GroupRecord{{Kind: record.OffsetCommit, Group: record.Group{Name: group}}}).At(base, 0)
	}
	old, pending := commit("g", 0), commit("g", 1)
	pending.ProducerID, pending.Transactional = 1, true
	marker := func(kind record.Control) *record.Batch { return record.NewMarker(kind, 1, 0, 0).At(2, 0) }

	for _, c := range []struct {
		name          string
		seen, now     log
		planned, want wire.Body
	}{
		{"retention after an append", abc, hourly("a b c d"), before(2), before(2)},
		{"retention after a corruption", abc, log{abc[0].Flipped(), abc[1], abc[2]}, before(2), before(2)},
		{"retention after a compaction", log{whole}, log{half}, before(2), before(2)},
		{"retention after offsets are reused", abc, hourly("a x y"), before(3), before(1)},
		{"retention after a refill", log{abc[0], abc[2]}, abc, before(3), before(1)},

		{"list for an unchanged log", abc, abc, keep(2), keep(2)},
		{"list after an append", abc, hourly("a b c dt COMMIT e"), keep(2), keep(2, 3, 4, 5)},
		{"list after a refill", abc[1:], abc, keep(2), keep(2, 0)},
		{"list after a refill inside a batch", log{half, abc[2]}, log{whole, abc[2]}, keep(2), keep(2, 0)},
		{"list after offsets are reused", abc, hourly("a x c"), keep(2), keep(2, 1)},
		{"list after a marker is replaced", log{marker(record.Abort)}, log{marker(record.Commit)}, keep(3), keep(3, 2)},

		{"by key with new records that stay", hourly("a a b"), hourly("a a b c c"), byKey, byKey},
		{"by key with a new superseded record", hourly("a a b"), hourly("a a b c c d"), byKey, nil},
		{"by key with a new aborted record", hourly("a a b"), hourly("a a b ct ABORT"), byKey, nil},

		{"offset after another group's commit", log{old}, log{old, commit("h", 1)}, expire, expire},
		{"offset after a commit", log{old}, log{old, commit("g", 1)}, expire, nil},
		{"offset after a COMMIT marker", log{old, pending}, log{old, pending, marker(record.Commit)}, expire, nil},
		{"offset after an ABORT marker", log{old, pending}, log{old, pending, marker(record.Abort)}, expire, expire},
	} {
		t.Run(c.name, func(t *testing.T) {
			cmd := checkedCommand{planned: c.planned, seen: c.seen}
			words := cmd.Words(nil)
			end := c.now[len(c.now)-1].Last + 1
			if diff := cmp.Diff(c.want, cmd.Restrict(c.now, end)); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
			if !slices.Equal(words, cmd.Words(nil)) {
				t.Error("Restrict changed the command, which forks share")
			}
		})
	}
}

func TestSeenBatchesAreInTheFingerprint(t *testing.T) {
	x := checkedCommand{planned: &wire.CompactCommand{}, seen: hourly("a b")}
	y := checkedCommand{planned: x.planned, seen: hourly("a c")}
	if slices.Equal(x.Words(nil), y.Words(nil)) {
		t.Error("commands that have seen different records have the same words")
	}
}
