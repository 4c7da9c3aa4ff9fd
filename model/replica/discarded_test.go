package replica_test

import (
	"fmt"
	"testing"

	"mirrorsim/model/event"
	"mirrorsim/model/record"
)

func discarding(t *testing.T, option string) (leader, follower *host) {
	t.Helper()
	s := spec{desired: record.WantMirroring, set: []string{"offset-reclamp=" + option}}
	leader, follower = newHost(t, a, s).hold(t, "0-1@1 2-3@8 4-5@9").commit(6), newHost(t, b, s)
	leader.register(a, 10, a)
	return leader, follower
}

func (h *host) mirror(t *testing.T, runs string) {
	t.Helper()
	for _, x := range batches(t, runs) {
		h.AppendMirrored(x, &h.env)
	}
}

// readerGoesTo returns the answer to a consumer whose position is in the given epoch, as offset@epoch.
func (h *host) readerGoesTo(epoch int32) string {
	e, end, ok := h.Log.EndOffsetForReader(epoch)
	if !ok {
		return "undefined"
	}
	return fmt.Sprintf("%d@%d", end, e)
}

func TestEndOfADiscardedEpoch(t *testing.T) {
	truncate := func(l *host, offset int64) { l.TruncateOwn(offset, event.Diverged, &l.env) }
	for _, test := range []struct {
		name         string
		change       func(l *host)
		epoch        int32
		kafka, fixed string
	}{
		{"nothing follows yet", func(l *host) { truncate(l, 2) }, 9, "undefined", "2@1"},
		{"lower epochs follow", func(l *host) { truncate(l, 2); l.mirror(t, "2-6@3 7-7@10") }, 9, "7@3", "2@1"},
		{"an epoch that stays in part", func(l *host) { truncate(l, 3) }, 8, "3@8", "3@8"},
		{"a later truncation goes lower", func(l *host) { truncate(l, 4); truncate(l, 2); l.mirror(t, "2-6@3 7-7@10") }, 9, "7@3", "2@1"},
		{"the epoch comes back", func(l *host) { truncate(l, 2); l.mirror(t, "2-3@8 4-5@9") }, 9, "6@9", "6@9"},
		{"it is discarded again", func(l *host) { truncate(l, 2); l.mirror(t, "2-3@8 4-5@9"); truncate(l, 4) }, 9, "undefined", "4@8"},
		{"a restart", func(l *host) { l.RestartOwn(3, &l.env); l.mirror(t, "3-6@3 7-7@10") }, 9, "7@3", "3@9"},
		{"an epoch that the log never had", func(l *host) { truncate(l, 2); l.mirror(t, "2-6@3 7-7@10") }, 5, "7@3", "7@3"},
		{"a deleted epoch", func(l *host) {
			l.DeleteRecords(4, &l.env)
			l.RestartOwn(0, &l.env)
			l.mirror(t, "0-6@3 7-7@10")
		}, 8, "7@3", "0@8"},
	} {
		for option, want := range map[string]string{"all": test.kafka, "all-and-fence": test.fixed} {
			t.Run(option+" "+test.name, func(t *testing.T) {
				l, _ := discarding(t, option)
				test.change(l)
				equal(t, "answer", l.readerGoesTo(test.epoch), want)
			})
		}
	}
}

func TestFollowerKeepsDiscardedEpochsThatItNeverHad(t *testing.T) {
	l, f := discarding(t, "all-and-fence")
	l.TruncateOwn(2, event.Diverged, &l.env)
	l.mirror(t, "2-6@3 7-7@10")
	f.register(a, 10, a)
	play(t, l, f)
	f.restart()
	equal(t, "answer", f.readerGoesTo(9), "2@1")
}
