package planwriter_test

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"pgregory.net/rapid"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/scenarios/plan"
)

// edit changes a file of a copy of the test data. If old is empty, it appends, and creates the file if necessary.
type edit struct{ file, old, new string }

// saved returns options for a copy of a directory in testdata, which has the output of the clusters east and west.
func saved(t *testing.T, name, state string, edits ...edit) plan.ImportOptions {
	t.Helper()
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS("testdata/"+name)); err != nil {
		t.Fatal(err)
	}
	for _, e := range edits {
		paths, _ := fs.Glob(os.DirFS(dir), e.file)
		if paths == nil {
			paths = []string{e.file}
		}
		for _, path := range paths {
			old, _ := os.ReadFile(filepath.Join(dir, path))
			text := string(old) + e.new
			if e.old != "" {
				text = strings.ReplaceAll(string(old), e.old, e.new)
			}
			if err := os.WriteFile(filepath.Join(dir, path), []byte(text), 0o644); err != nil || text == string(old) {
				t.Fatalf("%+v changes nothing in %s (%v)", e, path, err)
			}
		}
	}
	return plan.ImportOptions{Source: []string{dir + "/east"}, Mirror: []string{dir + "/west"}, State: state}
}

func imported(t *testing.T, o plan.ImportOptions) string {
	t.Helper()
	r, err := plan.Import(o)
	if err != nil {
		t.Fatal(err)
	}
	return r.Plan
}

// contains checks that a text has each part, and lacks those that start with "!".
func contains(t *testing.T, text string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if part, absent := strings.CutPrefix(part, "!"); strings.Contains(text, part) == absent {
			t.Fatalf("%q is wrong in:\n%s", part, text)
		}
	}
}

var unknownList = regexp.MustCompile(`(?m)^unknown:.*\n(  - .*\n)*`)

// settled runs a plan after deleting its unknown list. If it has no producers or groups, there are none. Groups reset to the latest
// offset.
func settled(t *testing.T, text string) *plan.PlanReport {
	t.Helper()
	text = unknownList.ReplaceAllString(text, "")
	if !strings.Contains(text, "    reset: ") {
		text = strings.ReplaceAll(text, "    offsets:\n", "    reset: latest\n    offsets:\n")
	}
	for _, key := range []string{"producers", "groups"} {
		if !strings.Contains(text, "\n"+key+":") {
			text += key + ": {}\n"
		}
	}
	p, err := plan.Parse("imported.yaml", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	r, err := p.Run(t.Context(), plan.Options{Count: 4})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func passes(t *testing.T, o plan.ImportOptions) {
	t.Helper()
	if r := settled(t, imported(t, o)); r.Exit != 0 {
		t.Errorf("the harmless twin exits with %d:\n%s", r.Exit, r.AppendText(nil))
	}
}

func answer(r *plan.PlanReport, question string) plan.Answer {
	for _, a := range r.Answers {
		if a.Question == question {
			return a
		}
	}
	return plan.Answer{}
}

// figure names a count of records in a report.
type figure struct {
	what, topic string
	partition   int
	group       string
}

// predicted returns the range of a figure.
func predicted(r *plan.PlanReport, f figure) (least, most int64) {
	for _, a := range r.Answers {
		for _, i := range a.Items {
			if i.Partition != nil && (figure{i.What, i.Topic, *i.Partition, i.Group}) == f {
				if most += i.Most; i.Answer == plan.Certain {
					least += i.Least
				}
			}
		}
	}
	return least, most
}

func atMost(t *testing.T, r *plan.PlanReport, f figure, want int64) {
	t.Helper()
	if _, most := predicted(r, f); most != want {
		t.Errorf("%v: at most %d, want %d\n%s", f, most, want, r.AppendText(nil))
	}
}

func TestNamesThatLookLikeLogLines(t *testing.T) {
	text := imported(t, saved(t, "names", "MIRRORING"))
	contains(t, text, `  "log4j-events":`, "__debezium-heartbeat.db: left out", "!skipped")
	for _, group := range []string{"log4j-indexer", "WARNING-router"} {
		atMost(t, settled(t, text), figure{"skipped", "orders", 0, group}, 60)
	}
	twin := saved(t, "names", "MIRRORING", edit{"*/[elt]*", "__debezium-heartbeat.db", "__consumer_offsets"},
		edit{"west/groups.txt", "", "log4j-indexer orders 0 40 100 60 - - -\nWARNING-router orders 0 40 100 60 - - -\n"},
		edit{"*/*", "", "log4j:WARN No appenders could be found\n[2026-07-01 10:00:00,123] WARN Connection to node -1 lost 2 3 times\n"})
	contains(t, imported(t, twin), "skipped, not a row", "!left out", "!reported an error")
	passes(t, twin)
}

func TestErrorsAmongTheRows(t *testing.T) {
	o := saved(t, "names", "MIRRORING")
	contains(t, imported(t, o), "!newproto")
	o.Mirror = append(o.Mirror, "testdata/names/groups-error.txt")
	contains(t, unknownList.FindString(imported(t, o)), "newproto: on the mirror, kafka-consumer-groups could not describe the group")
	contains(t, imported(t, o), "0: {source: 40, mirror: 40}")

	const timeout = "Error: Executing consumer group command failed due to org.apache.kafka.common.errors.TimeoutException: hunter2\n"
	text := imported(t, saved(t, "names", "MIRRORING", edit{"west/groups.txt", "", timeout}))
	contains(t, text, "groups.txt:4: on the mirror, the tool reported an error", "{source: 40, mirror: unknown}", "!hunter2")
	text = imported(t, saved(t, "leaderless-source", "MIRRORING", edit{"east/groups.txt", "", timeout}, edit{"west/groups.txt", "", "\n"}))
	contains(t, text, "the tool reported an error", "!groups: {}")
}

func TestGroupDetails(t *testing.T) {
	const head = "GROUP TOPIC PARTITION LEADER-EPOCH CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID\n"
	for rows, want := range map[string]string{
		"g orders 0 7 41 100 59 - - -\n": "{source: {offset: 41, epoch: 7}, mirror: none}",
		"g orders 0 - 41 100 59 - - -\n": "{source: {offset: 41, epoch: none}, mirror: none}",
		"g orders 0 - - 100 - c h c\n": "g: the group is active " +
			"and may read partitions for which it has no committed offset",
		"Warning: Consumer group 'g' is rebalancing.\ng orders 0 7 41 100 59 - - -\n": "\"g\":\n    cluster: source\n    active: true",
	} {
		contains(t, imported(t, saved(t, "names", "MIRRORING", edit{"east/groups.txt", "", head + rows})), want)
	}
}

func TestTerminalLines(t *testing.T) {
	text := imported(t, saved(t, "terminal-lines", "MIRRORING"))
	contains(t, text, "east/earliest.txt:4", "skipped, not a row")
	atMost(t, settled(t, text), figure{"lost", "orders", 1, ""}, 60)
	passes(t, saved(t, "terminal-lines", "MIRRORING", edit{"west/[lg]*", "640", "700"}))
	for file, lines := range map[string][]string{
		"latest.txt": {"orders:2", "orders:2:7x", "orders:x:7", "orders:2:700pod deleted", "billing orders 0 880 900 20 - - -"},
		"topics.txt": {"Topic: orders\tPartition: 2\tLeader: 1", "c: orders\tPartition: 2\tLeader: 1\tReplicas: 1\tIsr: 1", "orders:0:0"},
		"groups.txt": {"billing orders", "billing orders 2", "billing orders 2 880", "billing orders 2 8x0 900 20 - - -", "other orders 1"},
	} {
		for _, line := range lines {
			if _, err := plan.Import(saved(t, "terminal-lines", "MIRRORING", edit{"west/" + file, "", line})); err == nil ||
				!strings.Contains(err.Error(), "west/"+file+":") {
				t.Errorf("%q in %s: %v", line, file, err)
			}
		}
	}
}

func TestPrefixedTopic(t *testing.T) {
	_, err := plan.Import(saved(t, "prefixed-topic", "MIRRORING"))
	if err == nil {
		t.Fatal("no error")
	}
	contains(t, err.Error(), "source has orders", "mirror has east.orders", "KIP-1279 keeps topic names")
	contains(t, imported(t, saved(t, "prefixed-topic", "MIRRORING", edit{"west/*", "east.orders", "orders"})), `  "orders":`, "!left out")
	beside := imported(t, saved(t, "names", "MIRRORING", edit{"west/[elt]*", "log4j-events", "east.log4j-events"}))
	contains(t, unknownList.FindString(beside),
		"log4j-events: left out, since the mirror does not have it",
		"east.log4j-events: left out; KIP-1279")
}

func TestLeaderlessSource(t *testing.T) {
	text := imported(t, saved(t, "leaderless-source", "MIRRORING"))
	contains(t, text, "source: {down: [1, 2]}", "source: {replicas: [1, 2], isr: [2], log-start: unknown, end: unknown}")
	if r := settled(t, text); answer(r, "Q1").Answer == plan.Never || answer(r, "Q5").Answer != plan.Certain ||
		!strings.Contains(string(r.AppendText(nil)), "refused") {
		t.Errorf("%s", r.AppendText(nil))
	}
	// Broker 2 leads, so it has only lost the disk of its other replica.
	twin := saved(t, "leaderless-source", "MIRRORING", edit{"east/topics.txt", "Leader: none", "Leader: 2"},
		edit{"east/earliest.txt", "", "orders:0:0\n"}, edit{"east/latest.txt", "", "orders:0:800\n"})
	contains(t, imported(t, twin), "source: {down: [1]}")
	passes(t, twin)
}

func TestEligibleReplicas(t *testing.T) {
	testenv.Long(t)
	mirror := func(columns string) plan.ImportOptions {
		return saved(t, "leaderless-source", "PAUSED", edit{"east/topics.txt", "Leader: none", "Leader: 2"},
			edit{"east/earliest.txt", "", "orders:0:0\n"}, edit{"east/latest.txt", "", "orders:0:800\n"},
			edit{"west/topics.txt", "Configs: \n\tTopic: orders", "Configs: min.insync.replicas=2\n\tTopic: orders"},
			edit{
				"west/topics.txt",
				"orders\tPartition: 0\tLeader: 11\tReplicas: 11,12\tIsr: 11,12",
				"orders Partition: 0 Replicas: 13,14 " + columns,
			})
	}
	const doubt = "the eligible replicas are missing"
	for columns, c := range map[string]struct {
		want     []string
		restored bool // the failover completes after a restore
	}{
		"Leader: none Isr: Elr: 13,14 LastKnownElr: 13": {[]string{"mirror: {down: [13, 14]}", "isr: [], elr: [13, 14],", "!" + doubt}, true},
		"Leader: none Isr: Elr: LastKnownElr: 14":       {[]string{"mirror: {down: [14]}", "isr: [], elr: [14],", "!" + doubt}, true},
		"Leader: none Isr: Elr: LastKnownElr:":          {[]string{"isr: [], elr: [],", "!" + doubt}, false},
		"Leader: none Isr: Elr: N/A LastKnownElr: N/A":  {[]string{"isr: [], elr: [],", doubt}, false},
		"Leader: none Isr: Elr: 15 LastKnownElr: 13":    {[]string{"isr: [], elr: [],", doubt}, false},
		"Leader: none Isr: 14 Elr: N/A":                 {[]string{"!elr", "!" + doubt}, true},
		"Leader: none Isr: 14 Elr: LastKnownElr:":       {[]string{"!elr", "!" + doubt}, true},
		"Leader: 13 Isr: 13 Elr: 14 Offline: 14":        {[]string{"isr: [13], elr: [14],", "!" + doubt}, true},
	} {
		t.Run(columns, func(t *testing.T) {
			text := imported(t, mirror(columns))
			contains(t, text, c.want...)
			if a := answer(settled(t, text), "Q5"); a.Answer != plan.Certain {
				t.Errorf("without a restore: %s", a.Sentence)
			}
			r := settled(t, strings.Replace(text, "  - stop:", "  - restore: mirror\n  - wait: 30s\n  - stop:", 1))
			if (r.Exit == 0) != c.restored {
				t.Errorf("after a restore: %s", r.AppendText(nil))
			}
		})
	}
	for _, columns := range []string{"Leader: 13 Isr: 13 Elr: 13", "Leader: none Isr: Elr: x", "Leader: none Isr: Elr: LastKnownElr: 13,13"} {
		if _, err := plan.Import(mirror(columns)); err == nil || !strings.Contains(err.Error(), "west/topics.txt:2:") {
			t.Errorf("%s: %v", columns, err)
		}
	}
}

func TestPartitionOnOneSide(t *testing.T) {
	text := imported(t, saved(t, "prefixed-topic", "MIRRORING", edit{"west/*", "east.orders", "orders"},
		edit{"east/topics.txt", "", "Topic: orders Partition: 1 Leader: 1 Replicas: 1 Isr: 1\n"},
		edit{"east/earliest.txt", "", "orders:1:0\n"}, edit{"east/latest.txt", "", "orders:1:30\n"}))
	contains(t, text, "end: 30}\n        mirror: none\n")
	if a := answer(settled(t, text), "Q1"); a.Answer == plan.Never {
		t.Error(a.Sentence)
	}
}

func TestMirrorStates(t *testing.T) {
	o := saved(t, "dead-source", "")
	table := imported(t, o)
	contains(t, table, `forward-side: {name: "side"`, "state: STOPPED", "state: FAILED", "!assumed to be MIRRORING",
		`stop: {mirror: forward-to-west, topics: ["orders", "payments", "profiles"]}`, "!stop: {mirror: forward-side")
	for _, file := range []string{"west-mirrors.json", "west-mirrors-failed.txt"} {
		o.Mirror = append(o.Mirror[:1], "testdata/dead-source/"+file)
		if text := imported(t, o); strings.ReplaceAll(text, "        reason: source-unreachable\n", "") != table || text == table {
			t.Errorf("with %s:\n%s", file, text)
		}
	}
	missing := edit{"west/mirrors.txt", "to-west                        orders                                   2", "# "}
	contains(t, imported(t, saved(t, "lagging", "", missing)), "orders-2: the mirror state is assumed")
	contains(t, imported(t, saved(t, "lagging", "PAUSED", missing)), "state: PAUSED", "state: MIRRORING", "!is assumed")
	contains(t, imported(t, saved(t, "lagging", "", edit{"west/mirrors.txt", "MIRRORING", "LOG_TRUNCATION"})), "state: LOG_ALIGNMENT")
	contains(t, imported(t, saved(t, "lagging", "", edit{"west/mirrors.txt", "MIRRORING", "DRAINING"})), "DRAINING is not simulated")
	contains(t, imported(t, saved(t, "lagging", "", edit{"east/mirrors.txt", "", "MIRROR TOPIC PARTITION STATE\nback orders 0 MIRRORING\n"})),
		"orders: the source is itself a mirror")
	if _, err := plan.Import(saved(t, "lagging", "", edit{"west/mirrors.txt", "", "to-west orders 0 - - - PAUSED\n"})); err == nil ||
		!strings.Contains(err.Error(), "mirrors.txt:9") {
		t.Errorf("with two states: %v", err)
	}
}

// The mirror tool's table keeps the last 37 characters of a long name.
func TestShortenedTopicNames(t *testing.T) {
	suffix := strings.Repeat("x", 37)
	edits := []edit{
		{"west/mirrors.txt", "MIRRORING", "PAUSED"},
		{"west/mirrors.txt", "orders", "..." + suffix},
		{"*/[eglt]*", "orders", "long" + suffix},
	}
	contains(t, imported(t, saved(t, "lagging", "", edits...)), "!is assumed")
	edits = append(edits, edit{"west/mirrors.txt", "payments", "..." + suffix}, edit{"*/[elt]*", "payments", "more" + suffix})
	contains(t, imported(t, saved(t, "lagging", "", edits...)), "is assumed")
}

// The table keeps the last 27 characters of a long mirror name. The tool's JSON has all of it.
func TestShortenedMirrorNames(t *testing.T) {
	suffix := strings.Repeat("x", 27)
	table := edit{"west/mirrors.txt", "to-west", "..." + suffix}
	row := func(file, mirror, topic, state string) edit {
		return edit{"west/" + file + ".json", "", fmt.Sprintf(`[{"mirror": %q, "topic": %q, "partition": 0, "state": %q}]`, mirror, topic, state)}
	}
	contains(t, imported(t, saved(t, "lagging", "", table)), "the table has shortened this mirror's name")
	for _, file := range []string{"before", "read-later"} {
		first := row(file, "first"+suffix, "orders", "MIRRORING")
		contains(t, imported(t, saved(t, "lagging", "", table, first)), `name: "first`+suffix, "!..."+suffix)

		text := imported(t, saved(t, "lagging", "", table, first, row("other", "second"+suffix, "payments", "MIRRORING")))
		contains(t, unknownList.FindString(text), "may be first"+suffix+" or second"+suffix)
		contains(t, text, `name: "first`+suffix, `name: "second`+suffix)

		_, err := plan.Import(saved(t, "lagging", "", table, row(file, "first"+suffix, "orders", "STOPPED")))
		if err == nil || !strings.Contains(err.Error(), "an earlier line or file gives orders-0 the state") {
			t.Errorf("with two states in one mirror: %v", err)
		}
	}
	contains(t, imported(t, saved(t, "lagging", "", edit{"west/mirrors.txt", "to-west", "abc" + suffix})), "!shortened")
}

// On the prototype, every stop was refused until the source returned.
func TestDeadSource(t *testing.T) {
	testenv.Long(t)
	o := saved(t, "dead-source", "")
	withOutput := imported(t, o)
	o.Source = nil
	without := imported(t, o)
	contains(t, without, "source: {down: all}", "source: unknown", "{source: unknown, mirror: 132}")
	for _, text := range []string{withOutput, without} {
		if r := settled(t, text); answer(r, "Q1").Answer == plan.Never || answer(r, "Q5").Answer != plan.Certain {
			t.Errorf("%s", r.AppendText(nil))
		}
	}
	o = saved(t, "names", "FAILED")
	o.Source = nil
	contains(t, imported(t, o), "source: {down: all}", "state: FAILED")
	if o.State = "MIRRORING"; !fails(o) {
		t.Error("a forgotten --source is accepted")
	}
}

func fails(o plan.ImportOptions) bool {
	_, err := plan.Import(o)
	return err != nil
}

// Damage is reported in the input. The import never writes a plan that plan refuses.
func TestDamagedOutput(t *testing.T) {
	rapid.Check(t, func(r *rapid.T) {
		o := saved(t, rapid.SampledFrom([]string{"lagging", "failed-over", "dead-source", "leaderless-source"}).Draw(r, "input"), "")
		files, _ := filepath.Glob(filepath.Dir(o.Source[0]) + "/*/*.txt")
		for range rapid.IntRange(1, 3).Draw(r, "edits") {
			file := files[rapid.IntRange(0, len(files)-1).Draw(r, "file")]
			text, _ := os.ReadFile(file)
			words := regexp.MustCompile(`.*\n`)
			if rapid.Bool().Draw(r, "a number, not a line") {
				words = regexp.MustCompile(`\b\d+\b`)
			}
			if found := words.FindAllIndex(text, -1); found != nil {
				at := rapid.SampledFrom(found).Draw(r, "place")
				text = slices.Concat(text[:at[0]], []byte(rapid.SampledFrom([]string{"", "0", "3", "500", "-1", "0,0"}).Draw(r, "text")), text[at[1]:])
			}
			if err := os.WriteFile(file, text, 0o644); err != nil {
				r.Fatal(err)
			}
		}
		if _, err := plan.Import(o); err != nil && strings.Contains(err.Error(), "the imported plan") {
			r.Fatal(err)
		}
	})
}

func TestTransactionsInSavedOutput(t *testing.T) {
	contains(t, imported(t, saved(t, "lagging", "")), "transactional: true", "transactions, which saved output does not show")
	without := edit{"*/[elt]*", "__transaction_state", "__share_group_state"}
	contains(t, imported(t, saved(t, "dead-source", "", without)), "!transaction")
}

func TestOutputThatHidesLag(t *testing.T) {
	const cut, same = "may be cut short", "from one cluster"
	contains(t, imported(t, saved(t, "lagging", "")), "!"+cut, "!"+same)
	contains(t, imported(t, saved(t, "lagging", "", edit{"east/latest.txt", "profiles:1:20\n", "profiles:1:20"})), cut)
	contains(t, imported(t, saved(t, "lagging", "", edit{"west/topics.txt", "XDPUJIA_TkOmT-MibQhM8w", "RHQGI7ZVTy-a2FSEMVJrOA"})), same)
}

func TestOversizedCounts(t *testing.T) {
	header := func(topic string, n int) string {
		return fmt.Sprintf("Topic: %s PartitionCount: %d Configs:\n", topic, n)
	}
	row := func(index, replicas int) string {
		ids := make([]string, replicas)
		for i := range ids {
			ids[i] = fmt.Sprint(i)
		}
		return fmt.Sprintf("Topic: big Partition: %d Leader: 0 Replicas: %s Isr: 0\n", index, strings.Join(ids, ","))
	}
	epochs := func(n int) string {
		text := fmt.Appendf(nil, "0\n%d\n", n)
		for i := range n {
			text = fmt.Appendf(text, "%d %d\n", i, i)
		}
		return string(text)
	}
	for _, c := range []struct{ file, large, small, want string }{
		{
			"more.txt",
			header("a", 1) + header("big", 1_000_000) + row(0, 1),
			header("big", 3) + row(0, 1),
			"more.txt:2: topic big has a partition count of 1000000",
		},
		{"more.txt", header("a", 600) + header("b", 600), header("a", 600), "more.txt:2: topic b"},
		{"more.txt", row(0, 1) + row(1_000_000, 1), row(0, 1) + row(2, 1), "more.txt:2: topic big"},
		{"more.txt", row(0, 100_000), row(0, 5), "Replicas names more than 1000 brokers"},
		{"orders-0/leader-epoch-checkpoint", epochs(100_000), epochs(5), "leader-epoch-checkpoint:10003: "},
	} {
		with := func(text string) plan.ImportOptions {
			o, dir := saved(t, "names", "MIRRORING"), t.TempDir()
			if err := os.CopyFS(dir, fstest.MapFS{c.file: {Data: []byte(text)}}); err != nil {
				t.Fatal(err)
			}
			o.Source, o.Mirror = append(o.Source, dir), append(o.Mirror, dir)
			return o
		}
		if _, err := plan.Import(with(c.large)); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("got %v, want %q", err, c.want)
		}
		imported(t, with(c.small))
	}
}

func TestGuessesAreUnknowns(t *testing.T) {
	text := imported(t, saved(t, "names", "MIRRORING"))
	contains(t, text, "!reset:", "auto.offset.reset", "!share groups")
	contains(t, unknownList.FindString(text), "records above the high watermark", "which groups the mirror syncs", "leader epochs: add")
	shareTopic := edit{"east/topics.txt", "", "Topic: __share_group_state Partition: 0 Leader: 1 Replicas: 1 Isr: 1\n"}
	shared := saved(t, "names", "MIRRORING", shareTopic)
	contains(t, unknownList.FindString(imported(t, shared)), "on the source, share groups may have read")
}
