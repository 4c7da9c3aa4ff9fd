package failure

import (
	"cmp"
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
)

// Statement has the fields of runner.Failure.
type Statement struct {
	Line      int
	Text, Got string
}

type statement interface {
	~struct {
		Line      int
		Text, Got string
	}
}

// Failure is an unmet expectation or an unfinished step.
type Failure struct {
	Statement
	Facts
}

// Facts are recorded when a statement fails. Either Expect or Step is set.
type Facts struct {
	Expect *format.Expect
	Step   *format.Step

	// Actual is what the statement has found. Situation describes the topics that were in its way, or is "". That depends on the schedule
	// and on other clusters, so it is no part of Statement.Got, by which failures are compared.
	Actual, Situation string

	Found format.Mismatch
	format.Quantities

	Partitions []format.TP // the one at fault, if that is known, and then those that the statement names
	Reader     string      // the group or consumer whose skip is the first loss
	Codes      []wire.Code // the unexpected result of a step, and the refusals shortly before
}

// Unfinished reports whether f is a step, and not an expectation.
func (f Failure) Unfinished() bool { return f.Expect == nil }

// Message returns Got, followed by the situation.
func (f Failure) Message() string {
	switch {
	case f.Situation == "":
		return f.Got
	case f.Unfinished():
		return f.Got + "; at the timeout, " + f.Situation
	}
	return f.Got + "; at the refusal, " + f.Situation
}

// Awaited returns the condition of an until step, or nil.
func (f Facts) Awaited() format.Condition {
	if f.Step != nil {
		if until, ok := f.Step.Do.(*format.Until); ok {
			return until.Cond
		}
	}
	return nil
}

// Expected returns the expectation if it has type T.
func Expected[T format.Expectation](f Facts) (e T, ok bool) {
	if f.Expect != nil {
		e, ok = f.Expect.Do.(T)
	}
	return e, ok
}

// IsNoLoss reports whether f is an `expect no-loss`, with or without allowances.
func (f Failure) IsNoLoss() bool {
	_, plain := Expected[format.NoLoss](f.Facts)
	_, except := Expected[format.NoLossExcept](f.Facts)
	return plain || except
}

// CountsLosses reports whether f is an expectation about lost or skipped records.
func (f Failure) CountsLosses() bool {
	if reads, ok := Expected[format.GroupReadIs](f.Facts); ok {
		return reads.PassedOver
	}
	if count, ok := Expected[format.ReportIs](f.Facts); ok {
		return count.Heading != format.CopiedAgain // the only heading of the loss report that harms no client
	}
	return f.IsNoLoss()
}

// LossFirst returns a copy of the failures in the order in which reports show them.
func LossFirst(failures []Failure) []Failure {
	rank := func(f Failure) uint8 { return id.Bit(!f.IsNoLoss()) }
	return slices.SortedStableFunc(slices.Values(failures), func(a, b Failure) int { return cmp.Compare(rank(a), rank(b)) })
}

// Log has the facts of every failure that a run has had. Copies share nothing that changes.
type Log struct{ failures []Failure }

func (l Log) recorded() []Failure { return l.failures }

// Run is a struct that embeds a Log.
type Run interface{ recorded() []Failure }

// With returns l with one more failure.
func With[S statement](l Log, s S, facts Facts) Log {
	return Log{append(slices.Clip(l.failures), Failure{Statement(s), facts})}
}

// Of returns a failure of r with its facts.
func Of[S statement](r Run, s S) Failure {
	for _, f := range r.recorded() {
		if f.Statement == Statement(s) {
			return f
		}
	}
	return Failure{Statement(s), Facts{Actual: Statement(s).Got}}
}

// List is Of for several failures.
func List[S statement](r Run, statements []S) (list []Failure) {
	for _, s := range statements {
		list = append(list, Of(r, s))
	}
	return list
}
