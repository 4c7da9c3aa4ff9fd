package main

import (
	"regexp"
	"strconv"
	"strings"
	"testing"
)

var (
	adviceToAdd = regexp.MustCompile("(?i)line ([0-9]+): [^:]* so add (`[^:]*`) before ")
	quotedStep  = regexp.MustCompile("`([^`]*)`")
)

// followAdvice returns a runbook with the steps that `run` advises, on the line that it names.
func followAdvice(t *testing.T, runbook string) string {
	t.Helper()
	_, out, _ := command("scenarios", "verify", "--strict", "--verbose", runbookFile(t, runbook))
	advice := adviceToAdd.FindStringSubmatch(strings.Join(strings.Fields(out), " "))
	if advice == nil {
		t.Fatalf("no step is advised:\n%s", out)
	}
	line, err := strconv.Atoi(advice[1])
	if err != nil {
		t.Fatal(err)
	}
	lines := strings.SplitAfter(runbook, "\n")
	for _, step := range quotedStep.FindAllStringSubmatch(advice[2], -1) {
		lines[line-2] += step[1] + "\n"
	}
	return strings.Join(lines, "")
}

func TestAdvisedWaitsAndRecoversLoseNothing(t *testing.T) {
	sweeps(t)
	const stop, lastWait = "stop orders in to-west\n", "4\nuntil same-log east/orders west/orders\n"
	for name, runbook := range map[string]string{
		"an early stop of an empty topic": variantOf(t, "advice-early-stop-empty", "expect no-loss", ""),
		"an early stop":                   uncommented(t, "early-stop-advice"),
		"a wait after an outage":          uncommented(t, "advice-recover-before-wait"),
		"that wait in a repeat": variantOf(t, "advice-recover-before-wait",
			lastWait, "4\nrepeat 1\nuntil same-log east/orders west/orders\nend\n"),
		"a stop after an outage":   uncommented(t, "recover-at-wrong-line"),
		"that stop after writes":   variantOf(t, "recover-at-wrong-line", stop, "produce pe east/orders-0 40\n"+stop),
		"that stop with its check": variantOf(t, "recover-at-wrong-line", stop, stop+"expect error last=NONE\n"),
	} {
		t.Run(name, func(t *testing.T) {
			rightResult{want: `Mirror at the end orders \S+ 0 `}.check(t, followAdvice(t, runbook))
		})
	}
}

// Each edit does what the report on that runbook says.
func TestRemediesMakeTheirRunbooksPass(t *testing.T) {
	sweeps(t)
	before := func(step, added string) []string { return []string{step, added + "\n" + step} }
	const crash, end = "fault crash east", "expect no-loss"
	for _, c := range []struct {
		runbook string
		edits   []string
	}{
		{"group-dies-with-its-site", before(crash, "leave cache-east on east")},
		{"group-dies-with-its-site", before(end, "fault heal cache-east\nconsume cache-east west/orders\nuntil read cache-east=23")},
		{"group-dead-records-expire", before(crash, "leave g on east")},
		{"group-dead-records-expire", before("fault heal east", "consume g west/orders")},
		{"reverse-mirror-before-writes", before(crash, "leave ship on east")},
		{"reverse-mirror-hides-group", before(crash, "leave ship on east")},
		{"reverse-mirror-hides-group", []string{"expect reads ship=20", "consume ship west/orders\nuntil read ship=25"}},
		{"dead-member-hides-group", before(end, "leave ship on west")},
		{"group-left-records-expire", before(end, "leave g on east")},
		{"drill-then-full", before(end, "fault heal east0\nfault heal east1\nfault heal east2\nuntil writable east/orders")},
		{"recover-from-dead-source", []string{end, end + " except lost east/orders<=12"}},
		{"advice-recover-forgotten-loss", before("stop orders", "recover orders in out\nuntil same-log east/orders west/orders")},
		{"recover-remedy-dropped", before("stop logs", "recover logs in to-west\nuntil same-log east/logs west/logs")},
		{"stop-names-wrong-mirror", []string{"in out\nuntil writable east", "in back\nuntil writable east"}},
		{"stop-without-restart", []string{"-0 3\n", "-0 3\nstart orders in out\nuntil same-log east/orders west/orders\n",
			"until same-log east/orders west/orders\n" + end, end}},
		{"known-flaw-not-named", before("cluster east", "set unknown-stop=stopping\nset epoch-source=log")},
		{"flaw-grown-in-repeat", before("cluster east", "set unknown-stop=stopping\nset epoch-source=log")},
		{"flaw-min-isr", before("cluster east", "set elr-upkeep=safe")},
		{"misspelt-group", []string{"groups=shp", "groups=ship"}},
		{"timer-blamed", before("produce app2", "until writable west/orders")},
	} {
		t.Run(c.runbook, func(t *testing.T) {
			rightResult{command: rightResults[c.runbook].command}.check(t, variantOf(t, c.runbook, c.edits...))
		})
	}
}

func TestARecoverThatDoesNotHelpIsNotAdvised(t *testing.T) {
	wantText(t, "run --seeds 0 "+runbookFile(t, retriesExhausted+"until writable B/t within 5s\n"), 1, "so add",
		"scn:18: .*t is FAILED .* no further attempt without `recover t in m`")
}

func TestAdviceThatLeavesALossStatesItsLoss(t *testing.T) {
	const end = "expect no-loss"
	rightResult{exit: 1, want: "With that, no line fails, but it loses 2 records\\. "}.check(t,
		variantOf(t, "advice-early-stop-empty", end, "produce pe east/orders-0 2"))
	rightResult{exit: 1, want: "it loses 3 records even when fixed, .* --set stop-from=any Workaround"}.check(t,
		variantOf(t, "flaw-dead-source", end, "", "fault crash east", "fault cut east>west\nproduce pe east/orders-0 3\nfault crash east"))
}

func TestAnAcceptedStopOfTheWrongMirrorNamesTheRunningOne(t *testing.T) {
	accepted := rightResult{command: "run --seeds 0 --set stop-from=any", exit: 1, unwanted: "was refused",
		want: "; line 18: orders is already STOPPED .* MIRRORING in mirror back"}
	accepted.check(t, uncommented(t, "stop-names-wrong-mirror"))
}
