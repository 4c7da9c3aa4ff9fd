package production

import (
	"testing"

	"mirrorsim/model/id"
)

const a, b, c id.Cluster = 0, 1, 2

// failovers go from a to b, back to a, and on to c. The nth is done at moment n, and began at event 10n.
var failovers = []Failover{
	{From: a, To: b, At: 1, Began: 10, OnTheWay: true},
	{From: b, To: a, At: 2, Began: 20, OnTheWay: true},
	{From: a, To: c, At: 3, Began: 30, OnTheWay: true},
}

func recordWith(written Act, appended uint64, standings ...Standing) Record {
	r := Record{Written: written, Appended: appended, Copied: func(id.Cluster) bool { return true }}
	for i, s := range standings {
		f := failovers[int(written.At)+i]
		r.Trail = r.Trail.With(Act{Cluster: f.To, At: f.At}, s)
	}
	return r
}

func TestFollowFindsTheFailoverThatLostARecord(t *testing.T) {
	first := Act{Cluster: a}
	for name, test := range map[string]struct {
		record   Record
		at       Moment
		standing Standing
		owed     bool
	}{
		"always held":            {recordWith(first, 1, Held, Held, Held), 3, Held, true},
		"never copied":           {recordWith(first, 1, NotCopied, BelowStart, BelowStart), 1, NotCopied, true},
		"held again":             {recordWith(first, 1, NotCopied, Held, DeletedByCopy), 3, DeletedByCopy, true},
		"gone without harm":      {recordWith(first, 1, Held, Gone, Gone), 3, Gone, true},
		"written during a stop":  {recordWith(first, 11, Late, NotCopied, NotCopied), 1, Late, false},
		"written to old source":  {recordWith(Act{Cluster: a, At: 1}, 12, NotCopied, NotCopied), 2, NotCopied, false},
		"written after failover": {recordWith(Act{Cluster: b, At: 1}, 12, NotCopied, NotCopied), 2, NotCopied, true},
		"written last":           {recordWith(Act{Cluster: c, At: 3}, 31), 0, Held, false},
	} {
		if got := test.record.Follow(failovers); got.At != test.at || got.Standing != test.standing || got.Owed != test.owed {
			t.Errorf("%s: got %+v", name, got)
		}
	}
}

func TestAPartitionThatMissedTheFailoverWasNotCopied(t *testing.T) {
	r := Record{Appended: 1, Copied: func(on id.Cluster) bool { return on == a }}
	if got := r.Follow(failovers[:1]); got.Standing != NotCopied || !got.Owed {
		t.Errorf("got %+v", got)
	}
}

func TestTheOtherSideOfAFanOutLosesNothing(t *testing.T) {
	r := recordWith(Act{Cluster: a}, 1, NotCopied)
	if got := r.Follow([]Failover{{From: a, To: b, At: 1, Began: 10}}); got != (Outcome{}) {
		t.Errorf("got %+v", got)
	}
}
