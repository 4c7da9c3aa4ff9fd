package runner

import (
	"strings"
	"testing"
)

func TestTheNoticeNamesTheRulesThatTheOptionsReplace(t *testing.T) {
	const all = "LME truncation, epoch bump and producer reset"
	for design, want := range map[string]string{
		"hardened":                          all,
		"hardened marker=epoch":             all,
		"hardened alignment-truncation=lme": all, // the offset still limits the truncation

		"hardened alignment-truncation=lme marker=epoch": "epoch bump and producer reset",
		"hardened producer-ids=keep-and-reset":           "LME truncation and epoch bump",
		"hardened marker=epoch stop-bump=above-log":      "producer reset", // without own-era, divergence acts as lme

		"hardened alignment-truncation=lme marker=epoch producer-ids=keep-and-reset absent-replica=fetch-only": "epoch bump",
		"hardened marker=epoch stop-bump=above-log producer-ids=keep-and-reset":                                "",

		"first":                   "",
		"first stop-bump=own-era": "epoch bump",
		"aligned":                 "",
		"start-stop":              "",
	} {
		words := strings.Fields(design)
		d, err := Choose(nil, words[0], words[1:])
		if err != nil {
			t.Fatal(err)
		}
		_, rest, _ := strings.Cut(d.ReliesOnFixes(), "replaces the KIP's ")
		if got, _, _ := strings.Cut(rest, ".\n"); got != want {
			t.Errorf("%s: replaces %q, want %q", design, got, want)
		}
	}
}
