package main

import (
	"strings"
	"testing"
)

func TestRefusalsPointToScenariosVerify(t *testing.T) {
	for line, want := range map[string]string{
		"verify":                              "FILE --seeds N",
		"verify my.scn":                       "my.scn --seeds N",
		"verify my.scn F1 --seeds 5":          "my.scn F1 --seeds 5",
		"verify --strict my.scn --seeds=5":    "my.scn --seeds 5 --strict",
		"--seeds 5 verify my.scn":             "my.scn --seeds 5",
		"run my.scn --seeds 5":                "my.scn --seeds 5",
		"run --seeds=5 --quiet my.scn":        "my.scn --seeds 5",
		"run --seeds 5 --protocol aligned F4": "F4 --seeds 5 --protocol=aligned",
		"run my.scn --seeds":                  "my.scn --seeds N",
		"run my.scn --seeds many":             "my.scn --seeds N",
		"run a;b.scn --seeds 5":               "'a;b.scn' --seeds 5",
		"scenarios run my.scn --seeds 5":      "my.scn --seeds 5",
		"sweep my.scn":                        "my.scn --seeds N",
		"sweep --count 7 --resume x.jsonl F4": "F4 --seeds 7",
		"sweep my.scn --seeds 5":              "my.scn --seeds 5",
		"sweep --seeds 5":                     "",
		"sweep 100":                           "",
		"run my.scn --nonsense":               "",
		"scenarios verify my.scn --seeds 5":   "",
		"nonsense my.scn":                     "",
	} {
		code, _, diag := command(strings.Fields(line)...)
		_, got, _ := strings.Cut(strings.TrimSpace(diag), "use: mirrorsim scenarios verify ")
		if code != exitBadInput || got != want {
			t.Errorf("%s: exit %d, want %d and the hint %q\n%s", line, code, exitBadInput, want, diag)
		}
	}
}
