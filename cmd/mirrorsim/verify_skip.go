package main

import (
	"errors"
	"fmt"
	"io"
	"strings"

	"mirrorsim/checkers/spell"
	"mirrorsim/scenarios/findings"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// verifySkipped is a scenario or a wrong line that was not verified, because it describes the built-in leader.
type verifySkipped struct {
	Scenario string   `json:"scenario"`        // its name
	Wrong    string   `json:"wrong,omitempty"` // the line; absent if the whole scenario was skipped
	Needs    []string `json:"needs"`           // leader-side options as NAME=TOKEN, "protocol REVISION", or "its timing"

	lacksOptions bool // the scenario sets options that the leader has not declared
}

// designOf returns the design under which s is verified, or else what s needs of the built-in leader.
func (f *verifyFlags) designOf(name string, s *format.Scenario) (d *runner.Design, skipped *verifySkipped, err error) {
	if f.design.leader != nil {
		if _, err := f.design.choose(nil); err != nil { // an option of the command line is refused, not skipped
			return nil, nil, err
		}
	}
	s = f.design.asSuiteCase(name, s)
	d, err = f.design.choose(s)
	var side *runner.LeaderSideError
	switch {
	case errors.As(err, &side):
		return nil, &verifySkipped{Scenario: name, Needs: side.Options, lacksOptions: true}, nil
	case err == nil && f.describesBuiltIn(s):
		return nil, &verifySkipped{Scenario: name, Needs: []string{"protocol " + s.Revision}}, nil
	}
	return d, nil, err
}

// describesBuiltIn reports whether s would run with another leader under a revision of its own choice that has flaws. Its expectations
// may describe those flaws in the built-in leader.
func (f *verifyFlags) describesBuiltIn(s *format.Scenario) bool {
	return f.design.leaderDefaultsToHardened() && s.Leader == "" && s.Revision != "" && s.Revision != findings.Hardened
}

// skip leaves out a whole scenario.
func (rep *verified) skip(out io.Writer, x verifySkipped) {
	rep.Skipped = append(rep.Skipped, x)
	reason := "needs the built-in leader for %s"
	if x.lacksOptions {
		reason = "needs %s, which is not among this leader's options"
	}
	fmt.Fprintf(out, "SKIPPED %s: "+reason+"\n", x.Scenario, strings.Join(x.Needs, ", "))
}

// skippedScenarios counts the scenarios of which nothing was run.
func (rep *verified) skippedScenarios() (n int) {
	for _, x := range rep.Skipped {
		if x.Wrong == "" {
			n++
		}
	}
	return n
}

// leaderLine says which leader ran, and how much was left out for it.
func (rep *verified) leaderLine() string {
	whole := rep.skippedScenarios()
	return fmt.Sprintf(
		"Leader %s: ran %s; skipped %s and %s\n",
		runner.Quoted(rep.Leader),
		spell.Several(rep.Scenarios, "scenario", "scenarios"),
		spell.Several(whole, "scenario", "scenarios"),
		spell.Several(len(rep.Skipped)-whole, "wrong line", "wrong lines"),
	)
}

// allSkipped reports whether the skips have left nothing to verify.
func (rep *verified) allSkipped() bool { return rep.Scenarios == 0 && len(rep.Skipped) > 0 }
