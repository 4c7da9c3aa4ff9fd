package plan

import (
	"slices"
	"strings"
	"testing"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/faults"
)

// twinCase is an input that once got a false all-clear or a wrong count. Its twin differs only in what makes it harmful, and must get a GO.
type twinCase struct {
	name, file    string
	changes, twin []string
	want          result
}

func checkTwins(t *testing.T, cases []twinCase) {
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			c.want.check(t, edited(t, "inputs/"+c.file, c.changes...))
			r := answered(t, edited(t, "inputs/"+c.file, c.twin...), faultFree)
			if text := string(r.AppendText(nil)); r.Exit != 0 || !strings.HasPrefix(text, "GO for the steps as written.") {
				t.Errorf("the twin gets exit %d:\n%s", r.Exit, text)
			}
		})
	}
}

// withMirrorFact returns the change that adds a fact to the last mirror of an input.
func withMirrorFact(fact string) []string {
	return []string{"to: west}\ntopics", "to: west, " + fact + "}\ntopics"}
}

func TestPlansThatHarmClientsAndTheirTwins(t *testing.T) {
	testenv.Long(t)
	const (
		stop     = "  - stop: {mirror: out}\n"
		drain    = "  - stop-producers: app\n  - wait-for-lag: {mirror: out}\n"
		east     = "  - move-producers: {to: east}\n"
		west     = "  - move-producers: {to: west}\n"
		group    = "active: true,"
		noOffset = "west: none"
	)
	longWait := func(least, most int64) result {
		return result{1, map[bool]string{true: Possible, false: Certain}[least == 0], counts{"read-again": most, "read-again at best": least}, ""}
	}
	settled := []string{stop, "  - wait: 2m\n" + stop}
	checkTwins(t, []twinCase{
		{
			"read-only",
			"read-only",
			nil,
			[]string{east, "  - stop-producers: app\n  - wait-for-lag: {mirror: back}\n  - stop: {mirror: back}\n" + east},
			result{
				1,
				"never never never never certain",
				counts{"refused": 6020, "refused at best": 6010},
				"FINDING step 9, move-producers: east refuses 6,010 to 6,020 writes",
			},
		},
		{"producers move before the stop", "safe-switchover", []string{west, "", stop, west + stop, "clusters:", "ask: Q1\nclusters:"}, nil,
			result{1, Never, nil, "FINDING step 4, move-producers: west refuses 0 to 200 writes"}},
		{"long wait", "long-wait", nil, settled, longWait(0, 64_000)},
		{"long wait, sync known", "long-wait", withMirrorFact("next-sync: 60s"), settled, longWait(50_000, 56_000)},
		{
			"long wait, split",
			"long-wait",
			append(withMirrorFact("next-sync: 60s"), "wait: 110s", "wait: 60s\n  - wait: 50s"),
			settled,
			longWait(50_000, 56_000),
		},
		{"lagging group", "lagging-group", nil, []string{"east: 4000000, " + noOffset, "east: 9000000, west: 9000000"},
			result{1, "never possible never never", counts{"skipped": 5_000_000, "skipped at best": 0, "read-again": 5_000_000,
				"read-again at best": 0}, "the group's rate and position"}},
		{
			"lagging group in sync",
			"lagging-group",
			[]string{noOffset, "west: 4000000"},
			[]string{noOffset, "west: 4000000", group, group + " rate: 0,"},
			result{1, "never possible never never", counts{"read-again": 5_000_000, "read-again at best": 0}, ""},
		},
		{
			"slow group",
			"lagging-group",
			[]string{"4000000, " + noOffset, "{offset: 4000000, position: 4000000}, west: 4000000", group, group + " rate: 100,"},
			[]string{noOffset, "west: 4000000", group, ""},
			result{1, "never certain never never", counts{"read-again": 300, "read-again at best": 100}, ""},
		},
		{"slow producer", "slow-producer", nil, []string{stop, drain + stop},
			result{1, "possible certain", counts{"lost": 1, "lost at best": 0, "written": 3, "written at best": 1}, "about 3 records written"}},
		{"unknown commit", "lagging-group", []string{noOffset, "west: unknown"}, []string{noOffset, "west: 4000000", group, ""},
			result{4, "never not-answered never never", nil, "a committed offset is unknown"}},
	})
}

func TestPlansWithIncompleteCopiesAndTheirTwins(t *testing.T) {
	testenv.Long(t)
	checkTwins(t, []twinCase{
		{
			"short retention",
			"short-retention",
			nil,
			[]string{"log-start: 0", "log-start: 6000000"},
			result{1, Certain, counts{"lost": 6_000_000}, ""},
		},
		{"far behind", "far-behind", nil, []string{"end: 50000000", "end: 649999000"},
			result{4, "not-answered not-answered", counts{"lost": 599_970_000, "lost at best": 0}, "add throughput"}},
		{"far behind, throughput known", "far-behind", withMirrorFact("throughput: 5000"), withMirrorFact("throughput: 2100000"),
			result{1, "certain certain", counts{"lost": 598_500_000, "lost at best": 598_495_000}, "does not catch up within 5m"}},
		{"far behind, throughput in a range", "far-behind", withMirrorFact("throughput: [1000000, 3000000]"),
			withMirrorFact("throughput: [2100000, 3000000]"),
			result{1, "possible possible", counts{"lost": 300_000_000, "lost at best": 0}, "depends on the mirror's throughput"}},
		{"partial outage", "partial-outage", nil, []string{"down: [1, 2]", "down: [1]", "leader: none, ", ""},
			result{1, Certain, nil, "step 1 (stop): the request was refused"}},
		{
			"retry after a restore",
			"partial-outage",
			[]string{"steps:", "steps:\n- restore: east\n- wait: 2m"},
			[]string{"steps:", "steps:\n- restore: east\n- wait-for-lag: {mirror: dr}"},
			result{4, NotAnswered, nil, "next retry may be up to 5m away"},
		},
		{
			"partition not on the mirror",
			"partition-not-on-the-mirror",
			nil,
			[]string{"state: UNKNOWN", "west: {replicas: [11], log-start: 0, end: 250}\n        state: MIRRORING"},
			result{1, Possible, counts{"lost": 250, "lost at best": 0}, ""},
		},
		{"unknown source", "short-retention", []string{"east: {replicas: [1, 2, 3], log-start: 0, end: 9000000}", "east: unknown"},
			[]string{"log-start: 0", "log-start: 6000000"}, result{4, NotAnswered, nil, "its offsets on east are unknown"}},
		{"unlisted producers", "short-retention", []string{"log-start: 0", "log-start: 6000000", "producers: {}", ""},
			[]string{"log-start: 0", "log-start: 6000000"}, result{4, NotAnswered, nil, "does not list the producers"}},
	})
}

// Partitions that are behind share the throughput, and a wait for the slowest delays the steps of all.
func TestPartitionsShareThroughputAndTime(t *testing.T) {
	second := "state: MIRRORING\n" +
		"      1: {east: {replicas: [1], log-start: 0, end: 1000}, west: {replicas: [1], log-start: 0, end: 0}, state: MIRRORING}"
	p := edited(t, "inputs/far-behind", "state: MIRRORING", second, "to: west}", "to: west, throughput: 5000}")
	result{1, "certain certain", counts{"lost": 598_501_000, "lost at best": 598_496_000}, ""}.check(t, p)

	p = edited(t, "inputs/far-behind", "to: west}", "to: west, throughput: 5000}", "[Q1, Q5]", "Q1", "groups: {}\nproducers: {}",
		"  paused: {mirror: dr, partitions: {0: {east: {replicas: [1], log-start: 0, end: 0}, west: {replicas: [1], log-start: 0, end: 0}, "+
			"state: PAUSED}}}\nproducers: {app: {cluster: east, topics: paused, rate: 2}}", "dr, within", "dr, topics: orders, within")
	if x := find(t, answered(t, p, faultFree), counted{question: "Q1", subject: "paused-0", what: "lost"}); x.Least != 600 || x.Most != 602 {
		t.Errorf("%s, want the writes of 5 minutes", x.Sentence)
	}
}

func TestRisksDoNotChangeTheVerdict(t *testing.T) {
	testenv.Long(t)
	var early string
	o := Options{Count: 200, Level: faults.Light, AdvisoryRisks: true, Verdict: func(r *PlanReport) { early = string(r.AppendVerdict(nil)) }}
	p := edited(t, "inputs/safe-switchover", "wait: 3m", "wait: 1s", "active: true", "active: false")
	r := answered(t, p, o)
	if r.Verdict != Go || r.Exit != 0 || r.Answers[Discarded].Answer != NotApplicable || len(r.Violations)+len(r.Risks) == 0 ||
		slices.ContainsFunc(r.Violations, func(v Violation) bool { return !v.NeedsFault }) {
		t.Fatalf("%s", r.AppendText(nil))
	}
	rest, ok := strings.CutPrefix(string(r.AppendText(nil)), early)
	if !ok || !strings.HasPrefix(rest, "\nRisks that need an injected fault") {
		t.Errorf("the text does not continue the early verdict:\n%s", rest)
	}
	commands := slices.Concat(
		named(r.Violations, func(v *Violation) string { return v.Command }),
		named(r.Risks, func(x *Risk) string { return x.Command }),
	)
	if !strings.Contains(commands[0], "--faults light") {
		t.Errorf("%q does not repeat the faults", commands[0])
	}
	if o.AdvisoryRisks = false; answered(t, p, o).Exit != 1 {
		t.Error("risks that were asked for leave the exit status at 0")
	}
}

func TestGroupPropertiesAreReported(t *testing.T) {
	const move = "groups: {g: {offsets: {t: {0: {east: 900, west: 900}}}}}\nsteps:\n- move-groups: {to: west}"
	for want, changes := range map[string][]string{
		"client-epoch": {"[1, 2]", "[1, 2], epochs: {40: 0}", "[11, 12]", "[11, 12], leader-epoch: 2"},
		"group-offset": {"west: 900", "west: 950"},
		"":             nil,
	} {
		r := answered(t, changed(t, append([]string{"steps:", move, "[Q1, Q5]", "Q5\nprotocol: start-stop"}, changes...)...), faultFree)
		got := strings.Join(named(r.Violations, func(v *Violation) string { return v.Property }), " ")
		if got != want || (r.Exit == 0) != (want == "") {
			t.Errorf("violated %q with exit %d, want %q", got, r.Exit, want)
		}
	}
}

// After a failover, a step that moves a group to the new cluster may or may not have work to do.
func TestGroupOfAStoppedPartition(t *testing.T) {
	for cluster, want := range map[string]result{
		"":                {4, NotAnswered, nil, "add cluster"},
		"cluster: east, ": {1, Certain, counts{"read-again": 90}, ""},
		"cluster: west, ": {0, NotApplicable, nil, ""},
	} {
		want.check(t, changed(t,
			"PAUSED", "STOPPED\n        mirrored-end: 1000",
			"[Q1, Q5]", "Q3",
			"stop: {mirror: out}", "move-groups: {to: west}",
			"steps:", "groups: {g: {"+cluster+"offsets: {t: {0: {east: 990, west: 900}}}}}\nsteps:",
		))
	}
}

func TestSizeLimits(t *testing.T) {
	testenv.Long(t)
	for want, text := range map[string]string{
		"mine.yaml:18: the plan is too large":         lagged + "unknown: [" + strings.Repeat("1,", maxNodes) + "]",
		"mine.yaml:1016: the plan has too many steps": lagged + strings.Repeat("- wait: 1s\n", maxSteps),
		`mine.yaml:2: "x": a broker id`:               strings.ReplaceAll(lagged, "st: {}", "st: {down: ["+strings.Repeat("x,", maxBrokers)+"]}"),
	} {
		if _, err := Parse("mine.yaml", []byte(text)); err == nil || !strings.HasPrefix(err.Error(), want) || len(err.Error()) > 400 {
			t.Errorf("got %.500v, want %q", err, want)
		}
	}
}

// Each plan leaves out a step or a fact, and must be UNKNOWN. Its twin has it, and must get a GO.
func TestIncompletePlansAndTheirTwins(t *testing.T) {
	testenv.Long(t)
	const (
		stop   = "  - stop: {mirror: out}\n  - wait-for-state: {mirror: out, state: STOPPED}\n"
		move   = "  - move-producers: {to: west}\n"
		commit = "{0: {east: 1000, west: 1000}"
		side   = "{replicas: [1, 2, 3], log-start: 0, end: 1000}"
	)
	ask := func(questions string) []string { return []string{"clusters:", "ask: " + questions + "\nclusters:"} }
	partition := func(n string, more ...string) []string {
		return append(more, "MIRRORING}", "MIRRORING}\n      "+n+": {east: "+side+", west: "+side+", state: MIRRORING}")
	}
	idle := []string{"active: true", "active: false"}
	listed := func(n string) []string { return append(idle, commit, commit+", "+n+": {east: 1000, west: 1000}") }
	for want, c := range map[string]struct{ changes, twin []string }{
		"no failover was checked":       {[]string{stop, "", move, ""}, append(ask("Q5"), stop, "", move, "")},
		"no failback was checked":       {ask("Q2"), ask("[Q1, Q2]")},
		"leaves out a lower partition":  {partition("2", listed("2")...), partition("1", listed("1")...)},
		"only some partitions":          {partition("1"), partition("1", commit, commit+", 1: {east: 1000, west: 1000}")},
		"is above the log end":          {append(idle, "east: 1000,", "east: 5000,"), idle},
		"a committed offset is unknown": {append(idle, "east: 1000,", "east: unknown,"), idle},
		"the mirror is PAUSED": {append(ask("Q3"), stop, "  - pause: {mirror: out}\n", move, ""),
			append(ask("Q3"), stop, "  - pause: {mirror: out}\n  - resume: {mirror: out}\n", move, "")},
	} {
		t.Run(want, func(t *testing.T) {
			r := answered(t, edited(t, "inputs/safe-switchover", c.changes...), faultFree)
			if text := string(r.AppendText(nil)); r.Exit != 4 || !strings.Contains(strings.Join(strings.Fields(text), " "), want) {
				t.Errorf("exit %d:\n%s", r.Exit, text)
			}
			if r = answered(t, edited(t, "inputs/safe-switchover", c.twin...), faultFree); r.Exit != 0 {
				t.Errorf("the twin gets exit %d:\n%s", r.Exit, r.AppendText(nil))
			}
		})
	}
}

// A history without a record since the failover does not show the new leader epoch. Only a given epoch can be too low.
func TestEpochOfAnUnwrittenFailover(t *testing.T) {
	for epoch, exit := range map[string]int{"": 0, ", leader-epoch: 3": 1} {
		r := answered(t, changed(t, "PAUSED", "STOPPED\n        mirrored-end: 1000", "[11, 12]", "[11, 12], epochs: {3: 0}"+epoch,
			"producers: {}", "protocol: aligned\nproducers: {app: {cluster: west, topics: t, rate: 10}}", "stop: {mirror: out}", "wait: 1m",
			"[Q1, Q5]", "Q5"), faultFree)
		if r.Exit != exit {
			t.Errorf("with %q:\n%s", epoch, r.AppendText(nil))
		}
	}
}
