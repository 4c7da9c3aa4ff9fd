package checkers

import (
	"testing"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// commitStored has cluster c's coordinator store a commit for group r1.
func (b *builder) commitStored(c id.Cluster, origin record.CommitOrigin, offset int64, epoch int32) {
	stored := typed.OffsetStored{
		Group:      r1,
		Offset:     offset,
		Epoch:      epoch,
		Generation: -1,
		Origin:     origin,
		StoredEnd:  1,
	}
	if origin == record.CommitMirror || origin == record.CommitLower {
		stored.Mirror = mirrorM
	}
	b.on(brokers(c)[0], stored)
	b.on(brokers(c)[0], offsetCommitted(stored))
}

// resume has r1, the member of its group on cluster c, go on from a committed offset and read to the high watermark.
func (b *builder) resume(c id.Cluster, offset int64) {
	b.emit(r1, typed.GroupJoined{Cluster: c, Generation: 1})
	b.on(r1, typed.OffsetFetched{Cluster: c, Offset: offset})
	b.on(r1, typed.ConsumerMoved{Cluster: c, Position: max(offset, 0), Epoch: -1})
	b.consume(r1, c, max(offset, 0))
}

func TestGroupOffsetDefectsAreReported(t *testing.T) {
	mirrorCommits := func(at int64, epoch int32) func(*testing.T) []event.Event {
		return func(*testing.T) []event.Event {
			b := mirrored()
			b.commitStored(clusterB, record.CommitMirror, at, epoch)
			return b.events
		}
	}
	for _, d := range []defect{
		{"above the high watermark", GroupOffset,
			[]string{"the mirror committed offset 4 (leader epoch 0) for group r1 in B/t-0, but that is above the high watermark 3"},
			mirrorCommits(4, 0)},
		{"another epoch", GroupOffset,
			[]string{"the mirror committed offset 2 (leader epoch 1) for group r1 in B/t-0, but the preceding batch is at offset 1 (leader " +
				"epoch 0, key=7 value=2)"}, mirrorCommits(2, 1)},
		{"no epoch", GroupOffset,
			[]string{"the mirror committed offset 2 (leader epoch -1) for group r1 in B/t-0, but the preceding batch is at offset 1 (leader " +
				"epoch 0, key=7 value=2)"}, mirrorCommits(2, -1)},
		{"lowered to the log start", GroupOffset,
			[]string{"the mirror committed offset 0 (leader epoch -1) for group r1 in B/t-0, but that is the log start offset, and the group " +
				"committed no lower offset at the source"}, mirrorCommits(0, -1)},
		{"below the log start", GroupOffset,
			[]string{"the mirror committed offset 1 (leader epoch 0) for group r1 in B/t-0, but that is below the log start offset 2"},
			func(*testing.T) []event.Event {
				b := mirrored()
				b.on(b0, typed.StartMoved{LogStart: 2})
				b.commitStored(clusterB, record.CommitMirror, 1, 0)
				return b.events
			}},
		{"passes over records", GroupOffset,
			[]string{"group r1 resumed at offset 2 in B/t-0, but it skipped 1 record that it never read, starting with offset 1 (leader epoch 0," +
				" key=7 value=2)"},
			func(*testing.T) []event.Event {
				b := mirrored()
				b.resume(clusterA, -1)
				editAll(b.events, func(read *typed.ConsumerRead) { read.To = 1 })
				b.resume(clusterB, 2)
				return b.events
			}},
		{"replaces a member's", GroupOffset,
			[]string{"offset 4 was committed after STOPPED, but the mirror committed offset 3 (leader epoch 0) for group r1 in B/t-0, " +
				"overwriting it"},
			replaces(record.CommitMember, record.CommitMirror)},
		{"replaces an admin's", GroupOffset,
			[]string{"offset 4 was committed after STOPPED, but the mirror committed offset 3 (leader epoch 0) for group r1 in B/t-0, " +
				"overwriting it"},
			replaces(record.CommitAdmin, record.CommitLower)},
		{"epoch above the cluster's", ClientEpoch,
			[]string{"group r1 has committed leader epoch 1 for offset 2 of B/t-0, but the partition's leader epoch is only 0"},
			mirrorCommits(2, 1)},
	} {
		t.Run(d.name, d.run)
	}
}

// replaces is a history in which a commit made on B after STOPPED is replaced by another.
func replaces(first, then record.CommitOrigin) func(*testing.T) []event.Event {
	return func(*testing.T) []event.Event {
		b := stopped()
		b.commitStored(clusterB, first, 4, 1)
		b.commitStored(clusterB, then, 3, 0)
		return b.events
	}
}

// inAnotherCopy has r1 resume on B, and read nothing before the topic is deleted there and made again.
func inAnotherCopy(b *builder) {
	b.stopMirror(clusterB)
	b.emit(r1, typed.GroupJoined{Cluster: clusterB, Generation: 1})
	b.on(r1, typed.OffsetFetched{Cluster: clusterB, Offset: 2})
	b.on(r1, typed.ConsumerMoved{Cluster: clusterB, Position: 2})
	b.deleteTopic(clusterB)
	b.on(bLog, typed.TopicCreated{Partitions: 1, MinISR: 1})
	b.elect(clusterB, b0, event.PartitionCreated)
	for range 3 {
		b.produce(p2, clusterB, b.data(p2, 1, -1, -1))
	}
	b.consume(r1, clusterB, 2)
}

func TestGroupOffsetHolds(t *testing.T) {
	for _, c := range []struct {
		name string
		want Status
		then func(b *builder)
	}{
		{"within the log", Holds, func(b *builder) { b.commitStored(clusterB, record.CommitMirror, 3, 0) }},
		{"at the log start, as at the source", Holds, func(b *builder) { b.commitStored(clusterB, record.CommitMirror, 0, 0) }},
		{"raised to the log start", Holds, func(b *builder) {
			b.on(b0, typed.StartMoved{LogStart: 2})
			b.commitStored(clusterA, record.CommitMember, 1, 0)
			b.commitStored(clusterB, record.CommitMirror, 2, -1)
		}},
		{"the source's has no epoch", Holds, func(b *builder) {
			b.commitStored(clusterA, record.CommitAdmin, 2, -1)
			b.commitStored(clusterB, record.CommitMirror, 2, -1)
		}},
		{"an admin's commit is not bounded", NotExercised, func(b *builder) { b.commitStored(clusterB, record.CommitAdmin, 9, -1) }},
		{"resumes where it has read", Holds, func(b *builder) {
			b.resume(clusterA, -1)
			b.resume(clusterB, 3)
		}},
		{"an admin has passed over records", Holds, func(b *builder) {
			b.commitStored(clusterB, record.CommitAdmin, 2, -1)
			b.resume(clusterB, 2)
		}},
		{"an admin has, of what was to come", Holds, func(b *builder) {
			b.commitStored(clusterB, record.CommitAdmin, 4, -1)
			b.produce(p1, clusterA, b.data(p1, 2, 7, 3))
			b.catchUp(clusterB)
			b.resume(clusterB, 4)
		}},
		{"its reset policy has", Holds, func(b *builder) {
			b.emit(r1, typed.GroupJoined{Cluster: clusterB, Generation: 1})
			b.on(r1, typed.OffsetFetched{Cluster: clusterB, Offset: -1})
			b.on(r1, typed.ConsumerMoved{Cluster: clusterB, Position: 2})
			b.resume(clusterB, 2)
		}},
		{"goes on in another copy of the topic", NotExercised, inAnotherCopy},
		{"a commit after STOPPED that a start gives up", Holds, func(b *builder) {
			b.stopMirror(clusterB)
			b.commitStored(clusterB, record.CommitMember, 4, 1)
			b.intent(clusterB, record.WantMirroring)
			b.commitStored(clusterB, record.CommitMirror, 3, 0)
		}},
		{"a commit before the stop", Holds, func(b *builder) {
			b.commitStored(clusterB, record.CommitMember, 2, 0)
			b.commitStored(clusterB, record.CommitMirror, 3, 0)
		}},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := mirrored()
			c.then(b)
			if v := verdictOf(t, judge(t, b.events), GroupOffset.String()); v.Status != c.want {
				t.Errorf("%v, want %v: %v", v.Status, c.want, v.Violations)
			}
		})
	}
}

// TestGroupReads: what a group reads a second time, on another cluster too, and what it passes over are counted.
func TestGroupReads(t *testing.T) {
	b := mirrored()
	b.resume(clusterA, -1)
	b.resume(clusterB, 1)
	l := judge(t, b.events).Ledger()
	if again, skipped := l.GroupReads(r1, clusterB, t0); again != 2 || skipped != 0 {
		t.Errorf("%d read again, %d passed over", again, skipped)
	}
	if again, _ := l.GroupReads(r1, clusterA, t0); again != 0 {
		t.Errorf("%d read again on A", again)
	}
	if l.Clone().AppendState(nil) == nil || string(l.Clone().AppendState(nil)) != string(l.AppendState(nil)) {
		t.Error("the clone is another ledger")
	}
	b = mirrored()
	b.resume(clusterB, 2)
	if _, skipped := judge(t, b.events).Ledger().GroupReads(r1, clusterB, t0); skipped != 2 {
		t.Errorf("%d passed over", skipped)
	}
}

// offsetsLog has b0 append a record of __consumer_offsets-i on B, and b0 and b1 hold it up to the high watermark to.
func (b *builder) offsetsLog(i uint16, base, to int64) {
	p := id.Partition{Topic: topicOffsets, Index: i}
	group := record.Group{Client: []id.Node{p1, r1}[i], Name: "g"}
	x := record.NewGroups([]record.GroupRecord{{Kind: record.OffsetCommit, Group: group}}).At(base, 0)
	b.on(b0, typed.Appended{
		Partition:    p,
		BaseOffset:   base,
		LogEnd:       base + 1,
		ProducerID:   -1,
		BaseSequence: -1,
		Origin:       event.FromInternal,
		Batch:        x,
	})
	if to > 0 {
		b.on(b0, typed.HighWatermark{Partition: p, HighWatermark: to, LogEnd: base + 1})
	}
}

// An offset is committed when its record is below the high watermark of the partition on which its group is placed, and not before;
// how far another partition is does not matter. Of a group of which nothing was stored it is not known where it is placed.
func TestCommittedBelowTheHighWatermark(t *testing.T) {
	const above = "b0 treats offset 2 of group r1 in B/t-0 as committed, but the commit record ends at offset 2 in B/__consumer_offsets-1" +
		" on b0, above the high watermark 1"
	stored := func(end int64) typed.OffsetStored {
		return typed.OffsetStored{Group: r1, Offset: 2, Generation: 1, Origin: record.CommitMember, StoredEnd: end}
	}
	for _, c := range []struct {
		name string
		want string // "" if it holds
		tell func(b *builder)
	}{
		{"below", "", func(b *builder) {
			b.offsetsLog(1, 0, 0)
			b.on(b0, stored(1))
			b.on(b0, typed.HighWatermark{Partition: id.Partition{Topic: topicOffsets, Index: 1}, HighWatermark: 1, LogEnd: 1})
			b.on(b0, offsetCommitted(stored(1)))
		}},
		{"above", above, func(b *builder) {
			b.offsetsLog(1, 0, 1)
			b.offsetsLog(1, 1, 0)
			b.on(b0, stored(2))
			b.on(b0, offsetCommitted(stored(2)))
		}},
		{"above, though another partition is farther", above, func(b *builder) {
			b.offsetsLog(0, 0, 1)
			b.offsetsLog(0, 1, 2)
			b.offsetsLog(1, 0, 1)
			b.offsetsLog(1, 1, 0)
			b.on(b0, stored(2))
			b.offsetsLog(0, 2, 3)
			b.on(b0, offsetCommitted(stored(2)))
		}},
		{"of a group that has no record", "", func(b *builder) {
			b.offsetsLog(0, 0, 0)
			b.on(b0, offsetCommitted(stored(1)))
		}},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := mirrored()
			b.on(bLog, typed.TopicCreated{Topic: topicOffsets, Partitions: 2, MinISR: 1, Flags: event.ConsumerOffsetsTopic})
			for i := range uint16(2) {
				b.on(bLog, typed.PartitionChanged{
					Partition: id.Partition{Topic: topicOffsets, Index: i},
					Leader:    b0,
					ISR:       id.SetOf(b0),
					Replicas:  id.SetOf(b0),
				})
				b.on(b0, typed.BecameLeader{Partition: id.Partition{Topic: topicOffsets, Index: i}})
			}
			c.tell(b)
			v := verdictOf(t, judge(t, b.events), GroupOffset.String())
			switch {
			case c.want == "" && v.Count > 0:
				t.Errorf("%v", v.Violations)
			case c.want != "" && (v.Count != 1 || v.Violations[0].Sentence != c.want):
				t.Errorf("%v, want %q", v.Violations, c.want)
			}
		})
	}
}
