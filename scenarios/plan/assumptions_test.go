package plan

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/faults"
)

const (
	drainedFailover = "assumptions/drained-failover"
	stuckMirror     = "assumptions/stuck-mirror"
	unnamedProtocol = "assumptions/dead-source-without-protocol"
)

func flatText(r *PlanReport) string {
	return strings.Join(strings.Fields(string(r.AppendText(nil))), " ")
}

// readingCase is a plan that differs from its file in what was measured.
type readingCase struct {
	changes []string
	verdict string
	text    string // part of the report. If it is empty, there must be no warning
}

// checkReadings also requires that the assumption, and no other, is contradicted in exactly the plans that are UNKNOWN.
func checkReadings(t *testing.T, file, assumption string, cases map[string]readingCase) {
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			r := answered(t, edited(t, file, c.changes...), Options{Count: 1})
			contradicted := ""
			for _, a := range r.Assumptions {
				contradicted += when(len(a.Contradictions) > 0, a.Name)
			}
			wrongText := !strings.Contains(flatText(r), c.text) || c.text == "" && len(r.Warnings) > 0
			if r.Verdict != c.verdict || contradicted != when(c.verdict == Unknown, assumption) || wrongText {
				t.Errorf("want %s with %q:\n%s", c.verdict, c.text, r.AppendText(nil))
			}
		})
	}
}

func withSettings(text string) []string {
	return []string{"clusters:", "settings: {" + text + "}\nclusters:"}
}

func TestCommitsAreHeldAgainstTheSyncInterval(t *testing.T) {
	testenv.Long(t)
	const warning = "WARNING billing of orders-0: its commit was 999,980 on east (20s ago) and "
	onMirror := func(offset string, more ...string) []string { return append(more, "west: 998000", "west: "+offset) }
	idle := []string{"{checkout: {cluster: east, topics: [orders], rate: 100}}", "{}", "  - stop-producers: [checkout]\n", "",
		"  - move-producers: {to: west}\n", ""}
	fast := []string{"active: true", "active: true, rate: 10000"}
	behind := func(end, throughput string) []string {
		return []string{"end: 999990", "end: " + end, "to: west}\ntopics", "to: west, throughput: " + throughput + "}\ntopics"}
	}
	second := func(commit string) []string {
		const side = "{replicas: [1, 2, 3], log-start: 5000, end: 1000000}"
		return []string{"state: MIRRORING", "state: MIRRORING\n      1: {east: " + side + ", west: " + side + ", state: MIRRORING}",
			"west: 998000}", "west: " + commit + "}, 1: {east: 1000000, west: 1000000}"}
	}
	checkReadings(t, drainedFailover, "metadata-refresh", map[string]readingCase{
		"20 s of writes":    {nil, Go, ""},
		"a whole interval":  {onMirror("993400"), Go, ""},
		"an hour of writes": {onMirror("640000"), Unknown, "billing of orders-0: its commit was 999,980 on east (20s ago) and 640,000 on west"},
		"five minutes":      {onMirror("970000"), Unknown, "give the real metadata-refresh"},
		"never synced":      {onMirror("none"), Unknown, "and none on west"},
		"without a member":  {onMirror("640000", "active: true", "active: false"), Unknown, "640,000 on west"},
		"mirror ahead":      {[]string{"east: 999980", "east: 640000", "active: true", "active: false"}, Unknown, "640,000 on east"},

		"five minutes, read that much earlier": {onMirror("970000", "end: 999990", "end: 972000, age: 5m"), Go, ""},
		"an hour, read a minute earlier":       {onMirror("640000", "end: 999990", "end: 994000, age: 80s"), Unknown, "(80s ago)"},
		"mirror ahead, read later": {
			[]string{"end: 1000000", "end: 972000, age: 5m", "east: 999980", "east: 971980"}, Go, "",
		},
		"and a group that lagged then": {
			[]string{"end: 1000000", "end: 972000, age: 5m", "east: 999980", "east: 960000", "west: 998000", "west: 980000"}, NoGo, "read again",
		},
		"five minutes at that interval": {append(onMirror("970000", withSettings("metadata-refresh: 5m")...), "wait: 2m", "wait: 6m"), Go, ""},
		"an hour at that interval":      {onMirror("640000", withSettings("metadata-refresh: 1h")...), NoGo, "read again"},

		"a group that can catch up":     {onMirror("640000", fast...), Go, warning},
		"a group that cannot":           {onMirror("640000", "active: true", "active: true, rate: 200"), Unknown, "640,000 on west"},
		"writes that have stopped":      {onMirror("990000", idle...), Go, warning + "990,000 on west (20s ago)"},
		"too many to have just stopped": {onMirror("640000", idle...), Unknown, "640,000 on west"},
		"idle, without a member":        {onMirror("990000", append(idle, "active: true", "active: false")...), Unknown, "990,000 on west"},
		"fast, but never synced":        {onMirror("none", fast...), Unknown, "none on west"},
		"fast, but without a member":    {onMirror("640000", "active: true", "active: false, rate: 10000"), Unknown, "640,000 on west"},
		"held by a backlog":             {onMirror("640000", behind("700000", "3000")...), Go, warning + "640,000 on west"},
		"too far for the throughput":    {onMirror("100000", behind("700000", "3000")...), Unknown, "100,000 on west"},
		"too far for the lag":           {onMirror("640000", behind("998000", "3000")...), Unknown, "640,000 on west"},
		"a backlog, and never synced":   {onMirror("none", behind("300000", "3000")...), Unknown, "none on west"},
		"idle and in sync":              {onMirror("999980", idle...), Go, ""},
		"idle, and behind much later":   {append(idle, "end: 1000000", "end: 999990, age: 10m"), Unknown, "(10m ago)"},
		"a partition with most writes":  {second("990000"), Go, warning},
		"one of two partitions":         {second("640000"), Unknown, "billing of orders-0"},
		"groups are not asked about":    {onMirror("640000", "clusters:", "ask: Q1\nclusters:"), Go, ""},
	})
}

func TestProgressIsHeldAgainstTheThroughput(t *testing.T) {
	testenv.Long(t)
	const stuck = "orders-0: its end on west was 996,000 (15m ago) and its lag 4,000 (5s ago), so the mirror copied nothing"
	writes := func(rate string, more ...string) []string {
		return append(more, "producers: {}", "producers: {app: {cluster: east, topics: orders, rate: "+rate+"}}",
			"steps:", "steps:\n  - stop-producers: app", "STOPPED}", "STOPPED}\n  - move-producers: {to: west}")
	}
	throughput := func(n string, more ...string) []string {
		return append(more, "to: west}", "to: west, throughput: "+n+"}")
	}
	checkReadings(t, stuckMirror, "throughput", map[string]readingCase{
		"no progress":        {nil, Unknown, stuck},
		"caught up":          {[]string{"lag: 4000", "lag: 0"}, Go, ""},
		"on its way":         {[]string{"end: 996000", "end: 900000", "wait: 5m", "wait: 20m"}, Go, ""},
		"a few records":      {[]string{"end: 996000", "end: 999997", "lag: 4000", "lag: 3"}, Unknown, "copied nothing"},
		"idle":               {[]string{"end: 996000", "end: 1000000", "lag: 4000", "lag: 0"}, Go, ""},
		"readings of an age": {[]string{"age: 15m", "age: 20s"}, Go, ""},
		"the lag came first": {[]string{"age: 15m", "age: 0s", "lag-age: 5s", "lag-age: 15m"}, Unknown, "copied nothing"},
		"a wait for the lag": {[]string{"wait: 5m", "wait-for-lag: {mirror: dr}"}, Unknown, "Open: Q1 and Q5."},

		"given throughput":     {throughput("5000"), Unknown, "not the 5,000 a second assumed"},
		"slow":                 {[]string{"end: 996000", "end: 978000"}, Unknown, "at most 18,000 records"},
		"slow, and said to be": {throughput("20", "end: 996000", "end: 978000", "wait: 5m", "wait: 20m"), Go, ""},

		"behind a producer":       {writes("10", "end: 996000", "end: 991000", "lag: 4000", "lag: 9000"), Unknown, "at most 150 records"},
		"keeping up with one":     {writes("10", "end: 996000", "end: 991000", "lag: 4000", "lag: 20"), Go, ""},
		"a rate that is too high": {writes("1000"), Unknown, "its lag 4,000"},
		"a burst":                 {writes("[0, 300]"), Go, ""},

		"losses are not asked about": {[]string{"clusters:", "ask: Q5\nclusters:"}, Go, "WARNING " + stuck},
	})
}

func TestOverdueRecordsNeedProgress(t *testing.T) {
	const stuck = "its end on east was 1,000,000 (15m ago), but its end on west was "
	read := func(sourceAge, mirrorEnd, lag string, more ...string) []string {
		return append(more, "end: 996000, age: 15m", "end: "+mirrorEnd, "end: 1000000}", "end: 1000000, age: "+sourceAge+"}",
			"        lag: 4000\n        lag-age: 5s\n", when(lag != "", "        lag: "+strings.Replace(lag, ", ", "\n        lag-age: ", 1)+"\n"))
	}
	busy := []string{"producers: {}", "producers: {app: {cluster: east, topics: orders, rate: 40}}",
		"to: west}", "to: west, throughput: 5000}",
		"steps:", "steps:\n  - stop-producers: app", "STOPPED}", "STOPPED}\n  - move-producers: {to: west}"}
	checkReadings(t, stuckMirror, "throughput", map[string]readingCase{
		"a newer end":              {read("15m", "996000", ""), Unknown, stuck + "996,000 (20s ago)"},
		"hardly newer":             {read("50s", "996000", ""), Go, ""},
		"a few behind a producer":  {read("15m", "999970", "", busy...), Unknown, stuck + "999,970"},
		"a few ahead":              {read("15m", "1000030", "", busy...), Go, ""},
		"a lag of the same age":    {read("15m", "999970", "30, 5s", busy...), Unknown, "and its lag 30 (5s ago)"},
		"a later lag, as large":    {read("15m", "999970, age: 5m", "30, 5s", busy...), Unknown, "nothing shows that it moves"},
		"a later lag of 0":         {read("15m", "999970, age: 5m", "0, 5s", busy...), Go, ""},
		"an earlier, larger lag":   {read("15m", "996000", "100000, 15m", "wait: 5m", "wait: 20m"), Go, ""},
		"an earlier lag, too near": {read("15m", "996000", "10000, 15m"), Unknown, "at most 6,000 records"},
	})
}

func TestHighWatermarkIsHeldAgainstHealth(t *testing.T) {
	onMirror := func(end, watermark string) []string {
		return []string{"end: 999990", "end: " + end + ", high-watermark: " + watermark, "west: 998000", "west: " + watermark,
			"to: west}\ntopics", "to: west, throughput: 5000}\ntopics"}
	}
	checkReadings(t, drainedFailover, "health", map[string]readingCase{
		"in flight":        {onMirror("999990", "999900"), Go, ""},
		"stuck":            {onMirror("999990", "959990"), Unknown, "its high watermark on west was 40,000 records below its end"},
		"behind a backlog": {onMirror("800000", "760000"), Go, "WARNING orders-0: its high watermark on west"},
		"stuck on the source": {
			[]string{"end: 1000000", "end: 1040000, high-watermark: 1000000", "active: true", "active: false"}, Unknown, "high watermark on east",
		},
	})
}

func TestProducerThatStaysStoppedGetsAWarning(t *testing.T) {
	checkReadings(t, drainedFailover, "", map[string]readingCase{
		"moved":       {nil, Go, ""},
		"never moved": {[]string{"  - move-producers: {to: west}\n", ""}, Go, "WARNING checkout: stopped and not moved afterwards"},
	})
}

func TestPositionIsHeldAgainstTheCommitInterval(t *testing.T) {
	commit := func(offset string, more ...string) []string {
		return append(more, "east: 999980, west: 998000", "east: {offset: "+offset+", position: 999990}, west: "+offset,
			"active: true", "active: true, rate: 200")
	}
	checkReadings(t, drainedFailover, "group-commit", map[string]readingCase{
		"4 s of writes":      {commit("999590"), Go, ""},
		"50 s of writes":     {commit("994990"), Unknown, "its position on east was 999,990 and its commit 994,990"},
		"and said to be":     {commit("994990", withSettings("group-commit: 50s")...), Go, ""},
		"too long to finish": {commit("994990", withSettings("group-commit: 5m")...), NoGo, "read again"},
	})
}

func TestGoStatesTheAssumptionsThatApply(t *testing.T) {
	shortWait := []string{"wait: 2m", "wait: 70s"}
	checkReadings(t, drainedFailover, "", map[string]readingCase{
		"commits every 5 s":  {shortWait, Go, "commits every 5s, and when it stops or moves. [settings: group-commit]"},
		"commits every 30 s": {append(shortWait, withSettings("group-commit: 30s")...), NoGo, "commits every 30s"},
	})
	const always = "health takes epochs transactions producers"
	for want, p := range map[string]*Plan{
		always + " throughput metadata-refresh group-commit keeping-up": edited(t, drainedFailover),
		always + " throughput metadata-refresh group-commit":            edited(t, drainedFailover, "active: true", "active: true, rate: 500"),
		always + " throughput metadata-refresh offsets-retention":       edited(t, drainedFailover, "active: true", "active: false"),
		always + " throughput": edited(t, stuckMirror, "lag: 4000", "lag: 0"),

		"protocol health takes epochs outage transactions producers": edited(t, unnamedProtocol, "clusters:", "protocol: hardened\nclusters:"),
	} {
		r := answered(t, p, Options{Count: 1})
		if got := strings.Join(named(r.Assumptions, func(a *Assumption) string { return a.Name }), " "); got != want || r.Verdict != Go {
			t.Errorf("%s assumes %q, want %q", r.Verdict, got, want)
		}
		for _, a := range r.Assumptions {
			line := a.Statement + when(a.Name != protocolAssumption, " ["+a.Override+"]") + "\n"
			if !strings.Contains(string(r.AppendText(nil)), line) || !slices.Contains(r.Notes, a.Statement) {
				t.Errorf("%s is not on one line of the text, or not in the notes:\n%s", a.Name, r.AppendText(nil))
			}
		}
	}
}

func TestGoWithoutAProtocolHoldsUnderAligned(t *testing.T) {
	alive := []string{"{down: all}", "{}"}
	stopsTwice := append(alive, "steps:\n", "ask: Q4\nsteps:\n  - stop: {mirror: dr}\n")
	for name, c := range map[string]struct {
		changes    []string
		flag       string
		want, text string
	}{
		"dead source":      {nil, "", "no-go aligned map[aligned:no-go hardened:go]", "The plan names no protocol"},
		"its replay":       {nil, "", "no-go aligned map[aligned:no-go hardened:go]", ".yaml --protocol aligned --show"},
		"live source":      {alive, "", "go hardened map[aligned:go hardened:go]", "It holds under both hardened and aligned."},
		"aligned warns":    {stopsTwice, "", "go hardened map[aligned:go hardened:go]", "WARNING with aligned, orders-0: step"},
		"named by a flag":  {nil, "hardened", "go hardened map[]", "no broker runs"},
		"named in a file":  {[]string{"clusters:", "protocol: hardened\nclusters:"}, "", "go hardened map[]", "no broker runs"},
		"no GO to confirm": {[]string{"1000000}\n        state", "999000}\n        state"}, "", "no-go hardened map[]", "no broker runs"},
	} {
		t.Run(name, func(t *testing.T) {
			p := edited(t, unnamedProtocol, c.changes...)
			if err := p.Override(c.flag, nil); err != nil {
				t.Fatal(err)
			}
			var early []string
			seeds, protocol := 0, p.Protocol
			r := answered(t, p, Options{Count: 2, Each: func() { seeds++ }, Verdict: func(r *PlanReport) { early = append(early, r.Verdict) }})
			if got := fmt.Sprint(r.Verdict, " ", r.Revision, " ", r.Verdicts); got != c.want || !strings.Contains(flatText(r), c.text) {
				t.Errorf("%s, want %s with %q:\n%s", got, c.want, c.text, r.AppendText(nil))
			}
			if !slices.Equal(early, []string{r.Verdict}) || seeds != 2 || p.Protocol != protocol {
				t.Errorf("early verdicts %q, %d seeds, and the plan now names %q", early, seeds, p.Protocol)
			}
		})
	}
}

func checkOneScreen(t *testing.T, r *PlanReport, most int) {
	t.Helper()
	text := string(r.AppendText(nil))
	lines := strings.Split(strings.TrimSuffix(text, "\n"), "\n")
	bad := func(l string) bool { return len(l) > 120 || strings.HasPrefix(strings.TrimSpace(l), "VIOLATED") }
	if r.Verdict != Go || len(lines) > most || slices.ContainsFunc(lines, bad) {
		t.Errorf("%s in %d lines:\n%s", r.Verdict, len(lines), text)
	}
}

func TestGoExplainsRisksWithoutViolated(t *testing.T) {
	testenv.Long(t)
	o := Options{Start: 56, Count: 16, Level: faults.Light, AdvisoryRisks: true}
	r := answered(t, edited(t, drainedFailover), o)
	checkOneScreen(t, r, 25)
	for _, want := range []string{"only if something fails during the steps", "(position-durable): the next failback may truncate"} {
		if !strings.Contains(flatText(r), want) || r.Exit != 0 || len(r.Violations) == 0 || r.Violations[0].Command == "" {
			t.Fatalf("want %q and a violation with its command:\n%s", want, r.AppendText(nil))
		}
	}
	r = answered(t, edited(t, drainedFailover, "{east: {}", "{east: {down: all}"), faultFree)
	if r.Verdict != NoGo || !strings.Contains(string(r.AppendText(nil)), "\nVIOLATED failover-available") {
		t.Errorf("a violation without faults is not shown:\n%s", r.AppendText(nil))
	}
}

func TestGoShowsItsWarningsFirst(t *testing.T) {
	for want, p := range map[string]*Plan{
		"GO for the steps as written.\n":            edited(t, drainedFailover),
		"GO for the steps as written. 1 warning.\n": edited(t, drainedFailover, "  - move-producers: {to: west}\n", ""),
	} {
		r := answered(t, p, Options{Count: 1})
		top, _, _ := strings.Cut(string(r.AppendText(nil)), "\nAssumptions:")
		if !strings.HasPrefix(top, want) || strings.Count(top, "\nWARNING ") != len(r.Warnings) {
			t.Errorf("want %q, and the warnings before the assumptions:\n%s", want, r.AppendText(nil))
		}
	}
}

func TestGoFitsOnOneScreen(t *testing.T) {
	const side = "{replicas: [1, 2, 3], log-start: 5000, end: 1000000}"
	topics := numberedList(300, "  idle%d: {mirror: dr, partitions: {0: {east: "+side+", west: "+side+", state: MIRRORING}}}\n")
	groups := numberedList(300, strings.Repeat("g", 200)+"%d: {offsets: {idle%[1]d: {0: {east: 900, west: 900}}}}")
	r := answered(t, edited(t, drainedFailover, "plan: drill", "plan: "+strings.Repeat("p", 60), "protocol: aligned", "protocol: hardened",
		"topics:\n", "topics:\n"+strings.ReplaceAll(topics, "\n, ", "\n"), "groups: {billing", "groups: {"+groups+", billing"),
		Options{Count: 1})
	checkOneScreen(t, r, screenLines)

	// The worst case adds the two assumptions about an outage, and more of everything that has no bound.
	r.Assumptions = append(r.Assumptions, r.Assumptions[1:3]...)
	r.Faults, r.Count = faults.Light.String(), 200
	r.Warnings = slices.Repeat(r.Warnings, 50)
	r.Risks = slices.Repeat([]Risk{{Question: "Q5", Runs: 1, Sentence: strings.Repeat("word ", 200)}}, 40)
	checkOneScreen(t, r, screenLines)
	for _, want := range []string{"WARNING or NOTE: 50 more; --json lists all", "RISK: 40 more; --json lists all", "[groups: active]"} {
		if !strings.Contains(flatText(r), want) {
			t.Errorf("the report lacks %q:\n%s", want, r.AppendText(nil))
		}
	}
}

// The lag and the ends come from separate commands, so they need not agree exactly.
func TestLagBesideTheEnds(t *testing.T) {
	withLag := func(lag string, more ...string) []string {
		return append([]string{"state: MIRRORING", "state: MIRRORING\n        " + lag}, more...)
	}
	checkReadings(t, drainedFailover, "producers", map[string]readingCase{
		"lower":                 {withLag("lag: 0"), Go, ""},
		"higher":                {withLag("lag: 300"), Go, ""},
		"more than was written": {withLag("lag: 300", "rate: 100", "rate: 20"), Unknown, "its lag shows more records"},
	})
	const zero = "lag: 0\n        lag-age: 15s"
	backlog := []string{"end: 999990", "end: 991000", "east: 999980, west: 998000", "east: 999980, west: 990000"}
	throughput := func(rate string) []string {
		return append([]string{"from: east", "throughput: " + rate + ", from: east"}, backlog...)
	}
	checkReadings(t, drainedFailover, "throughput", map[string]readingCase{
		"zero after a backlog":         {withLag(zero, backlog...), Unknown, "the lag may be a stale 0"},
		"zero, and too slow for it":    {withLag(zero, throughput("200")...), Unknown, "more than 200 records a second"},
		"zero, and fast enough for it": {withLag(zero, throughput("5000")...), Go, ""},
	})
}
