package webpage

import (
	"fmt"
	"slices"

	"mirrorsim/checkers/spell"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/diagnose/result"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/operands"
	"mirrorsim/scenarios/runner"
)

// acceptedHarm is the harm that does not fail a scenario.
type acceptedHarm struct {
	Amounts []amount    // in the run of the page
	Lines   []statement // that accept harm; their limits hold for all runs
	Known   []string    // the flaws and limitations of the protocol that are accepted
}

// amount is one harm with its count.
type amount struct {
	Harm  string
	Cause string // "" if the run does not show it
}

// splitHarm returns the harm that a scenario accepts, and the other losses of its run.
func splitHarm(s *format.Scenario, ran *diagnose.Diagnosis) (accepted acceptedHarm, others []result.Paragraph) {
	// Any harm that no line accepts fails a runbook, so one that has not failed accepts all that it has.
	acceptsAll := ran.Origin.IsRunbook() && !ran.Violated() && !ran.Harmed() && ran.CutShort == ""
	for _, p := range result.Paragraphs(ran.Table()) {
		if p.Allowed || acceptsAll {
			accepted.Amounts = append(accepted.Amounts, amount{p.Headline, p.Explanation})
		} else {
			others = append(others, p)
		}
	}
	if acceptsAll {
		accepted.Amounts = append(accepted.Amounts, harmBesidesLosses(ran)...)
	}
	for i := range s.Expect {
		e := &s.Expect[i]
		isUnmet := slices.ContainsFunc(ran.Failures, func(f runner.Failure) bool { return f.Expect != nil && f.Line == e.Line })
		if ran.Origin.IsRunbook() && !isUnmet && acceptsHarm(e.Do, e.After == len(s.Steps)) {
			accepted.Lines = append(accepted.Lines, statementOf(e.Pos, e.String()))
		}
	}
	for _, wait := range ran.Accepted {
		accepted.Known = append(accepted.Known, "Known limitation: "+wait)
	}
	return accepted, others
}

// harmBesidesLosses counts the harm for which the result table has no paragraph.
func harmBesidesLosses(ran *diagnose.Diagnosis) (all []amount) {
	add := func(n int64, unit, layout, name string) {
		if n > 0 {
			all = append(all, amount{Harm: fmt.Sprintf(layout, name, spell.Several(n, unit, unit+"s"))})
		}
	}
	table := ran.Table()
	for _, g := range table.Groups {
		add(g.ReadAgain, "record", "Read again by %s: %s", g.Name)
	}
	for _, r := range ran.Ledger.LossReports() {
		partition := ran.Names.Partition(r.Partition)
		add(int64(len(r.Duplicates)), "record", "Duplicated in %s: %s", partition)
		add(int64(len(r.Hanging)), "transaction", "Hanging in %s: %s", partition)
	}
	for _, topic := range table.Topics {
		if topic.EndsUnwritable {
			all = append(all, amount{Harm: "Unwritable when the run ends: " + topic.Name})
		}
	}
	return all
}

// acceptsHarm reports whether an expectation is true of a run with harm. isFinal says that it comes after the last step.
func acceptsHarm(e format.Expectation, isFinal bool) bool {
	switch e := e.(type) {
	case format.NoLossExcept, format.Excused:
		return true
	case format.ReportIs:
		return e.N != 0 && e.Heading != format.CopiedAgain
	case format.GroupReadIs:
		return e.N != 0
	case format.ExactlyOnce:
		return e != format.ExactlyOnce{Client: e.Client}
	case format.ErrorIs:
		return e.Code != wire.OK
	}
	return isFinal && slices.ContainsFunc(operands.Parts(e), isStandstill)
}

// isStandstill reports whether part of an expectation is a state in which a copy neither mirrors nor is promoted.
func isStandstill(part any) bool {
	is, ok := part.(format.StateIs)
	return ok && is.State != record.Mirroring && is.State != record.Stopped
}
