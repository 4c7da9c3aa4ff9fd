package main

import (
	"path/filepath"
	"strings"
	"testing"
)

// unlimitedSites has a producer on east, and a mirror to west that has caught up.
const unlimitedSites = `scenario unlimited
set stop-from=any
set failed-stop=at-once
cluster east brokers=3
cluster west brokers=3
topic orders on east partitions=1 replicas=3
topic invoices on east partitions=1 replicas=3
client shop producer on east
mirror dr from east to west
start * in dr
produce shop east/orders-0 5
until caught-up * in dr
`

// Disasters that follow unlimitedSites. East dies before its last records, or the last offsets of a client, have reached west.
const (
	linkFails = "fault cut east>west\n"
	lastWrite = "produce shop east/orders-0 3\n"
	eastDies  = "fault crash east\nstop * in dr\nuntil writable west/*\n"
	losesLag  = linkFails + lastWrite + eastDies
	readsMore = "consume shipping east/orders\nuntil read shipping=5\nleave shipping on east\n" + eastDies +
		"consume shipping west/orders reset=earliest\nwait 5s\n"
)

// unlimitedRunbook returns unlimitedSites with more steps. It declares only the readers that they name, since an idle one gets a warning.
func unlimitedRunbook(steps string) string {
	var readers string
	if strings.Contains(steps, "shipping") {
		readers += "client shipping group on east\n"
	}
	if strings.Contains(steps, "billing") {
		readers += "client billing processor on east\n"
	}
	return strings.Replace(unlimitedSites, "mirror dr", readers+"mirror dr", 1) + steps + "\n"
}

// hugeNumber matches format.Unlimited, which no output may show.
const hugeNumber = `922337203685477`

func TestAnAllowanceWithoutANumberIsWrittenBackSo(t *testing.T) {
	const line = "expect no-loss except lost east/invoices-* after east/orders-*<=2"
	file, dir := runbookFile(t, unlimitedRunbook(losesLag+line)), t.TempDir()
	wantText(t, "run --seeds 0 --json "+file, 1, hugeNumber, `"expect no-loss except lost east/invoices-\* after`)
	small := filepath.Join(dir, "small.scn")
	wantExit(t, 0, "shrink "+file+" --out "+small, "Shrunk")
	if got := contentOf(t, small); !strings.Contains(got, line+"\n") {
		t.Errorf("no %q in the minimized scenario:\n%s", line, got)
	}
}

func TestAnAllowanceWithoutANumberIsNoExpectationForASeed(t *testing.T) {
	const calm = "expect hw west/orders-0=5 on-schedule calm\nexpect read-again shipping west/orders"
	run := func(limit string) string {
		return "run --seed 1 " + runbookFile(t, asMinimized(unlimitedRunbook(readsMore+calm+limit)))
	}
	const warning = "has no expectation for a random schedule"
	wantText(t, run(""), 0, "", warning)
	wantText(t, run("<=5"), 0, warning)
}
