package main

import (
	"context"
	"strings"
	"testing"

	"mirrorsim/scenarios/audit"
)

func TestAudit(t *testing.T) {
	t.Chdir("../../scenarios/testdata/kafka")
	for _, c := range []struct {
		args string
		code int
		want string
	}{
		{"--source a --mirror b", 1, "5 partitions: 2 diverged, 1 source-only, 2 consistent"},
		{"--source a --mirror b --json", 1, `"partition":"new-epoch-0","status":"diverged","first_differing_offset":24`},
		{"--source a/trimmed-0/ --mirror b --json", 0, `"first_differing_offset":null,"only_on_source":0,"only_on_mirror":0`},
		{"--source a/compacted-0 --mirror b", 0, "compacted-0: consistent"},
		{"--source a/trimmed-0 --mirror b/trimmed-0", 0, "source: log start 22, end 40, 18 records"},
		{"--source a --mirror b --lme 4", 1, "6 divergent records would survive"},
		{"--source a --mirror b --lme 4 --lme same-epoch-0=4:20", 1, "truncates to offset 20 and discards 6 records"},
		{"--source a/compacted-0 --mirror b/compacted-0 --lme 0", 1, "NO: a failback would remove 15 records from the source"},
		{"--source a/compacted-0 --mirror b/compacted-0 --lme 0 --json", 1, `"consistent":false`},
		{"--source a/compacted-0 --mirror b/compacted-0 --lme 0 --json", 1, `"lost_records":15`},
		{"--source a/trimmed-0 --mirror b/trimmed-0 --lme -1", 0, "the other side has all of them"},
		{"--source a --mirror a", 4, "the same directory"},
		{"--source a/trimmed-0 --mirror a/trimmed-0", 4, "UNKNOWN: in trimmed-0, the source and the mirror are the same directory"},
		{"--source a --mirror a --json", 4, `"consistent":false`},
		{"--source @/source/broker-1 --source @/source/broker-2 --mirror @/mirror/broker-1 --mirror @/mirror/broker-2", 1,
			"orders-1: diverged at offset 5"},
		{"--source @/source/broker-1 --mirror @/mirror/broker-1", 4, "Compared 1 of 3 partitions"},
		{"--source @/source --source @/source/broker-1 --mirror @/mirror/broker-1 --json", 4,
			`"compared":{"partitions":2,"records":16,"other_replicas":0}`},
		{"--source a --source tools --mirror b", 2, "source tools: found no partition directories"},
		{"--source @/../own-schemas/source --mirror @/../own-schemas/mirror --exclude _schemas", 0, "Excluded 1 topic: _schemas."},
		{"--source a --mirror b --exclude .*-epoch", 4, "mixed-0: source-only"},
		{"--source a --mirror b --exclude .*-epoch --exclude mixed --json", 0, `"excluded":["mixed","new-epoch","same-epoch"]`},
		{"--source a --mirror b --exclude (", 2, "a regular expression"},
		{"--source @/../two-clusters-one-side/source --mirror @/../two-clusters-one-side/mirror", 2, "the mirror has brokers of two clusters"},
		{"--source @/../two-clusters-one-side/source/b1/orders-0 --mirror @/../two-clusters-one-side/mirror/b2", 0, "YES: "},
		{"--source @/../failed-mirror/source --mirror @/../failed-mirror/mirror --json", 1, `"mirror_state":"FAILED"`},
		{"--source a", 2, "--mirror"},
		{"--source a --mirror c", 2, "mirror c: no such file"},
		{"--source a --mirror expected.json", 2, "not a directory"},
		{"--source tools --mirror b", 2, "found no partition directories"},
		{"--source a/mixed-0 --mirror b", 2, "no partition in common"},
		{"--source a --mirror b --lme 4:x", 2, "[PARTITION=]EPOCH[:OFFSET]"},
		{"--source a --mirror b --lme 4 --lme 5", 2, "an earlier --lme"},
		{"--source a --mirror b --lme typo-0=4", 2, "typo-0"},
	} {
		code, out, diag := command(strings.Fields("audit " + strings.ReplaceAll(c.args, "@", "../../audit/testdata/brokers"))...)
		if code != c.code || !strings.Contains(out+diag, c.want) {
			t.Errorf("audit %s: want exit %d and %q, got exit %d:\n%s%s", c.args, c.code, c.want, code, out, diag)
		}
	}
}

func TestAuditJSONIsTheReport(t *testing.T) {
	t.Chdir("../../scenarios/testdata/kafka")
	for _, exclude := range []string{"mixed", ".*"} {
		report, err := audit.Run(t.Context(), "a", "b", audit.Options{Exclude: []string{exclude}})
		if err != nil {
			t.Fatal(err)
		}
		var want strings.Builder
		printJSON(&want, report)
		if _, got, _ := command("audit", "--source", "a", "--mirror", "b", "--exclude", exclude, "--json"); got != want.String() {
			t.Errorf("got\n%swant\n%s", got, &want)
		}
	}
}

func TestInterruptedAuditHasNoResult(t *testing.T) {
	t.Chdir("../../scenarios/testdata/kafka")
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	var out, diag strings.Builder
	code := execute(ctx, strings.Fields("audit --source a --mirror b"), &out, &diag)
	if code != 4 || out.Len() > 0 || !strings.Contains(diag.String(), "interrupted") {
		t.Errorf("exit %d:\n%s%s", code, &out, &diag)
	}
}
