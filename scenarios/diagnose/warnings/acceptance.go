package warnings

import (
	"slices"

	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
)

// acceptance has the harms that the lines of a scenario have accepted. A line accepts a harm that is present when the line is met, and
// that its value shows. The mere presence of a line in the scenario accepts nothing.
type acceptance struct {
	accepted map[occurrence]bool
	repeats  map[repetition]int64 // how many records a line has shown
	awaited  []format.Expectation // waits and skipped lines that accept when they come true; each is comparable, and listed once
}

// occurrence identifies one occurrence of a harm. A later harm of the same kind in the same place is another occurrence.
type occurrence interface{ isOccurrence() }

func (a *acceptance) has(x occurrence) bool { return a.accepted[x] }

func (a *acceptance) add(shown []occurrence) {
	for _, x := range shown {
		a.accepted[x] = true
	}
}

func (a *acceptance) await(e format.Expectation) {
	if !slices.Contains(a.awaited, e) {
		a.awaited = append(a.awaited, e)
	}
}

// metLine is a line at the moment when it is met.
type metLine struct {
	format.Expectation
	how meeting
}

// meeting is the way in which a line is met.
type meeting uint8

const (
	checkedInPlace meeting = iota // it is true where it stands
	skippedInPlace                // it is for the default schedule, so this run may have another value
	cameTrue                      // it is a wait, or a skipped line that has come true after a later step
)

// accept records the harms that are present now, and that a line shows.
func (r *Review) accept(line metLine) {
	r.acceptance.add(r.lossesShownBy(line))
	for _, e := range format.PerPartition(line.Expectation, r.Checked()) {
		part := metLine{e, line.how}
		r.acceptance.add(r.failuresShownBy(part))
		r.acceptance.add(r.unalignedLogsShownBy(part))
		r.acceptance.add(r.outagesShownBy(part))
		r.acceptance.add(r.missedChangesShownBy(part))
		r.acceptance.add(r.hangingShownBy(part))
		r.acceptance.add(r.standstillsShownBy(part))
		r.acceptRepeats(part)
	}
}

// acceptExpectation applies an expectation that is due, and has not failed. If a skipped one is false where it stands, its harm may only
// be late, so it is also awaited.
func (r *Review) acceptExpectation(e format.Expectation, skipped bool) {
	if !skipped {
		r.accept(metLine{e, checkedInPlace})
		return
	}
	r.accept(metLine{e, skippedInPlace})
	if r.canShowLateHarm(e) && e.Check(r.Checked()) != nil {
		r.acceptance.await(e)
	}
}

// Unmet takes a line that is false. The run fails by it, so the repeated records that it counts need no warning of their own.
func (r *Review) Unmet(e *format.Expect) {
	if r == nil {
		return
	}
	for _, part := range format.PerPartition(e.Do, r.Checked()) {
		r.acceptRepeats(metLine{part, checkedInPlace})
	}
}

// isSkipped reports whether e is for the default schedule only, and this run has another.
func (r *Review) isSkipped(e *format.Expect) bool { return e.Calm && r.Perturbed() }

// acceptsSome reports whether e has an allowance, or a number above 0.
func acceptsSome(e format.Expectation) bool {
	switch e := e.(type) {
	case format.NoLossExcept:
		return true
	case format.ReportIs:
		return e.N > 0
	case format.GroupReadIs:
		return e.N > 0
	case format.ExactlyOnce:
		return e.NoResult+e.Several+e.NoInput > 0
	}
	return false
}

// canShowLateHarm reports whether e is a count, a config or a failure. Checking those has no effect on the run.
func (r *Review) canShowLateHarm(e format.Expectation) bool {
	return slices.ContainsFunc(format.PerPartition(e, r.Checked()), func(part format.Expectation) bool {
		switch part.(type) {
		case format.ConfigIs, format.ReportIs, format.GroupReadIs:
			return true
		}
		_, fails := expectedToFail(part)
		return fails
	})
}

// StepBegun notes a wait for the failure of one partition. No other wait accepts a harm. The wait is noted at its beginning, because it
// does not complete if an `at` step follows it.
func (r *Review) StepBegun(a format.Act) {
	until, waits := a.(*format.Until)
	if r == nil || !waits {
		return
	}
	if is, ok := until.Cond.(format.StateIs); ok && is.State == record.Failed {
		r.acceptance.await(format.Now{Condition: is})
	}
}

// StepCompleted applies the waits and the skipped lines that have come true.
func (r *Review) StepCompleted() {
	if r == nil {
		return
	}
	var stillFalse []format.Expectation
	for _, e := range r.acceptance.awaited {
		if e.Check(r.Checked()) == nil {
			r.accept(metLine{e, cameTrue})
		} else {
			stillFalse = append(stillFalse, e)
		}
	}
	r.acceptance.awaited = stillFalse
}
