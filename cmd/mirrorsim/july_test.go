package main

import (
	"path/filepath"
	"strings"
	"testing"
)

// julyInputs is the directory of resultInputs with the runbooks about steps and workarounds that fail on the July 2026 prototype.
const julyInputs = "july/"

const (
	stoppedInFailed = `read-only on the July .* orders is FAILED .* cannot be reached \(see the finding failover-with-dead-source\); ` +
		".*`set stop-from=any` and `set failed-stop=at-once`"
	wonTheRace = `succeeded only because no partition was FAILED at that instant: orders is MIRRORING [^;]* cannot be reached ` +
		`\(see the finding failover-with-dead-source\)`
	raceWarning = `warning: "stop [^"]*" ` + wonTheRace + "; add `set stop-from=any` and `set failed-stop=at-once`"
	stopNote    = `The stop on line \d+ \([^)]*\) `
	pausedNote  = "Stopped while PAUSED: "
	deletedNote = "Promoted by a mirror that was then deleted: "
	anyNote     = pausedNote + "|" + deletedNote + "|" + anyISRNote + "|Promoted by one mirror|After a failover, the scenario"
	aboutJuly   = "July 2026"

	latePauseWarning = `warning: "pause [^"]*" ` + wonTheRace
	exclusionWarning = `warning: "config [^"]*" promotes no topic on the July [^;]* \(see the finding failover-with-dead-source\)`

	numberedSteps = `numbered steps in docs/findings/failover-with-dead-source\.md`
	keepExclusion = "twice, by topic name, test a write to every partition, and leave `mirror.topics.exclude` alone"
)

func TestRunbooksThatFailOnTheJulyBuild(t *testing.T) {
	sweeps(t)
	checkEachRunbook(t, julyInputs, map[string]rightResult{
		"pattern-stop-in-failed": {exit: 4, want: stoppedInFailed},
		"dead-source-by-pattern": {command: withAllAdvice, exit: 4,
			want: stoppedInFailed + ".* workaround for .* " + numberedSteps + ".* " + keepExclusion},
		"paused-stop-by-name": {command: oneStrictRun, exit: 4,
			want: pausedNote + `west/orders\. .* can report success, .* finding failover-with-dead-source has`},
		"delete-mirror-then-write": {command: oneStrictRun, exit: 4, want: deletedNote + `west/orders\. On the July .* read-only`},

		"stop-seconds-after-the-crash": {command: withAllAdvice, exit: 4,
			want: raceWarning + ".* workaround for .* by topic name", unwanted: stopNote},
		"stop-during-a-retry":        {exit: 4, want: raceWarning, unwanted: stopNote},
		"stop-by-the-starts-pattern": {command: oneStrictRun, exit: 4, want: pausedNote, unwanted: "succeeded only"},

		"crash-pause-stop":      {exit: 4, want: latePauseWarning},
		"failover-by-exclusion": {exit: 4, want: exclusionWarning},

		"restart-after-failover": {command: oneStrictRun, exit: 4, want: isrNote("west2")},
		"clearing-the-exclusion": {exit: 4, want: liftedNote},

		"tiering-exclude": {exit: 1, want: "min.insync.replicas=2` is not met", unwanted: "(?i)workaround"},
		"compaction-lag-raised-late": {command: withAllAdvice, exit: 1,
			want: "in normal operation, before any outage .* timestamps.* `max.compaction.lag.ms`"},
		"acl-revoked-on-both-returns": {command: withAllAdvice, exit: 1,
			want: "With a mirror in each direction, .* check both clusters after the next sync"},
	})
	wantText(t, "scenarios verify --seeds 0 "+shippedWorkarounds+"tiering-after-failover.scn", 1, "exclude|avoided",
		"Workaround: None is safe")
}

func TestOnlyAStopByPatternInFailedGetsTheWarning(t *testing.T) {
	sweeps(t)
	const (
		name   = "dead-source-by-pattern"
		stop   = "stop in to-west pattern=orders\n"
		outage = "fault crash east\nwait 15m\n"
	)
	warned, silent := rightResult{exit: 4, want: stoppedInFailed}, rightResult{unwanted: aboutJuly}
	setting := func(lines string) []string { return []string{"cluster east", lines + "\ncluster east"} }
	checkEachVariant(t, julyInputs, map[string]runbookVariant{
		"with stop-from=any":    {name, setting("set stop-from=any"), silent},
		"with the whole fix":    {name, setting("set stop-from=any\nset failed-stop=at-once"), silent},
		"with only failed-stop": {name, setting("set failed-stop=at-once"), warned},
		"without no-loss":       {name, []string{"expect no-loss", ""}, warned},
		"with a live source":    {name, []string{outage, ""}, silent},
		"once it mirrors again": {name, []string{stop, "fault heal east\nuntil state west/orders=MIRRORING\n" + stop}, silent},
		"no wait helps with a dead source": {name, nil,
			rightResult{exit: 4, want: stoppedInFailed, unwanted: "`until (state|caught-up)"}},
		"a wait helps once the source is back": {name, []string{stop, "fault heal east\nwait 20s\n" + stop},
			rightResult{exit: 4, want: "add `until caught-up orders in to-west`", unwanted: deadSourceHelp}},
		"under seeds": {name, nil,
			rightResult{command: "scenarios verify --seeds 2", exit: 4, want: stoppedInFailed}},
		"by an earlier exclusion": {name,
			[]string{stop, "config to-west on west exclude=orders\nstop in to-west pattern=other\n"},
			warned},
	})
}

// The broker reads MIRRORING, and the partition fails while the request is on its way to the controller.
func TestAStopByNameThatRacesWithTheFailureIsNotCalledIgnored(t *testing.T) {
	sweeps(t)
	const name, outage = "pattern-stop-in-failed", "fault crash east\nwait 5m\n"
	const race = "fault pause west-c0 for 2500ms\nfault crash east\n"
	raced := rightResult{exit: 4, want: raceWarning, unwanted: "leaves a FAILED topic"}
	checkEachVariant(t, julyInputs, map[string]runbookVariant{
		"by pattern": {name, []string{outage, race}, rightResult{exit: 4, want: stoppedInFailed}},
		"by name":    {name, []string{outage, race, "stop in m pattern=orders.*", "stop orders in m"}, raced},
		"by both":    {name, []string{outage, race, "stop in m", "stop orders in m"}, raced},
	})
}

func TestAStopThatWinsARaceWithADeadSource(t *testing.T) {
	const (
		name    = "stop-seconds-after-the-crash"
		crash   = "fault crash east\n"
		mirror  = "mirror out from east to west\n"
		pause   = "pause orders in out\nuntil state west/orders=PAUSED\n"
		catchUp = "start orders in out\nproduce pe east/orders-0 2\nuntil same-log east/orders west/orders\n"
	)
	warned := rightResult{exit: 4, want: raceWarning, unwanted: stopNote}
	silenced := rightResult{exit: 4, want: `warning: "stop [^"]*" ` + wonTheRace + ".* expect excused silent-source-stop #"}
	silent := rightResult{unwanted: "succeeded only", accepts: acceptPausedStop}
	withThreeBrokers := func(faults string) []string {
		return []string{"east brokers=1", "east brokers=3", "replicas=1", "replicas=3", crash, faults}
	}
	initially := func(state string) []string {
		const logs = "initial log east/orders-0 start=0 leader-epoch=0 batches=0-4@0\n" +
			"initial log west/orders-0 start=0 leader-epoch=10 batches=0-4@0\n"
		return []string{mirror, "topic orders on west partitions=1 replicas=1 id-of=east\n" + mirror,
			catchUp, logs + "initial state west/orders-0=" + state + " in out\n"}
	}
	checkEachVariant(t, julyInputs, map[string]runbookVariant{
		"by pattern":                {name, []string{"stop orders in out", "stop in out pattern=ord.*"}, warned},
		"of all topics":             {name, []string{"stop orders", "stop *"}, warned},
		"a crash in the background": {name, []string{crash, "fault in 500ms crash east\n"}, warned},
		"a crash by role":           {name, []string{crash, "fault crash leader east/orders-0\n"}, warned},
		"a shutdown":                {name, []string{crash, "fault shutdown east0 for 1m\n"}, warned},
		"broker by broker":          {name, withThreeBrokers("fault crash east0\nfault crash east1\nfault crash east2\n"), warned},
		"resumed after the crash":   {name, []string{crash, pause + crash + "resume orders in out\n"}, warned},
		"initially mirroring":       {name, initially("MIRRORING"), warned},

		"without no-loss": {name, []string{"expect no-loss", ""}, warned},
		"a cut link":      {name, []string{crash, "fault cut east>west\n"}, silenced},
		"a frozen source": {name, []string{crash, "fault pause east0\n"}, silenced},

		"paused":               {name, []string{crash, pause + crash}, silent},
		"initially paused":     {name, initially("PAUSED"), silent},
		"with the fix":         {name, []string{"cluster east", "set stop-from=any\ncluster east"}, silent},
		"another revision":     {name, []string{"protocol aligned", "protocol start-stop"}, silent},
		"one of three brokers": {name, withThreeBrokers("fault crash leader east/orders-0\n"), silent},
		"the source is back":   {name, []string{crash, "fault crash east for 1s\nwait 1m\n"}, silent},
		"the crash follows":    {name, []string{crash, "", "until writable", crash + "until writable"}, silent},
	})
}

func TestATopicThatWasMirroringWhenItsSourceDied(t *testing.T) {
	const (
		paused   = "crash-pause-stop"
		excluded = "failover-by-exclusion"
		crash    = "fault crash east\n"
		wait     = "wait 15m\n"
		heal     = "fault heal east\nwait 1m\n"
	)
	silent := rightResult{unwanted: "see the finding failover-with-dead-source|Workaround:", accepts: acceptPausedStop}
	fix := []string{"cluster east", "set stop-from=any\nset failed-stop=at-once\ncluster east"}
	noClaim := []string{"expect no-loss", ""}
	checkEachVariant(t, julyInputs, map[string]runbookVariant{
		"a late pause": {paused, nil,
			rightResult{exit: 4, want: latePauseWarning, unwanted: `warning: "stop`, accepts: acceptPausedStop}},
		"an exclusion":                 {excluded, nil, rightResult{exit: 4, want: exclusionWarning}},
		"a late pause without no-loss": {paused, noClaim, rightResult{exit: 4, want: latePauseWarning}},
		"an exclusion without no-loss": {excluded, noClaim, rightResult{exit: 4, want: exclusionWarning}},
		"the source returns and dies again": {paused, []string{wait, heal + crash + wait},
			rightResult{exit: 4, want: latePauseWarning}},

		"paused before the crash":     {paused, []string{crash, "", wait, crash + wait}, silent},
		"the source has returned":     {paused, []string{wait, wait + heal}, silent},
		"excluded with a live source": {excluded, []string{crash, ""}, silent},
		"a late pause with the fix":   {paused, fix, silent},
		"an exclusion with the fix":   {excluded, fix, silent},
	})
}

func TestTheNotesOnTheJulyBuildNameOnlyAffectedTopics(t *testing.T) {
	sweeps(t)
	const (
		paused  = "paused-stop-by-name"
		deleted = "delete-mirror-then-write"
		mirror  = "mirror m from east to west\n"
		write   = "produce pw west/orders-0 1\n"
		ending  = write + "delete m\nwait 5s\n" + write
		restart = "create m\nstart orders in m\nuntil same-log east/orders west/orders\n"
		back    = "create back\nstart orders in back\nwait 2m\nstop orders in back\nuntil writable east/orders\n"

		initiallyPaused = "initial log east/orders-0 start=0 leader-epoch=0 batches=0-4@0\n" +
			"initial log west/orders-0 start=0 leader-epoch=10 batches=0-4@0\ninitial state west/orders-0=PAUSED in m\n"
	)
	noted, silent := rightResult{exit: 4, want: deletedNote + `west/orders\. `}.strictly(), rightResult{unwanted: aboutJuly}.strictly()
	checkEachVariant(t, julyInputs, map[string]runbookVariant{
		"resumed": {paused, []string{"fault crash east", "resume orders in m"}, silent},
		"paused from the beginning": {paused,
			[]string{mirror, "topic orders on west partitions=1 replicas=1 id-of=east\n" + mirror + initiallyPaused,
				"start orders in m\nproduce pe east/orders-0 5\nwait 3m\npause orders in m\n", ""},
			rightResult{exit: 4, want: pausedNote}.strictly()},

		"the mirror promoted nothing": {deleted, []string{mirror, mirror + "mirror idle from east to west\n", "delete m", "delete idle"}, silent},
		"the topic is deleted first":  {deleted, []string{ending, "delete-topics orders on west\ndelete m\n"}, silent},
		"the topic is deleted next":   {deleted, []string{ending, "delete m\ndelete-topics orders on west\n"}, silent},
		"another mirror has the topic": {deleted,
			[]string{mirror, mirror + "mirror next from east to west\n", ending, "start orders in next\nwait 5s\ndelete m\n"},
			silent},
		"the topic is a copy again": {deleted, []string{ending, "delete m\n" + restart}, silent},
		"the deletion ends the run": {deleted, []string{ending, "delete m\n"}, noted},
		"a write precedes the restart": {deleted,
			[]string{"expect no-loss", restart + "expect no-loss except discarded west/orders<=2"},
			noted},
		"a failback precedes the restart": {deleted,
			[]string{mirror, mirror + "mirror back from west to east absent\n", ending, "delete m\n" + back + restart},
			noted},
	})
}

func TestOtherRevisionsSayNothingOfTheJulyBuild(t *testing.T) {
	sweeps(t)
	for _, revision := range []string{"add-remove --set start-topic=create", "start-stop", "first", "hardened"} {
		for _, name := range []string{"pattern-stop-in-failed", "paused-stop-by-name", "delete-mirror-then-write"} {
			file := resultInputs + julyInputs + name + ".scn"
			line := "scenarios verify --seeds 0 --set stop-from=mirroring-or-paused --protocol " + revision + " " + file
			if code, out, diag := command(strings.Fields(line)...); code > 1 || strings.Contains(out+diag, "July") {
				t.Errorf("%s: exit %d\n%s%s", line, code, out, diag)
			}
		}
	}
}

func TestEachReportHasANoteOnTheJulyBuildOnce(t *testing.T) {
	sweeps(t)
	file := runbookFile(t, variantOf(t, julyInputs+"paused-stop-by-name", "expect no-loss", "delete m\nexpect no-loss"))
	page := filepath.Join(t.TempDir(), "run.html")
	_, run, _ := command("run", file, "--strict", "--report", page)
	_, verify, _ := command("scenarios", "verify", file, "--strict", "--seeds", "3")
	for report, text := range map[string]string{"run": run, "verify": verify, "HTML": contentOf(t, page)} {
		for _, note := range []string{pausedNote, deletedNote} {
			if n := strings.Count(text, note+"west/orders."); n != 1 {
				t.Errorf("%s has %q %d times", report, note, n)
			}
		}
	}
}

// Depending on the timer of the sync, the group skips records or not, so the failed runs have two result tables.
func TestVerifyDoesNotRepeatANoteInASecondTable(t *testing.T) {
	sweeps(t)
	const note = "Created with a replica on a broker that was fenced" // an accepted step whose cause remains gets a note
	file := runbookFile(t, variantOf(t, julyInputs+"delete-mirror-then-write",
		"west brokers=1", "west brokers=3",
		"start orders", "fault crash west2 for 30s\nwait 15s\nstart orders",
		"mirror m from", "client g group on east\nmirror m from",
		"wait 2m\n", "consume g east/orders\nuntil read g=5\nleave g on east\nproduce pe east/orders-0 2\nwait 30s\n",
		"expect no-loss", "produce pe east/orders-0 1\nconsume g west/orders reset=latest\nwait 10s\nexpect no-loss\n"+
			"expect excused fenced-replica\n"))
	_, out, _ := command("scenarios", "verify", file, "--seeds", "6", "--verbose")
	if strings.Count(out, "Mirror at the end") < 2 || strings.Count(out, note) != 1 {
		t.Errorf("want several tables and one note:\n%s", out)
	}
}

func TestTheShippedRunbooksGetNoNoteOnTheJulyBuild(t *testing.T) {
	sweeps(t)
	for _, name := range []string{"disaster", "planned-switch", "exactly-once", "drill", "migration", "dead-source"} {
		wantText(t, "scenarios verify --seeds 0 --allow-known "+shippedRunbooks+name+".scn", 0, anyNote+"|only read", "Mirror at the end")
	}
}
