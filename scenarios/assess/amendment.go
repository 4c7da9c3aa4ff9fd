package assess

import (
	"slices"

	"mirrorsim/model/record"
	"mirrorsim/scenarios/diagnose/warnings"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/remedy"
)

// amendment collects the edits that accept the warnings of a runbook's runs.
type amendment struct {
	original *format.Scenario
	draft    remedy.Draft // of the original
	removed  []int        // the no-loss and exactly-once lines that have failed; new ones take their place
	resets   []int        // the consume lines that have to name their reset policy
	clusters []string     // those that need auto-create=false
	lines    []offer
	tried    []subject // the warnings that have been given an exact line
}

// offer is a final line, and the warnings that it accepts.
type offer struct {
	format.Expect
	warnings []warnings.Warning // at least one
}

// subject identifies a warning in all runs.
type subject struct {
	kind warnings.Kind
	line int
	text string
}

func subjectOf(w warnings.Warning) subject { return subject{w.Kind, w.Line, w.Text} }

func (a *amendment) isEmpty() bool { return len(a.resets)+len(a.clusters)+len(a.lines) == 0 }

// edited returns the runbook with the edits so far.
func (a *amendment) edited() remedy.Draft {
	d := a.draft
	for _, e := range a.edits() {
		switch {
		case e.Line == remedy.End:
			d = d.Insert(remedy.End, e.Text)
		case e.Text == "":
			d = d.Remove(e.Line)
		default:
			d = d.Replace(e.Line, e.Text)
		}
	}
	return d
}

func namingItsReset(step format.Step) format.Step {
	consume := *step.Do.(*format.Consume)
	consume.NamesEarliest = true
	step.Do = &consume
	return step
}

func (a *amendment) edits() (edits []remedy.Edit) {
	for _, line := range a.removed {
		edits = append(edits, remedy.Edit{Line: line})
	}
	for _, c := range a.original.Clusters {
		if slices.Contains(a.clusters, c.Name) {
			c.NoAutoCreate = true
			edits = append(edits, remedy.Edit{Line: c.Line, Text: c.String(),
				Condition: "only if its brokers have auto.create.topics.enable=false"})
		}
	}
	for _, step := range a.original.Steps {
		if slices.Contains(a.resets, step.Line) {
			named := namingItsReset(step)
			edits = append(edits, remedy.Edit{Line: step.Line, Text: named.String(), Condition: conditions[warnings.DefaultReset]})
		}
	}
	for _, x := range a.lines {
		edits = append(edits, remedy.Edit{Text: x.String(), Condition: x.condition()})
	}
	return edits
}

// extend adds what the runs of the amended scenario still need. ok is false if they have a problem that no edit accepts.
func (a *amendment) extend(d *Decision) (changed, ok bool) {
	before := a.edits()
	if !a.replaceFailedLines(d.outcomes) {
		return false, false
	}
	tried := slices.Clone(a.tried)
	for _, x := range d.outcomes {
		for _, w := range x.warnings {
			counts := slices.ContainsFunc(d.Warnings, func(y warnings.Warning) bool { return subjectOf(y) == subjectOf(w) })
			if counts && (w.Fails || x.isRunbook) && !a.accept(w, d.outcomes, tried) && w.Fails {
				return false, false
			}
		}
	}
	changed = !slices.Equal(before, a.edits())
	return changed, changed || !slices.ContainsFunc(d.outcomes, (*outcome).fails)
}

// replaceFailedLines removes the file's failed no-loss and exactly-once lines, and replaces each failed offer by an excuse. It returns
// false if any other line has failed.
func (a *amendment) replaceFailedLines(outcomes []*outcome) bool {
	var failed []int
	for _, x := range outcomes {
		failed = append(failed, x.failedLines...)
	}
	slices.Sort(failed)
	var refuted []warnings.Warning
	for _, line := range slices.Backward(slices.Compact(failed)) {
		if i := a.draft.Added(line); i >= 0 {
			refuted, a.lines = append(refuted, a.lines[i].warnings...), slices.Delete(a.lines, i, i+1)
		} else if !a.remove(line) {
			return false
		}
	}
	return !slices.ContainsFunc(refuted, func(w warnings.Warning) bool { return !a.excuseInstead(w) })
}

func (a *amendment) remove(line int) bool {
	i := slices.IndexFunc(a.original.Expect, func(e format.Expect) bool { return e.Line == line })
	if i < 0 || line == 0 {
		return false
	}
	switch e := a.original.Expect[i].Do.(type) {
	case format.NoLoss, format.ExactlyOnce:
	case format.NoLossExcept:
		a.raise(format.NoLossExcept{Allowances: e.Allowances}, warnings.Warning{Kind: warnings.RecordsLost})
	default:
		return false
	}
	a.removed = slices.Insert(a.removed, 0, line)
	return true
}

// accept adds the edit for w, and reports whether there is one. The tried warnings have had an exact line, which was not enough.
func (a *amendment) accept(w warnings.Warning, outcomes []*outcome, tried []subject) bool {
	isOwnStep := func(step format.Step) bool { return step.Line == w.Line }
	switch {
	case w.Kind == warnings.DefaultReset && slices.ContainsFunc(a.original.Steps, isOwnStep): // and not one inside a repeat
		a.resets = append(a.resets, w.Line)
		return true
	case w.AutoCreatesOn != "":
		a.clusters = append(a.clusters, w.AutoCreatesOn)
		return true
	case w.AcceptedBy == nil || slices.Contains(tried, subjectOf(w)):
		return a.excuse(w)
	case a.raise(w.AcceptedBy, w) || slices.Contains(a.tried, subjectOf(w)):
		return true
	}
	a.tried = append(a.tried, subjectOf(w))
	line, ok := exactLine(w, outcomes)
	if !ok {
		return a.excuseInstead(w)
	}
	line.Calm = line.Calm && a.hasDefaultSchedule()
	a.add(line, w)
	return true
}

// hasDefaultSchedule reports whether any run of the file checks a line with "on-schedule calm".
func (a *amendment) hasDefaultSchedule() bool {
	isPerturbing := func(due format.Due) bool { return due.Step.IsBackgroundFault() }
	return len(a.original.Schedule) == 0 && !slices.ContainsFunc(a.original.Unroll()[1:], isPerturbing)
}

// excuseInstead excuses a warning that no exact line accepts in all runs. A failed request gets no excuse, which would also hide any other
// request that a seed makes fail.
func (a *amendment) excuseInstead(w warnings.Warning) bool {
	return w.Kind != warnings.RequestFailed && a.excuse(w)
}

func (a *amendment) excuse(w warnings.Warning) bool {
	if w.Excuse != "" {
		a.add(format.Expect{Do: format.Excused{Properties: []string{w.Excuse}}}, w)
	}
	return w.Excuse != ""
}

// add offers a line for w. Warnings that need the same line share it.
func (a *amendment) add(line format.Expect, w warnings.Warning) {
	i := slices.IndexFunc(a.lines, func(x offer) bool { return x.String() == line.String() })
	if i < 0 {
		i, a.lines = len(a.lines), append(a.lines, offer{Expect: line})
	}
	a.lines[i].warnings = append(a.lines[i].warnings, w)
}

// raise merges an upper limit or a list of properties into the line of its subject. It returns false for any other line.
func (a *amendment) raise(limit format.Expectation, w warnings.Warning) bool {
	if _, isLimit := merged(limit, limit); !isLimit {
		return false
	}
	for i, x := range a.lines {
		if both, same := merged(x.Do, limit); same && x.warnings[0].Kind == w.Kind {
			a.lines[i].Do = both
			return true
		}
	}
	a.add(format.Expect{Do: limit}, w)
	return true
}

// merged returns the line that accepts what either line accepts. ok is false unless they are limits on the same thing.
func merged(first, second format.Expectation) (_ format.Expectation, ok bool) {
	switch x := first.(type) {
	case format.NoLossExcept:
		y, ok := second.(format.NoLossExcept)
		return format.NoLossExcept{Allowances: mergedAllowances(x.Allowances, y.Allowances)}, ok
	case format.GroupReadIs:
		y, ok := second.(format.GroupReadIs)
		x.N, y.N = max(x.N, y.N), max(x.N, y.N)
		return x, ok && x.AtMost && x == y
	case format.ReportIs:
		y, ok := second.(format.ReportIs)
		x.N, y.N = max(x.N, y.N), max(x.N, y.N)
		return x, ok && x.AtMost && x == y
	case format.ExactlyOnce:
		y, ok := second.(format.ExactlyOnce)
		x.NoResult, x.Several, x.NoInput = max(x.NoResult, y.NoResult), max(x.Several, y.Several), max(x.NoInput, y.NoInput)
		return x, ok && x.Client == y.Client
	case format.Excused:
		y, ok := second.(format.Excused)
		return format.Excused{Properties: slices.Compact(slices.Sorted(slices.Values(slices.Concat(x.Properties, y.Properties))))}, ok
	}
	return nil, false
}

func mergedAllowances(first, second []format.Allowance) []format.Allowance {
	all := slices.Clone(first)
	for _, y := range second {
		i := slices.IndexFunc(all, func(x format.Allowance) bool { return x.Category == y.Category && x.Group == y.Group && x.TP == y.TP })
		if i < 0 {
			all = append(all, y)
		} else {
			all[i].N = max(all[i].N, y.N)
		}
	}
	return all
}

// exactLine returns the line that states the value behind w. Unless every run has that value and no timer decides it, the line is for the
// default schedule only, and accepts any value under a seed. ok is false if the default schedule has no value to state.
func exactLine(w warnings.Warning, outcomes []*outcome) (line format.Expect, ok bool) {
	if first := outcomes[0].about(w); len(first) > 0 {
		line.Do = first[0].AcceptedBy
	}
	if line.Do == nil {
		return line, false
	}
	differs := func(x *outcome) bool {
		values := x.about(w)
		return len(values) != 1 || values[0].AcceptedBy != line.Do
	}
	line.Calm = dependsOnTiming(line.Do) || slices.ContainsFunc(outcomes, differs)
	return line, true
}

// dependsOnTiming reports whether a seed that was not tried may well have another value: an election decides a leader and an ISR, a race
// decides the result of a request and a count of records, and a mirror that retries passes through other states.
func dependsOnTiming(e format.Expectation) bool {
	switch e := e.(type) {
	case format.LeaderIs, format.ErrorIs, format.ReportIs:
		return true
	case format.Now:
		state, isState := e.Condition.(format.StateIs)
		_, isISR := e.Condition.(format.ISRIs)
		return isISR || isState && state.State == record.Failed
	}
	return false
}
