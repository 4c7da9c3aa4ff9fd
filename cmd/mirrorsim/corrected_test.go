package main

import (
	"regexp"
	"slices"
	"strings"
	"testing"
)

// correctedRun has the parts of `run --json` that the tests of this file judge.
type correctedRun struct {
	Violations []struct{ Property, Sentence string }
	Warnings   []struct{ Kind, Text string }
	Result     struct {
		Topics []struct{ Standbys []struct{ Behind int } }
		Groups []struct{ Skipped, Unread int }
		Losses []struct{ Category, Step string }
	}
}

// correctedInput returns a copy of an input in which each old text is replaced by the new text that follows it.
func correctedInput(t *testing.T, name string, oldNew ...string) string {
	t.Helper()
	text := uncommented(t, "corrected/"+name)
	for pair := range slices.Chunk(oldNew, 2) {
		if !strings.Contains(text, pair[0]) {
			t.Fatalf("%s lacks %q", name, pair[0])
		}
		text = strings.Replace(text, pair[0], pair[1], 1)
	}
	return runbookFile(t, text)
}

// runOnce runs a file on the default schedule, and requires an exit code.
func runOnce(t *testing.T, file string, exit int) correctedRun {
	t.Helper()
	if code, out, diag := command("run", "--seeds", "0", file); code != exit {
		t.Errorf("exit %d, want %d:\n%s%s", code, exit, out, diag)
	}
	return commandJSON[correctedRun](t, "run", "--seeds", "0", file)
}

func TestRecordsAreBehindUntilTheirMarkerIsCopied(t *testing.T) {
	const commit, pause = "commit tx\n", "pause payments"
	for name, c := range map[string]struct {
		edits  []string
		behind int
	}{
		"the COMMIT marker is missing": {nil, 3},
		"the ABORT marker is missing":  {[]string{commit, "abort tx\n"}, 3},
		"the transaction is open":      {[]string{commit + "wait 10m\n", "", "cluster A", "setting settle=0\ncluster A"}, 0},
		"the mirror is resumed":        {[]string{commit, commit + "resume payments in m\n"}, 0},
		"records are missing too":      {[]string{commit, "produce tx A/payments-0 2\n" + commit}, 5},
		"an earlier marker was copied": {[]string{pause, commit + "produce tx A/payments-0 2\nuntil hw B/payments-0=6\n" + pause}, 2},
	} {
		t.Run(name, func(t *testing.T) {
			run := commandJSON[correctedRun](t, "run", "--seeds", "0", correctedInput(t, "zero-behind", c.edits...))
			if got := run.Result.Topics[0].Standbys[0].Behind; got != c.behind {
				t.Errorf("%d behind, want %d", got, c.behind)
			}
		})
	}
}

func TestAResetBeyondTheEndSkipsLaterRecords(t *testing.T) {
	const (
		reset   = "reset-offset g west/orders-0 to=13\n"
		write   = "produce moved west/orders-0 4\n"
		consume = "consume g west/orders reset=latest\n"
		reads   = "expect reads g=15\n"
	)
	for name, c := range map[string]struct {
		edits         []string
		exit, skipped int
	}{
		"beyond the end":           {nil, 1, 2},
		"with a leader epoch":      {[]string{"to=13", "to=13@-1"}, 1, 2},
		"still beyond the end":     {[]string{"to=13", "to=99", reads, ""}, 1, 4},
		"the skip is allowed":      {[]string{"orders<=3", "orders<=3 passed-over g west/orders<=2"}, 0, 2},
		"the allowance is too low": {[]string{"orders<=3", "orders<=3 passed-over g west/orders<=1"}, 1, 2},
		"to the end":               {[]string{"to=13", "to=11", "g=15", "g=17"}, 0, 0},
		"within the log":           {[]string{reset + write, write + reset}, 0, 0},
		"the policy rewinds first": {[]string{write + consume, consume + "wait 1m\n" + write, "g=15", "g=17"}, 0, 0},
		"past records that a lagging standby copies later": {[]string{
			"until read g=13\nleave g on east\n", reset + "wait 1m\n",
			"wait 2m\n", "wait 2m\nleave g on east\n",
			"fault cut east>west", "fault cut east>west for 10s",
			"from east to west", "from east to west exclude-groups=g",
			"west/*\n" + reset, "west/*\n",
			"g=15", "g=14",
			" except lost east/orders<=3", "",
		}, 0, 0},
	} {
		t.Run(name, func(t *testing.T) {
			run := runOnce(t, correctedInput(t, "reset-beyond-the-end", c.edits...), c.exit)
			if g := run.Result.Groups[0]; g.Skipped != c.skipped || g.Unread != 0 || len(run.Violations) > 0 {
				t.Errorf("got %+v and violations %v, want %d skipped and nothing else", g, run.Violations, c.skipped)
			}
			for _, loss := range run.Result.Losses {
				if loss.Category == "skipped" && !strings.HasPrefix(loss.Step, "reset-offset") {
					t.Errorf("the skip is blamed on %q", loss.Step)
				}
			}
		})
	}
}

func TestDeletingAgainEndsTheWarning(t *testing.T) {
	const (
		again  = "delete-records west/orders-0 before=6\n"
		start  = "expect start west/orders-0=6\n"
		mirror = "mirror dr"
		reader = "client r consumer on west\n" + mirror
		read   = "consume r west/orders-0\nwait 1s\n"
	)
	for name, c := range map[string]struct {
		edits   []string
		warning string // the records that it names; "" if there is none
	}{
		"deleted again":      {},
		"deleted further":    {edits: []string{again, "delete-records west/orders-0\n", start, ""}},
		"read afterwards":    {edits: []string{mirror, reader, again, again + read}},
		"not deleted again":  {[]string{again, "", start, ""}, "west/orders-0 offsets 0-5"},
		"deleted in part":    {[]string{again, "delete-records west/orders-0 before=4\n", start, ""}, "west/orders-0 offsets 4-5"},
		"deleted on east":    {[]string{again, "delete-records east/orders-0 before=6\n", start, ""}, "west/orders-0 offsets 0-5"},
		"read in between":    {[]string{mirror, reader, again, read + again}, "west/orders-0 offsets 0-5"},
		"left for retention": {[]string{again, "retention west/orders-0 before=6\n"}, "west/orders-0 offsets 0-5"},
	} {
		t.Run(name, func(t *testing.T) {
			file := correctedInput(t, "deleting-again-keeps-the-warning", c.edits...)
			if c.warning == "" {
				runOnce(t, file, 0)
				return
			}
			w := runOnce(t, file, 1).Warnings
			if len(w) != 1 || w[0].Kind != "deletion-undone" || w[0].Text != c.warning {
				t.Fatalf("got %+v, want a warning about %s", w, c.warning)
			}
		})
	}
}

func TestADeposedLeaderIsShownAsOne(t *testing.T) {
	sweeps(t)
	file := correctedInput(t, "old-leader-shown-as-follower")
	violations := runOnce(t, file, 1).Violations
	if len(violations) != 1 || !strings.Contains(violations[0].Sentence, "last fetched from a0, an old leader of A/t-0") {
		t.Errorf("the violation does not name the old leader: %+v", violations)
	}
	_, out, _ := command("run", file)
	if !regexp.MustCompile(`A/t-0 a0 .* old leader, epoch 0`).MatchString(out) {
		t.Errorf("the log of a0 is not shown as an old leader's:\n%s", out)
	}
	if strings.Contains(out, "after the last fault") {
		t.Errorf("the faults have not ended:\n%s", out)
	}
}

func TestExplainDoesNotCallANamedCauseUnknown(t *testing.T) {
	sweeps(t)
	denial := regexp.MustCompile(`cause is unknown|not a known finding|never counts as known`)
	for name, c := range map[string]struct{ file, cause string }{
		"a finding": {
			correctedInput(t, "old-leader-shown-as-follower", "live core=a1,b0 keep-faults", "until same-log B/t-0 A/t-0"),
			"stale-source-leader",
		},
		"a step": {correctedInput(t, "reset-beyond-the-end", "expect reads g=15\n", ""), "reset-offset"},
	} {
		t.Run(name, func(t *testing.T) {
			code, out, _ := command("explain", c.file)
			if out = strings.Join(strings.Fields(out), " "); code != 1 || !strings.Contains(out, c.cause) || denial.MatchString(out) {
				t.Errorf("exit %d, want 1 and the cause %s:\n%s", code, c.cause, out)
			}
		})
	}
}
