package suitetest_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/liveness"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// more are histories of failures, pauses, deletions and readers with a core, and what is pending there; accepted waits have
// a star.
var more = []struct {
	name string
	make func() *Builder
	core id.Set
	want []string
}{
	{"FAILED with a reason is an end", func() *Builder {
		b := Mirrored()
		b.Fail(ClusterB, record.SourceUnreachable)
		return b
	}, wholeCore, nil},
	{"FAILED without a reason", func() *Builder {
		b := Mirrored()
		b.Fail(ClusterB, record.NoReason)
		return b
	}, wholeCore, []string{"reaches-desired: B/t-0 is FAILED with no recorded error instead of MIRRORING"}},
	{"FAILED, and to be stopped", func() *Builder {
		b := Mirrored()
		b.Fail(ClusterB, record.SourceUnreachable)
		b.Want(ClusterB, record.WantStopped)
		return b
	}, wholeCore, []string{
		"becomes-writable: B/t-0 should be stopped but is not writable: b0 is the leader in epoch 0 and rejects writes"}},
	{"paused", Paused, wholeCore, nil},
	{"to be paused", func() *Builder {
		b := Mirrored()
		b.Want(ClusterB, record.WantPaused)
		return b
	}, wholeCore, []string{"reaches-desired: B/t-0 is MIRRORING instead of PAUSED"}},
	{"its mirror was deleted", func() *Builder {
		b := Stopped()
		b.DeleteMirror(ClusterB)
		return b
	}, wholeCore, nil},
	{"its mirror was deleted, and its entry is still there, and its leader has not heard of it", func() *Builder {
		b := Stopped()
		b.On(BLog, typed.IntentChanged{Topic: TopicT, Mirror: MirrorM})
		b.On(B0, typed.WritableChanged{Mirror: MirrorM})
		return b
	}, wholeCore, []string{"reaches-desired: B/t-0 is STOPPED instead of UNKNOWN",
		"becomes-writable: B/t-0 should be an ordinary topic but is not writable: b0 is the leader in epoch 1 and rejects writes"}},
	{"alignment waits for a replica that is down for good", func() *Builder {
		b := Mirrored()
		b.UncleanSupport()
		b.Intent(ClusterB, record.WantMirroring)
		b.Store(ClusterB, record.UleRecovery)
		b.Elect(ClusterB, B0, event.EpochBump)
		b.Register(ClusterB, event.IsrChange, id.SetOf(B0))
		return b
	}, wholeCore.Without(B1), []string{"*reaches-desired: B/t-0 is ULE_RECOVERY instead of MIRRORING",
		"*lag-drains: B/t-0 has had no fetch response from its source in leader epoch 1"}},
	{"the same without unclean-election support", func() *Builder {
		b := Mirrored()
		b.Store(ClusterB, record.UleRecovery)
		b.Register(ClusterB, event.IsrChange, id.SetOf(B0))
		return b
	}, wholeCore.Without(B1), []string{"reaches-desired: B/t-0 is ULE_RECOVERY instead of MIRRORING"}},
	{"a consumer has read all", func() *Builder {
		b := Mirrored()
		b.Consume(R1, ClusterB, 0)
		return b
	}, wholeCore, nil},
	{"a consumer is behind", func() *Builder {
		b := Mirrored()
		b.Consume(R1, ClusterB, 0)
		b.On(R1, typed.ConsumerMoved{Cluster: ClusterB, Position: 1})
		return b
	}, wholeCore, []string{"consumer-progress: B/t-0 has consumer r1 stuck at offset 1, with the high watermark at 3"}},
	{"a consumer is beyond the end", func() *Builder {
		b := Mirrored()
		b.On(R1, typed.ConsumerMoved{Cluster: ClusterB, Position: 9})
		return b
	}, wholeCore, []string{"consumer-progress: B/t-0 has consumer r1 stuck at offset 9, with the high watermark at 3"}},
	{"a consumer has told its application of an error", func() *Builder {
		b := Mirrored()
		b.On(R1, typed.ConsumerMoved{Cluster: ClusterB, Position: 1, Code: wire.LogTruncation})
		return b
	}, wholeCore, nil},
	{"a group's member has no position", func() *Builder {
		b := Mirrored()
		b.On(R1, typed.ConsumerAssigned{Cluster: ClusterB})
		return b
	}, wholeCore, []string{"consumer-progress: B/t-0 has consumer r1 without a fetch position"}},
	{"a group's member has left", func() *Builder {
		b := Mirrored()
		b.On(R1, typed.ConsumerAssigned{Cluster: ClusterB})
		b.Emit(R1, typed.GroupReturned{Cluster: ClusterB, Leave: true})
		return b
	}, wholeCore, nil},
	{"a consumer is down", func() *Builder {
		b := Mirrored()
		b.On(R1, typed.ConsumerMoved{Cluster: ClusterB, Position: 1})
		b.Emit(R1, typed.Crashed{})
		return b
	}, wholeCore, nil},
	{"the last stable offset does not pass", func() *Builder {
		b := Transactions()
		b.ConsumeCommitted(ClusterA, 0, 6, 0, 1, 5)
		return b
	}, wholeCore, []string{"consumer-progress: A/t-0 has consumer r1 stuck at offset 6, with the high watermark at 7; " +
		"the last stable offset is stuck because the transaction of producer 7 (epoch 0, first offset 6) was open"}},
	{"the same on a mirror whose source is lost", func() *Builder {
		b := MirroredTransactions()
		b.ConsumeCommitted(ClusterB, 0, 6, 0, 1, 5)
		return b
	}, id.SetOf(B0, B1), []string{"*consumer-progress: B/t-0 has consumer r1 stuck at offset 6, with the high watermark at 7; " +
		"the last stable offset is stuck because the transaction of producer 7 (epoch 0, first offset 6) was open"}},
	{"the same on a mirror that is FAILED", func() *Builder {
		b := MirroredTransactions()
		b.ConsumeCommitted(ClusterB, 0, 6, 0, 1, 5)
		b.Store(ClusterB, record.Failed)
		return b
	}, wholeCore, []string{"reaches-desired: B/t-0 is FAILED with no recorded error instead of MIRRORING",
		"*consumer-progress: B/t-0 has consumer r1 stuck at offset 6, with the high watermark at 7; " +
			"the last stable offset is stuck because the transaction of producer 7 (epoch 0, first offset 6) was open"}},
}

func TestMorePending(t *testing.T) {
	for _, c := range more {
		t.Run(c.name, func(t *testing.T) {
			b := c.make()
			l := Judge(t, b.Events).Ledger()
			var got []string
			for _, p := range liveness.NewJudge(l, c.core).Pending() {
				star := ""
				if p.Accepted {
					star = "*"
				}
				got = append(got, fmt.Sprintf("%s%v: %s/%s %s", star, p.Property, l.Topology.Names.Cluster(p.Cluster),
					l.Topology.Names.Partition(p.Partition), p.Why))
				if p.Facts[0] == "" || p.Facts[1] == "" {
					t.Errorf("%v names the facts %q", p.Property, p.Facts)
				}
			}
			if d := cmp.Diff(c.want, got); d != "" {
				t.Errorf("(-want +got)\n%s", d)
			}
		})
	}
}

// A wait that the design accepts is told, and is no violation.
func TestAcceptedWaitsAreNoViolation(t *testing.T) {
	b := Mirrored()
	b.UncleanSupport()
	b.Store(ClusterB, record.UleRecovery)
	b.Register(ClusterB, event.IsrChange, id.SetOf(B0))
	s := Judge(t, b.Events)
	s.JudgeLive(wholeCore.Without(B1), 60*id.Second, nil)
	if v := VerdictOf(t, s, property.ReachesDesired.String()); v.Status != property.Holds || v.Occasions != 1 {
		t.Errorf("%v, %d occasions: %v", v.Status, v.Occasions, v.Violations)
	}
	want := "reaches-desired: after a liveness phase of 1m, B/t-0 is ULE_RECOVERY instead of MIRRORING; no node reports"
	if got := s.Clone().Accepted(); len(got) != 1 || !strings.HasPrefix(got[0], want) {
		t.Errorf("accepted: %q", got)
	}
}
