package runner_test

import (
	"os"
	"slices"
	"strings"
	"testing"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/scenarios/diagnose/warnings"
)

// accountingCase is a runbook of testdata/accounting, or a variant of it, with its right result.
type accountingCase struct {
	file, variant string
	edits         []string      // pairs of old and new text
	loss          string        // part of the message of the unmet no-loss expectation, or "" if it is met
	warning       warnings.Kind // the only warning, or "" if there is none
}

func checkAccounting(t *testing.T, cases []accountingCase) {
	t.Helper()
	for _, c := range cases {
		t.Run(strings.TrimSpace(c.file+" "+c.variant), func(t *testing.T) {
			r := play(t, c.text(t))
			var losses []string
			for _, f := range r.Failures {
				losses = append(losses, f.Got)
			}
			if got := strings.Join(losses, "\n"); !strings.Contains(got, c.loss) || c.loss == "" && got != "" {
				t.Errorf("failures %q, want %q", got, c.loss)
			}
			for _, v := range r.Verdicts {
				if len(v.Violations) > 0 {
					t.Errorf("%s is violated: %v", v.Property, v.Violations)
				}
			}
			var kinds []warnings.Kind
			for _, w := range r.Warnings {
				kinds = append(kinds, w.Kind)
			}
			if !slices.Equal(kinds, slices.DeleteFunc([]warnings.Kind{c.warning}, func(k warnings.Kind) bool { return k == "" })) {
				t.Errorf("warnings %v, want %q", r.Warnings, c.warning)
			}
		})
	}
}

func (c accountingCase) text(t *testing.T) string {
	t.Helper()
	data, err := os.ReadFile("testdata/accounting/" + c.file + ".scn")
	if err != nil {
		t.Fatal(err)
	}
	text := string(data)
	for pair := range slices.Chunk(c.edits, 2) {
		if !strings.Contains(text, pair[0]) {
			t.Fatalf("the file has no %q", pair[0])
		}
		text = strings.Replace(text, pair[0], pair[1], 1)
	}
	return text
}

func TestProductionFollowsTheOrderOfSteps(t *testing.T) {
	testenv.Long(t)
	const stop, named = "stop orders in dr\n", "production orders on east\n"
	checkAccounting(t, []accountingCase{
		{file: "second-stop", loss: "30 records of east/orders-0 (offsets 5-34) lost at failover"},
		{file: "second-stop", variant: "without writes", edits: []string{"produce app east/orders-0 30\nwait 2d\n", ""}},
		{file: "second-stop", variant: "as another drill", edits: []string{"wait 2d\n" + stop, stop + named}},
		{file: "production-after-stop"},
		{file: "production-after-stop", variant: "reversed", edits: []string{stop + named, named + stop}, loss: "written to the old source"},
		{file: "production-after-stop", variant: "stopped again",
			edits: []string{"aligned", "hardened", "produce app east/orders-0 5\nwait", stop + "produce app east/orders-0 5\nwait"},
			loss:  "written to the old source"},
		{file: "production-after-stop", variant: "by exclusion", edits: []string{
			stop, "config dr on west exclude=orders\n", "until writable west/orders", "until writable west/orders within 3m",
		}},
		{file: "production-skips-overdue"},
		{file: "production-skips-overdue", variant: "named first", edits: []string{
			"stop metrics in dr\nproduction metrics on west\n", "production metrics on west\nstop metrics in dr\n",
		}},
		{file: "named-copy-is-truncated", edits: []string{"start t in A/m\n", "commit tA1\nstart t in A/m\nwait 1m\nexpect no-loss\n"},
			loss: "1 record of", warning: warnings.EndsUnwritable},
		{file: "named-copy-drops-its-log", edits: []string{"start t in A/m\n", "start t in A/m\nwait 3m\nexpect no-loss\n"},
			loss: "1 record of", warning: warnings.EndsUnwritable},
	})
}

func TestTopicsThatStayBehind(t *testing.T) {
	checkAccounting(t, []accountingCase{
		{file: "drill-warns-of-local-topic"},
		{file: "forgotten-topic-expired", warning: warnings.CannotFail},
		{file: "forgotten-topic-expired", variant: "empty",
			edits: []string{"produce app old/refunds-0 7\nwait 8d\n", ""}, warning: warnings.CannotFail},
		{file: "forgotten-topic-two-messages", loss: "; refunds is in no mirror"},
		{file: "recreated-on-the-old-source", loss: "4 records of legacy/invoices#2-0 (offsets 0-3) written to the old source"},
		{file: "recreated-on-the-old-source", variant: "without writes", edits: []string{"produce batch-job legacy/invoices-0 4\n", ""}},
		{file: "recreated-on-the-old-source", variant: "as production", edits: []string{
			"create-topics invoices on legacy\n", "create-topics invoices on legacy\nproduction invoices on legacy\n",
		}, warning: warnings.CannotFail},
	})
}

func TestACopyNeedsTheCommitMarker(t *testing.T) {
	testenv.Long(t)
	const pause = "pause pay in dr\nuntil state west/pay=PAUSED\n"
	checkAccounting(t, []accountingCase{
		{file: "commit-never-copied", loss: "before the COMMIT marker was mirrored to west", warning: warnings.DefaultReset},
		{file: "commit-never-copied", variant: "paused after it", edits: []string{pause + "commit tx\n", "commit tx\nwait 2s\n" + pause}},
	})
}

func TestAGroupBeginsOnAWholeTopic(t *testing.T) {
	checkAccounting(t, []accountingCase{
		{file: "group-new-partition", loss: "6 records of west/orders-1 skipped by group ship"},
		{file: "group-new-partition", variant: "first start", edits: []string{
			"consume ship east/orders\nuntil read ship=5\nleave ship on east\n", "",
		}},
		{file: "group-new-partition", variant: "default policy", edits: []string{" reset=latest", ""}, warning: warnings.DefaultReset},
		{file: "initial-offset-skips", loss: "7 records of south/clicks-0 skipped by group counter"},
		{file: "initial-offset-skips", variant: "synced",
			edits: []string{" exclude-groups=counter", "", "stop clicks", "wait 2m\nstop clicks"}},
	})
}

func TestGroupWarnings(t *testing.T) {
	testenv.Long(t)
	const consume = "consume billing west/refunds"
	expire := func(edits ...string) []string {
		return append(edits, "protocol aligned\n", "protocol aligned\nsetting offsets-retention=10m\n", "wait 8d", "wait 30m")
	}
	weekend := func(edits ...string) []string { return append(edits, "wait 2d", "wait 5m") }
	checkAccounting(t, []accountingCase{
		{file: "default-reset", warning: warnings.DefaultReset},
		{file: "default-reset", variant: "earliest", edits: expire(consume, consume+" reset=earliest")},
		{file: "default-reset", variant: "latest",
			edits: expire(consume, consume+" reset=latest"), loss: "5 records of west/refunds-0 skipped"},
		{file: "default-reset", variant: "nothing unread", edits: expire("produce west-app west/refunds-0 5\n", "")},
		{file: "weekend-read-twice", warning: warnings.MemberRejoined},
		{file: "weekend-read-twice", variant: "leaves when east is back",
			edits: weekend("heal east\n", "heal east\nwait 30s\nleave billing on east\n")},
		{file: "weekend-read-twice", variant: "left", edits: weekend("fault crash east", "leave billing on east\nfault crash east")},
	})
}
