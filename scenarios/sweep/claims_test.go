package sweep

import (
	"strings"
	"testing"

	"mirrorsim/scenarios/explain"
	"mirrorsim/scenarios/runner"
)

// knownRunUnder returns the report of one run that fails by f. design is a revision, followed by options.
func knownRunUnder(t *testing.T, design string, f explain.Finding) *SweepReport {
	t.Helper()
	words := strings.Fields(design)
	d, err := runner.Choose(nil, words[0], words[1:])
	if err != nil {
		t.Fatal(err)
	}
	return knownRuns(t, SweepOptions{Count: 1, Designs: []*runner.Design{d}}, []explain.Finding{f})
}

func TestTheSummarySaysWhatWasSwept(t *testing.T) {
	flaw := explain.Finding{Name: "cut-into-a-gap"}
	limit := explain.Finding{Name: "old-value-on-one-replica", Limit: true}
	for _, c := range []struct {
		design         string
		finding        explain.Finding
		want, unwanted string
	}{
		{"add-remove", flaw, "Under our reading of the KIP's text, 1 of", limitsPage},
		{"start-stop marker=offset", flaw, "Under our reading of the KIP's text with the given options, ", limitsPage},
		{"aligned", flaw, "Under our model of the prototype, ", "KIP's text"},
		{"aligned stop-from=any", flaw, "This pass used stop-from=any", "KIP's text"},
		{"first", flaw, "known flaws (FINDINGS.md)", "KIP's text"},
		{"hardened", limit, limitsPage, "FINDINGS.md"},
		{"hardened producer-ids=keep-and-reset", limit, "replaces the KIP's LME truncation and epoch bump.", "producer reset"},
	} {
		text := knownRunUnder(t, c.design, c.finding).Text(false)
		if !strings.Contains(text, c.want) || strings.Contains(text, c.unwanted) {
			t.Errorf("%s: want %q and no %q in\n%s", c.design, c.want, c.unwanted, text)
		}
	}
}

func TestOnlyAFixedFlawIsMarkedFixedUpstream(t *testing.T) {
	for f, want := range map[explain.Finding]bool{
		{Name: "started-both-ways"}:                true,
		{Name: "mirrored-in-a-circle"}:             true, // a variant
		{Name: "started-both-ways", SameFix: true}: false,
		{Name: "cut-into-a-gap"}:                   false,
	} {
		r := knownRunUnder(t, "start-stop", f)
		texts := []string{r.Text(false), r.Text(true)}
		err := r.PagesContext(t.Context(), func(_, content string) error {
			texts = append(texts, content)
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
		for _, text := range texts {
			if strings.Contains(text, "fixed upstream") != want {
				t.Errorf("%s: want the mark to be %t in\n%s", f.Label(), want, text)
			}
		}
	}
}

func TestFixedFlawsDoNotHideTheOpenOnes(t *testing.T) {
	fixed := explain.Finding{Name: "started-both-ways", Harm: "loss"}
	open := explain.Finding{Name: "abort-that-failed", Harm: "consumers"}
	unconfirmed := explain.Finding{Name: "cut-into-a-gap", SameFix: true}
	summary := func(findings ...explain.Finding) string {
		return knownRuns(t, SweepOptions{Count: 1}, findings).Text(false)
	}

	const want = "We know of no upstream fix for 1 of this sweep's 2 findings, such as abort-that-failed."
	if text := summary(fixed, open, unconfirmed); !strings.Contains(text, want) {
		t.Errorf("want %q in\n%s", want, text)
	}
	if text := summary(fixed, unconfirmed); strings.Contains(text, "no upstream fix") {
		t.Errorf("no confirmed flaw is open:\n%s", text)
	}
}
