package clock

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

const hour = 60 * id.Minute

// hourly builds a log whose nth batch is at offset n, and was appended after n hours. A word is a key with a value, a key and - for its
// tombstone, either of those and t in a transaction, or COMMIT or ABORT.
func hourly(words string) (log []*record.Batch) {
	for n, word := range strings.Fields(words) {
		r := record.Record{Key: uint64(word[0]), Value: uint64(n + 1)}
		if strings.Contains(word, "-") {
			r = r.AsTombstone()
		}
		b := record.NewData(record.NoProducer, -1, record.NoSequence, []record.Record{r})
		switch {
		case word == "COMMIT":
			b = &record.Batch{ProducerID: 1, Transactional: true, Control: record.Commit}
		case word == "ABORT":
			b = &record.Batch{ProducerID: 1, Transactional: true, Control: record.Abort}
		case strings.HasSuffix(word, "t"):
			b.ProducerID, b.Transactional = 1, true
		}
		b.Base, b.Last, b.Origin.At = int64(n), int64(n), id.Duration(n)*hour
		log = append(log, b)
	}
	return log
}

func TestRetention(t *testing.T) {
	for _, c := range []struct {
		highWatermark int64
		limit, now    id.Duration
		before        int64
		next          id.Duration
	}{
		{3, 10 * hour, 10 * hour, 0, 10*hour + 1},
		{3, 10 * hour, 11*hour + 1, 2, 12*hour + 1},
		{3, 10 * hour, 13 * hour, 3, Never},
		{1, 10 * hour, 13 * hour, 1, Never},
		{3, Limit(-1), 1000 * Day, 0, Never},
		{3, Limit(1<<63 - 1), 1000 * Day, 0, Never},
	} {
		if before, next := Retention(hourly("a b c"), c.highWatermark, c.limit, c.now); before != c.before || next != c.next {
			t.Errorf("%+v: deletes below %d, and next at %v", c, before, next)
		}
	}
}

var oneDay = policy{Limit: func(*record.Batch, id.Duration) id.Duration { return Day }}

func TestClean(t *testing.T) {
	for _, c := range []struct {
		name, log string
		expires   id.Duration // after so many hours, with a limit of 24; 0 for never
		removed   []int64
	}{
		{"a tombstone takes the older values with it", "a b a- c", 27, []int64{0, 2}},
		{"a newer value stays", "a a- a b", 26, []int64{0, 1}},
		{"the newest batch is not cleaned", "a a-", 0, nil},
		{"values alone expire nothing", "a a a", 0, nil},
		{"an aborted transaction", "a at ABORT b", 27, []int64{1, 2}},
		{"an aborted tombstone deletes no key", "a a-t ABORT b", 27, []int64{1, 2}},
		{"a committed transaction with a live record", "at bt COMMIT a c", 0, nil},
		{"a committed transaction whose records are superseded", "at bt COMMIT a b c", 29, []int64{0, 1, 2}},
	} {
		log := hourly(c.log)
		clean := func(now id.Duration) Cleaning { return clean(log, int64(len(log)), oneDay, now) }
		if c.expires == 0 {
			if got := clean(1000 * Day); len(got.Removed) > 0 || got.Next != Never {
				t.Errorf("%s: %+v", c.name, got)
			}
			continue
		}
		if early := clean(c.expires*hour - 1); len(early.Removed) > 0 || early.Next != c.expires*hour {
			t.Errorf("%s: just before it expires, %+v", c.name, early)
		}
		if removed := slices.Sorted(maps.Keys(clean(c.expires * hour).Removed)); !slices.Equal(removed, c.removed) {
			t.Errorf("%s: removes %v, want %v", c.name, removed, c.removed)
		}
	}
}

func TestCleanStopsAtTheLastStableOffset(t *testing.T) {
	if got := clean(hourly("a bt a- c"), 1, oneDay, 10*Day); len(got.Removed) > 0 {
		t.Errorf("%+v", got)
	}
}

func TestCleanRemovesSupersededValues(t *testing.T) {
	lagged, keeping := oneDay, oneDay
	lagged.Lag, keeping.KeepsFailoverValues = 10*hour, true
	acrossAReset := hourly("a x a b")
	acrossAReset[1] = &record.Batch{Base: 1, Last: 1, Control: record.MirrorPidReset}
	for _, c := range []struct {
		name   string
		log    []*record.Batch
		policy policy
		now    id.Duration
		want   Cleaning
	}{
		{"by key", hourly("a a b b c"), oneDay, 4 * hour, Cleaning{Superseded: 2, Next: Never}},
		{"all within the lag", hourly("a a b b c"), lagged, 10 * hour, Cleaning{Next: 11 * hour}},
		{"some within the lag", hourly("a a b b c"), lagged, 11 * hour, Cleaning{Removed: map[int64]bool{0: true}, Next: 13 * hour}},
		{"after the lag", hourly("a a b b c"), lagged, 13 * hour, Cleaning{Superseded: 2, Next: Never}},
		{"a tombstone is dated after the lag", hourly("a- b"), lagged, 33 * hour, Cleaning{Next: 34 * hour}},
		{"across a reset marker", acrossAReset, oneDay, 3 * hour, Cleaning{Superseded: 1, Next: Never}},
		{"the value at a failover", acrossAReset, keeping, 26 * hour, Cleaning{Next: 27 * hour}},
		{"once that has expired", acrossAReset, keeping, 27 * hour, Cleaning{Removed: map[int64]bool{0: true}, Next: Never}},
	} {
		if diff := cmp.Diff(c.want, clean(c.log, int64(len(c.log)), c.policy, c.now), cmpopts.EquateEmpty()); diff != "" {
			t.Errorf("%s (-want +got):\n%s", c.name, diff)
		}
	}
}
