package failover_test

import (
	"testing"

	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

func TestGroupOffsetDefectsAreReported(t *testing.T) {
	mirrorCommits := func(at int64, epoch int32) func(*testing.T) []event.Event {
		return func(*testing.T) []event.Event {
			b := Mirrored()
			b.CommitStored(ClusterB, record.CommitMirror, at, epoch)
			return b.Events
		}
	}
	for _, d := range []Defect{
		{"above the high watermark", property.GroupOffset,
			[]string{"the mirror committed offset 4 (leader epoch 0) for group r1 in B/t-0, but that is above the high watermark 3"},
			mirrorCommits(4, 0)},
		{"another epoch", property.GroupOffset,
			[]string{"the mirror committed offset 2 (leader epoch 1) for group r1 in B/t-0, but the preceding batch is at offset 1 (leader " +
				"epoch 0, key=7 value=2)"}, mirrorCommits(2, 1)},
		{"no epoch", property.GroupOffset,
			[]string{"the mirror committed offset 2 (leader epoch -1) for group r1 in B/t-0, but the preceding batch is at offset 1 (leader " +
				"epoch 0, key=7 value=2)"}, mirrorCommits(2, -1)},
		{"lowered to the log start", property.GroupOffset,
			[]string{"the mirror committed offset 0 (leader epoch -1) for group r1 in B/t-0, but that is the log start offset, and the group " +
				"committed no lower offset at the source"}, mirrorCommits(0, -1)},
		{"below the log start", property.GroupOffset,
			[]string{"the mirror committed offset 1 (leader epoch 0) for group r1 in B/t-0, but that is below the log start offset 2"},
			func(*testing.T) []event.Event {
				b := Mirrored()
				b.On(B0, typed.StartMoved{LogStart: 2})
				b.CommitStored(ClusterB, record.CommitMirror, 1, 0)
				return b.Events
			}},
		{"passes over records", property.GroupOffset,
			[]string{"group r1 resumed at offset 2 in B/t-0, but it skipped 1 record that it never read, starting with offset 1 (leader epoch 0," +
				" key=7 value=2)"},
			func(*testing.T) []event.Event {
				b := Mirrored()
				b.Resume(ClusterA, -1)
				EditAll(b.Events, func(read *typed.ConsumerRead) { read.To = 1 })
				b.Resume(ClusterB, 2)
				return b.Events
			}},
		{"replaces a member's", property.GroupOffset,
			[]string{"offset 4 was committed after STOPPED, but the mirror committed offset 3 (leader epoch 0) for group r1 in B/t-0, " +
				"overwriting it"},
			replaces(record.CommitMember, record.CommitMirror)},
		{"replaces an admin's", property.GroupOffset,
			[]string{"offset 4 was committed after STOPPED, but the mirror committed offset 3 (leader epoch 0) for group r1 in B/t-0, " +
				"overwriting it"},
			replaces(record.CommitAdmin, record.CommitLower)},
		{"epoch above the cluster's", property.ClientEpoch,
			[]string{"group r1 has committed leader epoch 1 for offset 2 of B/t-0, but the partition's leader epoch is only 0"},
			mirrorCommits(2, 1)},
	} {
		t.Run(d.Name, Detects(d))
	}
}

// replaces is a history in which a commit made on B after STOPPED is replaced by another.
func replaces(first, then record.CommitOrigin) func(*testing.T) []event.Event {
	return func(*testing.T) []event.Event {
		b := Stopped()
		b.CommitStored(ClusterB, first, 4, 1)
		b.CommitStored(ClusterB, then, 3, 0)
		return b.Events
	}
}

// inAnotherCopy has r1 resume on B, and read nothing before the topic is deleted there and made again.
func inAnotherCopy(b *Builder) {
	b.StopMirror(ClusterB)
	b.Emit(R1, typed.GroupJoined{Cluster: ClusterB, Generation: 1})
	b.On(R1, typed.OffsetFetched{Cluster: ClusterB, Offset: 2})
	b.On(R1, typed.ConsumerMoved{Cluster: ClusterB, Position: 2})
	b.DeleteTopic(ClusterB)
	b.On(BLog, typed.TopicCreated{Partitions: 1, MinISR: 1})
	b.Elect(ClusterB, B0, event.PartitionCreated)
	for range 3 {
		b.Produce(P2, ClusterB, b.Data(P2, 1, -1, -1))
	}
	b.Consume(R1, ClusterB, 2)
}

func TestGroupOffsetHolds(t *testing.T) {
	for _, c := range []struct {
		name string
		want property.Status
		then func(b *Builder)
	}{
		{"within the log", property.Holds, func(b *Builder) { b.CommitStored(ClusterB, record.CommitMirror, 3, 0) }},
		{"at the log start, as at the source", property.Holds, func(b *Builder) { b.CommitStored(ClusterB, record.CommitMirror, 0, 0) }},
		{"raised to the log start", property.Holds, func(b *Builder) {
			b.On(B0, typed.StartMoved{LogStart: 2})
			b.CommitStored(ClusterA, record.CommitMember, 1, 0)
			b.CommitStored(ClusterB, record.CommitMirror, 2, -1)
		}},
		{"the source's has no epoch", property.Holds, func(b *Builder) {
			b.CommitStored(ClusterA, record.CommitAdmin, 2, -1)
			b.CommitStored(ClusterB, record.CommitMirror, 2, -1)
		}},
		{"an admin's commit is not bounded", property.NotExercised, func(b *Builder) { b.CommitStored(ClusterB, record.CommitAdmin, 9, -1) }},
		{"resumes where it has read", property.Holds, func(b *Builder) {
			b.Resume(ClusterA, -1)
			b.Resume(ClusterB, 3)
		}},
		{"an admin has passed over records", property.Holds, func(b *Builder) {
			b.CommitStored(ClusterB, record.CommitAdmin, 2, -1)
			b.Resume(ClusterB, 2)
		}},
		{"an admin has, of what was to come", property.Holds, func(b *Builder) {
			b.CommitStored(ClusterB, record.CommitAdmin, 4, -1)
			b.Produce(P1, ClusterA, b.Data(P1, 2, 7, 3))
			b.CatchUp(ClusterB)
			b.Resume(ClusterB, 4)
		}},
		{"its reset policy has", property.Holds, func(b *Builder) {
			b.Emit(R1, typed.GroupJoined{Cluster: ClusterB, Generation: 1})
			b.On(R1, typed.OffsetFetched{Cluster: ClusterB, Offset: -1})
			b.On(R1, typed.ConsumerMoved{Cluster: ClusterB, Position: 2})
			b.Resume(ClusterB, 2)
		}},
		{"goes on in another copy of the topic", property.NotExercised, inAnotherCopy},
		{"a commit after STOPPED that a start gives up", property.Holds, func(b *Builder) {
			b.StopMirror(ClusterB)
			b.CommitStored(ClusterB, record.CommitMember, 4, 1)
			b.Intent(ClusterB, record.WantMirroring)
			b.CommitStored(ClusterB, record.CommitMirror, 3, 0)
		}},
		{"a commit before the stop", property.Holds, func(b *Builder) {
			b.CommitStored(ClusterB, record.CommitMember, 2, 0)
			b.CommitStored(ClusterB, record.CommitMirror, 3, 0)
		}},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := Mirrored()
			c.then(b)
			if v := VerdictOf(t, Judge(t, b.Events), property.GroupOffset.String()); v.Status != c.want {
				t.Errorf("%v, want %v: %v", v.Status, c.want, v.Violations)
			}
		})
	}
}

// A commit arrives late, while the controller still names a leader that has lost its disk. The intact replica's log decides.
func TestLateCommitAfterTheLeaderLostItsDisk(t *testing.T) {
	for _, c := range []struct {
		name   string
		end    int64 // of both logs, before the loss
		offset int64
		epoch  int32
		want   string // "" if it holds
	}{
		{"within the log", 3, 3, 0, ""},
		{"above the high watermark", 3, 4, 0, "that is above the high watermark 3"},
		{"in another epoch", 3, 3, 1, "the preceding batch is at offset 2"},
		{"above a truncation", 2, 3, 0, "after the log was truncated to offset 2, but it did not lower it"},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := Mirrored()
			b.Report(event.ReportOffsetSync, B0)
			if c.end < 3 {
				b.Cut(ClusterB, c.end, event.Diverged)
			}
			b.RestartsWith(B0, event.DiskLost, 0)
			b.CommitStored(ClusterB, record.CommitMirror, c.offset, c.epoch)
			rules := TwoClusters
			rules.LowersOffsets = true
			s := JudgeBy(t, rules, b.Events)
			if c.want != "" {
				WantViolated(t, s, property.GroupOffset.String(), c.want)
			} else if v := VerdictOf(t, s, property.GroupOffset.String()); v.Status != property.Holds {
				t.Errorf("%v: %v", v.Status, v.Violations)
			}
		})
	}
}

// TestGroupReads: what a group reads a second time, on another cluster too, and what it passes over are counted.
func TestGroupReads(t *testing.T) {
	b := Mirrored()
	b.Resume(ClusterA, -1)
	b.Resume(ClusterB, 1)
	l := Judge(t, b.Events).Ledger()
	if again, skipped := l.Groups.GroupReads(R1, ClusterB, T0); again != 2 || skipped != 0 {
		t.Errorf("%d read again, %d passed over", again, skipped)
	}
	if again, _ := l.Groups.GroupReads(R1, ClusterA, T0); again != 0 {
		t.Errorf("%d read again on A", again)
	}
	if l.Clone().AppendState(nil) == nil || string(l.Clone().AppendState(nil)) != string(l.AppendState(nil)) {
		t.Error("the clone is another ledger")
	}
	b = Mirrored()
	b.Resume(ClusterB, 2)
	if _, skipped := Judge(t, b.Events).Ledger().Groups.GroupReads(R1, ClusterB, T0); skipped != 2 {
		t.Errorf("%d passed over", skipped)
	}
}

// An offset is committed when its record is below the high watermark of the partition on which its group is placed, and not before;
// how far another partition is does not matter. Of a group of which nothing was stored it is not known where it is placed.
func TestCommittedBelowTheHighWatermark(t *testing.T) {
	const above = "b0 treats offset 2 of group r1 in B/t-0 as committed, but the commit record ends at offset 2 in B/__consumer_offsets-1" +
		" on b0, above the high watermark 1"
	stored := func(end int64) typed.OffsetStored {
		return typed.OffsetStored{Group: R1, Offset: 2, Generation: 1, Origin: record.CommitMember, StoredEnd: end}
	}
	for _, c := range []struct {
		name string
		want string // "" if it holds
		tell func(b *Builder)
	}{
		{"below", "", func(b *Builder) {
			b.OffsetsLog(1, 0, 0)
			b.On(B0, stored(1))
			b.On(B0, typed.HighWatermark{Partition: id.Partition{Topic: TopicOffsets, Index: 1}, HighWatermark: 1, LogEnd: 1})
			b.On(B0, OffsetCommitted(stored(1)))
		}},
		{"above", above, func(b *Builder) {
			b.OffsetsLog(1, 0, 1)
			b.OffsetsLog(1, 1, 0)
			b.On(B0, stored(2))
			b.On(B0, OffsetCommitted(stored(2)))
		}},
		{"above, though another partition is farther", above, func(b *Builder) {
			b.OffsetsLog(0, 0, 1)
			b.OffsetsLog(0, 1, 2)
			b.OffsetsLog(1, 0, 1)
			b.OffsetsLog(1, 1, 0)
			b.On(B0, stored(2))
			b.OffsetsLog(0, 2, 3)
			b.On(B0, OffsetCommitted(stored(2)))
		}},
		{"of a group that has no record", "", func(b *Builder) {
			b.OffsetsLog(0, 0, 0)
			b.On(B0, OffsetCommitted(stored(1)))
		}},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := Mirrored()
			b.On(BLog, typed.TopicCreated{Topic: TopicOffsets, Partitions: 2, MinISR: 1, Flags: event.ConsumerOffsetsTopic})
			for i := range uint16(2) {
				b.On(BLog, typed.PartitionChanged{
					Partition: id.Partition{Topic: TopicOffsets, Index: i},
					Leader:    B0,
					ISR:       id.SetOf(B0),
					Replicas:  id.SetOf(B0),
				})
				b.On(B0, typed.BecameLeader{Partition: id.Partition{Topic: TopicOffsets, Index: i}})
			}
			c.tell(b)
			v := VerdictOf(t, Judge(t, b.Events), property.GroupOffset.String())
			switch {
			case c.want == "" && v.Count > 0:
				t.Errorf("%v", v.Violations)
			case c.want != "" && (v.Count != 1 || v.Violations[0].Sentence != c.want):
				t.Errorf("%v, want %q", v.Violations, c.want)
			}
		})
	}
}
