package result_test

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/diagnose/result"
	"mirrorsim/scenarios/internal/testcase"
	"mirrorsim/scenarios/runner"
)

func read(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join("testdata", name))
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func run(t *testing.T, text string) *diagnose.Diagnosis {
	t.Helper()
	s, err := testcase.Parse("test.scn", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	r, err := diagnose.Run(s, runner.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// A comment marks the line that causes the losses of each file. A file without that comment loses nothing.
func TestEachLossNamesTheLineThatCausedIt(t *testing.T) {
	testenv.Long(t)
	files, err := os.ReadDir("testdata")
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range slices.DeleteFunc(files, os.DirEntry.IsDir) {
		t.Run(file.Name(), func(t *testing.T) {
			text := read(t, file.Name())
			want := 1 + slices.IndexFunc(strings.Split(text, "\n"), func(line string) bool { return strings.HasSuffix(line, "# the cause") })
			r := run(t, text)
			table := r.Table()
			if lossy := want > 0; table.Lossless() == lossy || r.Violated() != lossy {
				t.Fatalf("the run has the losses %+v and the failures %v", table.Losses, r.Failures)
			}
			for _, x := range table.Losses {
				if x.Line != want || x.Cause == "" || strings.Contains(x.Cause, "%!") || x.InFlight != (file.Name() == "in-flight.scn") {
					t.Errorf("got %+v, want line %d", x, want)
				}
			}
		})
	}
}

func TestALossLeadsTheOtherFailures(t *testing.T) {
	testenv.Long(t)
	r := run(t, read(t, "drill-wrong-direction.scn"))
	if !strings.HasPrefix(r.Failures[0].Text, "expect committed") || !strings.Contains(r.Summary(), "expect no-loss fra/orders") {
		t.Errorf("the summary is %q, and the first failure %v", r.Summary(), r.Failures[0])
	}
	paragraphs := result.Paragraphs(r.Table())
	if len(paragraphs) != 1 || paragraphs[0].Headline != "Discarded at failback: 6 records of fra/orders, fra/accounts, missing from dub" {
		t.Errorf("got %+v", paragraphs)
	}
}

func TestTheTableOfARunWithoutALoss(t *testing.T) {
	want := []string{
		"Topic     Production  Lost  Longest unwritable  Mirror at the end",
		"payments  east        0     1m                  stopped on west, 0 behind",
		"Group    Skipped  Read again  Unread",
		"billing  0        40          0",
	}
	if diff := cmp.Diff(want, run(t, read(t, "weekend-read-twice.scn")).Table().Lines(0)); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestRowsWithNothingToReportAreFolded(t *testing.T) {
	var topics string
	for _, name := range []string{"a", "b", "c", "d"} {
		topics += "topic " + name + " on east partitions=1 replicas=1\n"
	}
	text := strings.Replace(read(t, "early-stop.scn"), "client pe", topics+"client audit group on east\nclient pe", 1)
	grids := result.Grids(run(t, text).Table())
	want := [][]string{
		{"orders", "west", "5", "0s", "none running"},
		{"a, b and 2 more", "east", "0", "0s", "never mirrored"},
		{"audit, billing", "0", "0", "0"},
	}
	if diff := cmp.Diff(want, slices.Concat(grids[0].Rows, grids[1].Rows)); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestAnOutageThatNeverEndsCounts(t *testing.T) {
	text := strings.Replace(read(t, "dead-at-the-end.scn"), "fault crash west", "fault crash east\nfault crash west", 1)
	if got := id.Duration(run(t, text).Table().Topics[0].UnwritableUs); got < id.Minute {
		t.Errorf("unwritable for %v", got)
	}
}

func TestAViolationOfLossAccountedIsALossInTheTable(t *testing.T) {
	r := run(t, read(t, "open-transaction.scn"))
	if lost := r.Table().Topics[0].Lost; lost != 1 || !slices.Contains(r.ViolatedProperties(), "loss-accounted") {
		t.Errorf("%d records are lost, and %v is violated", lost, r.ViolatedProperties())
	}
}

func TestATableWithoutATimelineHasCountsOnly(t *testing.T) {
	lines := result.New(run(t, read(t, "early-stop.scn")).Ledger, nil).Lines(0)
	want := []string{"orders  west        5     unknown             none running",
		"Not mirrored before the failover: 5 records of east/orders, missing from west"}
	if diff := cmp.Diff(want, lines[1:]); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestAHeadingMatchesItsCause(t *testing.T) {
	for file, want := range map[string]string{
		"early-stop.scn":                      "Not mirrored before the failover",
		"forgotten-producer.scn":              "Written to the old source after the failover",
		"short-retention-on-the-copy.scn":     "Deleted from the copy before its promotion",
		"failback-in-the-wrong-direction.scn": "Truncated when the cluster became a mirror",
		"unclean-election.scn":                "Removed by a fault outside the fault model",
		"unclean-election-undeletes.scn":      "Removed by a fault outside the fault model",
	} {
		paragraphs := result.Paragraphs(run(t, read(t, file)).Table())
		if len(paragraphs) != 1 || !strings.HasPrefix(paragraphs[0].Headline, want+": ") {
			t.Errorf("%s: got %+v, want the heading %q", file, paragraphs, want)
		}
	}
}

func TestNoLossWarnsOfAPartitionThatWasNotPromoted(t *testing.T) {
	namesThePartition := regexp.MustCompile(`ends-unwritable .*(west/orders-1 takes no writes|accepts no writes .*orders-1 is UNKNOWN)`)
	late := read(t, "late-partition.scn")
	for name, text := range map[string]string{
		"its records are allowed for": strings.Replace(late, "expect no-loss", "expect no-loss except lost east/orders<=4", 1),
		"it has no records":           strings.Replace(late, "produce pe east/orders-1 4\n", "", 1),
		"it is added afterwards":      grownAfterTheFailover(t),
	} {
		if got := warningsOf(passing(t, text)); !namesThePartition.MatchString(got) {
			t.Errorf("%s: warnings %s", name, got)
		}
	}
	text := strings.Replace(read(t, "in-flight.scn"), "expect no-loss", "expect no-loss except lost east/orders<=4", 1)
	if got := passing(t, text).Warnings; len(got) > 0 {
		t.Errorf("every partition is promoted: warnings %v", got)
	}
}

func grownAfterTheFailover(t *testing.T) string {
	t.Helper()
	return strings.NewReplacer(
		"create-partitions orders on east partitions=2 # the cause\nproduce pe east/orders-1 4\n", "",
		"expect no-loss", "create-partitions orders on west partitions=2\nwait 2m\nexpect no-loss",
	).Replace(read(t, "late-partition.scn"))
}

func TestAPartitionThatIsNeverWritableIsAnOutage(t *testing.T) {
	if x := run(t, grownAfterTheFailover(t)).Table().Topics[0]; !x.EndsUnwritable || id.Duration(x.UnwritableUs) < id.Minute {
		t.Errorf("got %+v", x)
	}
}

func TestAdviceLeavesOutAnAllowedLoss(t *testing.T) {
	const lateWrite = "produce pe east/orders-0 2\nexpect no-loss except lost east/orders<=%d"
	for limit, wantStop := range map[int]bool{5: false, 4: true} {
		table := run(t, strings.Replace(read(t, "early-stop.scn"), "expect no-loss", fmt.Sprintf(lateWrite, limit), 1)).Table()
		advice := result.Advice(table)
		if !strings.Contains(advice, "`produce pe east/orders-0 2`") || strings.Contains(advice, "`stop orders") != wantStop {
			t.Errorf("with %d records allowed: %s", limit, advice)
		}
		if text := fmt.Sprint(result.Paragraphs(table)); strings.Contains(text, "already allows") == wantStop {
			t.Errorf("with %d records allowed: %s", limit, text)
		}
	}
}

func TestTheTableAcceptsWhatTheVerdictAccepts(t *testing.T) {
	for _, c := range []struct {
		file, allowance string
		accepted        bool
	}{
		{"forgotten-producer-failback.scn", "discarded east/orders<=2", true},
		{"forgotten-producer-failback.scn", "after east/orders<=2", true},
		{"early-stop.scn", "lost east/orders<=5", true},
		{"early-stop.scn", "lost east/orders-0<=5", true},
		{"unsynced-offsets.scn", "passed-over billing west/orders<=5", true},
		{"early-stop.scn", "lost east/orders<=4", false},
		{"early-stop.scn", "lost east/orders<=5 lost east/orders-0<=4", false},
		{"early-stop.scn", "lost east/orders<=5\nexpect no-loss east/orders", false},
	} {
		r := run(t, strings.Replace(read(t, c.file), "expect no-loss", "expect no-loss except "+c.allowance, 1))
		text := fmt.Sprint(result.Paragraphs(r.Table()))
		if r.Violated() == c.accepted || strings.Contains(text, "already allows") != c.accepted {
			t.Errorf("except %s: violated: %t: %s", c.allowance, r.Violated(), text)
		}
	}
}

func TestTheTableSaysWhetherAMirrorRunsAtTheEnd(t *testing.T) {
	const start = `scenario s
protocol hardened
cluster A brokers=1
cluster B brokers=1
topic t on A partitions=2 replicas=1
client p producer on A
mirror m from A to B
start t in m
produce p A/t-0 2
until same-log A/t B/t
`
	for steps, want := range map[string]string{
		"":                                  "running on B, 0 behind",
		"pause t in m":                      "paused on B, 3 behind",
		"fault crash B":                     "down on B, 3 behind",
		"fault cut A>B\nwait 2h":            "failed on B, 3 behind",
		"stop t in m\nproduction t on A":    "stopped on B, 3 behind",
		"stop t in m\nuntil writable B/t\n": "none running",
	} {
		table := run(t, start+steps+"\nwait 2s\nproduce p A/t-1 3\nwait 2s\n").Table()
		if got := result.Grids(table)[0].Rows[0][4]; got != want {
			t.Errorf("after %q: got %q, want %q", steps, got, want)
		}
	}
}
