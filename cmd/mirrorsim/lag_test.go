package main

import (
	"fmt"
	"strings"
	"testing"
)

const lagCommand = "scenarios verify --seeds 0 --strict --allow-known "

// offered matches a report that calls a loss in flight, or offers an allowance for it.
const offered = "(?i)in flight|To accept the loss"

func TestTheCauseOfALoss(t *testing.T) {
	for name, c := range map[string]struct {
		exit           int
		unwanted, want string
	}{
		"verdicts/fresh-record-on-a-stale-standby":   {1, offered, "accepts 4 records .* because of line 17 .`fault crash west for 3d`"},
		"verdicts/isolation-called-avoidable":        {0, "recover", "In flight at line 20 .`fault isolate east`"},
		"verdicts/rpo-accepts-link-down-for-days":    {1, offered, "accepts 4 records .* because of line 18 .`fault cut east>west`"},
		"verdicts/rpo-accepts-mirror-never-restored": {1, offered, "accepts 9 records .* no `start` of the mirror"},
		"verdicts/short-cut-called-avoidable":        {0, "recover", "Caused by line 17 .`fault cut east>west`"},
		"verdicts/standby-outage-called-in-flight":   {1, offered, "Caused by line 19 .`fault crash west for 3d`"},
		"verdicts/behind-ignores-diverged-copy":      {1, "", "stopped on west, 5 behind"},
		"advice/consumer-without-an-offset":          {1, "outside the log", "5 records .* had no offset on west, so it started at the end"},
		"advice/production-line-mislabels-loss": {1, "old source",
			"stopped mirror never .* Not mirrored before the failover: 4 records"},
		"advice/stop-truncates-mirrored-records": {1, "Not mirrored|same-log",
			"truncated by the stop: 2 records .* Add `until caught-up"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			wantText(t, "scenarios verify --seeds 0 testdata/"+name+".scn", c.exit, c.unwanted, c.want)
		})
	}
}

// lagSites begins the runbooks of this file. West mirrors east and has caught up. A runbook can add north behind either.
const lagSites = `scenario lag
protocol aligned
set stop-from=any
set failed-stop=at-once
cluster east brokers=2
cluster west brokers=2
cluster north brokers=1
topic t on east partitions=2 replicas=2
topic t on north partitions=2 replicas=1 id-of=east
client p producer on east
client pw producer on west
client tx transactional on east
client rd consumer on east
mirror m from east to west
mirror back from west to east
mirror chain from west to north
mirror fan from east to north
start t in m
produce p east/t-0 30
until same-log east/t west/t
`

// lagRunbook writes a runbook whose steps are separated by semicolons. The words in capitals stand for common steps.
func lagRunbook(t *testing.T, steps string) string {
	t.Helper()
	return runbookFile(t, lagSites+strings.NewReplacer(
		"WRITE", "produce p east/t-0 4",
		"CRASH", "fault crash east",
		"WEST", "stop t in m\nuntil writable west/t",
		"CHAIN", "start t in chain\nuntil same-log east/t north/t",
		"FAN", "start t in fan\nuntil same-log east/t north/t",
		"NORTH", "stop t in chain\nuntil writable north/t",
		"RPO", "expect no-loss except lost east/t<=20",
		"; ", "\n",
	).Replace(steps)+"\n"+acceptISRChange+acceptPausedStop)
}

func TestALossThatIsLag(t *testing.T) {
	sweeps(t)
	for name, steps := range map[string]string{
		"after idle days":             "wait 3d; WRITE; CRASH; WEST; RPO",
		"a slow decision":             "WRITE; CRASH; wait 2d; WEST; RPO",
		"a cut of 29 minutes":         "wait 1h; fault cut east>west; WRITE; wait 29m; CRASH; wait 1h; WEST; RPO",
		"a standby down for 29m":      "wait 1h; fault crash west; wait 29m; WRITE; CRASH; fault heal west; wait 5m; WEST; RPO",
		"cut off, with a late write":  "fault isolate east; wait 29m; WRITE; wait 5h; WEST; RPO",
		"a frozen source":             "fault cut east>west; WRITE; fault pause east0; fault pause east1; wait 2h; WEST; RPO",
		"a source with full disks":    "fault cut east>west; WRITE; fault disk-full east0; fault disk-full east1; wait 2h; CRASH; WEST; RPO",
		"a source down in between":    "fault cut east>west; WRITE; wait 10m; fault crash east for 5h; wait 5h10m; CRASH; WEST; RPO",
		"a slow link":                 "fault delay east>west by=1s; wait 2h; WRITE; fault cut east>west; CRASH; WEST; RPO",
		"an outage that was repaired": "fault crash west for 3d; WRITE; wait 73h; until same-log east/t west/t; WRITE; CRASH; WEST; RPO",
		"a pause that was resumed":    "pause t in m; WRITE; wait 2d; resume t in m; until same-log east/t west/t; WRITE; CRASH; WEST; RPO",
		"a pause after the crash":     "WRITE; CRASH; pause t in m; wait 1h; WEST; RPO",
		"a pause after the cut":       "WRITE; fault isolate east; pause t in m; wait 1h; WEST; RPO",
		"a rolling restart": "wait 1h; fault shutdown west0 for 1m; wait 20m; fault shutdown west1 for 1m; wait 20m; " +
			"fault shutdown east0 for 1m; wait 20m; fault shutdown east1 for 1m; wait 20m; WRITE; CRASH; WEST; RPO",
		"a flapping link":         "repeat 3; fault cut east>west for 15m; wait 25m; end; WRITE; CRASH; WEST; RPO",
		"an early stop":           "wait 1d; fault delay east>west by=2s; WRITE; WEST; RPO",
		"a named production":      "WRITE; CRASH; wait 1h; WEST; production t on west; RPO",
		"a failback days later":   "WRITE; CRASH; WEST; wait 1d; fault heal east; wait 2d; start t in back; until same-log west/t east/t; RPO",
		"a chain":                 "CHAIN; wait 2d; WRITE; CRASH; wait 1h; NORTH; expect no-loss except lost east/t<=20 lost west/t<=20",
		"a chain that is cut off": "CHAIN; wait 2d; fault cut east>west; WRITE; wait 2h; NORTH; RPO",
		"beside a stale standby":  "FAN; fault crash north; wait 2d; WRITE; CRASH; WEST; RPO",
		"a bound":                 "wait 1d; WRITE; CRASH; WEST; expect lost east/t<=20",
		"a commit after a pause": "pause t in m; wait 2s; produce tx east/t-0 2; resume t in m; until same-log east/t west/t; " +
			"fault cut east>west; commit tx; wait 1s; CRASH; WEST; expect no-loss except turned-round east/t<=4",
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			wantText(t, lagCommand+lagRunbook(t, steps), 0, "warning", "records of (east|west)/t, missing")
		})
	}
}

func TestALossThatIsNotLag(t *testing.T) {
	sweeps(t)
	const stale, halted = "behind for more than 30m", "a paused or stopped mirror never copied"
	for name, c := range map[string]struct{ steps, why, blamed string }{
		"a cut of 31 minutes": {"wait 1h; fault cut east>west; WRITE; wait 31m; CRASH; WEST; RPO", stale, "fault cut"},
		"a standby down for 31m": {"wait 1h; fault crash west; wait 31m; WRITE; CRASH; fault heal west; wait 5m; WEST; RPO",
			stale, "fault crash west"},
		"cut off, and written later": {"fault isolate east; wait 31m; WRITE; WEST; RPO", stale, "fault isolate"},
		"cut off only days later":    {"fault cut east>west for 2h; WRITE; wait 3d; fault isolate east; wait 1m; WEST; RPO", stale, "fault cut"},
		"two periods of service": {"fault cut east>west; WRITE; wait 20m; fault crash east for 5h; wait 5h20m; CRASH; WEST; RPO",
			stale, "fault cut"},
		"a frozen standby": {"fault pause west0; fault pause west1; wait 2d; WRITE; CRASH; fault heal west0; fault heal west1; " +
			"wait 5m; WEST; RPO", stale, "fault pause west"},
		"a standby with full disks": {"wait 1m; fault disk-full west0; fault disk-full west1; WRITE; wait 2h; CRASH; " +
			"fault heal west0; fault heal west1; wait 5m; WEST; RPO", stale, "fault disk-full west"},
		"a mirror that gave up":   {"fault cut east>west for 3h; wait 1d; WRITE; wait 1m; WEST; RPO", stale, "fault cut"},
		"a short pause":           {"pause t in m; wait 2s; WRITE; CRASH; WEST; RPO", halted, "pause"},
		"a pause after the write": {"fault cut east>west; WRITE; pause t in m; wait 1m; CRASH; WEST; RPO", halted, "pause"},
		"a pause before a cut":    {"pause t in m; wait 2s; WRITE; wait 1d; fault isolate east; WEST; RPO", halted, "pause"},
		"a drill that missed them": {"fault cut east>west for 1m; WRITE; WEST; production t on east; wait 2d; CRASH; " +
			"production t on west; RPO", halted, "stop"},
		"a restart that came too late": {"WEST; production t on east; WRITE; CRASH; start t in m; wait 1m; WEST; RPO", halted, "start"},
		"a mirror restored afterwards": {"WEST; production t on east; WRITE; stop t in m; start t in back; until same-log west/t east/t; " +
			"stop t in back; until writable east/t; start t in m; until same-log east/t west/t; RPO", halted, "stop"},
		"a chain with a stale middle":  {"CHAIN; fault cut east>west; wait 2d; WRITE; CRASH; NORTH; RPO", stale, "fault cut"},
		"a chain with a dead middle":   {"CHAIN; fault crash west; wait 2d; WRITE; CRASH; NORTH; RPO", stale, "fault crash west"},
		"a chain with a paused middle": {"CHAIN; pause t in m; wait 2s; WRITE; CRASH; NORTH; RPO", halted, "pause"},
		"a chain with a stale end": {"CHAIN; fault cut west>north; WRITE; wait 2d; CRASH; NORTH; expect no-loss except lost west/t<=20",
			stale, "fault cut"},
		"the stale one of two standbys": {"FAN; fault cut east>north; wait 2d; WRITE; CRASH; stop t in fan; until writable north/t; RPO",
			stale, "fault cut"},
		"a bound": {"fault cut east>west; WRITE; wait 2h; CRASH; WEST; expect lost east/t<=20", stale, "fault cut"},
		"a chain whose middle was promoted": {"CHAIN; fault cut west>north; WRITE; wait 2d; WEST; fault crash west; NORTH; " +
			"expect no-loss except lost west/t<=20", stale, "fault cut"},
		"a partition that was never found": {"fault cut east>west; create-partitions t on east partitions=3; produce p east/t-2 3; " +
			"wait 2h; CRASH; WEST; RPO", stale, "create-partitions"},
		"a commit behind a cut": {"produce tx east/t-0 2; wait 1s; fault cut east>west; commit tx; wait 2h; CRASH; WEST; " +
			"expect turned-round west/t<=4", stale, "fault cut"},
		"a commit behind a pause": {"produce tx east/t-0 2; until same-log east/t west/t; pause t in m; wait 2s; commit tx; wait 1s; " +
			"CRASH; WEST; expect no-loss except turned-round east/t<=4", halted, "pause"},
		"a count of another partition": {"pause t in m; wait 2s; WRITE; produce p east/t-1 2; CRASH; WEST; expect lost east/t-1=2; RPO",
			"4 records of east/t that " + halted, "pause"},
		"a count of an earlier loss": {"fault cut east>west for 1m; WRITE; WEST; expect lost east/t=4; wait 2m; start t in back; " +
			"until same-log west/t east/t; stop t in back; until writable east/t; WRITE; stop t in m; RPO", halted, "stop"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			wantText(t, lagCommand+lagRunbook(t, c.steps), 1, "", c.why+", because of line \\d+ .`"+c.blamed)
		})
	}
}

func TestAStandbyOfAnotherClusterIsNotToldToRecover(t *testing.T) {
	const steps = "FAN; CRASH; WEST; produce pw west/t-0 5; wait 5m; fault crash west; stop t in fan; until writable north/t; " +
		"production t on north; expect no-loss"
	wantText(t, lagCommand+lagRunbook(t, steps), 1, "`recover`", "no mirror was copying from west to north")
}

func TestAnExactCountStatesThatALossIsIntended(t *testing.T) {
	const stale = "fault cut east>west; WRITE; wait 2h; CRASH; WEST; "
	const turned = "produce tx east/t-0 2; until same-log east/t west/t; pause t in m; wait 2s; commit tx; wait 1s; CRASH; WEST; " +
		"expect no-loss except turned-round east/t<=4; "
	wantText(t, lagCommand+lagRunbook(t, stale+"expect no-loss"), 1, offered)
	wantText(t, lagCommand+lagRunbook(t, stale+"expect lost east/t<=3"), 1, "accepts")
	wantText(t, lagCommand+lagRunbook(t, stale+"RPO"), 1, "", `expect lost east/t-\*=4 on-schedule calm #`)
	wantText(t, lagCommand+lagRunbook(t, turned+"wait 1s"), 1, "", `expect turned-round west/t-\*=1 on-schedule calm #`)
	for _, steps := range []string{
		stale + "expect lost east/t=4",
		stale + "RPO; expect lost east/t-*=4",
		stale + "expect lost east/t-0=4; expect lost east/t<=20",
		stale + "expect lost east/*=4; wait 1d; RPO",
		turned + "expect turned-round west/t-*=1",
	} {
		wantText(t, lagCommand+lagRunbook(t, steps), 0, "warning")
	}
}

// Such a line names the cluster that has turned the transaction, and not the one on which it was written.
func TestACountOfTurnedTransactionsAcceptsTheirRecords(t *testing.T) {
	const turned = "produce tx east/t-0 2; until same-log east/t west/t; fault cut east>west; commit tx; wait 1s; CRASH; WEST; "
	const loss = "aborted or left open by a failover: 2 records of east/t"
	wantText(t, lagCommand+lagRunbook(t, turned+"expect turned-round west/t=1"), 0, "", loss)
	wantText(t, lagCommand+lagRunbook(t, turned+"expect turned-round west/t<=1"), 0, "", loss)
	wantText(t, lagCommand+lagRunbook(t, turned+"expect turned-round east/t<=1"), 1, "", loss)
}

func TestALossWithoutARunningMirrorFromTheStart(t *testing.T) {
	const sites = `scenario s
cluster A brokers=1
cluster B brokers=1
topic t on A partitions=1 replicas=1
topic t on B partitions=1 replicas=1 id-of=A
client p producer on A
mirror m from A to B
initial log A/t-0 start=0 leader-epoch=5 batches=0-29@5
initial log B/t-0 start=0 leader-epoch=5 batches=0-29@5
`
	const disaster = "produce p A/t-0 4\nfault crash A\nproduction t on B\nexpect no-loss except lost A/t<=20\n"
	wantText(t, lagCommand+runbookFile(t, sites+disaster), 1, offered, "4 records of A/t that no mirror was copying")
	wantText(t, lagCommand+runbookFile(t, sites+"initial state B/t-0=PAUSED in m\n"+disaster), 1, offered, "paused or stopped mirror")
}

func TestATopicThatAPatternHasYetToFind(t *testing.T) {
	const late = `scenario s
protocol hardened
cluster A brokers=1
cluster B brokers=1
topic t on A partitions=1 replicas=1
topic u on A partitions=1 replicas=1 absent
client p producer on A
mirror m from A to B include=t,u
produce p A/t-0 30
wait 2h
fault cut A>B
create-topics u on A
produce p A/u-0 3
wait %s
fault crash A
stop t in m
until writable B/t
expect no-loss except lost A/*<=20
expect excused ends-unwritable # B has no u
`
	wantText(t, "run --seeds 0 "+runbookFile(t, fmt.Sprintf(late, "29m")), 0, "recovery point", "3 records of A/u")
	wantText(t, "run --seeds 0 "+runbookFile(t, fmt.Sprintf(late, "31m")), 1, "", "accepts 3 records of A/u that the standby lacked")
}

func TestTheLossesOfAProductionLine(t *testing.T) {
	const drill = "WEST; production t on east; WRITE; CRASH; production t on west; "
	for name, c := range map[string]struct{ steps, want string }{
		"to a running mirror": {"WRITE; CRASH; production t on west", "Not mirrored before the failover: 4 records"},
		"before a failback": {drill + "fault heal east; wait 2m; start t in back; until same-log west/t east/t",
			"Not mirrored before the failover: 4 records"},
		"back from a drill": {"WEST; produce pw west/t-0 2; production t on east", "on which production does not end: 2 records"},
		"before a stray write": {drill + "fault heal east; wait 2m; produce p east/t-0 3",
			"before the failover: 4 records .* old source after the failover: 3 records"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			wantText(t, lagCommand+lagRunbook(t, c.steps+"; expect no-loss"), 1, "", c.want)
		})
	}
}

func TestAConsumerWhoseOffsetIsOutsideTheLog(t *testing.T) {
	steps := "consume rd east/t-0; until read rd=30; fault crash rd for 1s; WRITE; until same-log east/t west/t; wait 2s; WEST; " +
		"consume rd west/t-0 from=99 reset=latest; wait 2s; produce pw west/t-0 1; wait 2s; expect no-loss"
	wantText(t, lagCommand+lagRunbook(t, steps), 1, "had no offset", "offset was outside the log on west")
}

func TestAStopThatTruncatesToAnOpenTransaction(t *testing.T) {
	file := lagRunbook(t, "produce tx east/t-0 2; WRITE; until same-log east/t west/t; wait 2s; WEST; expect no-loss")
	wantText(t, "run --seeds 0 --set open-transactions=truncate-to-lso "+file, 1, "until hw",
		"truncated by the stop: 4 records .* open transaction")
}

func TestACopyIsNotBehindByWhatItHasDeleted(t *testing.T) {
	file := lagRunbook(t, "WEST; production t on east; delete-records west/t-0; WRITE; wait 1m")
	wantText(t, "run --seeds 0 "+file, 0, "", "stopped on west, 4 behind")
}
