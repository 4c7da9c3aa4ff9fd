package main

import (
	"regexp"
	"strings"
	"testing"
)

func TestProtocolsHasAColumnForEveryRevision(t *testing.T) {
	_, out, _ := command("protocols")
	patterns := []string{
		`Decisions +add-remove +start-stop +aligned +first +hardened\n`,
		`marker-rerun .* keep-first\+ +keep-longest\+\n`,
	}
	for _, want := range patterns {
		if !regexp.MustCompile(want).MatchString(out) {
			t.Errorf("no %s in:\n%s", want, out)
		}
	}
}

func TestHelpGivesTheDefaultRevisionAndItsReason(t *testing.T) {
	for name, revision := range map[string]string{
		"run": "aligned", "sweep": "aligned", "explain": "aligned", "shrink": "aligned", "doom": "aligned", "explore": "aligned",
		"scenarios verify": "aligned", "plan": "hardened", "compare": "hardened", "brokers": "aligned",
	} {
		_, out, _ := command(append(strings.Fields(name), "--help")...)
		reason := regexp.MustCompile(`--protocol REVISION .*\(default: .*` + revision + `,\n.*(so that|because|closest to real brokers)`)
		if !reason.MatchString(out) {
			t.Errorf("%s does not give a reason for %s:\n%s", name, revision, out)
		}
	}
}
