package runner

import (
	"slices"
	"sort"

	"mirrorsim/faults"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/internal/strike"
)

// agenda has what the faults of a run have left for later: their ends, and the starts of those with a delay.
type agenda struct {
	Due   []timed // ordered by time
	Ended bool    // faults that have not fired yet never do
}

// timed is one entry of an agenda. It works on the run that it is given, which may be a fork.
type timed struct {
	At   id.Duration
	Line int // of the step that began it; 0: none did
	Kind faults.Kind
	do   func(strike.Run)

	target id.Node // the first node that the fault has hit; id.None if it has not fired yet
}

func (a *agenda) fork() agenda { return agenda{slices.Clone(a.Due), a.Ended} }

// add puts t behind the entries of its time.
func (a *agenda) add(t timed) {
	i := sort.Search(len(a.Due), func(i int) bool { return a.Due[i].At > t.At })
	a.Due = slices.Insert(a.Due, i, t)
}

// next returns the time of the first entry, or limit if that is earlier.
func (a *agenda) next(limit id.Duration) id.Duration {
	if len(a.Due) == 0 {
		return limit
	}
	return min(a.Due[0].At, limit)
}

// take removes the first entry.
func (a *agenda) take() (first timed) {
	first, a.Due = a.Due[0], a.Due[1:]
	return first
}

// finish ends the temporary faults that healing a node does not: corruptions, and shutdowns of brokers that are not in kept. It drops the
// other entries.
func (a *agenda) finish(run strike.Run, kept id.Set) {
	for _, t := range a.Due {
		if t.Kind == faults.Corrupt || t.Kind == faults.Shutdown && !kept.Has(t.target) {
			t.do(run)
		}
	}
	a.Due = nil
}
