package main

import (
	"cmp"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// resultInputs has runbooks whose opening comment states their right result.
const resultInputs = "testdata/results/"

// oneRun runs a runbook on the default schedule alone.
const oneRun = "run --seeds 0"

// oneStrictRun is a oneRun in which a step that failed only on the July 2026 build is inconclusive.
const oneStrictRun = oneRun + " --strict"

// rightResult is what a command must report for a runbook. want and unwanted are regular expressions, or "".
type rightResult struct {
	command        string // oneRun if empty
	exit           int
	want, unwanted string
	accepts        string // lines that are added at the end of the runbook
}

// Lines that accept a kind of step which fails on the July 2026 prototype.
const (
	acceptISRChange     = "expect excused mirror-state-isr\n"
	acceptPausedStop    = "expect excused paused-stop\n"
	acceptDeletedMirror = "expect excused mirror-deleted\n"
	acceptSourceChange  = "expect excused old-source-changed\n"
)

// accepting returns x for a runbook that ends with more lines.
func (x rightResult) accepting(lines string) rightResult {
	x.accepts += lines
	return x
}

// strictly returns x for a run with --strict.
func (x rightResult) strictly() rightResult {
	x.command = cmp.Or(x.command, oneRun) + " --strict"
	return x
}

const (
	about15m = `15m([\d.]+s)?`
	about2h  = `2h([\d.]+s)?`
)

// unwritable matches the first row of the table of topics, if it has that time under "Longest unwritable".
func unwritable(time string) string { return `Mirror at the end \S+ \S+ \d+ ` + time + " " }

// neverGets matches the report on a group that is left behind.
func neverGets(group string, records int) string {
	return fmt.Sprintf(" leaves %s on [^;]* never gets the %d records ", group, records)
}

// knownFlaw matches the advice that names a finding and its fix.
func knownFlaw(finding, fix string) string {
	return "known flaw " + finding + ": [^.]*--set " + fix
}

var rightResults = map[string]rightResult{
	"acks-one-elsewhere":            {exit: 0},
	"acks-one-for-days":             {exit: 0},
	"advice-early-stop-empty":       {exit: 1, want: "so add `until caught-up orders in out` before it"},
	"advice-recover-before-wait":    {exit: 1, want: "scn:19: .* Remedy: the mirror .* add `recover orders in out` before this step"},
	"advice-recover-forgotten-loss": {exit: 1, want: "Add a `recover`"},
	"advice-recover-race":           {exit: 1, unwanted: "run passes"},
	"advice-start-wrong-mirror":     {exit: 1, want: "Caused by line 19 "},
	"advice-truncates-and-passes":   {exit: 1, unwanted: "`start logs in to-west`"},
	"advice-truncates-production":   {exit: 1, unwanted: "`start logs in to-west`"},
	"drill-reader-after-failback":   {exit: 0},
	"drill-reader-then-switch":      {exit: 0},

	"flaw-abort-expired": {exit: 1, want: knownFlaw("failback-after-the-abort-expired", "reset-scope=producers-and-abort")},
	"flaw-bulk":          {exit: 1, want: knownFlaw("aborted-read-after-bulk-copy", "abort-index=at-marker")},
	"flaw-compacted":     {exit: 1, want: knownFlaw("cut-into-a-gap", "divergence=refill-first")},
	"flaw-dead-source":   {exit: 1, want: knownFlaw("failover-with-dead-source", "stop-from=any")},
	"flaw-two-way":       {exit: 1, want: knownFlaw("two-way-patterns", "discovery=skip-copies")},

	"group-crashes-after-moving":              {exit: 0},
	"group-dead-no-failover":                  {exit: 0},
	"group-dead-nothing-new":                  {exit: 0},
	"group-dead-only-lost-records":            {exit: 0},
	"group-dead-then-live":                    {exit: 0},
	"group-drill-reader-killed":               {exit: 0},
	"group-drill-reader-stays":                {exit: 0},
	"group-left-production-down":              {exit: 1, want: neverGets("g", 5)},
	"group-left-records-expire":               {exit: 1, want: neverGets("g", 5)},
	"group-moved-then-retired":                {exit: 0},
	"group-old-source-deleted-records-expire": {exit: 1, want: neverGets("g", 5)},
	"group-old-source-deleted-some-expire":    {exit: 1, want: neverGets("g", 10)},
	"group-pause-for-reverse-copy":            {exit: 0},
	"group-restarted-after-failback":          {exit: 0},
	"group-retired-after-return":              {exit: 0},
	"group-retired-before-crash":              {exit: 0},
	"group-retired-before-site-dies":          {exit: 0},
	"group-standby-reader-dies":               {exit: 0},
	"idle-topic-returns":                      {exit: 0, want: unwritable(about15m)},
	"lag-acks-one-then-silence":               {exit: 0},
	"lag-followers-full":                      {exit: 0},
	"lag-slow-death":                          {exit: 0},
	"left-behind-acks-zero":                   {exit: 1, want: neverGets("ship", 5)},
	"left-behind-topic-deleted":               {exit: 1, want: neverGets("ship", 5)},
	"misspelt-group":                          {exit: 4, want: "excludes no group by shp"},
	"new-leader-read-only":                    {exit: 1, want: unwritable("never ends")},
	"nodrill-full":                            {exit: 1, want: unwritable("never ends")},
	"outage-before-failback":                  {exit: 0, want: unwritable("1h")},
	"outage-failover-abandoned":               {exit: 0, want: unwritable(about15m)},
	"outage-leader-restarts-after-failover":   {exit: 0, want: unwritable(`[1-9][\d.]*s`)},
	"outage-of-drill-copy":                    {exit: 0, want: unwritable("0s")},
	"outage-of-old-source":                    {exit: 0, want: unwritable("0s")},
	"outage-of-once-named-source":             {exit: 0, want: unwritable("0s")},
	"outage-old-source-grows":                 {exit: 1, want: `"west/orders-1" takes no writes.* ` + unwritable("0s")},
	"outage-topic-retired":                    {exit: 0, want: unwritable("0s")},
	"purged-backlog":                          {exit: 0},
	"recover-remedy-dropped":                  {exit: 1, want: "Add a `recover`"},
	"restarted-on-one-topic":                  {exit: 0},
	"second-standby":                          {exit: 1, want: "2 records of west/logs, missing from north .* " + unwritable(about15m)},
	"slow-advice":                             {exit: 1, want: "scn:46: `stop orders[^`]*` timed out"},
	"stop-then-outage":                        {exit: 0, want: unwritable(about2h)},
	"stop-without-restart":                    {exit: 1, want: restartAdvice},
	"test-group-killed-then-drill":            {exit: 0},
	"test-group-killed-then-failback":         {exit: 0},

	"unread-after-leave": {exit: 0, want: "Read again Unread g 0 0 5 "},

	"dead-member-hides-group":      {exit: 1, want: neverGets("ship", 6)},
	"group-dead-records-expire":    {exit: 1, want: neverGets("g", 5)},
	"group-dies-with-its-site":     {exit: 1, want: "added to orders;.* `leave cache-east on east` before the crash of east Topic"},
	"reverse-mirror-before-writes": {exit: 1, want: neverGets("ship", 5)},
	"reverse-mirror-hides-group":   {exit: 1, want: neverGets("ship", 5)},

	"acks-one-link-down":       {exit: 1, want: "accepts .* more than 30m"},
	"min-isr-above-replicas":   {exit: 1, want: "accepts .* more than 30m.* " + unwritable(`0[\d.]*s`)},
	"declared-then-outage":     {exit: 0, want: unwritable(about2h)},
	"drill-then-outage":        {exit: 0, want: unwritable(about2h)},
	"drill-then-full":          {exit: 1, want: unwritable("never ends")},
	"outage-named-before-stop": {exit: 0, want: unwritable(`10m([\d.]+s)?`)},

	"similar-group-name": {exit: 4, want: "excludes no group by billing-test"},

	"timer-blamed": {command: "scenarios verify --seeds 5", exit: 1, want: "add `until writable ", unwanted: "timer fires"},

	"recover-from-dead-source": {exit: 1, want: `expect no-loss except lost east/orders-\*<=12 #`, unwanted: "`recover"},

	"standby-broker-down": {exit: 4, want: `fenced \(west2\): west/orders\. By its code, the prototype refuses .*INVALID_REPLICATION_FACTOR`},

	"advice-recover-link-still-cut": {exit: 1, want: "scn:19: .*.* east, cannot be reached\\. ", unwanted: "`recover"},
	"early-stop-advice":             {exit: 1, want: "so add `until caught-up orders in to-east` .* the run passes\\. "},
	"recover-at-wrong-line":         {exit: 1, want: "scn:18: .* add `recover [^`]*` and then `until .* before `stop", unwanted: "this step"},
	"stop-names-wrong-mirror":       {exit: 1, want: "MIRRORING in mirror back", unwanted: "add `start"},

	"flaw-grown-in-repeat": {exit: 1, want: knownFlaw("grown-and-stopped", "unknown-stop=stopping")},
	"known-flaw-not-named": {exit: 1, want: knownFlaw("grown-and-stopped", "unknown-stop=stopping")},
	"flaw-min-isr":         {exit: 1, want: knownFlaw("min-isr-changed-without-a-leader", "elr-upkeep=safe")},

	"group-reads-both-then-dies":   {exit: 1, want: "makes ship read 10 records of east/orders again", unwanted: "leaves ship"},
	"group-reads-both-then-misses": {exit: 1, want: neverGets("ship", 2)},
	"fault-ends-before-write":      {exit: 1, want: "Caused by line [0-9]+ .`fault isolate east`", unwanted: "`recover"},
	"production-named-first":       {exit: 0, want: unwritable("0s")},
}

var commentLine = regexp.MustCompile(`(?m)^#.*$`)

// uncommented returns a runbook of resultInputs with blank lines in place of its comments, which `run` would print.
func uncommented(t *testing.T, name string) string {
	t.Helper()
	return commentLine.ReplaceAllString(contentOf(t, resultInputs+name+".scn"), "")
}

func (x rightResult) check(t *testing.T, runbook string) {
	t.Helper()
	wantText(t, cmp.Or(x.command, oneRun)+" "+runbookFile(t, runbook+x.accepts), x.exit, x.unwanted, x.want)
}

func TestRunbooksGiveTheirRightResult(t *testing.T) {
	sweeps(t)
	checkEachRunbook(t, "", rightResults)
}

// checkEachRunbook requires that every runbook in a directory of resultInputs has a right result, and gives it.
func checkEachRunbook(t *testing.T, dir string, results map[string]rightResult) {
	t.Helper()
	files, err := filepath.Glob(resultInputs + dir + "*.scn")
	if err != nil || len(files) != len(results) {
		t.Fatalf("%d files for %d results: %v", len(files), len(results), err)
	}
	for _, file := range files {
		name := strings.TrimSuffix(filepath.Base(file), ".scn")
		t.Run(name, func(t *testing.T) {
			right, listed := results[name]
			if !listed {
				t.Fatal("the file has no right result")
			}
			right.check(t, uncommented(t, dir+name))
		})
	}
}

// runbookVariant is a runbook with edits, which are pairs of old and new text.
type runbookVariant struct {
	runbook string
	edits   []string
	right   rightResult
}

// checkEachVariant requires that each variant of a runbook in a directory of resultInputs gives its right result.
func checkEachVariant(t *testing.T, dir string, variants map[string]runbookVariant) {
	t.Helper()
	for name, v := range variants {
		t.Run(name, func(t *testing.T) { v.right.check(t, variantOf(t, dir+v.runbook, v.edits...)) })
	}
}

// variantOf returns a runbook of resultInputs with edits, which are pairs of old and new text.
func variantOf(t *testing.T, name string, edits ...string) string {
	t.Helper()
	text := uncommented(t, name)
	for edit := range slices.Chunk(edits, 2) {
		if strings.Count(text, edit[0]) != 1 {
			t.Fatalf("%s does not have %q exactly once", name, edit[0])
		}
		text = strings.Replace(text, edit[0], edit[1], 1)
	}
	return text
}

func TestOnlyANewCopyOnAFencedBrokerGetsANote(t *testing.T) {
	const start, crash = "start orders in dr\n", "fault crash west2\n"
	noted := rightResult{exit: 4, want: "INVALID_REPLICATION_FACTOR"}
	blamesCreate := rightResult{exit: 4, want: `"create dr" works only in the model.* .INVALID_REPLICATION_FACTOR`}
	silent := rightResult{unwanted: "INVALID_REPLICATION_FACTOR", accepts: acceptISRChange}
	for name, c := range map[string]struct {
		edits []string
		right rightResult
	}{
		"a pattern creates it":     {[]string{"to west", "to west absent include=ord.*", start, "create dr\n"}, blamesCreate},
		"the broker returns later": {[]string{start, start + "fault heal west2\n"}, noted},
		"the broker dies later":    {[]string{crash, "", start, start + crash}, silent},
		"it is not fenced yet":     {[]string{crash + "wait 2m\n", crash}, silent},
		"three brokers are left":   {[]string{"west brokers=3", "west brokers=4"}, silent},
		"the copy exists already":  {[]string{"client app", "topic orders on west partitions=1 replicas=3 id-of=east\nclient app"}, silent},
		"the revision is hardened": {[]string{"aligned", "hardened"}, silent},
	} {
		t.Run(name, func(t *testing.T) { c.right.check(t, variantOf(t, "standby-broker-down", c.edits...)) })
	}
}

func TestAFlawIsNamedInALaterTurnOfARepeat(t *testing.T) {
	const name, grow = "flaw-grown-in-repeat", "create-partitions orders on west partitions=2\n"
	runbook := variantOf(t, name, grow, "", "end\n", grow+"end\n")
	rightResults[name].check(t, runbook)
}
