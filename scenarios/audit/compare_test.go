package audit

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestCompare(t *testing.T) {
	for _, c := range []struct{ name, source, mirror, want string }{
		{"empty", "|0", "|0", "consistent"},
		{"segment boundaries", "0@0:a=1 |1 1@0:b=1 2@0:c=1", "0@0:a=1 1@0:b=1 |2 2@0:c=1 |3", "consistent"},
		{"retention", "|1 1@0:commit:7 2@0:b=1", "0@0:a=1:7 1@0:commit:7 2@0:b=1", "consistent"},
		{"retention passed the mirror", "|5 5@0:b=1", "0@0:a=1", "no-overlap, warning"},
		{"value inside a batch", "0@0:a=1,b=1,c=1", "0@0:a=1,b=2,c=1 3@0:d=1", "diverged 1 2/3"},
		{"null and empty value", "0@0:a", "0@0:a=", "diverged 0 1/1"},
		{"epoch only", "0@0:a=1", "0@1:a=1", "diverged 0 1/1"},
		{"batch boundaries", "0@0:a=1,b=1", "0@0:a=1 1@0:b=1", "diverged 0 2/2"},
		{"diverged before the log start", "|1 1@0:a=1", "0@1:a=2,b=2", "diverged 1 1/1, warning"},
		{"diverged inside a gap", "0@0:a=1 5@0:b=1", "0@0:a=1 1@3:c=1", "diverged 1 1/1"},
		{"commit and abort", "0@0:a=1:7 1@0:b=1 2@0:commit:7", "0@0:a=1:7 1@5:abort:7", "diverged 1 1/0, transaction-outcome @0"},
		{"commit and abort in one epoch", "0@0:a=1:7 1@0:commit:7", "0@0:a=1:7 1@0:abort:7", "diverged 1 0/0, transaction-outcome @0"},
		{"aborted on both", "0@0:a=1:7 1@0:abort:7 2@0:a=2:7 3@0:commit:7", "0@0:a=1:7 1@5:abort:7", "diverged 1 1/0"},
		{"lost marker", "0@0:a=1:7 1@0:abort:7 2@0:b=1:7 3@0:commit:7", "0@0:a=1:7 2@0:b=1:7 3@0:commit:7", "defective, transaction-outcome @0"},
		{"lost last marker", "0@0:a=1:7 1@0:commit:7 2@0:b=1", "0@0:a=1:7 2@0:b=1", "defective, transaction-outcome @0"},
		{"open across a reset", "0@0:a=1:7", "0@0:a=1:7 1@5:reset", "defective, open-across-reset mirror@0"},
		{"epoch regression", "0@3:a=1", "0@3:a=1 1@2:b=1", "defective, epoch-regression mirror@1"},
		{"compacted differently", "0@0:_,b=1 2@0:a=2,b=2", "0@0:a=1,_ 2@0:a=2,b=2", "consistent"},
		{"expired tombstone", "0@0:a=1 1@0:a 2@0:b=1", "2@0:b=1", "consistent"},
		{"cleaned abort", "0@0:a=1:7 1@0:abort:7", "1@0:emptied:7", "consistent"},
		{"tombstone may have expired during lag", "1@0:b=1 3@0:c=1", "0@0:a=1 1@0:b=1", "unproven, warning"},
		{"missed tombstone", "2@0:b=1", "0@0:a=1 2@0:b=1", "defective, missing-key source@0"},
		{"tombstone gone before its value", "1@0:a 2@0:b=1", "0@0:a=1 2@0:b=1", "defective, missing-key mirror@1"},
		{"value outlives its tombstone", "0@0:a=1 1@0:a 2@0:b=1", "0@0:a=1 2@0:b=1 4@0:c=1", "defective, missing-key mirror@1"},
		{"value below the other's start", "|1 1@0:a 2@0:b=1", "0@0:a=1 2@0:b=1", "defective, missing-key mirror@1"},
		{"tombstone of an aborted value", "0@0:a=1:7 1@0:abort:7 2@0:a,b=1", "0@0:a=1:7 1@0:abort:7 2@0:_,b=1", "consistent"},
		{"no sign of a cleaner", "0@0:a=1 1@0:c 2@0:b=1", "0@0:a=1 2@0:b=1", "unproven"},
		{"newer record only on the other side", "0@0:a=1 1@0:b=1 2@0:a=2", "1@0:b=1", "defective, missing-key mirror@0"},
		{"newer record aborted", "0@0:a=1 1@0:a=2:7 2@0:abort:7", "1@0:a=2:7 2@0:abort:7", "defective, missing-key mirror@0"},
		{"gap before an empty segment", "0@0:a=1 1@0:b=1", "0@0:a=1 |2", "defective, missing-key mirror@1"},
		{"lost record without a key", "0@0:=1 1@0:=2 2@0:=3", "0@0:=1 2@0:=3", "defective, missing-key mirror@1"},
		{"bad CRC is not a gap", "0@0:a=1 1@0:b=1 2@0:c=1", "0@0:a=1 !1@0:b=1 2@0:c=1", "defective, corrupt mirror@1"},
		{"bad CRC hides a marker", "0@0:a=1:7 1@0:abort:7 2@1:reset", "0@0:a=1:7 !1@0:abort:7 2@1:reset", "defective, corrupt mirror@1"},
		{"divergence after a bad CRC", "0@0:a=1 1@0:b=1", "!0@0:a=1 1@0:b=2", "diverged 1 1/1, corrupt mirror@0"},
	} {
		t.Run(c.name, func(t *testing.T) {
			source, mirror := writeLog(t, c.source), writeLog(t, c.mirror)
			if got := summary(run(t, source, mirror).Partitions[0]); got != c.want {
				t.Errorf("got %q, want %q", got, c.want)
			}
			p := run(t, mirror, source).Partitions[0]
			p.OnlyOnSource, p.OnlyOnMirror = p.OnlyOnMirror, p.OnlyOnSource
			if got := strings.NewReplacer("source", "mirror", "mirror", "source").Replace(summary(p)); got != c.want {
				t.Errorf("with the arguments swapped: got %q, want %q", got, c.want)
			}
		})
	}
}

func TestFailback(t *testing.T) {
	for _, c := range []struct {
		name, source, mirror string
		lme                  LME
		want                 Failback
	}{
		{"later epochs", "0@0:a=1 1@0:b=1 2@2:c=1", "0@0:a=1 1@9:d=1", LME{},
			Failback{AlignedTo: 2, TruncateTo: 1, Discarded: 2, Lost: 2}},
		{"nothing mirrored", "0@0:a=1", "0@0:a=2", LME{Epoch: -1}, Failback{Discarded: 1, Lost: 1}},
		{"same epoch", "0@0:a=1 1@0:b=1", "0@0:a=1 1@0:b=2", LME{}, Failback{AlignedTo: 2, TruncateTo: 2, Survives: true, Surviving: 1}},
		{"offset inside a batch", "0@0:a=1 1@0:b=1,c=1", "0@0:a=1 1@0:b=2,c=2", LME{Offset: new(int64(2))},
			Failback{AlignedTo: 2, TruncateTo: 2, Discarded: 2, Lost: 2}},
		{"epoch above the leader's", "0@0:a=1 1@5:b=1", "0@0:a=1 1@2:b=2", LME{Epoch: 5},
			Failback{AlignedTo: 2, TruncateTo: 2, Survives: true, Surviving: 1, Stalls: true}},
		{"into a gap", "0@0:a=1 3@0:b=2,c=2", "0@0:a=1 1@0:b=1,c=1 3@9:c=3", LME{},
			Failback{AlignedTo: 5, TruncateTo: 3, Discarded: 2, LostKeys: 1, Lost: 2}},
		{"a higher log start", "0@0:a=1,b=1 2@0:c=1 3@0:d=1", "|2 2@0:c=1 3@9:e=1", LME{},
			Failback{AlignedTo: 4, TruncateTo: 3, Discarded: 1, Deleted: 2, DeletesBelow: 2, Lost: 3}},
		{"a lower log start", "|1 1@0:b=1", "0@0:a=1 1@0:b=1", LME{}, Failback{AlignedTo: 2, TruncateTo: 2}},
		{"a log start beyond the end", "0@0:a=1 1@0:b=1 2@2:c=1", "|7 7@9:d=1", LME{},
			Failback{AlignedTo: 2, TruncateTo: 2, Discarded: 1, Deleted: 2, DeletesBelow: 7, Lost: 3}},
		{"discarded records are not deleted again", "0@0:a=1 1@0:b=1", "|1 1@0:b=1", LME{Epoch: -1}, Failback{Discarded: 2, Lost: 1}},
		{"a stall deletes nothing", "0@0:a=1 1@0:b=1 2@5:c=1", "|1 1@0:b=1 2@2:c=2", LME{Epoch: 5},
			Failback{AlignedTo: 3, TruncateTo: 3, Survives: true, Surviving: 1, Stalls: true}},
	} {
		t.Run(c.name, func(t *testing.T) {
			r, err := Run(t.Context(), writeLog(t, c.source), writeLog(t, c.mirror), Options{LME: map[string]LME{"t-0": c.lme}})
			check(t, err)
			c.want.LME, c.want.LMEFrom, c.want.Truncates = c.lme, "flag", Source
			if d := cmp.Diff(&c.want, r.Partitions[0].Failback); d != "" {
				t.Errorf("(-want +got):\n%s", d)
			}
		})
	}
}

// The log is longer than both the read buffer and the index interval.
func TestLongLog(t *testing.T) {
	var text strings.Builder
	for i := range 60 {
		fmt.Fprintf(&text, "%d@0:a=%s,b=%[1]d ", 1e12+2*i, strings.Repeat("x", 1+i*i*50))
	}
	log := "|1000000000000 " + text.String()
	source, mirror := writeLog(t, log), writeLog(t, strings.Replace(log, "b=1000000000106", "b=other", 1))
	if got, want := summary(run(t, source, mirror).Partitions[0]), "diverged 1000000000107 13/13"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if r, err := Run(ctx, source, mirror, Options{}); r != nil || !errors.Is(err, context.Canceled) {
		t.Errorf("a canceled audit returned %v, %v", r, err)
	}
}
