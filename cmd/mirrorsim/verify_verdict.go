package main

import (
	"fmt"
	"slices"

	"mirrorsim/checkers"
	"mirrorsim/scenarios/explain"
)

// decide sets the verdict of a finished verification, and returns its exit status.
func (rep *verified) decide(warnings int) int {
	refused := rep.Strict && warnings+rep.Unconfirmed > 0
	switch {
	case len(rep.Problems) > 0:
		rep.Verdict = "violated"
		return 1
	case rep.StoppedEarly || rep.allSkipped() || rep.Undecided > 0 || rep.leaderBreaksRule() || refused:
		rep.Verdict = "unknown"
		return exitUnknown
	}
	rep.Verdict = "holds"
	return 0
}

func (rep *verified) leaderBreaksRule() bool {
	return rep.LeaderTally != nil && rep.LeaderTally.Nonconforming > 0
}

// lastLine puts the verdict into words. It starts as the verdict of a run does: holds, violated, not as expected or unknown.
// total is the number of scenarios requested.
func (rep *verified) lastLine(total, warnings int) string {
	switch {
	case rep.StoppedEarly:
		return fmt.Sprintf("unknown: stopped early, when %d of %s were verified", rep.Scenarios, checkers.Several(total, "scenario", "scenarios"))
	case rep.allSkipped():
		return "unknown: every scenario was skipped"
	case len(rep.Problems) > 0:
		return rep.failedLine()
	case rep.Verdict == "holds":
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
	verdict := "not as expected"
	if slices.ContainsFunc(rep.Problems, func(p verifyFailed) bool { return p.violates }) {
		verdict = "violated"
	}
	line := fmt.Sprintf("%s: %d of %s failed", verdict, len(rep.Problems), checkers.Several(rep.Runs, "run", "runs"))
	if !rep.AllowKnown && rep.Leader == "" {
		if flawed > 0 {
			line += fmt.Sprintf("; %d of them show a known flaw of the protocol (%s)", flawed, pagesOf(causes))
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
	line := "unknown: " + checkers.Several(warnings, "warning", "warnings")
	line += ", " + checkers.Several(rep.Undecided, "undecided run", "undecided runs")
	if rep.Unconfirmed > 0 {
		line += ", " + checkers.Several(rep.Unconfirmed, "unconfirmed run", "unconfirmed runs")
	}
	return line
}

// passedLine is the last line of a verification that holds.
func (rep *verified) passedLine(warnings int) string {
	verdict := "holds"
	if rep.Known > 0 {
		verdict = "holds apart from known flaws"
	}
	line := verdict + ": " + checkers.Several(rep.Runs, "run", "runs")
	if rep.AllowKnown {
		line += fmt.Sprintf(", %d with only %s, 0 with new failures", rep.Known, rep.knownCauses())
	} else {
		line += ", 0 failed"
	}
	if rep.summary != nil {
		warnings -= rep.summary.omittedWarnings
	}
	if warnings > 0 {
		line += ", " + checkers.Several(warnings, "warning", "warnings") + " (--strict does not accept warnings)"
	}
	return line
}
