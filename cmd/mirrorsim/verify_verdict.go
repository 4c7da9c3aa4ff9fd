package main

import (
	"fmt"
	"slices"

	"mirrorsim/checkers/spell"
	"mirrorsim/scenarios/explain"
	"mirrorsim/scenarios/verdict"
)

// decide sets the verdict of a finished verification, and returns its exit status. A failure that violates no property is only not as
// expected.
func (rep *verified) decide() int {
	if rep.StoppedEarly || rep.allSkipped() {
		rep.status = max(rep.status, verdict.Inconclusive)
	}
	rep.Verdict = [...]string{verdict.Passed: "holds", verdict.Inconclusive: "unknown", verdict.Failed: "violated"}[rep.status]
	if rep.status == verdict.Failed && !slices.ContainsFunc(rep.Problems, func(p verifyFailed) bool { return p.violates }) {
		rep.Verdict = "not as expected"
	}
	return rep.status.ExitCode()
}

func (rep *verified) leaderBreaksRule() bool {
	return rep.LeaderTally != nil && rep.LeaderTally.Nonconforming > 0
}

// lastLine puts the verdict into words. It starts as the verdict of a run does: holds, violated, not as expected or unknown.
// total is the number of scenarios requested.
func (rep *verified) lastLine(total, warnings int) string {
	switch {
	case rep.StoppedEarly:
		return fmt.Sprintf("unknown: stopped early, when %d of %s were verified", rep.Scenarios, spell.Several(total, "scenario", "scenarios"))
	case rep.allSkipped():
		return "unknown: every scenario was skipped"
	case len(rep.Problems) > 0:
		return rep.failedLine()
	case rep.status == verdict.Passed:
		return rep.passedLine(warnings)
	case rep.leaderBreaksRule():
		return "unknown: the leader breaks a rule; no harm was traced to that, but the text's flaws can hide it"
	}
	return rep.unknownLine(warnings)
}

// failedLine is the last line of a verification that has problems.
func (rep *verified) failedLine() string {
	var unmet, flawed int
	var causes []explain.Finding
	for _, p := range rep.Problems {
		unmet += min(len(p.Unmet), 1)
		if slices.ContainsFunc(p.Findings, func(f explain.Finding) bool { return !f.SameFix }) {
			flawed++
			causes = append(causes, p.Findings...)
		}
	}
	line := fmt.Sprintf("%s: %d of %s failed", rep.Verdict, len(rep.Problems), spell.Several(rep.Runs, "run", "runs"))
	if !rep.AllowKnown && rep.Leader == "" {
		if flawed > 0 {
			line += fmt.Sprintf("; %d of them show a known flaw of the protocol (%s)", flawed, explain.Pages(causes))
		}
		if slices.ContainsFunc(rep.Problems, func(p verifyFailed) bool { return p.unclassified }) {
			line += "; runs with a seed are classified only with --allow-known"
		}
	}
	if unmet > 0 {
		line += fmt.Sprintf("; %d with a false expectation or an unfinished step", unmet)
	}
	if rep.Known > 0 {
		line += fmt.Sprintf("; %d more with only %s", rep.Known, rep.knownCauses())
	}
	return line
}

// knownCauses names what --allow-known accepts.
func (rep *verified) knownCauses() string {
	if rep.LeaderTally != nil {
		return "flaws of the design"
	}
	if rep.Unconfirmed > 0 {
		return fmt.Sprintf("known findings (%d unconfirmed)", rep.Unconfirmed)
	}
	return "known findings"
}

// unknownLine is the last line of a verification that its warnings, undecided runs or unconfirmed runs keep from passing.
func (rep *verified) unknownLine(warnings int) string {
	line := "unknown: " + spell.Several(rep.Runs, "run", "runs") + ", " + spell.Several(warnings, "warning", "warnings")
	if rep.Undecided > 0 {
		line += ", " + spell.Several(rep.Undecided, "undecided run", "undecided runs")
	}
	if rep.Unconfirmed > 0 {
		line += ", " + spell.Several(rep.Unconfirmed, "unconfirmed run", "unconfirmed runs")
	}
	return line
}

// passedLine is the last line of a verification that holds.
func (rep *verified) passedLine(warnings int) string {
	word := "holds"
	if rep.Known > 0 {
		word = "holds apart from known flaws"
	}
	line := word + ": " + spell.Several(rep.Runs, "run", "runs")
	if rep.AllowKnown {
		line += fmt.Sprintf(", %d with only %s, 0 with new failures", rep.Known, rep.knownCauses())
	} else {
		line += ", 0 failed"
	}
	if rep.summary != nil {
		warnings -= rep.summary.omittedWarnings
	}
	if warnings > 0 {
		line += ", " + spell.Several(warnings, "warning", "warnings")
	}
	return line
}
