package brokers

import (
	"context"
	"regexp"
	"strings"
	"testing"
	"time"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/scenarios/brokers/internal/drive"
)

const outageFinding = "min-isr-changed-without-a-leader"

func TestFixedClaimsOnlyTheMeasuredOutage(t *testing.T) {
	testenv.Long(t)
	v := plannedFix(t, outageFinding)
	held := func(quiet time.Duration) build {
		return func(r *drive.Run) {
			r.Outage = drive.Outage{Fault: "fault crash a0", Held: quiet + 10*time.Second, Last: "elect A/t-0", Quiet: quiet}
		}
	}
	patched := simulated(nil, v.options...).except("", held(0))
	for _, test := range []struct {
		build build
		want  []string
	}{
		{patched.except(outageFinding, held(31900*time.Millisecond)).except("control", held(time.Hour)), []string{
			"finding " + outageFinding + ": passed (outage: 31s)",
			"): fixed (longest outage: 31s)\n",
			"outages of more than 31s, so a fix that gives up later also passes: " + outageFinding +
				" held `fault crash a0` for 41s, 31s of it after `elect A/t-0`"}},
		{patched.except("control", held(time.Hour)), []string{"): fixed\n", "outages: no run of the finding"}},
		{simulated(nil).except("", held(12*time.Second)), []string{"): still present (longest outage: 12s)\n"}},
	} {
		text := verify(t, v, test.build).Text(false)
		for _, want := range test.want {
			if !strings.Contains(text, want) {
				t.Errorf("want %q in:\n%s", want, text)
			}
		}
	}
}

//test:race
func TestStatusGivesAnEstimateAndAFailureIsPrintedOnce(t *testing.T) {
	testenv.Long(t)
	var lines []string
	add := func(line string) { lines = append(lines, line) }
	report := must(plannedFix(t, outageFinding).execute(t.Context(), &Options{driver: driverOf(simulated(nil)), Status: add, Ended: add}))
	all := strings.Join(lines, "\n") + "\n" + report.Text(false)
	want := regexp.MustCompile(`^\d+ runs on \d+ sets of clusters: a pass takes about \d+ minutes.*\n` +
		`0 of \d+ steps done; ` + outageFinding + ` is waiting for its brokers to start.*\nfinding ` + outageFinding + `: still present\n`)
	if !want.MatchString(all) || strings.Count(all, report.Fix.Checks[0].Reason) != 1 {
		t.Error(all)
	}
}

//test:race
func TestStatusNamesTheOldestWait(t *testing.T) {
	runs := must((&Options{}).plan(t.Context(), load("testdata/failback.scn", "testdata/stock.scn")))
	lines, ticks := make(chan string), make(chan time.Time)
	x := &execution{options: &Options{Status: func(line string) { lines <- line }}, total: 9}
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	go x.reportWaits(ctx, ticks)
	x.waiting(runs[1], "a step")
	x.waiting(runs[0], "a quiet point")
	x.waiting(runs[1], "the next step")
	ticks <- time.Time{}
	if line := <-lines; !regexp.MustCompile(`^0 of 9 steps done; failback is waiting for a quiet point.*; 1 other run in`).MatchString(line) {
		t.Error(line)
	}
}
