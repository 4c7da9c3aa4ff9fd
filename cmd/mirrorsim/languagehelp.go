package main

import (
	"fmt"
	"strings"

	"mirrorsim/model/setting"
	"mirrorsim/scenarios/runner"
	"mirrorsim/sim/choice"
)

// languageHelp lists the settings with their defaults, and the labels of choose lines.
func languageHelp() string {
	var b strings.Builder
	b.WriteString("A scenario changes these defaults with \"setting KEY=VALUE\":\n")
	s := setting.Default()
	s.FailureAttempts = runner.ScenarioAttempts
	for _, x := range s.Table() {
		value := fmt.Sprint(x.Duration)
		if x.Number != nil {
			value = fmt.Sprint(*x.Number)
		}
		fmt.Fprintf(&b, "\n  %-27s %s", x.Key+"="+value, x.Doc)
	}
	b.WriteString("\n\nThe labels of \"choose LABEL SUBJECT #N=VALUE\", with the meaning of the value:\n")
	for label := range choice.Label(choice.Labels) {
		value, subject := label.Doc()
		fmt.Fprintf(&b, "\n  %-16v %s (subject: %s)", label, value, subject)
	}
	return b.String()
}
